package io.gramme.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.CoreRule;
import io.gramme.cluster.liveness.Bootstrap.ProbeResults;
import io.gramme.cluster.liveness.Bootstrap.Self;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Three to five nodes that start, stop, and go through network partitions, in rounds. */
@CoreRule
class BootstrapSimulationProperties {

  private static final int ROUNDS_WITH_FAULTS = 120;
  private static final int ROUNDS_TO_HEAL = 300;

  /** Longer than all timeouts, so that a node that is not content leaves the cluster. */
  private static final int ROUNDS_TO_STAY = 40;

  private static final int ROUND_MILLIS = 500;

  @Property(tries = 500)
  void allNodesEndInOneClusterAfterFaults(@ForAll long seed) {
    Random random = new Random(seed);
    World world = new World(random, random.nextBoolean() ? 4 : 30);
    world.runWithFaults();
    world.heal();
    Set<PekkoCluster> clusters = new HashSet<>();
    for (Process process : world.processes) {
      assertThat(process.cluster).as("%s %s", process.id, world.log).isPresent();
      assertThat(process.bootstrap).isInstanceOf(Bootstrap.Inside.class);
      clusters.add(process.cluster.get());
    }
    assertThat(clusters).as("%s", world.log).hasSize(1);
  }

  @Property(tries = 500)
  void startWithoutFaultsCreatesOneClusterWithoutRestarts(@ForAll long seed) {
    World world = new World(new Random(seed), 4);
    world.startInAnyOrder();
    world.heal();
    assertThat(world.log.stream().filter(it -> it.contains("creates"))).hasSize(1);
    assertThat(world.log.stream().filter(it -> it.contains("restarts"))).isEmpty();
  }

  @Property(tries = 500)
  void largerClusterNeverRestarts(@ForAll long seed) {
    World world = new World(new Random(seed), 4);
    Optional<PekkoCluster> greater = world.createTwoClusters();
    world.log.clear();
    world.heal();
    for (Process process : world.processes) {
      if (process.cluster.equals(greater)) assertThat(process.isFirstOf(greater)).isTrue();
    }
    assertThat(world.restartedClusters).doesNotContain(greater.orElseThrow());
  }

  /** An actual Pekko cluster, independent of what the nodes assume. */
  private static final class PekkoCluster {
    final Set<String> members = new HashSet<>();
    final Set<String> firstMembers = new HashSet<>();
  }

  private static final class Process {
    final NodeId id;
    int start;
    int zone;
    boolean isUp;
    Bootstrap bootstrap;
    Optional<PekkoCluster> cluster = Optional.empty();
    Runnable inFlight = () -> {};
    int roundsLeft;

    Process(NodeId id) {
      this.id = id;
    }

    String address() {
      return id + "@" + start;
    }

    boolean sees(Process other) {
      return isUp && other.isUp && zone == other.zone;
    }

    boolean isFirstOf(Optional<PekkoCluster> expected) {
      return expected.orElseThrow().firstMembers.stream().noneMatch(it -> it.startsWith(id + "@"))
          || expected.orElseThrow().firstMembers.contains(address());
    }
  }

  private static final class World {
    final Random random;
    final List<Process> processes = new ArrayList<>();
    final List<String> log = new ArrayList<>();
    final List<PekkoCluster> restartedClusters = new ArrayList<>();
    private final int slowestJoin;
    private long nowMillis;

    /** A join that takes more than 16 rounds succeeds after its timeout. */
    World(Random random, int slowestJoin) {
      this.random = random;
      this.slowestJoin = slowestJoin;
      int count = 3 + random.nextInt(3);
      for (String name : List.of("ann", "bob", "cat", "dan", "eve").subList(0, count)) {
        processes.add(new Process(new NodeId(name)));
      }
    }

    void runWithFaults() {
      for (int i = 0; i < ROUNDS_WITH_FAULTS; i++) {
        int chance = random.nextInt(15);
        Process process = processes.get(random.nextInt(processes.size()));
        if (chance < 2) stop(process);
        else if (chance < 5) start(process);
        else if (chance == 5) process.zone = random.nextInt(2);
        else if (chance == 6) processes.forEach(each -> each.zone = 0);
        round();
      }
    }

    void startInAnyOrder() {
      List<Process> order = new ArrayList<>(processes);
      Collections.shuffle(order, random);
      for (Process process : order) {
        start(process);
        for (int i = random.nextInt(4); i > 0; i--) round();
      }
    }

