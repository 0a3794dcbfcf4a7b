/**
 * The ring state of this node. A journal stores it, and gossip exchanges it with peers.
 *
 * <p>Main types: {@link io.gramme.cluster.ringstate.RingState}, {@link
 * io.gramme.cluster.ringstate.RingKeeper} (stores it), {@link
 * io.gramme.cluster.ringstate.RingGossip} (exchanges it), {@link
 * io.gramme.cluster.ringstate.SeedJoiner} (finds the ring of a new node). Rule: a node stores a
 * change before it sends it.
 */
package io.gramme.cluster.ringstate;
