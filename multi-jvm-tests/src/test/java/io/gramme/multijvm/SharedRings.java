package io.gramme.multijvm;

/** The rings that the classes of a suite use one after the other. Each class also runs alone. */
final class SharedRings {

  /** The limit of the hints of each node in {@link #SHORT_TIMERS}. */
  static final int HINT_BYTES = 96 * 1024;

  static final Jvms THREE =
      Jvms.three("three", "gramme.backup.dir = target/nodes/three-backups", Jvms.QUICK_REPAIR)
          .withProcessors(2)
          .shared();

  /** The shipped settings, with two fallbacks for each key. */
  static final Jvms FIVE = Jvms.five("five").inZones("a", "a", "b", "c", "d").shared();

  /** Its tombstones are reaped within seconds. */
  static final Jvms SHORT_TIMERS =
      Jvms.three(
              "short-timers",
              "gramme.hints.bytes-limit = " + HINT_BYTES,
              "gramme.tombstones { grace = 2s, reap-delay = 2s, scan-every = 1s }",
              Jvms.QUICK_REPAIR)
          .shared();

  /** The first two nodes stay members. Tests add and remove the others. */
  static final Jvms CHANGING =
      Jvms.growing("changing", 6, "gramme.ring.partitions = 16", Jvms.QUICK_REPAIR).shared();

  private SharedRings() {}
}
