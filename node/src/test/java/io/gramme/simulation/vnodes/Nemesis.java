package io.gramme.simulation.vnodes;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.simulation.Network;
import io.gramme.simulation.RandomSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Injects the faults of a scenario at random times, and ends them. */
final class Nemesis {

  enum Fault {
    KILL,
    LOSE_POWER,
    /** All machines lose their power at once. */
    BLACK_OUT,
    PAUSE,
    SPLIT,
    /** A node takes a peer for down, although it runs. */
    SUSPECT,
    WIPE,
    DAMAGE,
    RESTORE,
    CHANGE_MEMBERS,
    DELAY_GOSSIP,
    JUMP_CLOCK,
    CHANGE_N_VAL,
    /** The feed is turned off, and on again. */
    RESTART_FEED;

    /** The faults that need no feed. */
    static final Set<Fault> OF_ANY_RING = EnumSet.range(KILL, JUMP_CLOCK);
  }

  private final World world;
  private final RandomSource random;
  private final Operator operator;
  private final List<Fault> faults;

  Nemesis(World world) {
    this.world = world;
    this.random = world.random;
    this.operator = new Operator(world);
    this.faults = List.copyOf(world.scenario.faults);
  }

  void begin() {
    world.hasFaults = true;
    world.onLogged = this::ambush;
    world.network.setConditions(world.scenario.network);
    if (world.scenario.faults.contains(Fault.CHANGE_MEMBERS)) operator.changeMembers();
    next();
  }

  /** Pauses, crashes and suspicions end by themselves. */
  void end() {
    world.note(() -> "the faults end");
    world.hasFaults = false;
    world.quietUntilMillis = 0;
    world.network.setConditions(Network.Conditions.GOOD);
    world.network.heal();
    world.machines.forEach(Machine::correctClock);
  }

  private void next() {
    world.timeline.after(
        random.below(2 * world.scenario.faultEveryMillis),
        () -> {
          if (!world.hasFaults) return;
          Machine machine = random.any(world.participants());
          if (random.chance(300)) machine.backUp();
          if (!faults.isEmpty()) inject(random.any(faults), machine);
          next();
        });
  }

  /** Strikes before a consumer has read the new entry, or just after. */
  private void ambush(Machine machine) {
    if (faults.isEmpty() || !random.chance(world.scenario.feed.orElseThrow().ambushesPerMille))
      return;
    world.timeline.after(
        random.below(random.any(List.of(5, 500))),
        () -> {
          if (!world.hasFaults || !machine.isParticipant()) return;
          world.count(Event.AMBUSHES, machine.id);
          inject(random.any(faults), machine);
        });
  }

  private void inject(Fault fault, Machine machine) {
    switch (fault) {
      case KILL -> machine.crash(false, millis());
      case LOSE_POWER -> machine.crash(true, millis());
      case BLACK_OUT -> world.machines.forEach(each -> each.crash(true, random.below(200)));
      case PAUSE -> machine.deliver(it -> it.pause(millis()));
      case SPLIT -> split(machine);
      case SUSPECT -> suspect(machine);
      case WIPE -> lose(machine::wipe);
      case DAMAGE -> lose(machine::damage);
      case RESTORE -> lose(machine::restore);
      case CHANGE_MEMBERS -> operator.changeMembers();
      case DELAY_GOSSIP -> machine.ignoreGossip(random.between(1_000, 15_000));
      case JUMP_CLOCK -> jumpClock(machine);
      case CHANGE_N_VAL -> changeReplicas(machine);
      case RESTART_FEED -> restartFeed(machine);
    }
  }

  private void changeReplicas(Machine machine) {
    if (world.scenario.isConsistent()) return;
    world.count(Event.CHANGES_OF_N_VAL, machine.id);
    operator.set(machine, "n_val", random.between(1, 5));
  }

  private void restartFeed(Machine machine) {
    world.count(Event.FEEDS_TURNED_OFF, machine.id);
    operator.set(machine, BucketProperties.CHANGES, false);
    Machine other = random.any(world.participants());
    world.timeline.after(millis(), () -> operator.set(other, BucketProperties.CHANGES, true));
  }

  /** Cuts a machine, and perhaps another, from the rest; sometimes in one direction only. */
  private void split(Machine machine) {
    world.count(Event.SPLITS, machine.id);
    world.network.heal();
    List<Machine> side =
        List.of(machine, random.chance(300) ? random.any(world.machines) : machine);
    boolean isOneWay = random.chance(250);
    for (Machine inside : side) {
      for (Machine outside : world.machines) {
        if (side.contains(outside)) continue;
        world.network.cut(inside.id, outside.id);
        if (!isOneWay) world.network.cut(outside.id, inside.id);
      }
    }
    world.timeline.after(millis(), world.network::heal);
  }

  /** One node suspects the machine, or all do. */
  private void suspect(Machine machine) {
    world.count(Event.FALSE_SUSPICIONS, machine.id);
    int millis = random.between(200, 3_000);
    for (Machine each : world.machines)
      if (random.chance(600)) each.deliver(it -> it.peers.distrust(machine.id, millis));
  }

  private void lose(Runnable loss) {
    if (world.toleratesLoss()) loss.run();
  }

  private void jumpClock(Machine machine) {
    if (world.scenario.maxClockErrorMillis == 0) return;
    world.count(Event.CLOCK_JUMPS, machine.id);
    machine.setClock();
  }

  private int millis() {
    return random.between(1, random.any(List.of(50, 1_000, 7_000)));
  }
}
