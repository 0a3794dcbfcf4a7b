package io.gramme.simulation;

/**
 * Pauses nodes between two steps of a request. A step is one message to a coordinator, a vnode or a
 * hint buffer. Pauses at random times rarely hit these moments, which last less than a millisecond.
 */
final class Stalls {

  private static final int MAX_MILLIS = 12_000;
  private static final int PER_MILLE_OF_STEPS = 15;

  /** The timeout of most requests. */
  private static final int DEADLINE_MILLIS = 2_000;

  private final World world;
  private final RandomSource random;
  private long untilMillis;

  Stalls(World world) {
    this.world = world;
    this.random = world.random;
  }

  /** Stalls may begin for this time from now on. */
  void allowFor(long millis) {
    untilMillis = world.now() + millis;
  }

  /** Runs a step, perhaps after a pause of the whole process. */
  void step(NodeProcess process, Runnable step) {
    if (isDue()) process.pause(begin(process));
    process.receive(step);
  }

  /** As {@link #step}, but a vnode may also be busy while the rest of its process runs. */
  void stepOfVnode(NodeProcess process, Runnable step) {
    if (isDue()) process.after(begin(process), step);
    else step(process, step);
  }

  private boolean isDue() {
    return world.now() < untilMillis && random.chance(PER_MILLE_OF_STEPS);
  }

  /** Selects a duration: just above the replica timeout, around the deadline, or long. */
  private long begin(NodeProcess process) {
    world.count(Event.STALLS, process.id());
    int timeout = (int) Requests.REPLICA_TIMEOUT.toMillis();
    int millis =
        switch (random.below(8)) {
          case 0 -> random.between(1, timeout);
          case 1, 2, 3 -> random.between(timeout, 2 * timeout);
          case 4, 5 -> random.between(2 * timeout, DEADLINE_MILLIS);
          case 6 ->
              random.between(
                  DEADLINE_MILLIS, DEADLINE_MILLIS + (int) Scenario.CLOCK_TOLERANCE_MILLIS);
          default -> random.between(DEADLINE_MILLIS, MAX_MILLIS);
        };
    world.disturbances.addFor(millis);
    return millis;
  }
}
