/**
 * The lines of the log that tell operators what has happened to the ring. {@link
 * io.gramme.service.log.StateLog} reads the published state once a second, and the other classes
 * decide what is new in it.
 *
 * <p>No actor calls this package, so it adds no work to a request or to the failure of a peer.
 */
package io.gramme.service.log;
