/**
 * Clients that repeat a write which begins with a read, until it is reported as done.
 *
 * <p>Main types: {@link io.gramme.simulation.repeats.RepeatingClients} (the kind of key), {@link
 * io.gramme.simulation.repeats.SyncedCopies} (the check). The product decides what an attempt
 * writes after its read.
 */
package io.gramme.simulation.repeats;
