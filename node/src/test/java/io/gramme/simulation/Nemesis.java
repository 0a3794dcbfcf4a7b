package io.gramme.simulation;

import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Injects the faults of a scenario at random times, and ends them. */
public final class Nemesis {

  private static final int AGREEMENT_MILLIS = 100_000;
  private static final int LONG_SPLIT_MILLIS = 40_000;
  private static final int VERSIONS_WITHOUT_INDEXES_PER_MILLE = 400;

  private static final int EARLY_CRASHES_PER_MILLE = 20;

  private final World world;
  private final Scenario scenario;
  private final RandomSource random;
  private final List<Fault> faults;
  private boolean isActive;

  /**
   * The end of a split that outlasts the grace period of tombstones. No other split replaces it.
   */
  private long longSplitEndMillis;

  private int moves;

  Nemesis(World world) {
    this.world = world;
    this.scenario = world.scenario;
    this.random = world.random;
    this.faults = List.copyOf(scenario.faults);
  }

  boolean isActive() {
    return isActive;
  }

  void begin() {
    isActive = true;
    world.network.setConditions(scenario.network);
    if (faults.contains(Fault.CHANGE_MEMBERS)) world.operator.keepChangingMembers();
    next();
  }

  /** Ends all faults and starts all nodes. Pauses and suspicions end by themselves. */
  void end() {
    world.note(() -> "the faults end");
    isActive = false;
    world.stalls.allowFor(0);
    world.network.setConditions(Network.Conditions.GOOD);
    world.network.heal();
    world.disturbances.add();
    for (Machine machine : world.members.all()) {
      machine.hardware.repair();
      machine.clock.correct();
      machine.start();
    }
    world.await(
        AGREEMENT_MILLIS,
        "a time stays disputed",
        () -> world.members.inService().stream().noneMatch(it -> it.clock.isDisputed()));
  }

  private void next() {
    if (faults.isEmpty()) return;
    world.timeline.after(
        random.below(2 * scenario.faultEveryMillis),
        () -> {
          if (!isActive) return;
          Machine machine = world.members.anyParticipant();
          if (faults.contains(Fault.RESTORE) && random.chance(300))
            new Coincidence(world).victims(Fault.RESTORE, machine).forEach(it -> it.disks.backUp());
          strike(machine);
          next();
        });
  }

  /** Injects any fault of the scenario now. */
  public void strike(Machine machine) {
    if (!isActive || faults.isEmpty()) return;
    Fault fault = random.any(faults);
    for (Machine each : new Coincidence(world).victims(fault, machine)) inject(fault, each);
  }

  /** Sometimes a coordinator crashes after it has sent a version, and before it has synced it. */
  void onVersionQueued(Machine coordinator) {
    boolean losesPower = faults.contains(Fault.LOSE_POWER);
    if (!isActive || !(losesPower || faults.contains(Fault.KILL))) return;
    if (!random.chance(EARLY_CRASHES_PER_MILLE)) return;
    coordinator
        .process()
        .ifPresent(it ->
            it.after(
                random.between(1, scenario.maxSyncMillis),
                () -> {
                  if (!isActive || !it.isWriting()) return;
                  world.count(Event.CRASHES_BEFORE_OWN_SYNC, coordinator.id);
                  coordinator.crash(losesPower, random.below(500));
                }));
  }

  private void inject(Fault fault, Machine machine) {
    Hardware hardware = machine.hardware;
    switch (fault) {
      case KILL -> machine.crash(false, millis());
      case LOSE_POWER -> machine.crash(true, millis());
      case BLACK_OUT -> world.members.all().forEach(each -> each.crash(true, random.below(200)));
      case STOP -> stop(machine);
      case PAUSE -> machine.deliver(it -> it.pause(millis()));
      case STALL -> world.stalls.allowFor(millis());
      case SPLIT -> split(machine);
      case ISOLATE -> cut(List.of(machine), List.of(), false);
      case STORM ->
          during(fault, machine, () -> world.network.setConditions(scenario.storm), this::endStorm);
      case SUSPECT -> suspect(machine);
      case DISTRUST -> distrust(machine);
      case WIPE -> lose(machine.disks::wipe);
      case DAMAGE -> lose(machine.disks::damage);
      case RESTORE -> lose(machine.disks::restore);
      case OLD_DISK -> lose(machine.disks::exchange);
      case FULL_DISK -> fill(machine);
      case FAILING_DISK ->
          during(
              fault,
              machine,
              () -> hardware.failuresPerMille = random.between(50, 600),
              () -> hardware.failuresPerMille = 0);
      case FAILING_SYNC -> hardware.failsNextSync = true;
      case SLOW_DISK ->
          during(
              fault,
              machine,
              () -> hardware.slowMillis = random.between(50, 1_500),
              () -> hardware.slowMillis = 0);
      case SKEW_CLOCK -> skewClock(machine);
      case JUMP_CLOCK -> world.wrongClocks.jump(machine);
      case BOOT_WITH_WRONG_CLOCK -> world.wrongClocks.boot(machine);
      case MOVE -> move();
      case CHANGE_MEMBERS -> world.operator.changeMembers();
      case DELAY_GOSSIP -> machine.journal.ignoreGossip(random.between(1_000, 15_000));
      case CHANGE_N_VAL, RESTART_FEED -> world.kinds.forEach(it -> it.inject(fault, machine));
    }
  }

