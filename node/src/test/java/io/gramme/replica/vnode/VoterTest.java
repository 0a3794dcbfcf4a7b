package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.TransferProtocol.CleanUpRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fence;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fenced;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.replica.vnode.protocol.VoteProtocol.GetPromise;
import io.gramme.replica.vnode.protocol.VoteProtocol.HighestPromise;
import io.gramme.replica.vnode.protocol.VoteProtocol.Outbid;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import io.gramme.storage.Cart;
import io.gramme.storage.FailingEngine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.records.VoterEntry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The promises and votes of one replica. */
class VoterTest extends VoterFixture {

  private static final Promised ABSENT = new Promised(1, ANN, Siblings.NONE, true, 0);
  private static final ReplicationPolicy ORDINARY =
      new ReplicationPolicy(3, Reconciliation.LAST_WRITE_WINS);

  @BeforeEach
  void open() {
    open(root, EngineChoice.MEMORY, "monday");
  }

  @Test
  void votesAboveTheFloorOfItsEnrolment() {
    assertDoesNotVote();
    assertThat(answerTo(accept(proposal(1)))).isEqualTo(refused(Reason.NOT_ENROLLED));
    assertThat(answerTo(enrol(40, 0))).isEqualTo(STORED);
    assertThat(voters.standing(PARTITION)).isEqualTo(Voters.Standing.VOTING);
    assertThat(answerTo(prepare(NAME, 40))).isEqualTo(outbid(40));
    assertThat(answerTo(prepare(NAME, 41))).isEqualTo(ABSENT);
    assertThat(answerTo(enrol(90, 0))).isEqualTo(STORED);
    assertThat(answerTo(prepare(OTHER, 50))).isEqualTo(outbid(90));
  }

  @Test
  void promisesEachBallotOnceAndAcceptsNoLowerOne() {
    enrol();
    assertThat(answerTo(prepare(NAME, 5))).isEqualTo(ABSENT);
    assertThat(answerTo(prepare(NAME, 5))).isEqualTo(outbid(5));
    assertThat(answerTo(prepare(OTHER, 2))).isEqualTo(ABSENT);
    assertThat(answerTo(accept(proposal(4)))).isEqualTo(outbid(5));
    assertThat(answerTo(accept(proposal(5)))).isEqualTo(STORED);
    assertThat(answerTo(accept(proposal(5)))).isEqualTo(STORED);
    assertThat(read()).isEqualTo(promised(proposal(5), true));
    assertThat(voters.highestPromise(PARTITION).ballot()).isEqualTo(5);
  }

  @Test
  void writesNothingForReadsAndPromisesBelowTheCeiling() {
    enrol();
    disk.stall();
    assertThat(read()).isEqualTo(ABSENT);
    assertThat(answerTo(prepare(NAME, STEP))).isEqualTo(ABSENT);
    assertThat(directory.writer().stats().queuedObjects()).isZero();
  }

  @Test
  void keepsPromisesAcrossRestart() {
    enrol();
    assertThat(answerTo(prepare(NAME, 3 * STEP))).isEqualTo(ABSENT);
    forgetPromises();
    assertThat(voters.standing(PARTITION)).isEqualTo(Voters.Standing.UNKNOWN);
    assertThat(answerTo(accept(proposal(3 * STEP - 1)))).isEqualTo(outbid(4 * STEP));
  }

  @Test
  void confirmsFenceWithItsPromisesAlsoAfterRestart() {
    var fence = new Fence(1, PARTITION, STAMP, NOW, replyTo);
    assertThat(answerTo(fence)).isEqualTo(new Fenced(1, ANN));
    enrol();
    assertThat(answerTo(prepare(NAME, 5))).isEqualTo(ABSENT);
    assertThat(answerTo(fence)).isEqualTo(new HighestPromise(1, ANN, Floor.of(5)));
    forgetPromises();
    assertThat(answerTo(fence)).isEqualTo(new HighestPromise(1, ANN, Floor.of(STEP)));
  }

  @Test
  void holdsEveryPromiseUntilItsCeilingIsSynced() {
    enrol();
    disk.stall();
    vnode.run(prepare(NAME, STEP + 1));
    disk.awaitStalledWrite();
    vnode.run(prepare(OTHER, STEP + 2));
    assertThat(hasResponse()).isFalse();
    assertThat(answerTo(accept(proposal(STEP)))).isEqualTo(outbid(STEP + 1));
    disk.goOn();
    assertThat(List.of(next(), next())).containsOnly(ABSENT);
  }

