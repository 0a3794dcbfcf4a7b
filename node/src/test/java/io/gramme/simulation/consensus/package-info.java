/**
 * Clients of consistent keys, the ambushes on their rounds, and the check of linearizability.
 *
 * <p>Main types: {@link io.gramme.simulation.consensus.ConsistentClients} (the kind of key), {@link
 * io.gramme.simulation.consensus.ConsensusHistories} (short histories with only this kind), {@link
 * io.gramme.simulation.consensus.Linearizability} (uses no type of the store).
 */
package io.gramme.simulation.consensus;
