/**
 * Simulates the keys of a consistent type under faults, on one thread, in virtual time, from one
 * seed. The ring has one partition. Its nodes run the product's vnode, store, consensus, enrolment,
 * transfer, anti-entropy and reaping.
 *
 * <p>Main types: {@link io.gramme.simulation.consensus.ConsensusSimulation} (runs one history),
 * {@link io.gramme.simulation.consensus.Nemesis} and {@link io.gramme.simulation.consensus.Ambush}
 * (inject faults), {@link io.gramme.simulation.consensus.Linearizability} (judges the history).
 */
package io.gramme.simulation.consensus;
