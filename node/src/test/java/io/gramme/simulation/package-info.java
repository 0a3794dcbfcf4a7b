/**
 * Simulates whole rings on one thread, in virtual time, from one seed. The nodes run the product's
 * vnodes, stores, coordinators, hints, repair, reaping, transfers, cleanup and enrolment. The
 * simulation supplies mailboxes, timers, clocks, disks and the network, all of which fail.
 *
 * <p>Main types: {@link io.gramme.simulation.World} (one history), {@link
 * io.gramme.simulation.Clients} (a kind of key with its checks; each has a package), {@link
 * io.gramme.simulation.Nemesis} (injects the faults). No code here reads a real clock or creates
 * its own random numbers, so a seed always produces the same history.
 */
package io.gramme.simulation;
