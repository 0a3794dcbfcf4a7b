package io.gramme.request.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferMarks;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.VnodeProtocol.Reason;
import io.gramme.simulation.IndexedStores;
import io.gramme.simulation.IndexedStores.IndexedStore;
import io.gramme.simulation.Tags;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;

/**
 * Reads, queries and writes of one key while its partition moves, with the real rounds, rings,
 * fences and record rules. It runs on one thread and from one seed. Nodes receive ring changes
 * late, so coordinators of all stages work at the same time. Messages arrive out of order and long
 * after their stage. Nodes restart with their disks, and former replicas delete their records.
 *
 * <p>With strict quorums, messages are also lost and repeated, and timeouts pass. With fallbacks,
 * no message is lost and every node responds. A fallback then counts as in a ring that does not
 * move, which this simulation does not test. If a fallback replaced a replica that rejects a
 * request, the simulation would fail.
 */
final class TransferSimulation extends RoundSimulation {

  /** The planted faults that the simulation must detect. */
  enum Fault {
    NONE,
    /** The new replicas do not fence the old ones. */
    NO_FENCE,
    /** The new replicas do not compare their data after they have fenced the old ones. */
    NO_COMPARISON,
    /** Queries use the ring from before the change, and the fence does not reject them. */
    QUERY_PASSES_FENCE
  }

  static final Key CART = Key.of("carts", "ann");
  static final ReplicationPolicy POLICY = new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
  static final RecordRules RULES = new RecordRules(500, 200, 1 << 20);

  private static final List<String> NAMES = List.of("ann", "bob", "cat", "dan", "eve", "fay");
  private static final int STEPS = 150;
  private static final int MAX_ROUNDS = 50;

  /** Only some histories have queries, because each costs as much as many reads. */
  private static final int HISTORIES_PER_QUERIED = 8;

  /**
   * A membership change. All simulations share some of them, because the assignment of partitions
   * takes long.
   */
  private record Change(Ring before, Ring after) {

    private static final List<Change> SOME =
        LongStream.range(0, 40).mapToObj(seed -> Change.of(new Random(seed))).toList();

    /** Replaces one node, or selects all nodes at random. */
    static Change of(Random random) {
      boolean isSmall = random.nextBoolean();
      List<Member> old = any(random, 3 + random.nextInt(2));
      List<Member> members = new ArrayList<>(any(random, 3 + random.nextInt(3)));
      if (isSmall) {
        members = new ArrayList<>(any(random, NAMES.size()));
        members.removeAll(old);
        members.subList(1, members.size()).clear();
        members.addAll(old.subList(1, old.size()));
      }
      RingVersion first = RingVersion.first(old, 8, 3);
      RingVersion next = first.next(first.author(), 1, members, TransferMarks.none(first.id()));
      return new Change(Ring.of(first), Ring.of(next));
    }

    private static List<Member> any(Random random, int count) {
      List<String> names = new ArrayList<>(NAMES);
      Collections.shuffle(names, random);
      return names.subList(0, count).stream().map(id -> Member.of(new NodeId(id))).toList();
    }
  }

  /** A node: its disk, its ring and the state of its process. */
  static final class Node {
    final NodeId id;
    Ring ring;
    Fences fences = new Fences();
    LocalRecord record = LocalRecord.NONE;
    Siblings hints = Siblings.NONE;
    Optional<SimulatedTransfer> transfer = Optional.empty();
    boolean isVerified = true;
    int life;
    private long clock;

    /** The step after which it receives no ring changes. */
    private int isolatedFrom;

    Node(NodeId id, Ring ring) {
      this.id = id;
      this.ring = ring;
    }
  }

  final Fault fault;
  final boolean hasQueries;
  final int partition;
  final Map<NodeId, Node> nodes = new LinkedHashMap<>();
  final List<String> stale = new ArrayList<>();

  final List<Version> created = new ArrayList<>();
  final List<SimulatedQuery> queries = new ArrayList<>();
  private final IndexedStores stores = new IndexedStores();
  private final IndexedStore emptyStore = stores.create();
  private final Map<NodeId, IndexedStore> storesByNode = new HashMap<>();
  private final boolean isStrict;
  private final int writeQuorum;
  private final Ring before;
  private final Ring after;
  private int now;

  TransferSimulation(long seed, Fault fault) {
    super(seed);
    this.fault = fault;
    hasQueries =
        fault == Fault.NONE ? seed % HISTORIES_PER_QUERIED == 0 : fault == Fault.QUERY_PASSES_FENCE;
    isStrict = random.nextBoolean();
    network.setLossy(isStrict);
    network.setMaxDelaySteps(STEPS / 2);
    writeQuorum = 1 + random.nextInt(3);
    Change change = Change.SOME.get(random.nextInt(Change.SOME.size()));
    before = change.before();
    after = change.after();
    partition = anyMovingPartition();
    for (String name : NAMES) {
      Node node = new Node(new NodeId(name), before);
      node.fences.adopt(partition, before.stamp(partition));
      nodes.put(node.id, node);
      node.isolatedFrom = random.nextInt(STEPS);
    }
  }

