package io.gramme.service.query;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.index.Declarations;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.vnode.CommandGuard;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.IndexPageReader;
import io.gramme.replica.vnode.MemoryVnodes;
import io.gramme.replica.vnode.NodeSearch;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.TestNodes;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.Queries.PageRequest;
import io.gramme.service.query.QueryPlan.Standing;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.records.DeclaredIndexes;
import io.gramme.storage.records.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Runs pages on one thread against the stores of five nodes. Responses arrive in random order, and
 * some twice. Time passes only when no message is in flight.
 */
final class QueriedRing implements QueryEffect.Shell {

  static final List<NodeId> NODES =
      Stream.of("ann", "bob", "cat", "dan", "eve").map(NodeId::new).toList();
  static final long START_MILLIS = 1_000_000;
  static final Duration REPLICA_TIMEOUT = Duration.ofMillis(300);

  private static final ActorRef<Reply> UNUSED = TestInbox.<Reply>create().getRef();

  /** The data directories of the nodes. Rings share them, each with a bucket of its own. */
  static final class Disks implements AutoCloseable {
    private final Map<NodeId, DataDirectory> directories = new HashMap<>();
    private int buckets;

    Disks(Path root) {
      for (NodeId node : NODES)
        directories.put(node, MemoryVnodes.open(root.resolve(node.toString()), node));
    }

    @Override
    public void close() {
      directories.values().forEach(DataDirectory::close);
    }
  }

  final Bucket bucket;
  final Map<NodeId, Standing> standings = new HashMap<>();
  final Map<NodeId, Reason> refusals = new HashMap<>();
  final Set<NodeId> paused = new HashSet<>();
  final Set<NodeId> slow = new HashSet<>();

  /** These nodes respond to scans, and to no read of a key. */
  final Set<NodeId> holdingReads = new HashSet<>();

  final Set<NodeId> unverified = new HashSet<>();
  final Map<NodeId, Set<Integer>> lostPartitions = new HashMap<>();

  /** These nodes respond to each target by itself, although the plan has shared scans. */
  final Set<NodeId> wentBack = new HashSet<>();

  final List<QueryEffect> effects = new ArrayList<>();
  Ring ring;
  BucketProperties properties = BucketProperties.NEW_TYPE;
  boolean mayHaveNewReplicas;
  int filledReplicas = Integer.MAX_VALUE;
  long nowMillis = START_MILLIS;

  /** Runs before each effect. */
  Consumer<QueryEffect> beforeEffect = effect -> {};

  /** The time that passes with each response. */
  long millisPerResponse;

  int maxScansInFlight;
  int maxReadsInFlight;

  private final Disks disks;
  private final Random random;
  private final NodeStats stats = new NodeStats(0);
  private final List<Runnable> inFlight = new ArrayList<>();
  private final List<Runnable> held = new ArrayList<>();
  private final Set<Long> scans = new HashSet<>();
  private int reads;
  private long requests;
  private long tickMillis;
  private IndexRound round;
  private Optional<Outcome> outcome;

  QueriedRing(Disks disks, Ring ring, long seed) {
    this.disks = disks;
    this.ring = ring;
    random = new Random(seed);
    bucket = Bucket.of("b" + disks.buckets++);
  }

  static Ring settled(int members, int partitions) {
    return Ring.of(RingVersion.first(members(members), partitions, 3));
  }

  /** A ring whose moving partitions are all in the joint stage. */
  static Ring joint(int before, int after, int partitions) {
    RingVersion first = RingVersion.first(members(before), partitions, 3);
    Ring ring = Ring.of(first.next(NODES.get(0), 1, members(after), RingProgress.none(first.id())));
    RingProgress progress = ring.progress();
    for (int partition = 0; partition < partitions; partition++)
      for (NodeId node : ring.gaining(partition))
        progress = progress.with(partition, node, TransferProgress.READY);
    return ring.with(progress);
  }

  private static List<Member> members(int count) {
    return NODES.subList(0, count).stream().map(Member::of).toList();
  }

  static Value value(String index, List<String> terms) {
    return new Value(
        "text/plain",
        terms.stream().map(term -> new Value.Attribute("x-riak-index-" + index, term)).toList(),
        Blob.utf8("milk"));
  }

  /** A version that replaces those with a lower number. */
  static Siblings version(int number, Payload payload) {
    VersionVector past =
        number == 1
            ? VersionVector.EMPTY
            : VersionVector.EMPTY.with(new Dot(1, number - 1), new HybridTime(number - 1));
    return Siblings.of(new Version(new Dot(1, number), new HybridTime(number), past, payload));
  }

  Key key(String name) {
    return new Key(bucket, Blob.utf8(name));
  }

  List<NodeId> primaries(String name) {
    return ring.replicaNodes(ring.partitionOf(key(name)), properties.replicas());
  }

  void store(String name, Siblings siblings, List<NodeId> nodes) {
    Key key = key(name);
    for (NodeId node : nodes) {
      Store store = store(node, ring.partitionOf(key));
      LocalRecord before = store.get(key);
      RecordRules.Change change =
          new RecordRules(20, 100, 8 << 20)
              .merge(
                  before,
                  siblings,
                  new RequestPlanner(ring, properties).policy(),
                  MergeCause.WRITE);
      CompletableFuture<Void> written = new CompletableFuture<>();
      store.put(
          key,
          before,
          ((RecordRules.Change.Store) change).record(),
          Durability.OS,
          new WriteListener() {
            @Override
            public void stored() {
              written.complete(null);
            }

            @Override
            public void failed(WriteFailure why) {
              written.completeExceptionally(new IllegalStateException(why.toString()));
            }
          });
      written.join();
    }
  }