  private void during(Fault fault, Machine machine, Runnable begin, Runnable end) {
    world.note(() -> machine.id + ": " + World.label(fault) + " begins");
    world.disturbances.add();
    begin.run();
    world.timeline.after(
        millis(),
        () -> {
          world.note(() -> machine.id + ": " + World.label(fault) + " ends");
          world.disturbances.add();
          end.run();
        });
  }

  private void endStorm() {
    if (isActive) world.network.setConditions(scenario.network);
  }

  private void fill(Machine machine) {
    world.count(Event.FULL_DISKS, 1);
    during(
        Fault.FULL_DISK,
        machine,
        () -> machine.hardware.isFull = true,
        () -> machine.hardware.isFull = false);
  }

  private void stop(Machine machine) {
    if (machine.process().isEmpty()) return;
    machine.stop();
    if (random.chance(VERSIONS_WITHOUT_INDEXES_PER_MILLE)) machine.disks.runVersionWithoutIndexes();
    world.timeline.after(millis(), machine::start);
  }

  private void split(Machine machine) {
    List<Machine> all = random.shuffled(world.members.inService());
    List<Machine> side =
        random.chance(400) || all.size() == 1
            ? List.of(machine)
            : all.subList(0, random.between(1, all.size() - 1));
    cut(side, random.chance(200) ? List.of(random.any(all)) : List.of(), random.chance(250));
  }

  void cut(List<Machine> side, List<Machine> bridges, boolean isOneWay) {
    if (world.now() < longSplitEndMillis) return;
    world.count(Event.SPLITS, 1);
    world.note(() ->
        "%s are cut off; one way: %s, bridges: %s".formatted(ids(side), isOneWay, ids(bridges)));
    world.network.heal();
    for (Machine inside : side) {
      for (Machine outside : world.members.all()) {
        if (side.contains(outside) || bridges.contains(inside) || bridges.contains(outside))
          continue;
        world.network.cut(inside.id, outside.id);
        if (!isOneWay) world.network.cut(outside.id, inside.id);
      }
    }
    int millis = millis();
    if (random.chance(scenario.longSplitsPerMille)) {
      millis += LONG_SPLIT_MILLIS;
      longSplitEndMillis = world.now() + millis;
    }
    world.timeline.after(millis, this::heal);
  }

  private void heal() {
    if (!isActive || world.now() < longSplitEndMillis) return;
    world.note(() -> "the network heals");
    world.network.heal();
  }

  private void suspect(Machine machine) {
    NodeId peer = world.members.anyParticipant().id;
    world.count(Event.FALSE_SUSPICIONS, peer);
    machine.deliver(it -> it.peers.suspect(peer));
  }

  private void distrust(Machine machine) {
    world.count(Event.FALSE_SUSPICIONS, machine.id);
    int millis = random.between(200, 3_000);
    for (Machine each : world.members.all())
      if (random.chance(600)) each.deliver(it -> it.peers.distrust(machine.id, millis));
  }

  private void lose(Runnable loss) {
    if (world.members.tolerateLoss()) loss.run();
  }

  private void skewClock(Machine machine) {
    if (scenario.maxClockErrorMillis == 0) return;
    world.count(Event.CLOCK_JUMPS, machine.id);
    world.disturbances.add();
    machine.clock.skew();
  }

  /** Moves some or all nodes to new addresses, or to each other's. */
  private void move() {
    List<Machine> all = random.shuffled(world.members.inService());
    List<Machine> moving = random.chance(500) ? all : all.subList(0, random.between(1, all.size()));
    List<String> addresses = new ArrayList<>(moving.stream().map(it -> it.address.http()).toList());
    if (random.chance(500)) Collections.rotate(addresses, 1);
    else addresses.replaceAll(address -> address.replaceAll(":.*", ":" + ++moves));
    for (int i = 0; i < moving.size(); i++) {
      Machine machine = moving.get(i);
      machine.stop();
      machine.address.moveTo(addresses.get(i));
      world.timeline.after(millis(), machine::start);
    }
  }

  /** The duration of a fault. */
  public int millis() {
    return random.between(1, random.any(scenario.faultMillis));
  }

  private static List<NodeId> ids(List<Machine> machines) {
    return machines.stream().map(it -> it.id).toList();
  }
}