    /** Creates a large and a small cluster, whose nodes come from one that was lost. */
    Optional<PekkoCluster> createTwoClusters() {
      processes.forEach(this::start);
      int split = 1 + random.nextInt(processes.size() - 1);
      List<PekkoCluster> clusters = List.of(new PekkoCluster(), new PekkoCluster());
      for (int i = 0; i < processes.size(); i++) {
        int which = i < split ? 0 : 1;
        Process process = processes.get(i);
        process.cluster = Optional.of(clusters.get(which));
        clusters.get(which).firstMembers.add(process.address());
        clusters.get(which).members.add(process.address());
        process.bootstrap = new Bootstrap.Inside(self(process), which == 0 ? "x" : "y", 0);
      }
      return Optional.of(split > processes.size() - split ? clusters.get(0) : clusters.get(1));
    }

    void heal() {
      processes.forEach(each -> each.zone = 0);
      processes.forEach(this::start);
      int together = 0;
      for (int i = 0; i < ROUNDS_TO_HEAL && together < ROUNDS_TO_STAY; i++) {
        round();
        together = isTogether() ? together + 1 : 0;
      }
    }

    private boolean isTogether() {
      Optional<PekkoCluster> first = processes.get(0).cluster;
      return first.isPresent() && processes.stream().allMatch(it -> it.cluster.equals(first));
    }

    private void start(Process process) {
      if (process.isUp) return;
      process.isUp = true;
      process.start++;
      process.cluster = Optional.empty();
      process.roundsLeft = -1;
      process.bootstrap = Bootstrap.outside(self(process));
      log.add(process.address() + " starts");
    }

    private void stop(Process process) {
      if (process.isUp) log.add(process.address() + " stops");
      process.isUp = false;
      process.cluster = Optional.empty();
    }

    private Self self(Process process) {
      return new Self(
          process.id,
          Duration.ofSeconds(4),
          Duration.ofSeconds(8),
          String.format("%08x-%s", random.nextInt(), process.address()));
    }

    private void round() {
      nowMillis += ROUND_MILLIS;
      List<Process> order = new ArrayList<>(processes);
      Collections.shuffle(order, random);
      for (Process process : order) {
        if (process.isUp) probe(process);
      }
    }

    private void probe(Process process) {
      if (process.roundsLeft-- == 0) process.inFlight.run();
      List<ProbeAnswer> answers =
          processes.stream()
              .filter(it -> it != process && process.sees(it))
              .map(this::answer)
              .toList();
      ProbeResults results =
          new ProbeResults(
              answers,
              processes.size(),
              process.cluster.map(it -> Set.copyOf(it.members)).orElse(Set.of()),
              size(process),
              process.address(),
              nowMillis);
      Step<Bootstrap, Bootstrap.Effect> step = process.bootstrap.onProbes(results);
      process.bootstrap = step.next();
      step.effects().forEach(effect -> effect.performOn(new SlowShell(this, process, answers)));
    }

    private ProbeAnswer answer(Process process) {
      boolean isMember = process.cluster.isPresent();
      return new ProbeAnswer(
          process.id,
          process.start,
          process.address(),
          isMember ? process.bootstrap.clusterId() : "",
          size(process));
    }

    private int size(Process process) {
      if (process.cluster.isEmpty()) return 0;
      return (int)
          processes.stream()
              .filter(it -> it == process || process.sees(it))
              .filter(it -> it.cluster.equals(process.cluster))
              .count();
    }
  }

  /** Performs the effects of one process with a random delay. */
  private record SlowShell(World world, Process process, List<ProbeAnswer> answers)
      implements Bootstrap.Shell {

    @Override
    public void join(List<String> addresses) {
      String address = addresses.get(world.random.nextInt(addresses.size()));
      later(() ->
          world.processes.stream()
              .filter(peer -> peer.address().equals(address) && process.sees(peer))
              .findFirst()
              .flatMap(peer -> peer.cluster)
              .ifPresent(this::enter));
    }

    @Override
    public void createCluster() {
      assertThat((answers.size() + 1) * 2)
          .as("%s has a majority: %s", process.id, world.log)
          .isGreaterThan(world.processes.size());
      assertThat(answers).as("no answer is from a cluster").noneMatch(ProbeAnswer::isInCluster);
      world.log.add(process.address() + " creates a cluster");
      later(() -> enter(new PekkoCluster()));
    }

    @Override
    public void restartActorSystem() {
      world.log.add(process.address() + " restarts");
      process.cluster.ifPresent(world.restartedClusters::add);
      world.stop(process);
      world.start(process);
    }

    /** A member of one cluster cannot join another. */
    private void enter(PekkoCluster cluster) {
      if (process.cluster.isPresent()) return;
      process.cluster = Optional.of(cluster);
      cluster.members.add(process.address());
      world.log.add(process.address() + " joined");
    }

    private void later(Runnable effect) {
      process.inFlight = effect;
      process.roundsLeft = world.random.nextInt(world.slowestJoin);
    }
  }
}