  @Test
  void refusesEveryWaitingPromiseWhenCeilingFails() {
    enrol();
    disk.stall();
    disk.next(FailingEngine.Next.FAILS);
    vnode.run(prepare(NAME, STEP + 1));
    disk.awaitStalledWrite();
    vnode.run(prepare(OTHER, STEP + 2));
    disk.goOn();
    assertThat(List.of(next(), next()))
        .containsExactly(refused(Reason.STORE_FAILED), refused(Reason.NOT_ENROLLED));
  }

  @Test
  void reportsVoteOnlyAfterItsSync() {
    enrol();
    disk.stall();
    vnode.run(accept(proposal(5)));
    disk.awaitStalledWrite();
    assertThat(read()).isEqualTo(promised(proposal(5), false));
    disk.goOn();
    assertThat(next()).isEqualTo(STORED);
    assertThat(read()).isEqualTo(promised(proposal(5), true));
  }

  @Test
  void copyIsNoVoteButOutbids() {
    enrol();
    answerTo(accept(proposal(5)));
    answerTo(merge(proposal(4)));
    assertThat(read()).isEqualTo(promised(proposal(5), true));
    answerTo(merge(proposal(9)));
    assertThat(read()).isEqualTo(promised(proposal(9), false));
    assertThat(answerTo(accept(proposal(8)))).isEqualTo(outbid(9));
  }

  @Test
  void ordinaryWritesLeaveVoteAlone() {
    enrol();
    answerTo(accept(proposal(5)));
    VersionVector seen = Siblings.of(proposal(5)).seen();
    Value late = Value.text("late");
    answerTo(merge(new Version(new Dot(1, 1), HybridTime.ofMillis(NOW), seen, late)));
    var create =
        new CreateVersion(
            1,
            PARTITION,
            NAME,
            seen,
            late,
            Identities.atMillis(NOW),
            ORDINARY,
            Durability.OS,
            NOW,
            replyTo);
    assertThat(answerTo(create)).isEqualTo(refused(Reason.WRONG_DATA_TYPE));
    assertThat(read()).isEqualTo(promised(proposal(5), true));
  }

  @Test
  void tombstoneOfExpiredValueIsNoVote() {
    enrol();
    Version lease = proposal(5, Value.text("ann").expiring(new Expiry.At(NOW - 9)));
    answerTo(accept(lease));
    answerTo(new Expire(1, PARTITION, NOW, 10, NOW, replyTo));
    assertThat(read()).isEqualTo(promised(lease.toTombstone(), false));
  }

  @Test
  void reapedBallotStaysPromisedWithoutEnrolmentAndAcrossRestart() {
    answerTo(merge(proposal(77, new Tombstone())));
    List<LeafEntry> entries = entries();
    assertThat(answerTo(new SyncMatching(1, PARTITION, entries, NOW, replyTo)))
        .isEqualTo(new MatchingSynced(1, ANN, entries));
    answerTo(new ReapTombstones(1, PARTITION, entries, NOW, replyTo));
    forgetPromises();
    assertThat(highestPromise()).isGreaterThanOrEqualTo(77);
    assertDoesNotVote();
    enrol();
    assertThat(read()).isEqualTo(ABSENT);
    assertThat(answerTo(prepare(NAME, 77))).isInstanceOf(Outbid.class);
  }

  @Test
  void ordinaryTombstoneLeavesNoVoterEntry() {
    answerTo(
        merge(new Version(new Dot(1, 1), HybridTime.ZERO, VersionVector.EMPTY, new Tombstone())));
    answerTo(new SyncMatching(1, PARTITION, entries(), NOW, replyTo));
    answerTo(new CleanUpRecords(1, PARTITION, STAMP, entries(), NOW, replyTo));
    assertThat(directory.store(PARTITION).voterEntry()).isEqualTo(VoterEntry.NONE);
    assertThat(root.resolve("voter-permit")).doesNotExist();
  }

  @Test
  void cleanupEndsVotesAndAnEnrolmentThatBeganEarlier() {
    enrol();
    answerTo(accept(proposal(5)));
    long losses = voters.losses(PARTITION);
    answerTo(new CleanUpRecords(1, PARTITION, STAMP, entries(), NOW, replyTo));
    assertThat(answerTo(enrol(0, losses))).isEqualTo(refused(Reason.NOT_ENROLLED));
    assertDoesNotVote();
    forgetPromises();
    assertDoesNotVote();
    assertThat(highestPromise()).isGreaterThanOrEqualTo(5);
  }

