package io.gramme.service.backup;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally;
import io.gramme.core.ring.Ring;
import io.gramme.replica.hints.HintProtocol.RequireRepair;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.service.AdminResult;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/** One record of an import, and the responses of its primaries. Not thread-safe. */
final class PendingRecord {

  /** The state of the merge at one primary. */
  enum Merged {
    AWAITED,
    STORED,
    DISK_FULL,
    FAILED;

    static Merged of(VnodeProtocol.Reply reply) {
      if (reply instanceof VnodeProtocol.Stored) return STORED;
      return reply instanceof VnodeProtocol.Refused refused
              && refused.why() == VnodeProtocol.Reason.DISK_FULL
          ? DISK_FULL
          : FAILED;
    }
  }

  private final RecordBatch.Item item;
  private final int partition;
  private final ReplicaSet replicas;
  private final ReplicationPolicy policy;
  private final Durability durability;
  private final int required;

  /** In the order of the primaries. */
  private final Merged[] slots;

  PendingRecord(RecordBatch.Item item, Ring ring, BucketProperties bucket, boolean isSynced) {
    this.item = item;
    partition = ring.partitionOf(item.key());
    replicas = ReplicaSet.of(ring, partition, bucket.replicas());
    policy = new ReplicationPolicy(bucket.replicas(), reconciliation(bucket));
    durability =
        isSynced || new RequestPlanner(ring, bucket).syncsWrites()
            ? Durability.SYNC
            : Durability.OS;
    int all = replicas.replicas();
    required = Math.min(all, bucket.atLeastQuorumOfWrites().among(all));
    slots = new Merged[replicas.primaries().size()];
    Arrays.fill(slots, Merged.AWAITED);
  }

  /** A bucket can have siblings from a time when it kept them. Its next write resolves them. */
  private Reconciliation reconciliation(BucketProperties bucket) {
    if (bucket.isConsistent()) return Reconciliation.HIGHEST_BALLOT;
    return bucket.keepsSiblings() || item.siblings().size() > 1
        ? Reconciliation.KEEP_SIBLINGS
        : Reconciliation.LAST_WRITE_WINS;
  }

  ReplicaSet replicas() {
    return replicas;
  }

  int partition() {
    return partition;
  }

  /** The entry of a replica that stores exactly this record. */
  LeafEntry entry() {
    return new LeafEntry(item.key(), EntryDigest.of(item.key(), item.siblings()).digest());
  }

  Merge merge(long request, long deadlineMillis, ActorRef<VnodeProtocol.Reply> replyTo) {
    return new Merge(
        request,
        partition,
        replicas.stamp(),
        item.key(),
        item.siblings(),
        policy,
        MergeCause.ANTI_ENTROPY,
        durability,
        deadlineMillis,
        replyTo);
  }

  /** Counts the first response of a primary, and returns false for any other. */
  boolean count(NodeId node, Merged response) {
    int slot = replicas.primaries().indexOf(node);
    if (slot < 0 || slots[slot] != Merged.AWAITED) return false;
    slots[slot] = response;
    return true;
  }

  /** Whether a primary has not confirmed the record. */
  boolean isIncomplete() {
    for (Merged slot : slots) if (slot != Merged.STORED) return true;
    return false;
  }

  /** During a transfer, both the old and the new replicas need a quorum. */
  boolean hasQuorum() {
    var need = new Tally.Need(Requirement.W, required);
    Tally tally = Tally.of(List.of(need), slots.length, replicas.groups());
    for (int slot = 0; slot < slots.length; slot++)
      if (slots[slot] == Merged.STORED) tally = tally.agree(slot, true);
    return tally.status() == Tally.Status.REACHED;
  }

  /** A range repair for each primary that has not confirmed the record. */
  Stream<RequireRepair> repairs() {
    return primaries(it -> it != Merged.STORED).map(node -> new RequireRepair(node, partition));
  }

  /** The result without a quorum. A retry does not help while a disk is full. */
  AdminResult failure() {
    Bucket bucket = item.key().bucket();
    String quorum =
        "a quorum for the bucket " + bucket.type() + "/" + new Excerpt(bucket.name().text());
    String silent = names(it -> it == Merged.FAILED || it == Merged.AWAITED);
    String full = names(it -> it == Merged.DISK_FULL);
    return silent.isEmpty()
        ? AdminResult.refused("the disk of " + full + " is full, and " + quorum + " needs it")
        : new AdminResult.NoAnswer(silent + ", which " + quorum + " needs,");
  }

  private String names(Predicate<Merged> state) {
    return primaries(state).sorted().map(NodeId::value).collect(Collectors.joining(" or "));
  }

  private Stream<NodeId> primaries(Predicate<Merged> state) {
    return IntStream.range(0, slots.length)
        .filter(slot -> state.test(slots[slot]))
        .mapToObj(replicas.primaries()::get);
  }
}
