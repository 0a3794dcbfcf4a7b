package io.gramme.service.bulk;

import com.google.common.collect.Maps;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.causality.NodeTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.quorum.Tally;
import io.gramme.core.ring.Ring;
import io.gramme.replica.vnode.protocol.BundleProtocol;
import io.gramme.replica.vnode.protocol.RangeProtocol;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeRead;
import io.gramme.replica.vnode.protocol.RangeProtocol.ReadRange;
import io.gramme.replica.vnode.protocol.SliceProtocol.ReadSlice;
import io.gramme.replica.vnode.protocol.SliceProtocol.SliceRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.request.coordination.running.RequestScope;
import io.gramme.service.data.OldCounters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Plans the reads of many keys of one bucket, and judges their responses. A read needs a majority
 * of the primaries, or more if the reads of its bucket do. It needs all of them while a partition
 * has two groups of replicas, and while a higher {@code n_val} may have added empty ones.
 */
public final class BulkReads {

  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** An export holds two ranges of each partition, which have twice this size together. */
  private static final int BYTES_OF_ALL_RANGES = 16 << 20;

  /** With more partitions, ranges would be too short to gain anything. */
  private static final int MAX_PARTITIONS = 1_024;

  /**
   * What a node knows when a read begins.
   *
   * @param members those that the read may ask, the nearest first
   */
  public record Situation(
      Ring ring,
      BucketCatalog catalog,
      RaisedReplicas raised,
      List<NodeId> members,
      NodeTime time) {}

  private final Situation node;
  private final Bucket bucket;
  private final BucketProperties properties;
  private final RequestPlanner planner;
  private final Reconciliation reconciliation;
  private final Quorum readQuorum;
  private final boolean hasNewReplicas;

  private BulkReads(Situation node, Bucket bucket, BucketProperties properties) {
    this.node = node;
    this.bucket = bucket;
    this.properties = properties;
    planner = new RequestPlanner(node.ring(), properties);
    reconciliation = planner.policy().reconciliation();
    readQuorum = properties.atLeastQuorum(Quorum.DEFAULT);
    hasNewReplicas =
        node.catalog().mayHaveNewReplicas(bucket, node.time().getAsLong())
            || FilledReplicas.count(BucketCatalog.Scope.of(bucket), node.catalog(), node.raised())
                < properties.replicas();
  }

  /** Empty for consistent keys, which need votes, and by a disputed time, which ends no value. */
  public static Optional<BulkReads> of(Situation node, Bucket bucket) {
    return ofAnyType(node, bucket).filter(it -> !it.properties.isConsistent());
  }

  /**
   * The same for {@link #ofDeletes}, which only finds the keys that a consistent read must check.
   */
  static Optional<BulkReads> ofAnyType(Situation node, Bucket bucket) {
    return node.catalog()
        .of(bucket)
        .filter(any -> !node.time().isDisputed())
        .map(it -> new BulkReads(node, bucket, it));
  }

  /**
   * Whether the values of a range can be deleted by {@link RangeDeletion}. The list that follows
   * finds only the keys whose tombstones have missed a majority, so writes must need no more.
   */
  public boolean allowsRangeDeletion() {
    return properties.isLastWriteWins() && properties.atLeastQuorumOfWrites().equals(Quorum.QUORUM);
  }

  /**
   * The request for some keys.
   *
   * @param callback receives once the keys on which a quorum agrees
   */
  public Coordinators.Run ofKeys(List<Key> keys, Consumer<Map<Key, Siblings>> callback) {
    return ofStoredKeys(keys, stored -> callback.accept(asRead(stored)));
  }

  /**
   * The request for some keys of a client, within the timeout of its options.
   *
   * @param callback receives once the keys whose agreeing quorum satisfies these options
   */
  public Coordinators.Run ofClient(
      List<Key> keys, ReadOptions options, Consumer<Map<Key, ReadOutcome>> callback) {
    return ofAgreed(
        keys,
        options.timeout(),
        stored -> {
          Map<Key, ReadOutcome> outcomes = HashMap.newHashMap(stored.size());
          stored.forEach((key, first) ->
              outcomeOf(key, first, options).ifPresent(it -> outcomes.put(key, it)));
          callback.accept(outcomes);
        });
  }

  /** Whether the quorum of a bulk read can satisfy a read of a key. */
  boolean satisfies(Key key, ReadOptions options) {
    return planOf(key, options).isPresent();
  }