  @Test
  void deletesAndRepeatsStoredRevisionOnFullDisk() {
    enrol();
    answerTo(accept(proposal(5)));
    fillDisk();
    assertThat(answerTo(accept(proposal(6)))).isEqualTo(refused(Reason.DISK_FULL));
    assertThat(answerTo(accept(Ballots.withBallot(proposal(5), 7)))).isEqualTo(STORED);
    assertThat(answerTo(accept(proposal(2 * STEP, new Tombstone())))).isEqualTo(STORED);
    assertThat(read().isVoted()).isTrue();
  }

  @Test
  void removesFieldsAndShortensALifetimeOnFullDisk() {
    Value hash =
        new Value("application/vnd.gramme.redis-hash", List.of(), Blob.utf8("\1\1a\0\1b\0"));
    Value smaller = new Value(hash.contentType(), List.of(), Blob.utf8("\1\1a\0"));
    enrol();
    answerTo(accept(proposal(5, hash)));
    fillDisk();
    assertThat(answerTo(accept(proposal(6, smaller)))).isEqualTo(STORED);
    assertThat(answerTo(accept(proposal(7, smaller.expiring(new Expiry.At(NOW + 1))))))
        .isEqualTo(STORED);
    assertThat(answerTo(accept(proposal(8, smaller.expiring(new Expiry.At(NOW + 2))))))
        .isEqualTo(refused(Reason.DISK_FULL));
  }

  @Test
  void omitsContentOfLargeValue() {
    enrol();
    Expiry expiry = new Expiry.At(2 * NOW);
    answerTo(accept(proposal(5, Value.text("x".repeat(100)).expiring(expiry))));
    Version empty = proposal(5, new Value("", List.of(), Blob.EMPTY, expiry));
    assertThat(
            answerTo(
                new Prepare(1, PARTITION, STAMP, NAME, 0, 99, Prepare.CONSISTENT, NOW, replyTo)))
        .isEqualTo(new Promised(1, ANN, Siblings.of(empty), true, 110));
  }

  @Test
  void indexEntriesFollowAcceptedVersion() {
    enrol();
    answerTo(accept(proposal(5, Cart.tagged("tag_bin", "a"))));
    answerTo(accept(proposal(6, Cart.tagged("tag_bin", "b"))));
    List<Term> terms = new ArrayList<>();
    var range = new TermRange(IndexName.of("tag_bin"), Term.EMPTY, new Term(Blob.utf8("z")));
    directory
        .store(PARTITION)
        .terms()
        .forEach(
            NAME.bucket(), range, TermEntry.START, (it, partition, expiry) -> terms.add(it.term()));
    assertThat(terms).containsExactly(new Term(Blob.utf8("b")));
  }

  @Test
  void rejectsOutdatedRing() {
    enrol();
    fences.adopt(PARTITION, STAMP + 1);
    assertThat(answerTo(enrol(0, 0))).isEqualTo(refused(Reason.RING_CHANGED));
    assertThat(read()).isEqualTo(ABSENT);
    fences.raise(PARTITION, STAMP + 1);
    var getPromise = new GetPromise(1, PARTITION, STAMP, NOW, replyTo);
    assertThat(
            List.of(
                answerTo(prepare(NAME, 1)), answerTo(accept(proposal(1))), answerTo(getPromise)))
        .containsOnly(refused(Reason.RING_CHANGED));
  }

  @Test
  void doesNotVoteWhileDiskMayBeOldCopy() {
    enrol();
    mayVote.set(false);
    assertThat(List.of(answerTo(prepare(NAME, 0)), answerTo(accept(proposal(1)))))
        .containsOnly(refused(Reason.RING_BEHIND));
  }

  private Merge merge(Version version) {
    return new Merge(
        1,
        PARTITION,
        NAME,
        Siblings.of(version),
        ORDINARY,
        MergeCause.WRITE,
        Durability.OS,
        NOW,
        replyTo);
  }

  private List<LeafEntry> entries() {
    return List.of(PartitionReader.entry(NAME, directory.store(PARTITION).get(NAME)));
  }

  private static Promised promised(Version version, boolean isVoted) {
    return new Promised(1, ANN, Siblings.of(version), isVoted, 0);
  }

  private static Outbid outbid(long number) {
    return new Outbid(1, ANN, Floor.of(number));
  }
}
