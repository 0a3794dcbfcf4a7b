package io.gramme.replica.hints;

import io.gramme.config.NodeSettings.HintSettings;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.datatypes.Reset;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.replica.hints.RangeRepairPlan.Range;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.storage.records.DamagedHint;
import io.gramme.storage.records.HintStore.Hint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * The decisions about one hint (Dynamo §4.6). They are pure, so tests and simulations run them
 * without a disk.
 *
 * @param settings the limits of hints
 * @param records the decisions about the record in a hint
 * @param grace the age below which no tombstone is reaped
 * @param bucketReplicas the current {@code n_val} of each bucket; 1 while it is unknown
 */
public record HintRules(
    HintSettings settings,
    RecordRules records,
    Duration grace,
    ToIntFunction<Bucket> bucketReplicas) {

  /** The assumed overhead of a hint, and of each version in it. */
  private static final long BYTES_OF_FRAME = 64;

  private static final long BYTES_OF_PAST_ENTRY = 18;

  /**
   * The ring and the reachable nodes, as this node sees them.
   *
   * @param reachable the reachable nodes, with this node
   * @param senderStamp of the last ring in which this start of the node has participated
   */
  public record ClusterView(NodeId self, Ring ring, Set<NodeId> reachable, long senderStamp) {

    public ClusterView {
      reachable = Set.copyOf(reachable);
    }

    ClusterView(NodeId self, Ring ring, Set<NodeId> reachable) {
      this(self, ring, reachable, ring.senderStamp(self));
    }

    /** The next view. A node that has left keeps its last stamp. */
    ClusterView with(Ring next, Set<NodeId> nowReachable) {
      return new ClusterView(
          self, next, nowReachable, Math.max(senderStamp, next.senderStamp(self)));
    }

    boolean reaches(NodeId node) {
      return reachable.contains(node);
    }

    boolean isDeparting() {
      return ring.isDeparting(self);
    }

    boolean isOutside() {
      return !ring.participants().contains(self);
    }

    /** A node that joins is outside of its own ring, until it has the later one of the write. */
    boolean takesHint(long stamp) {
      return !isDeparting() || stamp != VnodeProtocol.UNFENCED && ring.isBefore(stamp);
    }
  }

  /**
   * The node that receives a hint.
   *
   * @param node a primary of the partition
   * @param requiresRepair whether a replica without a hint still lacks the write after this
   *     delivery: the recipient is another primary than the target, or {@code n_val} has risen
   */
  public record Recipient(NodeId node, boolean requiresRepair) {}

  /** The result of a change to a hint. */
  public sealed interface Decision {

    /**
     * The hint to store.
     *
     * @param change the change of the record in the hint
     */
    record Store(Hint hint, RecordRules.Change.Store change) implements Decision {}

    record Refuse(Reason reason) implements Decision {}

    /** See {@link RecordRules.Change.AskForLaterTime}. */
    record AskForLaterTime(HybridTime stored) implements Decision {}
  }

  /**
   * The rules for buckets whose {@code n_val} never rises, and tombstones without a grace period.
   */
  public HintRules(HintSettings settings, RecordRules records) {
    this(settings, records, Duration.ZERO, bucket -> 1);
  }

  /** The hint that stands for "no hint". */
  public static Hint empty(long nowMillis) {
    return new Hint(LocalRecord.NONE, nowMillis);
  }

  /**
   * Merges siblings into a hint. The record of the target is not available here, so the merged
   * policy is the most cautious one of both.
   *
   * @param before the stored hint, or {@link #empty}
   * @param nowMillis the wall clock
   */
  public Decision merge(Hint before, Siblings siblings, ReplicationPolicy policy, long nowMillis) {
    var change = records.merge(before.record(), siblings, policy, MergeCause.HANDOFF);
    return decision(before, change, nowMillis);
  }

  /**
   * Creates a new version for the target. Rejected if the hint would have too many siblings or
   * become too large.
   *
   * @param before the stored hint, or {@link #empty}
   */
  public Decision createVersion(
      Hint before,
      VersionVector seen,
      Payload payload,
      ReplicationPolicy policy,
      VersionSource source) {
    if (lacksReadOf(payload, before)) return new Decision.Refuse(Reason.CONTEXT_OUTDATED);
    var change = records.createVersion(before.record(), seen, payload, policy, source);
    return decision(before, change, source.wallMillis());
  }

  /**
   * A hint must not take the versions that a reset has read. Their tombstone may be in a round that
   * has counted the hints already.
   */
  private static boolean lacksReadOf(Payload payload, Hint hint) {
    if (!(payload instanceof DataTypeUpdate update)) return false;
    VersionVector read = Reset.of(OperationFormat.decode(update)).read().seen();
    return !hint.record().siblings().seen().covers(read.withoutRequests());
  }

  private static Decision decision(Hint before, RecordRules.Change change, long nowMillis) {
    if (change instanceof RecordRules.Change.Refuse refused)
      return new Decision.Refuse(refused.why());
    if (change instanceof RecordRules.Change.AskForLaterTime later)
      return new Decision.AskForLaterTime(later.stored());
    var stored = (RecordRules.Change.Store) change;
    long since = Math.min(before.sinceMillis(), nowMillis);
    return new Decision.Store(new Hint(stored.record(), since), stored);
  }

  /**
   * The reachable node that receives a hint. This is the target. If the hint is old, this node
   * departs, or the target is no longer a primary or has passed the partition on, it is the first
   * other reachable replica.
   *
   * @param nowMillis the wall clock
   */
  public Optional<Recipient> recipient(
      NodeId target, HintPosition position, Hint hint, ClusterView view, long nowMillis) {
    Ring ring = view.ring();
    if (position.partition() >= ring.partitions()) return Optional.empty();
    int replicas = policy(position.key(), hint).replicas();
    boolean isRaised = replicas > hint.record().policy().replicas();
    boolean isPrimary =
        ring.participants().contains(target)
            && ring.takesHandoff(target, position.partition(), replicas);
    if (isPrimary && view.reaches(target)) return Optional.of(new Recipient(target, isRaised));
    if (isPrimary && !isOld(hint.sinceMillis(), nowMillis) && !view.isDeparting())
      return Optional.empty();
    return ring.replicaNodes(position.partition(), replicas).stream()
        .filter(node -> !node.equals(target) && view.reaches(node))
        .filter(node -> ring.takesHandoff(node, position.partition(), replicas))
        .findFirst()
        .map(node -> new Recipient(node, isPrimary));
  }

  /**
   * The policy with which a hint is delivered. The comparisons that follow a higher {@code n_val}
   * may have ended, and later ones skip a record with the former number.
   */
  ReplicationPolicy policy(Key key, Hint hint) {
    return hint.record().policy().withMinReplicas(bucketReplicas.applyAsInt(key.bucket()));
  }

  /**
   * Whether some hint of a target may have a reachable recipient, so that a pass is worth its cost.
   *
   * @param oldestMillis the earliest time at which a hint of the target may have been stored
   * @param nowMillis the wall clock
   */
  public boolean mayDeliver(NodeId target, long oldestMillis, ClusterView view, long nowMillis) {
    return view.reaches(target)
        || !isParticipant(target, view)
        || isOld(oldestMillis, nowMillis)
        || view.isDeparting();
  }

  /**
   * The stamp with which a hint is delivered. Replicas reject that of a former member once they
   * reap without it. A hint that is too young for a reaped delete needs none.
   *
   * @param nowMillis the wall clock. If it is behind, the deadline of the delivery has passed
   */
  long stamp(Hint hint, ClusterView view, long nowMillis) {
    return hint.record().siblings().values().anyMatch(it -> mayBeReaped(it, nowMillis))
        ? view.senderStamp()
        : VnodeProtocol.UNFENCED;
  }

  /** A state contains the updates of its past, which can have any age. */
  private boolean mayBeReaped(Version version, long nowMillis) {
    return version.payload() instanceof DataTypeState
        || nowMillis - version.rank().time().millis() >= grace.toMillis();
  }

  private static boolean isParticipant(NodeId target, ClusterView view) {
    return view.ring().participants().contains(target);
  }

  /**
   * Whether the stored hint still equals the hint that a replica has confirmed. Only then can it be
   * removed.
   *
   * @param sent the hint that the replica confirmed
   * @param now the stored hint
   */
  public static boolean isUnchanged(Hint sent, Hint now) {
    return sent.record().siblings().hasSameVersionsAs(now.record().siblings())
        && sent.record().policy().equals(now.record().policy());
  }

  /**
   * The ranges that need a repair after an unreadable hint is removed. If the partition is
   * unreadable too, these are all partitions. If the target is no longer a member, the first
   * replica of each partition is repaired instead.
   *
   * @return at least one range
   */
  static List<Range> missedRanges(DamagedHint hint, Ring ring) {
    OptionalInt named = hint.partition();
    boolean isKnown = named.isPresent() && named.getAsInt() < ring.partitions();
    IntStream partitions =
        isKnown ? IntStream.of(named.getAsInt()) : IntStream.range(0, ring.partitions());
    return partitions
        .mapToObj(partition ->
            ring.participants().contains(hint.target())
                ? new Range(hint.target(), partition)
                : new Range(ring.preferenceList(partition).get(0), partition))
        .toList();
  }

  private boolean isOld(long sinceMillis, long nowMillis) {
    return nowMillis - sinceMillis > settings.maxAge().toMillis();
  }

  /**
   * The size of a hint in the budget: approximately its size on disk, at least 1. Equal hints
   * always have the same size, so the budget releases exactly what it reserved.
   */
  public static long bytesOf(Key key, Hint hint) {
    long bytes = BYTES_OF_FRAME + key.bucket().name().size() + key.name().size();
    for (Version version : hint.record().siblings().versions()) {
      bytes += BYTES_OF_FRAME + BYTES_OF_PAST_ENTRY * version.past().size();
      if (version.payload() instanceof Value value) bytes += bytesOf(value);
      if (version.payload() instanceof DataTypeState content) bytes += content.state().size();
    }
    return bytes;
  }

  private static long bytesOf(Value value) {
    long bytes = value.data().size() + value.contentType().length();
    for (Value.Attribute attribute : value.attributes()) {
      bytes += attribute.name().length() + attribute.text().length();
    }
    return bytes;
  }
}
