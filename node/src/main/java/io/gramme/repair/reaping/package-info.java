/**
 * The deletion of tombstones that all replicas store.
 *
 * <p>Main types: {@link io.gramme.repair.reaping.RunningReaps} (the worker), {@link
 * io.gramme.repair.reaping.ReapSchedule} (which tombstones are next), {@link
 * io.gramme.repair.reaping.ReapRunner} (the messages), {@link io.gramme.repair.reaping.SharedMarks}
 * (one reap mark for several rounds) and {@link io.gramme.repair.reaping.ReapRound} (the proof that
 * no deleted value can return). Rule of the package: a tombstone is reaped only after all its
 * primaries have confirmed that they store it.
 */
package io.gramme.repair.reaping;
