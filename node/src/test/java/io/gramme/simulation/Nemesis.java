package io.gramme.simulation;

import io.gramme.core.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** Injects faults at random times and ends them after a while. */
final class Nemesis {

  /** The kinds of faults. */
  enum Kind {
    HALVES,
    BRIDGE,
    ONE_WAY,
    ALONE,
    STORM,
    PAUSE,
    KILL,
    POWER,
    STOP,
    WIPE,
    SKEW,
    FULL,
    FAILING,
    SLOW,
    BLINK,
    JUMP,
    MOVE,
    OLD_DISK,
    STALL
  }

  /** The largest error of a clock. Two clocks differ by up to twice as much. */
  static final int MAX_SKEW_MILLIS = 1_500;

  private static final int MIN_PAUSE_MILLIS = 300;
  private static final int MAX_PAUSE_MILLIS = 5_000;
  private static final int MAX_DURATION_MILLIS = 12_000;
  private static final int LONG_CUT_MILLIS = 40_000;
  private static final long JUMP_MILLIS = 7_200_000;

  /** The time in which a moved node asks all seeds. */
  private static final long SEARCH_MILLIS = 10_000;

  private final Cluster cluster;
  private final RandomSource random;
  private boolean isOver;

  /** The time at which a fault last began or ended. */
  private long lastChangeMillis;

  /** The same without wrong suspicions. */
  private long lastHarmMillis;

  /** The end of a split that outlasts the grace of tombstones. No other split replaces it. */
  private long longCutEndMillis;

  private int moves;

  Nemesis(Cluster cluster, RandomSource random) {
    this.cluster = cluster;
    this.random = random;
  }

  /** When something last became worse or better. */
  long lastChangeMillis() {
    return Math.max(lastChangeMillis, cluster.stalls().lastEndMillis());
  }

  /** When something last became worse or better, except that a node was wrongly suspected. */
  long lastHarmMillis() {
    return Math.max(lastHarmMillis, cluster.stalls().lastEndMillis());
  }

  void begin() {
    if (cluster.scenario().kinds().isEmpty()) return;
    cluster.timeline().after(random.between(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS), this::injectNext);
  }

  private void injectNext() {
    if (isOver) return;
    inject(random.any(cluster.scenario().kinds()));
    begin();
  }

  private void inject(Kind kind) {
    lastChangeMillis = cluster.timeline().nowMillis();
    if (kind != Kind.BLINK) lastHarmMillis = lastChangeMillis;
    Machine machine = cluster.machine(random.any(cluster.scenario().nodes()));
    switch (kind) {
      case HALVES, BRIDGE, ONE_WAY, ALONE -> cut(kind, machine);
      case STORM -> {
        cluster.network().setConditions(cluster.scenario().badConditions());
        later(() -> cluster.network().setConditions(Network.Conditions.GOOD));
      }
      case BLINK -> {
        NodeId peer = random.any(cluster.scenario().nodes());
        machine.deliver(process -> process.peerView().lose(peer));
      }
      case JUMP -> {
        long millis = random.chance(500) ? JUMP_MILLIS : -JUMP_MILLIS;
        List<Machine> all = random.chance(300) ? List.copyOf(cluster.machines()) : List.of(machine);
        all.forEach(each -> each.jump(millis));
        later(() -> all.forEach(each -> each.jump(0)));
      }
      case STALL ->
          cluster.stalls().allowFor(random.between(MIN_PAUSE_MILLIS, MAX_DURATION_MILLIS));
      case MOVE -> move();
      case OLD_DISK -> machine.exchangeDisk();
      case SKEW -> machine.skew(random.between(-MAX_SKEW_MILLIS, MAX_SKEW_MILLIS));
      case FULL -> {
        machine.fill(true);
        later(() -> machine.fill(false));
      }
      case FAILING -> {
        machine.failBatches(random.between(50, 600));
        later(() -> machine.failBatches(0));
      }
      case SLOW -> {
        machine.slowDown(random.between(50, 1_500));
        later(() -> machine.slowDown(Disk.USUAL_MILLIS));
      }
      default -> stop(kind, machine);
    }
  }

