/**
 * Queries by index. {@link io.gramme.service.query.Queries} is the service, and {@link
 * io.gramme.service.query.IndexRound} creates one page from the replicas of all partitions.
 *
 * <p>A page is complete, or it fails and names the partitions and the cause.
 */
package io.gramme.service.query;
