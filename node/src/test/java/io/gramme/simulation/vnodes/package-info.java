/**
 * Simulates rings of the product's vnodes and stores under faults, on one thread, in virtual time,
 * from one seed. The nodes also run its coordinators, consensus, enrolment, hint delivery,
 * transfer, anti-entropy, reaping and change logs.
 *
 * <p>Main types: {@link io.gramme.simulation.vnodes.ConsensusSimulation} (judges whether the keys
 * of a consistent type are linearizable), {@link io.gramme.simulation.vnodes.FeedSimulation}
 * (judges the mirror of a change feed), {@link io.gramme.simulation.vnodes.Nemesis} (injects the
 * faults of both).
 */
package io.gramme.simulation.vnodes;