  /** Moves some or all nodes to new addresses, or to each other's. */
  private void move() {
    List<NodeId> nodes = random.shuffled(cluster.scenario().nodes());
    List<NodeId> moving =
        random.chance(500) ? nodes : nodes.subList(0, random.between(1, nodes.size() - 1));
    List<String> addresses =
        moving.stream().map(cluster::machine).map(Machine::address).collect(Collectors.toList());
    if (random.chance(500)) Collections.rotate(addresses, 1);
    else addresses.replaceAll(address -> address.replaceAll(":.*", ":" + ++moves));
    for (int i = 0; i < moving.size(); i++) {
      Machine machine = cluster.machine(moving.get(i));
      machine.move(addresses.get(i));
      later(machine::start);
    }
  }

  /** Stops a machine, but never the last running one. */
  private void stop(Kind kind, Machine machine) {
    long awake = cluster.machines().stream().filter(Machine::isAwake).count();
    if (awake == 1 && machine.isAwake()) return;
    switch (kind) {
      case PAUSE -> machine.pause();
      case KILL -> machine.crash();
      case POWER -> machine.losePower();
      case STOP -> machine.stopCleanly();
      default -> machine.wipe();
    }
    later(machine::resume);
    later(machine::start);
  }

  private void cut(Kind kind, Machine machine) {
    if (isInLongCut()) return;
    Network network = cluster.network();
    network.heal();
    List<NodeId> nodes = random.shuffled(cluster.scenario().nodes());
    int middle = random.between(1, nodes.size() - 1);
    List<NodeId> left = kind == Kind.ALONE ? List.of(machine.id()) : nodes.subList(0, middle);
    NodeId bridge = random.any(nodes);
    for (NodeId from : left) {
      for (NodeId to : nodes) {
        if (left.contains(to)) continue;
        if (kind == Kind.BRIDGE && (from.equals(bridge) || to.equals(bridge))) continue;
        network.cut(from, to);
        if (kind != Kind.ONE_WAY) network.cut(to, from);
      }
    }
    cluster.trace().note(Trace.EVERYTHING, "the network is cut off:", kind.name(), left.toString());
    int millis = random.between(MIN_PAUSE_MILLIS, MAX_DURATION_MILLIS);
    if (cluster.scenario().hasTokens() && random.chance(150)) {
      millis += LONG_CUT_MILLIS;
      longCutEndMillis = cluster.timeline().nowMillis() + millis;
    }
    after(millis, this::heal);
  }

  private void heal() {
    if (!isInLongCut()) cluster.network().heal();
  }

  private boolean isInLongCut() {
    return cluster.timeline().nowMillis() < longCutEndMillis;
  }

  private void later(Runnable end) {
    after(random.between(MIN_PAUSE_MILLIS, MAX_DURATION_MILLIS), end);
  }

  private void after(int millis, Runnable end) {
    cluster
        .timeline()
        .after(
            millis,
            () -> {
              lastChangeMillis = cluster.timeline().nowMillis();
              if (moves > 0) lastChangeMillis += SEARCH_MILLIS;
              lastHarmMillis = lastChangeMillis;
              end.run();
            });
  }

  /** Ends all faults and starts all nodes. */
  void end() {
    isOver = true;
    cluster.trace().note(Trace.EVERYTHING, "all faults end");
    cluster.stalls().allowFor(0);
    cluster.network().heal();
    cluster.network().setConditions(Network.Conditions.GOOD);
    for (Machine machine : cluster.machines()) {
      machine.fill(false);
      machine.failBatches(0);
      machine.slowDown(Disk.USUAL_MILLIS);
      machine.resume();
      machine.start();
    }
  }
}
