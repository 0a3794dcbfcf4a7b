package io.gramme.simulation;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.repair.antientropy.RunningSessions;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.request.coordination.Coordinators;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.RunningRequests;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** One process of a node, with all state that is lost when it ends. */
final class NodeProcess {

  private static final long MAX_CLOCK_DRIFT_MILLIS = 60_000;
  private static final long CLOCK_MILLIS = 1_000;
  private static final long EXPIRY_MILLIS = 2_000;
  private static final long EXPIRY_MARGIN_MILLIS = 60_000;
  private static final int MAX_SLICE_PAUSE_MILLIS = 50;

  private final Machine machine;
  private final Cluster cluster;
  private final RandomSource random;
  private final HybridClock clock;
  private final RecordRules rules;
  private final Replica replica;
  private final PeerView peerView;
  private final Trees trees;
  private final Hints hints;
  private final Sessions comparisons;
  private final Reaper reaper;
  private final Properties properties;
  private final Requests requests;

  NodeProcess(Machine machine, Cluster cluster, RandomSource random) {
    this.machine = machine;
    this.cluster = cluster;
    this.random = random;
    this.clock = new HybridClock(machine::wallMillis, MAX_CLOCK_DRIFT_MILLIS);
    this.rules = cluster.scenario().rules();
    this.replica = new Replica(this, rules);
    this.peerView = new PeerView(this);
    this.trees = new Trees(this);
    this.hints = new Hints(this);
    this.comparisons = new Sessions(this);
    this.reaper = new Reaper(this);
    this.properties = new Properties(this);
    this.requests = new Requests(this);
  }

  void begin() {
    checkClock();
    expire();
    comparisons.begin();
    hints.begin();
    reaper.begin();
    peerView.begin();
    if (cluster.scenario().changesReplicas()) properties.begin();
    if (cluster.scenario().hasQueries()) machine.indexes().begin(this);
  }

  private void checkClock() {
    machine.checkClock();
    after(CLOCK_MILLIS, this::checkClock);
  }

  /** Replaces expired values by tombstones, as the vnodes do. */
  private void expire() {
    after(EXPIRY_MILLIS, this::expire);
    if (machine.isClockUncertain()) return;
    for (Item item : cluster.scenario().items()) {
      StoredReplica slot = machine.slot(item);
      LocalRecord before = slot.record();
      LocalRecord after =
          rules.expire(before, machine.wallMillis() - EXPIRY_MARGIN_MILLIS).record();
      if (after == before) continue;
      oracleOf(item).checkExpired(before.siblings(), cluster.trueMillis());
      slot.put(after, Durability.OS, Hints.NoListener.INSTANCE);
    }
  }

  NodeId id() {
    return machine.id();
  }

  Machine machine() {
    return machine;
  }

  Cluster cluster() {
    return cluster;
  }

  RandomSource random() {
    return random;
  }

  HybridClock clock() {
    return clock;
  }

  RecordRules rules() {
    return rules;
  }

  Replica replica() {
    return replica;
  }

  Trees trees() {
    return trees;
  }

  Hints hints() {
    return hints;
  }

  RunningSessions<?> comparisons() {
    return comparisons.running();
  }

  Properties properties() {
    return properties;
  }

  /** A copy of the reachable nodes in a fixed order, because rounds store and iterate it. */
  Set<NodeId> reachable() {
    return new TreeSet<>(peerView.reachable());
  }

  RunningRequests<?> requests() {
    return requests.running();
  }

  PeerView peerView() {
    return peerView;
  }

  KeyHistory oracleOf(Item item) {
    return cluster.oracle().of(item);
  }

  boolean has(PlantedFault fault) {
    return cluster.has(fault);
  }

  // Requests of clients and other coordinators.

  void read(ReadPlan plan, Duration timeout, Consumer<ReadOutcome> callback) {
    requests().onRead(new Coordinators.Read(plan, timeout, once(plan.key(), callback)));
  }

  void write(WritePlan plan, String fastest, Duration timeout, Consumer<WriteOutcome> callback) {
    Consumer<WriteOutcome> recorded = outcome -> onOutcome(plan, outcome);
    requests()
        .onWrite(
            new Coordinators.Write(
                plan, fastest, timeout, once(plan.key(), recorded.andThen(callback))));
  }

  private <T> Consumer<T> once(Key key, Consumer<T> callback) {
    AtomicBoolean isAnswered = new AtomicBoolean();
    return outcome -> {
      if (isAnswered.getAndSet(true))
        throw oracleOf(cluster.itemOf(key)).broken("a client is answered twice");
      callback.accept(outcome);
    };
  }

  /** Records the outcome that this process sends to a client or to another coordinator. */
  void onOutcome(WritePlan plan, WriteOutcome outcome) {
    if (!(outcome instanceof WriteOutcome.Written written)) return;
    Item item = cluster.itemOf(plan.key());
    KeyHistory history = oracleOf(item);
    int required = Math.min(plan.primaries().size(), item.settings().write());
    ClientRequest request = history.requests().of(plan.payload());
    note(item, "acknowledges request", request.number());
    history.acknowledge(
        request,
        written,
        cluster.oracle().held(history),
        plan.durability(),
        required,
        plan.syncedReplicas());
  }

  void onSuspected(NodeId node) {
    note(Trace.EVERYTHING, "suspects", node);
    onReachable();
  }

  void onLost(NodeId node) {
    note(Trace.EVERYTHING, "has lost", node);
    requests.onPeersChanged();
  }

  void onFound(NodeId node) {
    note(Trace.EVERYTHING, "has found", node);
    onReachable();
  }

  private void onReachable() {
    requests.onPeersChanged();
    comparisons.onReachable();
    reaper.onReachable();
  }

  // Actions of this process.

  /** Sends to the process that runs on a node when the message arrives. */
  void send(NodeId to, Consumer<NodeProcess> message) {
    cluster.network().send(id(), to, () -> cluster.machine(to).deliver(message));
  }

  /** Sends a message that must not arrive twice. Pekko never repeats a message. */
  void sendOnce(NodeId to, Consumer<NodeProcess> message) {
    cluster.network().sendOnce(id(), to, () -> cluster.machine(to).deliver(message));
  }

  /** Responds to the process that sent the request, not to a later one. */
  void answer(NodeProcess asker, Runnable message) {
    cluster.network().send(id(), asker.id(), () -> asker.machine.deliver(asker, message));
  }

  /** Runs a step of a request, perhaps after a pause. */
  void step(Runnable step) {
    cluster.stalls().step(this, step);
  }

  /** Admission control responds after a pause, and sometimes refuses the slice. */
  void askForSlice(Consumer<Boolean> isGranted) {
    after(random.between(1, MAX_SLICE_PAUSE_MILLIS), () -> isGranted.accept(random.chance(950)));
  }

  /** Schedules an event in this process. */
  void after(long millis, Runnable event) {
    cluster.timeline().after(millis, () -> machine.deliver(this, event));
  }

  void note(Item item, String what, Object... details) {
    note(item.number(), what, details);
  }

  void noteEverywhere(String what, Object... details) {
    note(Trace.EVERYTHING, what, details);
  }

  private void note(int item, String what, Object... details) {
    Object[] all = new Object[details.length + 1];
    all[0] = id();
    System.arraycopy(details, 0, all, 1, details.length);
    cluster.trace().note(item, what, all);
  }
}