  /** Declares indexes for the bucket, and builds them at all nodes. */
  void declare(FieldIndexes indexes) {
    for (NodeId node : NODES) {
      DeclaredIndexes declared = store(node, 0).terms().declared();
      declared.follow(new Declarations(Map.of(Declarations.Owner.of(bucket), indexes)));
      while (declared.nextPartition().isPresent())
        declared.build(
            new DeclaredIndexes.Slice(declared.nextPartition().getAsInt(), ring.partitions(), 100));
    }
  }

  private Store store(NodeId node, int partition) {
    return disks.directories.get(node).store(partition);
  }

  Outcome page(PageRequest request) {
    outcome = Optional.empty();
    inFlight.clear();
    held.clear();
    scans.clear();
    reads = 0;
    round = new IndexRound(request, plan(), REPLICA_TIMEOUT, () -> requests++);
    perform(round.begin(nowMillis));
    while (outcome.isEmpty()) {
      if (inFlight.isEmpty() || nowMillis >= tickMillis) {
        nowMillis = Math.max(nowMillis, tickMillis);
        perform(round.onTick(plan(), nowMillis));
      } else {
        nowMillis += millisPerResponse;
        inFlight.remove(random.nextInt(inFlight.size())).run();
      }
    }
    for (Runnable late : List.copyOf(inFlight)) late.run();
    return outcome.get();
  }

  <E extends QueryEffect> List<E> effects(Class<E> type) {
    return effects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  private QueryPlan plan() {
    Map<NodeId, Standing> now = Map.copyOf(standings);
    return new QueryPlan(
        ring,
        properties,
        NODES.get(0),
        node -> now.getOrDefault(node, Standing.REACHABLE),
        mayHaveNewReplicas,
        Math.min(filledReplicas, properties.replicas()));
  }

  private void perform(List<QueryEffect> next) {
    for (QueryEffect effect : next) {
      if (outcome.isPresent()) throw new AssertionError("an effect after the end: " + effect);
      effects.add(effect);
      beforeEffect.accept(effect);
      effect.perform(this);
    }
  }

  /** The responses of slow nodes are held until something else is asked in their place. */
  void releaseHeld() {
    held.forEach(this::send);
    held.clear();
  }

  private void send(Runnable response) {
    inFlight.add(response);
    if (random.nextInt(8) == 0) inFlight.add(response);
  }

  @Override
  public void search(QueryEffect.Search search) {
    NodeId node = search.node();
    if (paused.contains(node)) return;
    for (Reply reply : replies(node, search.message(UNUSED))) {
      scans.add(reply.request());
      Runnable response =
          () -> {
            scans.remove(reply.request());
            perform(round.onReplies(List.of(reply), nowMillis));
          };
      if (slow.contains(node)) held.add(response);
      else send(response);
    }
    maxScansInFlight = Math.max(maxScansInFlight, scans.size());
  }

  private List<? extends Reply> replies(NodeId node, SearchPartitions search) {
    if (refusals.containsKey(node))
      return search.targets().stream()
          .map(it -> new VnodeProtocol.Refused(it.request(), node, refusals.get(node)))
          .toList();
    boolean isVerified = !unverified.contains(node);
    if (!search.readsTerms())
      return search.commands(UNUSED).stream()
          .map(it ->
              IndexPageReader.answer(it, store(node, it.partition()), node, isVerified, nowMillis))
          .toList();
    Fences open = new Fences();
    search.targets().forEach(it -> open.adopt(it.partition(), 0));
    var guard = new CommandGuard(TestNodes.of(node, () -> nowMillis, 0, stats), open);
    var verified = isVerified ? VerifiedReplicas.allVerified() : VerifiedReplicas.noneVerified();
    lostPartitions.getOrDefault(node, Set.of()).forEach(verified::markUnverified);
    if (search.isShared() && wentBack.contains(node))
      return search.targets().stream()
          .map(it ->
              new SearchPartitions(
                  search.search(), List.of(it), false, search.deadlineMillis(), UNUSED))
          .<Reply>flatMap(single -> replies(node, single).stream())
          .toList();
    CompletableFuture<List<Reply>> replies = new CompletableFuture<>();
    NodeSearch.begin(search, partition -> store(node, partition), guard, verified)
        .finish(true, replies::complete);
    return replies.join();
  }

  @Override
  public void read(long request, ReadPlan plan, Duration timeout) {
    if (plan.primaries().stream().anyMatch(holdingReads::contains)) return;
    ReadOutcome read = read(plan);
    maxReadsInFlight = Math.max(maxReadsInFlight, ++reads);
    inFlight.add(() -> {
      reads--;
      perform(round.onRead(request, read, nowMillis));
      send(() -> perform(round.onRead(request, read, nowMillis)));
    });
  }

  private ReadOutcome read(ReadPlan plan) {
    Siblings merged = Siblings.NONE;
    for (NodeId node : plan.primaries()) {
      if (paused.contains(node)) return new ReadOutcome.Refused(new Refusal.TimedOut());
      merged = merged.merge(store(node, plan.partition()).get(plan.key()).siblings());
    }
    return merged.isEmpty()
        ? new ReadOutcome.NotFound()
        : new ReadOutcome.Found(merged, Context.NONE);
  }

  @Override
  public void tickAfter(Duration delay) {
    tickMillis = nowMillis + delay.toMillis();
  }

  @Override
  public void finish(Outcome result) {
    outcome = Optional.of(result);
  }
}
