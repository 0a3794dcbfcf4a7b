package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The record that one vnode stores for a key: the siblings and the replication policy, which all
 * replicas share, and the vnode's own dot sequence.
 *
 * @param siblings versions of the key, equal on all replicas after they have merged
 * @param dots dot sequence of this vnode, {@link DotSequence#NONE} until it coordinates a write;
 *     never sent to other nodes
 * @param policy number of replicas and conflict resolution, {@link ReplicationPolicy#NONE} until
 *     the first write
 */
public record LocalRecord(Siblings siblings, DotSequence dots, ReplicationPolicy policy) {

  public static final LocalRecord NONE =
      new LocalRecord(Siblings.NONE, DotSequence.NONE, ReplicationPolicy.NONE);

  private static final int FORMAT = 2;
  private static final int EXPECTED_BYTES_BESIDE_DATA = 512;

  /**
   * One write for the vnode that coordinates it.
   *
   * @param seen versions that the client has read; empty without a context
   * @param payload value with a fixed expiry time, or tombstone
   * @param time time of the request
   * @param vectorLimit maximum number of writer ids in the version's past, see {@link
   *     Pasts#bounded}
   * @param requests computes the version's request entries from those of its past
   */
  public record Write(
      VersionVector seen,
      Payload payload,
      HybridTime time,
      int vectorLimit,
      RequestEntries.Change requests) {

    /** A write without request entries, for last-write-wins. */
    public Write(VersionVector seen, Payload payload, HybridTime time, int vectorLimit) {
      this(seen, payload, time, vectorLimit, RequestEntries.Change.DROP_ALL);
    }
  }

  /**
   * One update of a convergent data type, for the vnode that coordinates it.
   *
   * @param edit changes to the state; its removes name the versions that the client has read
   * @param seen versions that the client has read
   * @param time time of the request
   * @param requests computes the version's request entries for its dot
   * @param expiry earliest end of the key; a lifetime counts from the time of the version
   * @param maxBeginMillis latest begin of a key that does not exist. A client's fast clock must not
   *     end the states that this record lacks
   * @param writesFormat6 whether the version may have {@link StateTimes}
   */
  public record Update(
      DataType type,
      StateEdit edit,
      VersionVector seen,
      HybridTime time,
      Function<Dot, RequestEntries> requests,
      Expiry expiry,
      long maxBeginMillis,
      boolean writesFormat6) {

    /** An update without a lifetime. */
    public Update(
        DataType type,
        StateEdit edit,
        VersionVector seen,
        HybridTime time,
        Function<Dot, RequestEntries> requests) {
      this(type, edit, seen, time, requests, Expiry.NEVER, Long.MAX_VALUE, true);
    }
  }

  /**
   * The result of a write.
   *
   * @param record record that the vnode must store
   * @param version version that was created
   * @param pruned number of entries that were removed from its past
   */
  public record Written(LocalRecord record, Version version, int pruned) {}

  /**
   * The result of an update.
   *
   * @param record record that the vnode must store
   * @param version version that was created
   * @param before merged state before the update
   * @param after state of the new version
   */
  public record Updated(LocalRecord record, Version version, State before, State after) {}

  /**
   * The record of a replica that has accepted a proposal. The vote ends with any change of the
   * siblings, also with the expiry of the value: a copy and a tombstone are written without a sync.
   *
   * @param permit id of the continuity permit of the store
   */
  public static LocalRecord ofVote(Version proposal, long permit, ReplicationPolicy policy) {
    return new LocalRecord(
        Siblings.of(proposal), DotSequence.ofVote(permit, Ballots.ballotOf(proposal)), policy);
  }

  /** Whether this replica has accepted the siblings as they are, under a continuity permit. */
  public boolean isVote(long permit) {
    return dots.equals(DotSequence.ofVote(permit, Ballots.ballotOf(siblings)));
  }

  /**
   * Creates a version and merges it.
   *
   * <p>A write without a context supersedes the tombstones of this record if it has no other
   * version and they are earlier. No value is lost, and a deleted key can be written without a
   * conflict. Next to a value, tombstones stay siblings.
   *
   * <p>The record's writer id is used again, except in two cases: another incarnation created it,
   * or a vector contains a higher counter than the record. Then the record has lost data, and only
   * a new writer id guarantees that no dot is used twice. A write beside a state that it has not
   * read takes a new writer id too: states merge as if a dot had seen all earlier ones of its id.
   *
   * <p>The version's time is later than the times of all versions that the client has read,
   * whatever the clocks show. With last-write-wins, a version therefore never loses against one
   * that it supersedes. The time does not depend on the record: a write that runs late must not win
   * over those that have overtaken it.
   *
   * @param incarnation current incarnation of the store
   * @param writerIds source of new writer ids
   */
  public Written write(Write write, long incarnation, LongSupplier writerIds) {
    VersionVector seen = isOverTombstones(write) ? siblings.seen() : write.seen();
    boolean canContinue = canContinue(seen, incarnation) && !siblings.hasStateBeyond(seen);
    Dot dot = nextDot(canContinue, incarnation, writerIds);
    HybridTime time = write.time().atLeastAfter(seen.latestTime());
    VersionVector read = seen.withoutRequests();
    VersionVector past = Pasts.bounded(read, write.vectorLimit(), siblings);
    RequestEntries requests = write.requests().apply(seen.requests(), dot);
    Version version = new Version(dot, time, past.withRequests(requests), write.payload());
    return new Written(with(version, incarnation), version, read.size() - past.size());
  }

  private boolean isOverTombstones(Write write) {
    return write.seen().isEmpty()
        && siblings.isDeleted()
        && siblings.latestTime().compareTo(write.time()) < 0;
  }

  /**
   * Applies an update to the merged state of the {@linkplain #currentAt current} siblings. The new
   * version supersedes them, unless it expires and they are {@linkplain LastingDeletes deletes}.
   *
   * <p>Its past is everything that this record stores, not what the client has read, and it is
   * never pruned: a state that loses what it has seen would restore removed elements.
   *
   * @param incarnation current incarnation of the store
   * @param writerIds source of new writer ids
   */
  public Updated update(Update update, long incarnation, LongSupplier writerIds) {
    HybridTime time = update.time().atLeastAfter(update.seen().latestTime());
    HybridTime versionTime = time.atLeastAfter(siblings.latestTime());
    Siblings current = currentAt(time);
    State before = current.state();
    VersionVector pending = before.root().allPending();
    boolean canContinue =
        canContinue(update.seen(), incarnation)
            && pending.counterOf(dots.writerId()) <= dots.counter()
            // A dot covers all earlier ones of its writer id, also those of expired states.
            && before.seen().counterOf(dots.writerId()) == dots.counter();
    Dot dot = nextDot(canContinue, incarnation, writerIds);
    RequestEntries requests = update.requests().apply(dot);
    VersionVector past = before.seen().withRequests(requests);
    State applied =
        new State(past, before.root(), before.floors()).after(update, dot, time, requests);
    // Only a remove that waits adds request entries to those of the version.
    boolean mayWait = !pending.isEmpty() || !past.covers(update.seen());
    State after =
        (mayWait ? Twins.of(applied) : Twins.of(requests)).afterUpdate(update.type(), applied);
    Expiry end = update.expiry().writtenAt(versionTime.millis());
    LastingDeletes parts = LastingDeletes.of(current, before);
    Payload payload = new StateExpiry(parts.states()).payloadOf(update.type(), after, end);
    StateTimes times = timesOf(update, parts.states(), versionTime.millis());
    if (!(payload instanceof DataTypeState state && state.expiry() instanceof Expiry.At)) {
      if (!after.exists()) past = past.join(new StateExpiry(siblings).seenByRemains());
      Version version = new Version(dot, versionTime, past, payload).with(times);
      return new Updated(with(version, incarnation), version, before, after);
    }
    Version version =
        new Version(dot, versionTime, parts.pastOf(dot, versionTime, past), payload).with(times);
    Siblings delete =
        parts
            .beside(version, update.type(), update.edit().removed(), past, after.floors())
            .map(Siblings::of)
            .orElse(Siblings.NONE);
    return new Updated(merge(delete).with(version, incarnation), version, before, after);
  }

  private StateTimes timesOf(Update update, Siblings merged, long millis) {
    if (!update.writesFormat6()) return StateTimes.NONE;
    return new StateTimes(
        new StateExpiry(merged).nextBegin(Math.min(millis, update.maxBeginMillis())),
        new StateExpiry(siblings).nextCutoff(millis));
  }

  /** The siblings that an update at some time merges: all but the expired states. */
  public Siblings currentAt(HybridTime time) {
    return siblings.hasExpiringState()
        ? siblings.asOf(time.atLeastAfter(siblings.latestTime()).millis()).withoutExpired()
        : siblings;
  }

  private Dot nextDot(boolean canContinue, long incarnation, LongSupplier writerIds) {
    if (canContinue) return dots.nextDot();
    return new DotSequence(incarnation, Ballots.unreserved(writerIds.getAsLong()), 0).nextDot();
  }

  /** The record with a version that it has just created. */
  private LocalRecord with(Version version, long incarnation) {
    Dot dot = version.dot();
    return new LocalRecord(
        siblings.merge(Siblings.of(version)),
        new DotSequence(incarnation, dot.writerId(), dot.counter()),
        policy);
  }

  private boolean canContinue(VersionVector seen, long incarnation) {
    return dots.counter() > 0
        && !dots.isVote()
        && dots.counter() < RequestEntry.MAX_COUNTER
        && dots.incarnation() == incarnation
        && seen.counterOf(dots.writerId()) <= dots.counter()
        && siblings.seen().counterOf(dots.writerId()) <= dots.counter();
  }

  /** Merges the versions of another replica. */
  public LocalRecord merge(Siblings others) {
    return withSiblings(siblings.merge(others));
  }

  /** The record with only its newest sibling, for last-write-wins. */
  public LocalRecord newestOnly() {
    return withSiblings(siblings.newest());
  }

  /**
   * The record with tombstones in place of expired values, see {@link Siblings#asOf}.
   *
   * @param nowMillis milliseconds since 1970
   */
  public LocalRecord asOf(long nowMillis) {
    return withSiblings(siblings.asOf(nowMillis));
  }

  /** The record with other siblings. */
  public LocalRecord withSiblings(Siblings others) {
    if (others == siblings) return this;
    if (!dots.isVote()) return new LocalRecord(others, dots, policy);
    return others.equals(siblings) ? this : new LocalRecord(others, DotSequence.NONE, policy);
  }

  /** The record with another replication policy. */
  public LocalRecord withPolicy(ReplicationPolicy others) {
    return policy.equals(others) ? this : new LocalRecord(siblings, dots, others);
  }

  /** The usual maximum of the bytes that {@link #writeTo} writes. */
  public int expectedBytes() {
    return EXPECTED_BYTES_BESIDE_DATA + (int) siblings.memoryBytes();
  }

  /** Writes the disk format: a format number, the dot sequence, the policy and the siblings. */
  public void writeTo(ByteWriter out) {
    out.writeByte(FORMAT);
    dots.writeTo(out);
    policy.writeTo(out);
    siblings.writeTo(out);
  }

  /**
   * Reads what {@link #writeTo} wrote. A record is always the last part of its bytes.
   *
   * @throws MalformedBytesException if the bytes are not a record
   */
  public static LocalRecord readFrom(ByteReader in) {
    int format = in.readByte();
    if (format != FORMAT)
      throw new MalformedBytesException(
          "unknown record format " + format + "; this version reads format " + FORMAT);
    DotSequence dots = DotSequence.readFrom(in);
    ReplicationPolicy policy = ReplicationPolicy.readFrom(in);
    Siblings siblings = Siblings.readFrom(in);
    in.expectEnd();
    return new LocalRecord(siblings, dots, policy);
  }
}