  private Optional<ReadPlan> planOf(Key key, ReadOptions options) {
    if (!(planner.read(key, options) instanceof RequestPlanner.Plan<ReadPlan>(ReadPlan plan)))
      return Optional.empty();
    int responses = requiredOf(plan.replicas());
    for (Tally.Need need : plan.needs()) if (need.required() > responses) return Optional.empty();
    return Optional.of(plan).filter(it -> it.awaited().isNone());
  }

  private Optional<ReadOutcome> outcomeOf(Key key, KeyRead first, ReadOptions options) {
    Siblings stored = first.siblings();
    Optional<ReadPlan> plan = planOf(key, options);
    if (stored.isEmpty())
      return plan.filter(it -> it.notfoundOk() || it.basicQuorum())
          .map(any -> new ReadOutcome.NotFound());
    return plan.map(
            any -> ReadOutcome.Found.of(stored, reconciliation, first.from().value(), List.of()))
        .map(found -> OldCounters.asValue(key, found.asOf(node.time().getAsLong())));
  }

  /** The same as {@link #ofKeys}, with the versions as the replicas store them. */
  Coordinators.Run ofStoredKeys(List<Key> keys, Consumer<Map<Key, Siblings>> callback) {
    return ofAgreed(
        keys, TIMEOUT, it -> callback.accept(Maps.transformValues(it, KeyRead::siblings)));
  }

  /** The callback receives the first response of each quorum that agrees. */
  private Coordinators.Run ofAgreed(
      List<Key> keys, Duration timeout, Consumer<Map<Key, KeyRead>> callback) {
    int[] partitions = keys.stream().mapToInt(node.ring()::partitionOf).toArray();
    Map<Integer, ReplicaSet> byPartition = new HashMap<>();
    List<ReplicaSet> replicas = new ArrayList<>();
    for (int partition : partitions)
      replicas.add(byPartition.computeIfAbsent(partition, this::replicasOf));
    int recordBytes =
        Math.min(RangeProtocol.MAX_RECORD_BYTES, BundleProtocol.MAX_BYTES / keys.size());
    return request(
        timeout,
        replicas.stream().map(this::quorumOf).toList(),
        recordBytes,
        (request, part) ->
            new Get(
                request.numberOf(part),
                partitions[part],
                replicas.get(part).stamp(),
                keys.get(part),
                recordBytes,
                request.deadlineMillis(),
                request.replies()),
        responses -> callback.accept(agreed(keys, responses)));
  }

  private Map<Key, KeyRead> agreed(List<Key> keys, List<List<Reply>> responses) {
    Map<Key, KeyRead> agreed = new HashMap<>();
    for (int part = 0; part < keys.size(); part++) {
      List<Reply> copies = responses.get(part);
      if (copies.isEmpty() || !(copies.get(0) instanceof KeyRead first)) continue;
      Predicate<Reply> isEqual =
          it -> it instanceof KeyRead other && other.siblings().equals(first.siblings());
      if (copies.stream().allMatch(isEqual)) agreed.put(keys.get(part), first);
    }
    return agreed;
  }

  /** The size of a range; 0 if the ring has too many partitions for ranges. */
  int rangeBytes() {
    int partitions = node.ring().partitions();
    return partitions > MAX_PARTITIONS
        ? 0
        : Math.min(ReadRange.MAX_BYTES, BYTES_OF_ALL_RANGES / partitions);
  }

  /**
   * The request for a range.
   *
   * @param partition one of the ring
   * @param bytes 1 to {@link ReadRange#MAX_BYTES}
   * @param callback receives the range once; empty without a quorum
   */
  public Coordinators.Run ofRange(
      int partition, Blob after, int bytes, Consumer<Optional<Range>> callback) {
    return range(
        partition, after, bytes, this::quorumOf, responses -> callback.accept(rangeOf(responses)));
  }

  /**
   * The request for the deletes of a range.
   *
   * @param callback receives them once; empty without a majority
   */
  Coordinators.Run ofDeletes(int partition, Blob after, Consumer<Optional<RangeDeletes>> callback) {
    return range(
        partition,
        after,
        ReadRange.MAX_BYTES,
        this::majorityOf,
        responses ->
            callback.accept(
                Optional.of(responses)
                    .filter(it -> !it.isEmpty())
                    .map(it ->
                        RangeDeletes.of(
                            bucket,
                            node.ring().partitions(),
                            it,
                            stored -> asRead(stored).isDeleted()))));
  }

  /**
   * The request for a slice of a walk. It needs no time of this node.
   *
   * @param callback receives the slice once; empty without a majority
   */
  static Optional<Coordinators.Run> ofSlice(
      Situation node,
      BulkRecords.Walk walk,
      CursorPage.Ask ask,
      Consumer<Optional<Slice>> callback) {
    return node.catalog()
        .of(walk.bucket())
        .map(it -> new BulkReads(node, walk.bucket(), it).slice(walk.prefix(), ask, callback));
  }

