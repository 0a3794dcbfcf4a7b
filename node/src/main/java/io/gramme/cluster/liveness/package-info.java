/**
 * Which nodes exist, their addresses, and their reachability.
 *
 * <p>Main types: {@link io.gramme.cluster.liveness.PeerMonitor} (the actor that probes peers and
 * watches the Pekko cluster), {@link io.gramme.cluster.liveness.Peers} (its result), {@link
 * io.gramme.cluster.liveness.Bootstrap}. Rule: the Pekko cluster can be lost and created again at
 * any time. The ring never depends on it.
 */
package io.gramme.cluster.liveness;