  private int anyMovingPartition() {
    int any = random.nextInt(after.partitions());
    for (int i = 0; i < after.partitions(); i++) {
      int candidate = (any + i) % after.partitions();
      if (!after.gaining(candidate).isEmpty()) return candidate;
    }
    return any;
  }

  /**
   * Runs random steps, ends the transfer, delivers all messages and queries and reads once more.
   */
  TransferSimulation execute() {
    try (stores) {
      run();
      return this;
    }
  }

  private void run() {
    for (; now < STEPS; now++) {
      if (now == STEPS / 10) merge(any(), after);
      step();
      network.nextStep();
    }
    network.setLossy(false);
    network.setMaxDelaySteps(0);
    for (int i = 0; i < MAX_ROUNDS && !isSettledEverywhere(); i++) {
      nodes.values().forEach(from -> nodes.values().forEach(to -> merge(to, from.ring)));
      nodes.values().forEach(this::advance);
      network.deliverAll();
    }
    List.copyOf(writes).forEach(SimulatedWrite::onDeadline);
    reads.forEach(SimulatedRead::onDeadline);
    network.deliverAll();
    if (hasQueries) {
      nodes.values().forEach(this::drop);
      query();
      network.deliverAll();
    }
    read();
    network.deliverAll();
  }

  private void step() {
    int chance = random.nextInt(20);
    if (chance < 4) write();
    else if (chance < 9) request();
    else if (chance < 12) gossip();
    else if (chance < 17) advanceAny();
    else if (chance == 17) restart(any());
    else if (chance == 18) drop(any());
    else timePasses();
    for (int i = random.nextInt(24); i > 0; i--) network.deliverAny();
  }

  boolean isSettledEverywhere() {
    return nodes.values().stream().allMatch(this::isSettled);
  }

  private boolean isSettled(Node node) {
    return node.ring.id().equals(after.id()) && node.ring.stage(partition) == Stage.SETTLED;
  }

  private void write() {
    Node primary = any();
    WritePlan plan =
        new WritePlan(
            CART,
            partition,
            replicas(primary),
            fallbacks(primary),
            anyContext(),
            Tags.tagged(Value.text("write " + writes.size()), List.of(writes.size())),
            WriteIdentity.NONE,
            List.of(new Need(Requirement.W, writeQuorum)),
            POLICY,
            Durability.OS,
            0);
    write(primary.id, plan, "");
  }

  /** Most writes have no context, so that lost versions stay lost. */
  private VersionVector anyContext() {
    return random.nextInt(3) == 0
        ? contexts.get(random.nextInt(contexts.size()))
        : VersionVector.EMPTY;
  }

  private void read() {
    Node primary = any();
    ReadPlan plan =
        new ReadPlan(
            CART,
            partition,
            replicas(primary),
            fallbacks(primary),
            List.of(new Need(Requirement.R, 4 - writeQuorum)),
            POLICY,
            random.nextBoolean(),
            false);
    new SimulatedRead(this, primary.id, plan).begin();
  }

  private void request() {
    if (hasQueries && random.nextBoolean()) query();
    else read();
  }

  private void query() {
    SimulatedQuery query = new SimulatedQuery(this, any());
    queries.add(query);
    query.begin(4 - writeQuorum);
  }

  /** The ring with which a node plans a query. */
  Ring ringForQueries(Node node) {
    return fault == Fault.QUERY_PASSES_FENCE ? before : node.ring;
  }

  /** The store of a partition without keys. */
  Store emptyStore() {
    return emptyStore.store();
  }

  /** A real store with the current record of a node. */
  Store storeOf(Node node) {
    IndexedStore store = storesByNode.computeIfAbsent(node.id, id -> stores.create());
    store.update(CART, node.record);
    return store.store();
  }

  private ReplicaSet replicas(Node primary) {
    return ReplicaSet.of(primary.ring, partition, 3);
  }

  private List<NodeId> fallbacks(Node primary) {
    List<NodeId> primaries = replicas(primary).primaries();
    return primary.ring.preferenceList(partition).stream()
        .filter(node -> !isStrict && !primaries.contains(node))
        .toList();
  }

  private void gossip() {
    Ring received = any().ring;
    Node to = any();
    if (now < to.isolatedFrom) network.send(any().id, to.id, () -> merge(to, received));
  }

  /** Merges a ring change. The node raises its fences before it uses the new ring. */
  void merge(Node node, Ring received) {
    if (received.version().epoch() > node.ring.version().epoch()) node.ring = received;
    else if (received.id().equals(node.ring.id()))
      node.ring = node.ring.with(node.ring.marks().merge(received.marks()));
    node.fences.adopt(partition, node.ring.stamp(partition));
    if (node.transfer.isEmpty() && node.ring.gaining(partition).contains(node.id)) begin(node);
  }

