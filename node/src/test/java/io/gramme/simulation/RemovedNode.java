package io.gramme.simulation;

/**
 * A node that an operator removes by force behind a split. It keeps running, returns with its old
 * ring, records and hints, and receives the new ring late.
 */
record RemovedNode(Machine machine, World world) {

  /** Often long enough for the ring to reap a delete. */
  private static final int MAX_ABSENT_MILLIS = 90_000;

  private static final int MAX_UNAWARE_MILLIS = 10_000;
  private static final int AWARE_MILLIS = 5_000;

  void begin() {
    world.network.isolate(machine.id);
    machine.remove(true);
    world.timeline.after(world.random.below(MAX_ABSENT_MILLIS), this::comeBack);
  }

  /** Row "any write": a member without the new ring would count the node toward its quorums. */
  private void comeBack() {
    if (world.members.inService().stream()
        .anyMatch(it -> it.ring().participants().contains(machine.id))) {
      world.timeline.after(1_000, this::comeBack);
      return;
    }
    world.count(Event.RETURNS_OF_REMOVED_NODES, machine.id);
    int unawareMillis = world.random.below(MAX_UNAWARE_MILLIS);
    machine.journal.ignoreGossip(unawareMillis);
    world.network.connect(machine.id);
    world.timeline.after(unawareMillis + AWARE_MILLIS, machine::end);
  }
}
