package io.gramme.simulation;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The faults that set clocks wrong by minutes or hours. Row "a value before its TTL ends": never
 * more than half of the members start with a wrong clock, or keep one beyond the jump timeout.
 */
final class WrongClocks {

  private static final long HOURS_MILLIS = 7_200_000;

  /**
   * It exceeds the short lifetimes, and the log entries of such a clock still become old in a
   * history.
   */
  private static final long MINUTES_MILLIS = 150_000;

  /** A start with the right clock looks the same to its node. */
  private static final List<Long> ERRORS_AT_START =
      List.of(MINUTES_MILLIS, MINUTES_MILLIS, HOURS_MILLIS, -HOURS_MILLIS, -HOURS_MILLIS, 0L);

  private final World world;
  private final RandomSource random;
  private long lastingJumpEndMillis;

  WrongClocks(World world) {
    this.world = world;
    this.random = world.random;
  }

  /** Whether a change of the members could give the wrong clocks a majority. */
  boolean areSeveral() {
    return world.now() < lastingJumpEndMillis || booting().size() > 1;
  }

  /** Machines start with wrong clocks, cut off from the others or while another is down. */
  void boot(Machine machine) {
    if (running().stream().anyMatch(it -> it.clock.hasJumped())) return;
    List<Machine> group = minorityWith(machine);
    if (group.isEmpty()) return;
    int forMillis = random.between(2_000, 15_000);
    boolean isCutOff = random.chance(group.size() > 1 ? 600 : 400);
    world.count(Event.CLOCK_JUMPS, 1);
    if (isCutOff) world.nemesis.cut(group, List.of(), false);
    else world.members.anyParticipant().crash(false, random.between(1_000, forMillis + 3_000));
    long shared = random.any(ERRORS_AT_START);
    for (Machine each : group) {
      long wrongMillis = random.chance(850) ? shared : random.any(ERRORS_AT_START);
      world.count(Event.STARTS_WITH_WRONG_CLOCK, 1);
      world.note(() -> each.id + " boots with a clock that is off by " + wrongMillis + " ms");
      each.crash(true, random.below(500));
      each.clock.boot(wrongMillis, forMillis, isCutOff);
    }
    if (booting().size() > 1) world.count(Event.COINCIDING_WRONG_CLOCKS, 1);
  }

  /** One clock, a minority or all jump by hours, and return. */
  void jump(Machine machine) {
    if (world.now() < lastingJumpEndMillis || !booting().isEmpty()) return;
    long millis = random.chance(500) ? HOURS_MILLIS : -HOURS_MILLIS;
    if (random.chance(300)) jump(world.members.inService(), millis, world.nemesis.millis());
    else if (random.chance(850)) jump(List.of(machine), millis, world.nemesis.millis());
    else jumpBeyondTimeout(minorityWith(machine), millis);
  }

  private void jumpBeyondTimeout(List<Machine> group, long millis) {
    if (group.size() < 2 || running().stream().anyMatch(it -> it.clock.hasJumped())) return;
    long forMillis = MachineClock.JUMP_TIMEOUT_MILLIS + random.between(3_000, 10_000);
    lastingJumpEndMillis = world.now() + forMillis;
    world.count(Event.COINCIDING_WRONG_CLOCKS, 1);
    jump(group, millis, forMillis);
    world.timeline.after(
        MachineClock.JUMP_TIMEOUT_MILLIS - 1_000,
        () -> {
          if (world.hasFaults()) world.nemesis.cut(group, List.of(), false);
        });
  }

  private void jump(List<Machine> group, long millis, long forMillis) {
    List<NodeId> ids = group.stream().map(it -> it.id).toList();
    world.count(Event.CLOCK_JUMPS, 1);
    world.note(() -> "the clocks of " + ids + " jump by " + millis + " ms");
    world.disturbances.add();
    group.forEach(it -> it.clock.jump(millis));
    world.timeline.after(
        forMillis,
        () -> {
          world.note(() -> "the clocks of " + ids + " return");
          world.disturbances.add();
          group.forEach(it -> it.clock.jump(0));
        });
  }

  /** A machine with its zone, or with any others; empty if its clock must stay right. */
  private List<Machine> minorityWith(Machine machine) {
    Ring ring = world.members.latestRing();
    boolean isZone = world.scenario.hasZones && random.chance(700);
    List<Machine> candidates = random.shuffled(world.members.participants());
    candidates.remove(machine);
    candidates.removeIf(
        it -> isZone ? !ring.zoneOf(it.id).equals(ring.zoneOf(machine.id)) : random.chance(300));
    candidates.add(0, machine);
    Set<NodeId> wrong = booting();
    List<Machine> group = new ArrayList<>();
    for (Machine each : candidates) {
      if (!wrong.add(each.id)) continue;
      if (!leaveHalfRight(wrong)) break;
      group.add(each);
    }
    return group;
  }

  /** It must hold for each ring that a node has, or will have. */
  private boolean leaveHalfRight(Set<NodeId> wrong) {
    Ring latest = world.members.latestRing();
    int fewest = latest.version().members().size();
    for (Machine each : running())
      fewest = Math.min(fewest, each.ring().version().members().size());
    return 2 * wrong.size() <= fewest;
  }

  private Set<NodeId> booting() {
    Set<NodeId> ids = new TreeSet<>();
    for (Machine each : running()) if (each.clock.isBooting()) ids.add(each.id);
    return ids;
  }

  private List<Machine> running() {
    return world.members.all().stream()
        .filter(it -> it.isInService() || it.process().isPresent())
        .toList();
  }
}