  private void begin(Node node) {
    node.transfer = Optional.of(new SimulatedTransfer(this, node));
    node.isVerified = node.isVerified && oldReplicas(node.ring).contains(node.id);
  }

  /** The former replicas; empty after the partition has settled. */
  List<NodeId> oldReplicas(Ring ring) {
    List<NodeId> origin = ring.originList(partition);
    return origin.subList(0, Math.min(3, origin.size()));
  }

  private void advanceAny() {
    List<NodeId> gaining = after.gaining(partition);
    if (!gaining.isEmpty()) advance(nodes.get(gaining.get(random.nextInt(gaining.size()))));
  }

  private void advance(Node node) {
    node.transfer.ifPresent(SimulatedTransfer::advance);
  }

  /** The record, the hints and the ring stay on disk. The fence follows from the ring. */
  private void restart(Node node) {
    node.life++;
    node.fences = new Fences();
    node.fences.adopt(partition, node.ring.stamp(partition));
    node.transfer = Optional.empty();
    merge(node, node.ring);
    stop(node.id);
    network.start(node.id);
  }

  /** Deletes the record of a former replica after the partition has settled. */
  private void drop(Node node) {
    if (isSettled(node) && !node.ring.replicaNodes(partition, 3).contains(node.id))
      node.record = LocalRecord.NONE;
  }

  private void timePasses() {
    if (!isStrict) return;
    if (!writes.isEmpty()) writes.get(random.nextInt(writes.size())).onTimeout();
    if (!reads.isEmpty()) reads.get(random.nextInt(reads.size())).onTimeout();
  }

  @Override
  RecordRules rules() {
    return RULES;
  }

  @Override
  Reach reach(NodeId node) {
    return Reach.of(nodes.keySet());
  }

  @Override
  boolean isFenced(NodeId node, long stamp) {
    return stamp < node(node).fences.minStamp(partition);
  }

  @Override
  Siblings storedAt(NodeId node) {
    return node(node).record.siblings();
  }

  @Override
  boolean isVerified(NodeId node) {
    return node(node).isVerified;
  }

  @Override
  Siblings hintsAt(NodeId node) {
    return node(node).hints;
  }

  @Override
  void createVersion(NodeId id, WritePlan plan, Durability durability, Response response) {
    Node node = node(id);
    node.record = ((RecordRules.Change.Store) createVersion(node, plan)).record();
    for (Version version : node.record.siblings().versions())
      if (version.payload() == plan.payload()) created.add(version);
    response.stored().accept(node.record);
  }

  /** It is requested only if no primary accepts the write, which is no fault of the ring here. */
  @Override
  void createHintedVersion(
      HintName hint, WritePlan plan, Durability durability, Response response) {
    response.refused().accept(Reason.HINTS_FULL);
  }

  @Override
  void merge(NodeId node, Siblings siblings, Durability durability, Response response) {
    merge(node(node), siblings);
    response.stored().accept(node(node).record);
  }

  @Override
  void storeHint(HintName hint, Siblings siblings, Durability durability, Response response) {
    Node node = node(hint.node());
    node.hints = node.hints.merge(siblings);
    response.stored().accept(LocalRecord.NONE.merge(node.hints));
  }

  @Override
  void requireRepair(NodeId primary) {}

  @Override
  void checkAcknowledged(WritePlan plan, Version version, Siblings returned) {
    assertThat(contains(returned, version)).isTrue();
  }

  @Override
  void checkRead(ReadPlan plan, Siblings read, List<Version> earlier) {
    for (Version version : earlier)
      if (!contains(read, version)) stale.add(plan.replicas() + " misses " + version.dot());
  }

  private RecordRules.Change createVersion(Node node, WritePlan plan) {
    node.clock += 1 + random.nextInt(5);
    return RULES.createVersion(
        node.record,
        plan.seen(),
        plan.payload(),
        POLICY,
        new RecordRules.VersionSource(
            Identities.at(HybridTime.ofMillis(node.clock)), node.clock, 1, random::nextLong));
  }

  static void merge(Node node, Siblings siblings) {
    var change = RULES.merge(node.record, siblings, POLICY, MergeCause.WRITE);
    node.record = ((RecordRules.Change.Store) change).record();
  }

  static boolean contains(Siblings siblings, Version version) {
    return siblings.versions().stream()
        .anyMatch(held -> held.dot().equals(version.dot()) || held.supersedes(version));
  }

  Node node(NodeId id) {
    return nodes.get(id);
  }

  private Node any() {
    return nodes.get(new NodeId(NAMES.get(random.nextInt(NAMES.size()))));
  }
}
