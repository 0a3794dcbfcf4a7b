package io.gramme.repair.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferProgress;
import io.gramme.repair.transfer.TransferRound.Finished;
import io.gramme.repair.transfer.TransferRound.Plan;
import io.gramme.repair.transfer.TransferRound.RingView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A transfer on one thread, from one seed. Three nodes store a partition and a fourth gains it.
 * Coordinators with an old ring write to two of the three. Messages are lost, repeated and late,
 * and every node crashes.
 *
 * <p>It finds two faults that the 70 histories of {@code ClusterSimulationTest} miss: lost progress
 * COMPLETE that is not published again, and a fetch that begins without a reachable source.
 */
final class TransferSimulation implements TransferEffect.Shell {

  private static final NodeId GAINER = new NodeId("dan");
  private static final List<NodeId> HOLDERS =
      List.of(new NodeId("ann"), new NodeId("bob"), new NodeId("cat"));
  private static final Plan PLAN =
      new Plan(
          GAINER,
          HOLDERS,
          List.of(),
          new TransferSettings(
              1,
              Duration.ofSeconds(2),
              1,
              Duration.ofSeconds(5),
              Duration.ofSeconds(1),
              Duration.ofMinutes(10)));
  private static final int WRITES_NEEDED = 2;

  /** An old replica. */
  private static final class Holder {
    final TreeSet<Integer> keys = new TreeSet<>();
    boolean isUp = true;
    Stage adopted = Stage.PENDING;
    Stage fence = Stage.PENDING;
  }

  private final Random random;
  private final Map<NodeId, Holder> holders = new TreeMap<>();
  private final List<Runnable> inFlight = new ArrayList<>();

  private final TreeSet<Integer> stored = new TreeSet<>();
  private final Set<Integer> acknowledged = new TreeSet<>();
  private final Set<Long> compared = new TreeSet<>();
  private Checkpoint saved = Checkpoint.START;
  private Optional<TransferProgress> reached = Optional.empty();
  private Stage stage = Stage.PENDING;
  private boolean othersReady;

  private TransferRound round = new Finished();
  private boolean timer;
  private long incarnation;
  private boolean isCalm;
  private int nextKey;

  TransferSimulation(long seed) {
    random = new Random(seed);
    for (NodeId node : HOLDERS) holders.put(node, new Holder());
  }

  /** Runs with faults, and then without faults until the partition is settled. */
  void run(int faults) {
    for (int i = 0; i < 20; i++) write();
    restart();
    for (int i = 0; i < faults; i++) injectFault();
    isCalm = true;
    othersReady = true;
    for (Holder holder : holders.values()) holder.isUp = true;
    apply(round.onReachable(Set.copyOf(HOLDERS)));
    for (int i = 0; i < 20_000 && !(round instanceof Finished); i++) step();
    assertThat(round).as("the transfer ends").isInstanceOf(Finished.class);
    assertThat(saved).as("its checkpoint is gone").isEqualTo(Checkpoint.START);
    for (int i = 0; i < 20; i++) write();
    assertThat(stored).as("who gained it has all that was acknowledged").containsAll(acknowledged);
  }

  private void injectFault() {
    switch (random.nextInt(12)) {
      case 0 -> crash(holders.get(anyHolder()));
      case 1 -> holders.values().forEach(holder -> holder.isUp |= random.nextBoolean());
      case 2 -> {
        if (random.nextInt(4) == 0) restart();
      }
      case 3 -> apply(round.onReachable(reachable()));
      case 4 -> othersReady |= random.nextInt(5) == 0;
      case 5, 6 -> write();
      default -> step();
    }
  }

  /** A restarted node loses its fence and reads the stage from disk. */
  private void crash(Holder holder) {
    holder.isUp = false;
    holder.fence = holder.adopted;
  }

  private void restart() {
    incarnation++;
    timer = false;
    compared.clear();
    apply(TransferRound.begin(PLAN, saved, new RingView(stage, reached), reachable()));
  }

  private Set<NodeId> reachable() {
    return HOLDERS.stream().filter(node -> holders.get(node).isUp).collect(Collectors.toSet());
  }

  private NodeId anyHolder() {
    return HOLDERS.get(random.nextInt(HOLDERS.size()));
  }

  /** A write by a coordinator that still uses the pending stage. */
  private void write() {
    int key = random.nextBoolean() ? nextKey++ : nextKey++ + 1_000 * random.nextInt(8);
    int answers = 0;
    for (Holder holder : holders.values()) {
      if (!holder.isUp || holder.fence != Stage.PENDING || lost()) continue;
      holder.keys.add(key);
      answers++;
    }
    if (answers >= WRITES_NEEDED) acknowledged.add(key);
  }

