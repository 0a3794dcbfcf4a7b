package io.gramme.replica.vnode;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LaterWrite;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Pasts;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.RegisterTimes;
import io.gramme.core.model.Payload;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * The decisions of a vnode about a record. They are pure, so that tests and simulations need no
 * disk.
 *
 * @param vectorLimit number of entries above which a past is shortened, see {@link LongPasts}
 * @param siblingLimit maximum number of siblings after a write
 * @param objectBytesLimit maximum size of all values of a key after a write
 * @param states limits of keys with a convergent data type
 * @param writesFormat6 whether a new version may have a form that version 0.6.0 cannot read
 */
public record RecordRules(
    int vectorLimit,
    int siblingLimit,
    long objectBytesLimit,
    StateLimits states,
    BooleanSupplier writesFormat6) {

  public RecordRules {
    if (vectorLimit < 1 || siblingLimit < 1 || objectBytesLimit < 1)
      throw new IllegalArgumentException("limits below 1");
  }

  /** Rules of a ring that writes format 6. */
  public RecordRules(int vectorLimit, int siblingLimit, long objectBytesLimit, StateLimits states) {
    this(vectorLimit, siblingLimit, objectBytesLimit, states, () -> true);
  }

  /** Such rules with the default limits of convergent data types. */
  public RecordRules(int vectorLimit, int siblingLimit, long objectBytesLimit) {
    this(vectorLimit, siblingLimit, objectBytesLimit, StateLimits.DEFAULT);
  }

  /** The maximum number of writer ids in a past, also without a proof. */
  public int pastLimit() {
    return Math.max(Pasts.MAX_ENTRIES, vectorLimit);
  }

  /** The result of a decision. */
  public sealed interface Change {

    /**
     * The record must be stored.
     *
     * @param discarded number of concurrent versions that last-write-wins removed
     * @param pruned number of entries that the new version's past has lost without a proof
     * @param pendingRemoves number of new removes that wait for writes which the record lacks
     */
    record Store(LocalRecord record, int discarded, int pruned, int pendingRemoves)
        implements Change {

      private Store(LocalRecord record, int discarded) {
        this(record, discarded, 0, 0);
      }

      /** Whether the memory for the record is granted. */
      public boolean fits(LongPredicate room) {
        return room.test(record.siblings().memoryBytes());
      }

      /** Counts the change for operators. */
      public void count(NodeStats stats) {
        if (discarded > 0) stats.count(Metric.LAST_WRITE_DISCARDS, discarded);
        if (pruned > 0) stats.count(Metric.VECTOR_PRUNINGS, pruned);
        if (pendingRemoves > 0) stats.count(Metric.PENDING_REMOVES, pendingRemoves);
      }
    }

    record Refuse(Reason why) implements Change {}

    /**
     * The record has a version that is not earlier than the write, see {@link
     * WriteIdentity.Attempt#FIRST}.
     */
    record AskForLaterTime(HybridTime stored) implements Change {}
  }

  /**
   * Creates a version in the replica that coordinates the write. A key with a proposal rejects it:
   * only a node that has not learned that the type is consistent sends such a write.
   */
  public Change createVersion(
      LocalRecord record,
      VersionVector seen,
      Payload payload,
      ReplicationPolicy policy,
      VersionSource source) {
    return createVersion(record, seen, payload, policy, source, VersionVector.EMPTY);
  }

  /**
   * The same with a shorter past.
   *
   * @param gone versions that no node stores any more
   */
  Change createVersion(
      LocalRecord record,
      VersionVector seen,
      Payload payload,
      ReplicationPolicy policy,
      VersionSource source,
      VersionVector gone) {
    if (record.policy().isConsistent()) return new Change.Refuse(Reason.WRONG_DATA_TYPE);
    LocalRecord withPolicy = record.withPolicy(withKnownReplicas(record, policy));
    VersionVector read = Proposals.plausible(seen, record.siblings(), source.wallMillis());
    Change change = new VersionRules(this, withPolicy, read, source, gone).create(payload);
    return change instanceof Change.Store store ? keepingHidden(record, store) : change;
  }

  /**
   * Merges the versions of another replica. Their size is not limited, because that replica already
   * stores them. A record that contains them all is stored again: an earlier write of it may not be
   * on disk yet, and the acknowledgement must be true.
   *
   * <p>A client's write defines the replication policy. Other merges only combine both policies. A
   * consistent key stays consistent, and its merges ignore promises: they store copies, not votes.
   */
  public Change merge(
      LocalRecord record, Siblings siblings, ReplicationPolicy policy, MergeCause cause) {
    return merged(record, siblings, policy, cause);
  }

  static Change.Store merged(
      LocalRecord record, Siblings siblings, ReplicationPolicy policy, MergeCause cause) {
    if (record.policy().isConsistent() || policy.isConsistent())
      return mergeProposals(record, siblings, record.policy().merge(policy));
    ReplicationPolicy agreed =
        cause == MergeCause.WRITE
            ? withKnownReplicas(record, policy)
            : record.policy().merge(policy);
    LocalRecord merged = record.merge(siblings).withPolicy(agreed);
    LocalRecord resolved = resolve(merged);
    return keepingHidden(
        record, new Change.Store(resolved, merged.siblings().size() - resolved.siblings().size()));
  }

  /**
   * What wins by its time over a client's write, after a replica has merged it.
   *
   * @param sent the versions of the write's coordinator
   * @param policy that of the write
   */
  public static Optional<LaterWrite> laterThan(
      Siblings sent, ReplicationPolicy policy, Siblings stored) {
    if (stored.hasSameVersionsAs(sent)) return Optional.empty();
    if (stored.dataType().isPresent()) return RegisterTimes.winningOver(sent, stored);
    return policy.reconciliation() == Reconciliation.LAST_WRITE_WINS
        ? LaterWrite.beyond(sent, stored)
        : Optional.empty();
  }

  /**
   * A record changes to last-write-wins only by a write that supersedes all its versions. Other
   * replicas still keep them as siblings, so the read of a later delete must find them.
   */
  private static Change.Store keepingHidden(LocalRecord before, Change.Store store) {
    LocalRecord after = store.record();
    if (before.policy().reconciliation() != Reconciliation.KEEP_SIBLINGS
        || after.policy().reconciliation() != Reconciliation.LAST_WRITE_WINS) return store;
    Siblings all = after.siblings().merge(before.siblings());
    if (all.size() < 2) return store;
    LocalRecord kept = after.withSiblings(all).withPolicy(after.policy().merge(before.policy()));
    int discarded = Math.max(0, store.discarded() - (all.size() - after.siblings().size()));
    return new Change.Store(kept, discarded, store.pruned(), store.pendingRemoves());
  }

  private static Change.Store mergeProposals(
      LocalRecord record, Siblings siblings, ReplicationPolicy policy) {
    Siblings merged = policy.reconciliation().merge(record.siblings(), siblings);
    return new Change.Store(record.withSiblings(merged).withPolicy(policy), 0);
  }

  /**
   * The policy with at least as many replicas as the key had before. If {@code n_val} was reduced,
   * the earlier replicas still store the key and must receive new writes and deletes.
   */
  private static ReplicationPolicy withKnownReplicas(LocalRecord record, ReplicationPolicy policy) {
    return policy.withMinReplicas(record.policy().replicas());
  }

  /**
   * Replaces expired values by tombstones. The version contains its expiry time, so that all
   * replicas do the same without a message.
   *
   * @param nowMillis milliseconds since 1970, earlier than the wall clock by the largest difference
   *     between two clocks
   */
  public Change.Store expire(LocalRecord record, long nowMillis) {
    return new Change.Store(record.asOf(nowMillis), 0);
  }

  /**
   * The values that make a new version unique.
   *
   * @param identity time and name of the request
   * @param wallMillis time for the expiry of values
   * @param clock the clock of that time
   * @param incarnation current incarnation of the store
   * @param writerIds source of random writer ids
   */
  public record VersionSource(
      WriteIdentity identity,
      long wallMillis,
      HybridClock clock,
      long incarnation,
      LongSupplier writerIds) {

    /** The source of a replica whose clock is right. */
    public VersionSource(
        WriteIdentity identity, long wallMillis, long incarnation, LongSupplier writerIds) {
      this(identity, wallMillis, new HybridClock(() -> wallMillis, 0), incarnation, writerIds);
    }
  }

  static LocalRecord resolve(LocalRecord record) {
    Siblings kept = record.policy().reconciliation().resolve(record.siblings());
    return kept == record.siblings()
        ? record
        : new LocalRecord(kept, record.dots(), record.policy());
  }
}
