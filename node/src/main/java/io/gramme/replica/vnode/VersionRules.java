package io.gramme.replica.vnode;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Pasts;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.RenewedVersion;
import io.gramme.core.causality.RequestEntries;
import io.gramme.core.causality.RequestEntries.Limits;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.datatypes.RegisterTimes;
import io.gramme.core.datatypes.Reset;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The decision of the replica that coordinates one copy of a write. If the record shows that
 * another copy has run, the replica creates no version. It stores the record again, so that the
 * coordinator replicates and acknowledges the earlier one. If the record cannot show it any more,
 * the replica rejects the copy.
 *
 * @param record stored record, with the replication policy of the write
 * @param seen versions that the client has read
 * @param gone versions that no node stores any more, so that a past need not name them
 */
record VersionRules(
    RecordRules limits,
    LocalRecord record,
    VersionVector seen,
    VersionSource source,
    VersionVector gone) {

  /** After this time, a write that a replica lacks is not under way any more. */
  private static final long UNDER_WAY_MILLIS = Duration.ofSeconds(15).toMillis();

  /** A write that follows a stored time exceeds it by microseconds. */
  private static final long MAX_LEAD_OVER_STORED_MILLIS = 1;

  /**
   * The room for the metadata and the pasts of siblings whose values have the largest size. With
   * the default limits, the merge of two such records still fits into a message.
   */
  private static final long BYTES_BESIDE_VALUES = 384 << 10;

  /** The highest number of entries that a waiting remove copies into each removed node. */
  private static final int MAX_UNSEEN_ENTRIES = 1_000;

  /** A delete or a raise does not prolong what it leaves, so its end is before every other. */
  private static final Expiry KEEPS_END = new Expiry.At(1);

  Change create(Payload payload) {
    if (hasTimeFarAhead()) return new Change.Refuse(Reason.CONTEXT_OUTDATED);
    if (!(payload instanceof DataTypeUpdate update)) return write(payload);
    return endsStatesEarly(update) ? new Change.Refuse(Reason.CONTEXT_OUTDATED) : update(update);
  }

  private Change write(Payload payload) {
    Siblings before = record.siblings();
    // With last-write-wins, the time alone keeps a late copy from winning.
    boolean keepsRequests = record.policy().reconciliation() == Reconciliation.KEEP_SIBLINGS;
    VersionVector dots = keepsRequests ? before.seen() : VersionVector.EMPTY;
    RequestEntries stored = dots.requests();
    if (stored.contains(identity()) || !keepsRequests && hasCopyOf(payload)) return unchanged();
    if (!accepts(payload)) return new Change.Refuse(Reason.WRONG_DATA_TYPE);
    if (needsLaterTime()) return laterVersion();
    if (stored.mayHaveLost(identity(), Limits.VALUE, dots, seen)) return tooLate();
    RequestEntries.Change requests =
        keepsRequests ? recording(Limits.VALUE, false) : ownRequestOf(payload);
    var write =
        new LocalRecord.Write(superseded(), payload, identity().time(), pastLimit(), requests);
    var written =
        (seen.isEmpty() ? deletedOnceExpired() : record)
            .write(write, source.incarnation(), source.writerIds());
    LocalRecord resolved = RecordRules.resolve(written.record());
    Siblings after = resolved.siblings();
    if (after.size() > limits.siblingLimit() && after.size() > before.size())
      return new Change.Refuse(Reason.TOO_MANY_SIBLINGS);
    if (after.size() > 1 && growsTooLarge(before, after))
      return new Change.Refuse(Reason.OBJECT_TOO_LARGE);
    int discarded = written.record().siblings().size() - after.size();
    boolean hasWon = discarded > 0 && after.versions().get(0) == written.version();
    return hasWon
        ? supersedingLosers(resolved, written, discarded)
        : new Change.Store(
            withoutGone(resolved, written.version()), discarded, written.pruned(), 0);
  }

  /**
   * The versions that a write discards become a part of its past. A replica that misses the write
   * still has them, and would keep them as siblings under an earlier or a later policy.
   */
  private Change supersedingLosers(LocalRecord resolved, LocalRecord.Written written, int losers) {
    Version winner = written.version();
    VersionVector all = winner.past().join(record.siblings().seen()).withoutRequests();
    VersionVector past = Pasts.bounded(all, pastLimit(), record.siblings());
    VersionVector recorded = past.withRequests(winner.past().requests());
    Version version = new Version(winner.dot(), winner.time(), recorded, winner.payload());
    int pruned = written.pruned() + all.size() - past.size();
    LocalRecord after = withoutGone(resolved.withSiblings(Siblings.of(version)), version);
    return new Change.Store(after, losers, pruned, 0);
  }

  /** The delete of an old counter must cover all of its state. */
  private int pastLimit() {
    return record.siblings().dataType().isPresent()
        ? Math.max(limits.pastLimit(), record.siblings().seen().size())
        : limits.pastLimit();
  }

  /** The record in which the new version no longer names those that are gone. */
  private LocalRecord withoutGone(LocalRecord after, Version created) {
    if (gone.isEmpty() || record.siblings().dataType().isPresent()) return after;
    VersionVector past =
        created.past().withoutRequests().beyond(gone).withRequests(created.past().requests());
    var shorter = new Version(created.dot(), created.time(), past, created.payload());
    return after.withSiblings(
        new Siblings(
            after.siblings().versions().stream().map(it -> it == created ? shorter : it).toList()));
  }

  /**
   * The versions that a write replaces. With last-write-wins, no time is later than the last one,
   * so a write replaces a version with that time as if its client had read it.
   */
  private VersionVector superseded() {
    boolean cannotBeLater =
        record.policy().reconciliation() == Reconciliation.LAST_WRITE_WINS
            && record.siblings().dataType().isEmpty()
            && record.siblings().latestTime().equals(HybridTime.LAST);
    return cannotBeLater ? seen.join(record.siblings().seen()) : seen;
  }

  private boolean growsTooLarge(Siblings before, Siblings after) {
    if (after.dataBytes() > limits.objectBytesLimit() && after.dataBytes() > before.dataBytes())
      return true;
    long recordLimit = limits.objectBytesLimit() + BYTES_BESIDE_VALUES;
    // Many short attributes are far larger in memory than on disk.
    if (after.memoryBytes() > Math.max(2 * recordLimit, before.memoryBytes())) return true;
    return after.maxEncodedBytes() > recordLimit
        && after.encodedBytes() > Math.max(recordLimit, before.encodedBytes());
  }

  /**
   * Whether a client has supplied a time that neither the clock nor the record explains. Such a
   * version would win against later repeats, and its tombstone would not be reaped. The time of a
   * first attempt has passed the clock of its origin.
   */
  private boolean hasTimeFarAhead() {
    long millis = seen.latestTime().millis();
    if (!identity().isCorrectable()) millis = Math.max(millis, identity().time().millis());
    return isUnexplained(millis, HybridClock.MAX_ERROR_MILLIS);
  }

  /** The time of an update ends the states before it, also those that this replica lacks. */
  private boolean endsStatesEarly(DataTypeUpdate update) {
    if (update.lifetime().seconds() == 0 && !record.siblings().hasExpiringState()) return false;
    long millis = identity().time().atLeastAfter(seen.latestTime()).millis();
    return isUnexplained(millis, source.clock().maxLeadMillis());
  }

  private boolean isUnexplained(long millis, long maxLeadMillis) {
    return millis > source.wallMillis() + maxLeadMillis
        && millis > record.siblings().seen().latestTime().millis() + MAX_LEAD_OVER_STORED_MILLIS;
  }

  private Change update(DataTypeUpdate update) {
    if (!accepts(update.type())) return new Change.Refuse(Reason.WRONG_DATA_TYPE);
    Operation operation = OperationFormat.decode(update);
    Siblings read = Reset.of(operation).read();
    return read.isEmpty()
        ? update(update, operation)
        : new VersionRules(limits, record.merge(read), seen, source, gone)
            .update(update, operation);
  }

  private Change update(DataTypeUpdate update, Operation operation) {
    // The new state would supersede the value, which no client has read.
    if (update.type() == DataType.COUNTER && hasCurrentValue())
      return new Change.Refuse(Reason.WRONG_DATA_TYPE);
    VersionVector dots = record.siblings().seen();
    RequestEntries stored = dots.requests();
    if (identity().isRaised()) return raise(update, operation);
    if (stored.contains(identity())) return unchanged();
    if (mayHaveLostCopy(update, operation, dots, stored) || hasOutlasted(update.lifetime()))
      return tooLate();
    if (operation.isAssigning() && needsLaterTime()) return laterVersion();
    // An increment has no second copy, so it needs a request entry only for removes and registers.
    RequestEntries.Change requests =
        update.isRepeatable() || operation.isRemoving() || operation.isAssigning()
            ? recording(Limits.DATA_TYPE, operation.isRemoving())
            : (inherited, dot) -> inherited.retained(Limits.DATA_TYPE, agingMillis());
    Siblings current = record.currentAt(identity().time().atLeastAfter(seen.latestTime()));
    // A remove would wait for ever for the dots in the request entries of an expired state.
    VersionVector merged = current == record.siblings() ? dots : current.seen();
    RequestEntries inheritable = merged == dots ? stored : merged.requests();
    VersionVector read = current.removedBy(seen);
    // Each removed node gets a copy of the unseen entries, so their product is limited first.
    VersionVector unseen = operation.isRemoving() ? read.beyond(merged) : VersionVector.EMPTY;
    if (unseen.size() > MAX_UNSEEN_ENTRIES) return new Change.Refuse(Reason.CONTEXT_OUTDATED);
    if (!unseen.isEmpty() && operation.removes() > limits.states().pendingRemoves())
      return tooManyPendingRemoves(dots);
    LocalRecord.Updated updated =
        record.update(
            new LocalRecord.Update(
                update.type(),
                operation.toEdit(operation.isRemoving() ? read : underWay(read.beyond(merged))),
                read,
                identity().time(),
                dot -> requests.apply(inheritable, dot),
                operation instanceof Operation.Delete ? KEEPS_END : update.lifetime().expiry(),
                maxBeginMillis(),
                limits.writesFormat6().getAsBoolean()),
            source.incarnation(),
            source.writerIds());
    return withinLimits(operation, updated);
  }

  private long maxBeginMillis() {
    return source.clock().time().isDisputed()
        ? Long.MAX_VALUE
        : source.wallMillis() + source.clock().maxLeadMillis();
  }

  /** Only a replica that has the earlier copy of an update can raise the times of its texts. */
  private Change raise(DataTypeUpdate update, Operation operation) {
    RequestEntries stored = record.siblings().seen().requests();
    RequestEntries kept = record.currentAt(identity().time()).seen().requests();
    var raising =
        new LocalRecord.Update(
            update.type(),
            RegisterTimes.raising(operation),
            VersionVector.EMPTY,
            identity().time(),
            dot -> kept,
            KEEPS_END,
            maxBeginMillis(),
            limits.writesFormat6().getAsBoolean());
    LocalRecord.Updated updated = record.update(raising, source.incarnation(), source.writerIds());
    if (!updated.after().root().equals(updated.before().root()))
      return new Change.Store(updated.record(), 0, 0, 0);
    return stored.containsNonceOf(identity())
        ? unchanged()
        : new Change.Refuse(Reason.CONTEXT_OUTDATED);
  }

  /**
   * The missing writes for which an assignment waits. Only these can still be raised, and older
   * ones may never arrive.
   */
  private VersionVector underWay(VersionVector missing) {
    if (missing.isEmpty()) return missing;
    long sinceMillis = source.wallMillis() - UNDER_WAY_MILLIS;
    List<VersionVector.Entry> recent =
        missing.withoutRequests().entries().stream()
            .filter(it -> it.time().millis() >= sinceMillis)
            .toList();
    return new VersionVector(recent).pruned(limits.pastLimit());
  }

  /**
   * Whether the request entry of another copy may be gone, and a second effect would do harm. No
   * node repeats an increment, but a browser can resend one that has a final time.
   */
  private boolean mayHaveLostCopy(
      DataTypeUpdate update, Operation operation, VersionVector dots, RequestEntries stored) {
    if (update.isRepeatable())
      return stored.hasRemoveAfter(identity())
          && stored.mayHaveLost(identity(), Limits.DATA_TYPE, dots, seen);
    return operation.isRemoving()
        && !identity().isCorrectable()
        && stored.mayHaveLost(identity().repeated(), Limits.DATA_TYPE, dots, seen);
  }

  /**
   * Whether the state that another copy has created may have expired and been dropped, with its
   * request entry. The clock must agree, because a stored time can be far ahead.
   */
  private boolean hasOutlasted(Lifetime lifetime) {
    return lifetime
        .expiry()
        .writtenAt(identity().time().millis())
        .hasPassed(Math.min(source.wallMillis(), record.siblings().latestTime().millis()));
  }

  private Change withinLimits(Operation operation, LocalRecord.Updated updated) {
    long bytes = updated.record().currentAt(updated.version().time()).dataBytes();
    StateLimits states = limits.states();
    // A remove can add a writer id, a waiting context, or the fields above the removed node. It has
    // more room, so that a client can reduce a full state.
    long bytesLimit = operation.isAdding() ? states.bytes() : 2 * states.bytes();
    // Concurrent states repeat their elements, so only their merge shows whether an update grows.
    if (bytes > bytesLimit && bytes > updated.before().encoded().length)
      return new Change.Refuse(Reason.STATE_TOO_LARGE);
    int pending = operation.isRemoving() ? updated.after().pendingRemoves() : 0;
    int added = pending == 0 ? 0 : Math.max(0, pending - updated.before().pendingRemoves());
    if (pending <= states.pendingRemoves() || added == 0)
      return new Change.Store(updated.record(), 0, 0, added);
    return tooManyPendingRemoves(updated.before().seen());
  }

  private Change tooManyPendingRemoves(VersionVector stored) {
    long sinceMillis = source.wallMillis() - UNDER_WAY_MILLIS;
    boolean areUnderWay =
        seen.withoutRequests().beyond(stored).entries().stream()
            .allMatch(missing -> missing.time().millis() >= sinceMillis);
    return new Change.Refuse(
        areUnderWay ? Reason.TOO_MANY_PENDING_REMOVES : Reason.CONTEXT_OUTDATED);
  }

  /**
   * The time by which request entries age. That of a fast clock would drop those of running
   * requests.
   */
  private long agingMillis() {
    return source.clock().time().isDisputed()
        ? 0
        : Math.min(
            identity().time().millis(), source.wallMillis() + source.clock().maxLeadMillis());
  }

  private RequestEntries.Change recording(Limits kept, boolean isRemove) {
    return (inherited, dot) ->
        inherited.retained(kept, agingMillis()).with(identity(), dot, isRemove);
  }

  /** With last-write-wins, a request entry only serves to recognize a copy that has expired. */
  private RequestEntries.Change ownRequestOf(Payload payload) {
    return payload instanceof Value value && value.expiry() instanceof Expiry.At
        ? (inherited, dot) -> RequestEntries.NONE.with(identity(), dot, false)
        : RequestEntries.Change.DROP_ALL;
  }

  /**
   * Another copy may have run without a trace. An origin changes the time only if there is no other
   * copy, so a first attempt can still succeed.
   */
  private Change tooLate() {
    return identity().isCorrectable() ? laterVersion() : new Change.Refuse(Reason.REPEAT_TOO_LATE);
  }

  private boolean hasCopyOf(Payload payload) {
    HybridTime time = identity().time().atLeastAfter(seen.latestTime());
    for (Version version : record.siblings().versions())
      if (version.time().equals(time) && isCopy(version, payload)) return true;
    return false;
  }

  /** An expired copy has no value to compare, but the entry of its request. */
  private boolean isCopy(Version version, Payload payload) {
    return version.payload().equals(payload)
        || RenewedVersion.prolongs(version, payload)
        || version.isTombstone() && version.past().requests().contains(identity());
  }

  /** A version that the client has read needs no correction: the new one is later in any case. */
  private boolean needsLaterTime() {
    HybridTime time = identity().time().atLeastAfter(seen.latestTime());
    return identity().isCorrectable() && time.compareTo(record.siblings().latestTime()) <= 0;
  }

  private Change laterVersion() {
    return new Change.AskForLaterTime(record.siblings().latestTime());
  }

  private Change unchanged() {
    return new Change.Store(record, 0, 0, 0);
  }

  /**
   * An old counter has an ordinary key, so a tombstone deletes what it has read of it. A value
   * replaces it only to resolve the siblings that a concurrent value has left.
   */
  private boolean accepts(Payload payload) {
    Optional<DataType> stored = record.siblings().dataType();
    if (stored.isEmpty()) return true;
    if (stored.get() != DataType.COUNTER) return false;
    return payload instanceof Tombstone
        || !record.siblings().state().exists()
        || hasCurrentValue() && !record.siblings().hasStateBeyond(seen);
  }

  private boolean accepts(DataType type) {
    return record.siblings().dataType().map(type::equals).orElseGet(() -> !hasCurrentValue());
  }

  private boolean hasCurrentValue() {
    return record.siblings().asOf(source.wallMillis()).hasOrdinaryValue();
  }

  /**
   * The record with tombstones if all its values have expired, else the record itself. A write
   * without a context supersedes such values, because they read as deleted.
   */
  private LocalRecord deletedOnceExpired() {
    if (source.clock().time().isDisputed()) return record;
    LocalRecord now = record.asOf(source.wallMillis());
    return now.siblings().isDeleted() ? now : record;
  }

  private WriteIdentity identity() {
    return source.identity();
  }
}