  private void step() {
    gossip();
    if (timer && (inFlight.isEmpty() || random.nextInt(8) == 0)) {
      timer = false;
      apply(round.onTimer());
    } else if (!inFlight.isEmpty()) {
      inFlight.remove(random.nextInt(inFlight.size())).run();
    }
  }

  private void gossip() {
    if (reached.isPresent() && othersReady && stage == Stage.PENDING) stage = Stage.JOINT;
    if (reached.equals(Optional.of(TransferProgress.COMPLETE)) && stage == Stage.JOINT) {
      if (isCalm || random.nextInt(20) == 0) stage = Stage.SETTLED;
    }
    for (Holder holder : holders.values()) {
      if (holder.isUp && random.nextInt(4) == 0) adopt(holder);
    }
    if (random.nextInt(3) == 0) apply(round.onRingView(new RingView(stage, reached)));
  }

  private void adopt(Holder holder) {
    holder.adopted = stage;
  }

  private boolean lost() {
    return !isCalm && random.nextInt(5) == 0;
  }

  /** Delivers a message to this start of the node late, twice or never. */
  private void send(Runnable message) {
    long now = incarnation;
    int copies = lost() ? 0 : random.nextInt(10) == 0 ? 2 : 1;
    for (int i = 0; i < copies; i++) {
      inFlight.add(() -> {
        if (now == incarnation) message.run();
      });
    }
  }

  private void apply(Step<TransferRound, TransferEffect> step) {
    round = step.next();
    step.effects().forEach(effect -> effect.performOn(this));
  }

  @Override
  public void requestFetch() {
    sendSurely(() -> apply(round.onFetchGranted()));
  }

  @Override
  public void releaseFetch() {}

  private void sendSurely(Runnable message) {
    long now = incarnation;
    inFlight.add(() -> {
      if (now == incarnation) message.run();
    });
  }

  @Override
  public void fetch(long number, NodeId source, Blob after) {
    assertThat(after).as("fetching goes on at the checkpoint").isEqualTo(saved.last());
    fetchNext(number, source, after);
  }

  private void fetchNext(long number, NodeId source, Blob after) {
    sendSurely(() -> {
      Holder holder = holders.get(source);
      if (!holder.isUp || lost()) {
        apply(round.onFailed(number, "no answer"));
        return;
      }
      int from = after.size() == 0 ? -1 : Integer.parseInt(after.text());
      List<Integer> keys = holder.keys.tailSet(from, false).stream().limit(3).toList();
      boolean isEnd = holder.keys.tailSet(from, false).size() <= 3;
      Blob last = keys.isEmpty() ? after : Blob.utf8("" + keys.get(keys.size() - 1));
      stored.addAll(keys);
      apply(
          round.onStored(number, new Checkpoint.Stored(last, isEnd, keys.size(), keys.size(), -1)));
      if (!isEnd) fetchNext(number, source, last);
    });
  }

  @Override
  public void stopFetching() {}

  @Override
  public void save(Checkpoint checkpoint) {
    saved = checkpoint;
  }

  @Override
  public void deleteCheckpoint() {
    saved = Checkpoint.START;
  }

  @Override
  public void compare(long number) {
    send(() -> {
      if (!reachable().containsAll(HOLDERS)) return;
      if (compared.add(number)) exchange();
      send(() -> apply(round.onCompared(number)));
    });
  }

  private void exchange() {
    holders.values().forEach(holder -> stored.addAll(holder.keys));
    holders.values().forEach(holder -> holder.keys.addAll(stored));
  }

  /** Of an enrolment, only its comparison matters here. */
  @Override
  public void enrol() {
    send(() -> {
      if (!reachable().containsAll(HOLDERS)) return;
      exchange();
      send(() -> apply(round.onEnrolled()));
    });
  }

  @Override
  public void publish(TransferProgress next) {
    if (next == TransferProgress.COMPLETE && reached.filter(known -> known == next).isEmpty()) {
      assertThat(holders.values())
          .as("all are fenced")
          .allMatch(each -> each.fence != Stage.PENDING);
      assertThat(stored).as("nothing acknowledged is missing").containsAll(acknowledged);
    }
    if (lost()) return;
    reached = reached.filter(known -> known.compareTo(next) >= 0).or(() -> Optional.of(next));
  }

  @Override
  public void fence(NodeId node) {
    send(() -> {
      Holder holder = holders.get(node);
      if (!holder.isUp) return;
      if (holder.adopted == Stage.PENDING) {
        send(() -> apply(round.onNotFenced(node, "RING_BEHIND")));
        return;
      }
      if (holder.fence == Stage.PENDING) holder.fence = Stage.JOINT;
      send(() -> apply(round.onFenced(node)));
    });
  }

  @Override
  public void await(Duration time) {
    timer = true;
  }
}