  private Coordinators.Run slice(
      Blob prefix, CursorPage.Ask ask, Consumer<Optional<Slice>> callback) {
    ReplicaSet replicas = replicasOf(ask.partition());
    return request(
        TIMEOUT,
        List.of(majorityOf(replicas)),
        ReadSlice.MAX_NAME_BYTES,
        (request, part) ->
            new ReadSlice(
                request.numberOf(part),
                ask.partition(),
                replicas.stamp(),
                bucket,
                prefix,
                ask.from(),
                ask.limit(),
                request.deadlineMillis(),
                request.replies()),
        responses ->
            callback.accept(
                Optional.of(responses.get(0).stream().map(SliceRead.class::cast).toList())
                    .filter(it -> !it.isEmpty())
                    .map(it -> Slice.of(bucket, it))));
  }

  private Coordinators.Run range(
      int partition,
      Blob after,
      int bytes,
      Function<ReplicaSet, BulkRound.Quorum> quorum,
      Consumer<List<RangeRead>> callback) {
    ReplicaSet replicas = replicasOf(partition);
    return request(
        TIMEOUT,
        List.of(quorum.apply(replicas)),
        bytes + RangeProtocol.MAX_RECORD_BYTES + Key.MAX_NAME_BYTES,
        (request, part) ->
            new ReadRange(
                request.numberOf(part),
                partition,
                replicas.stamp(),
                bucket,
                after,
                bytes,
                request.deadlineMillis(),
                request.replies()),
        responses ->
            callback.accept(responses.get(0).stream().map(RangeRead.class::cast).toList()));
  }

  private Optional<Range> rangeOf(List<RangeRead> responses) {
    if (responses.isEmpty()) return Optional.empty();
    return Optional.of(Range.of(node.ring().partitions(), responses, this::asRead));
  }

  Map<Key, Siblings> asRead(Map<Key, Siblings> stored) {
    Map<Key, Siblings> read = new HashMap<>(stored);
    read.replaceAll((key, siblings) -> asRead(siblings));
    return read;
  }

  private Siblings asRead(Siblings stored) {
    return reconciliation.forReader(stored).asOf(node.time().getAsLong());
  }

  private ReplicaSet replicasOf(int partition) {
    return ReplicaSet.of(node.ring(), partition, properties.replicas());
  }

  private List<NodeId> candidatesOf(ReplicaSet replicas) {
    List<NodeId> candidates = new ArrayList<>(replicas.primaries().size());
    for (NodeId member : node.members())
      if (replicas.primaries().contains(member)) candidates.add(member);
    return candidates;
  }

  /** So many primaries contain a majority of each group, and of the replicas that have all keys. */
  private BulkRound.Quorum majorityOf(ReplicaSet replicas) {
    int smallest =
        FilledReplicas.count(BucketCatalog.Scope.of(bucket), node.catalog(), node.raised());
    for (Tally.Group group : replicas.groups()) smallest = Math.min(smallest, group.size());
    return new BulkRound.Quorum(
        candidatesOf(replicas), replicas.primaries().size() - (smallest - 1) / 2);
  }

  private BulkRound.Quorum quorumOf(ReplicaSet replicas) {
    return new BulkRound.Quorum(candidatesOf(replicas), requiredOf(replicas));
  }

  private int requiredOf(ReplicaSet replicas) {
    List<NodeId> primaries = replicas.primaries();
    boolean needsAll = hasNewReplicas || replicas.groups().size() > 1;
    int required = readQuorum.among(primaries.size());
    return needsAll ? Math.max(required, primaries.size()) : required;
  }

  /**
   * @param responseBytes the size of one response, which the request reserves for each that it
   *     keeps
   */
  private Coordinators.Run request(
      Duration timeout,
      List<BulkRound.Quorum> quorums,
      long responseBytes,
      BiFunction<RequestScope, Integer, Command> commands,
      Consumer<List<List<Reply>>> callback) {
    return new Coordinators.Run(
        timeout,
        responseBytes * quorums.stream().mapToInt(BulkRound.Quorum::required).sum(),
        Trace.NONE,
        (host, request) -> {
          BulkRound round = new BulkRound(quorums, request.reach());
          request.whenEnded(() -> callback.accept(round.responses()));
          return new BulkCoordinator(host, request, round, part -> commands.apply(request, part));
        },
        overloaded -> callback.accept(Collections.nCopies(quorums.size(), List.of())));
  }
}
