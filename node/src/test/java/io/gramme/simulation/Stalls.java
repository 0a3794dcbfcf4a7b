package io.gramme.simulation;

/**
 * Pauses nodes between two steps of a request. A step is one message to a coordinator, a vnode or a
 * hint buffer. Pauses at random times rarely hit these moments, which last less than a millisecond.
 */
final class Stalls {

  private static final int MAX_MILLIS = 12_000;

  private static final int PER_MILLE_OF_STEPS = 25;

  private final Cluster cluster;
  private final RandomSource random;
  private long untilMillis;
  private long lastEndMillis;

  Stalls(Cluster cluster, RandomSource random) {
    this.cluster = cluster;
    this.random = random;
  }

  /** Stalls may begin for this time from now on. */
  void allowFor(long millis) {
    untilMillis = now() + millis;
  }

  /** The time at which the last stall ends or has ended. */
  long lastEndMillis() {
    return lastEndMillis;
  }

  /** Runs a step, perhaps after a pause of the whole process. */
  void step(NodeProcess process, Runnable step) {
    Machine machine = process.machine();
    if (isDue() && cluster.machines().stream().anyMatch(it -> it != machine && it.isAwake())) {
      machine.pause();
      cluster.timeline().after(begin(), machine::resume);
    }
    machine.deliver(process, step);
  }

  /** As {@link #step}, but a vnode may also be busy while the rest of its process runs. */
  void stepOfVnode(NodeProcess process, Runnable step) {
    if (isDue()) {
      process.noteEverywhere("has a busy vnode");
      process.after(begin(), step);
    } else {
      step(process, step);
    }
  }

  private boolean isDue() {
    return now() < untilMillis && random.chance(PER_MILLE_OF_STEPS);
  }

  /** Selects a duration: just above the replica timeout, around the deadline, or long. */
  private long begin() {
    int timeout = (int) Requests.REPLICA_TIMEOUT_MILLIS;
    int deadline = (int) Client.TIMEOUT_MILLIS;
    int millis =
        switch (random.below(8)) {
          case 0 -> random.between(1, timeout);
          case 1, 2, 3 -> random.between(timeout, 2 * timeout);
          case 4, 5 -> random.between(2 * timeout, deadline);
          case 6 -> random.between(deadline, deadline + (int) Replica.CLOCK_TOLERANCE_MILLIS);
          default -> random.between(deadline, MAX_MILLIS);
        };
    lastEndMillis = Math.max(lastEndMillis, now() + millis);
    return millis;
  }

  private long now() {
    return cluster.timeline().nowMillis();
  }
}
