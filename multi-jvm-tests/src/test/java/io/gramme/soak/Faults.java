package io.gramme.soak;

import static java.util.stream.Collectors.joining;

import io.gramme.soak.FaultPlan.Step;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.FaultKind;
import io.gramme.soak.history.HistoryFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Performs the steps of a plan, and appends them to the history. */
record Faults(DevCluster cluster, Nodes nodes, HistoryFile history) {

  /**
   * Begins a fault and ends it. The transfers of a ring change continue afterwards.
   *
   * @param members the members at the end of the round
   */
  void perform(Step step, List<Integer> members) throws InterruptedException {
    Thread.sleep(step.delayMillis());
    int node = step.nodes().get(0);
    int seed = members.stream().filter(it -> !step.nodes().contains(it)).findFirst().orElse(node);
    RingAdmin admin = new RingAdmin(nodes, seed);
    long beginMicros = history.nowMicros();
    switch (step.kind()) {
      case SHORT_PAUSE, LONG_PAUSE -> cluster.pause(step.nodes(), step.lengthMillis());
      case KILL -> kill(node, step.lengthMillis());
      case POWER_LOSS -> losePower(step);
      case GARBLED_LOG -> throw new IllegalArgumentException("only a loss of power garbles a log");
      case FAILED_SYNC -> failSync(node);
      case PARTITION -> partition(step);
      case LEAVE -> admin.leave(node);
      case JOIN -> join(node, admin);
      case REPLACEMENT -> replace(node, step.nodes().get(1), admin);
      case LOST_DISK -> {
        loseDisk(step, admin);
        return;
      }
    }
    history.append(new Entry.Fault(step.kind(), step.nodes(), history.since(beginMicros)));
  }

  /** Ends a node that has left the ring, and empties its disk for a later join. */
  void retire(int node) throws InterruptedException {
    cluster.run("kill", node);
    cluster.deleteDisk(node);
  }

  private void kill(int node, int downMillis) throws InterruptedException {
    cluster.run("kill", node);
    Thread.sleep(downMillis);
    awaitReady(node, cluster.begin("restart", node));
  }

  /** The stall leaves more writes without a sync than a fast disk does. */
  private void losePower(Step step) throws InterruptedException {
    long beginMicros = history.nowMicros();
    for (int node : step.nodes()) cluster.machine(node).stall();
    Thread.sleep(step.lengthMillis());
    cluster.killAtOnce(step.nodes());
    SplittableRandom random = new SplittableRandom(step.delayMillis());
    List<Integer> garbled = new ArrayList<>();
    Map<Integer, Process> starts = new TreeMap<>();
    for (int node : step.nodes()) {
      Machine.End end = Machine.End.values()[random.nextInt(Machine.End.values().length)];
      boolean hasLost = cluster.machine(node).losePower(end, random);
      if (hasLost && end == Machine.End.GARBLED) garbled.add(node);
      starts.put(node, cluster.begin("restart", node));
    }
    for (int node : garbled)
      history.append(
          new Entry.Fault(FaultKind.GARBLED_LOG, List.of(node), history.since(beginMicros)));
    for (int node : step.nodes()) awaitReady(node, starts.get(node));
  }

  private void failSync(int node) throws InterruptedException {
    Machine machine = cluster.machine(node);
    machine.failNextSync("db");
    Deadline.await(
        "no sync failed",
        () ->
            machine.hasFailedSync("db")
                ? Optional.empty()
                : Optional.of(Nodes.id(node) + " syncs nothing"));
  }

  private void partition(Step step) throws InterruptedException {
    Stream<Integer> others = FaultPlan.allNodes().stream().filter(n -> !step.nodes().contains(n));
    cluster.run("partition", side(step.nodes().stream()) + "|" + side(others));
    Thread.sleep(step.lengthMillis());
    cluster.run("heal");
  }

  private void join(int node, RingAdmin admin) throws InterruptedException {
    Process start = cluster.begin("restart", node);
    admin.join(node);
    awaitReady(node, start);
  }

  private void replace(int member, int successor, RingAdmin admin) throws InterruptedException {
    destroy(member);
    Process start = cluster.begin("restart", successor);
    admin.replace(member, successor);
    awaitReady(successor, start);
  }

  /** The entry ends with the kill: the checker expects all later writes to stay. */
  private void destroy(int node) throws InterruptedException {
    long beginMicros = history.nowMicros();
    retire(node);
    history.append(new Entry.Fault(FaultKind.LOST_DISK, List.of(node), history.since(beginMicros)));
  }

  private void loseDisk(Step step, RingAdmin admin) throws InterruptedException {
    int node = step.nodes().get(0);
    destroy(node);
    Thread.sleep(step.lengthMillis());
    Process start = cluster.begin("restart", node);
    admin.rejoin(node);
    awaitReady(node, start);
  }

  /** On a busy machine, the node can need longer than its start command waits. */
  private void awaitReady(int node, Process start) throws InterruptedException {
    start.waitFor();
    Deadline.await(
        Nodes.id(node) + " was not ready", () -> nodes.get(node, "/health/ready").obstacle());
  }

  private static String side(Stream<Integer> nodes) {
    return nodes.map(String::valueOf).collect(joining(","));
  }
}
