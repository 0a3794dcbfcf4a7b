package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Expiry;
import io.gramme.core.model.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;

/** Proposals as ordinary versions, and the votes for them. */
class BallotsProperties {

  private static final long PERMIT = 9;
  private static final long EXPIRY_MILLIS = 5_000;
  private static final Value LEASE = Value.text("ann").expiring(new Expiry.At(EXPIRY_MILLIS));
  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(3, Reconciliation.HIGHEST_BALLOT);

  @Property(tries = 200)
  void contextKeepsRevision(
      @ForAll @LongRange(min = 1, max = Ballots.MAX) long ballot, @ForAll long seed) {
    long revision = new Random(seed).nextLong(ballot + 1);
    Siblings stored = Siblings.of(Ballots.proposal(ballot, revision, HybridTime.ZERO, LEASE));
    Context context = Context.decode(new Context(stored.context(), "").encoded());
    assertThat(Ballots.ballotOf(stored)).isEqualTo(ballot);
    assertThat(Ballots.revisionOf(stored)).isEqualTo(revision);
    assertThat(Ballots.revisionOf(context.seen())).isEqualTo(revision);
    assertThat(context.seen().hasRequests()).isFalse();
  }

  @Property(tries = 200)
  void highestBallotStaysWhateverTheTimesAndOrder(
      @ForAll Reconciliation reconciliation, @ForAll long seed) {
    Random random = new Random(seed);
    List<Version> proposals = proposals(random);
    assertThat(merged(reconciliation, proposals, random).versions())
        .containsExactly(proposals.get(proposals.size() - 1));
  }

  @Property(tries = 200)
  void ordinaryVersionsNeverReplaceProposalOfConsistentKey(@ForAll long seed) {
    Random random = new Random(seed);
    List<Version> all = proposals(random);
    Version highest = all.get(all.size() - 1);
    for (int writer = 1; writer < 4; writer++) {
      VersionVector read = random.nextBoolean() ? highest.seen() : VersionVector.EMPTY;
      all.add(new Version(new Dot(writer, 1), time(random), read, LEASE));
    }
    assertThat(merged(Reconciliation.HIGHEST_BALLOT, all, random).versions())
        .containsExactly(highest);
  }

  @Property
  void policiesMergeToTheStrictest(@ForAll Reconciliation one, @ForAll Reconciliation other) {
    var byStrictness =
        List.of(
            Reconciliation.LAST_WRITE_WINS,
            Reconciliation.KEEP_SIBLINGS,
            Reconciliation.HIGHEST_BALLOT);
    int strictest = Math.max(byStrictness.indexOf(one), byStrictness.indexOf(other));
    assertThat(new ReplicationPolicy(3, one).merge(new ReplicationPolicy(3, other)))
        .isEqualTo(new ReplicationPolicy(3, byStrictness.get(strictest)));
  }

  @Example
  void voteEndsWithAnyChangeOfTheSiblings() {
    LocalRecord vote = LocalRecord.ofVote(proposal(5), PERMIT, POLICY);
    assertThat(vote.merge(Siblings.of(proposal(4))).isVote(PERMIT)).isTrue();
    assertThat(vote.merge(Siblings.of(proposal(5))).isVote(PERMIT)).isTrue();
    assertThat(vote.asOf(0).isVote(PERMIT)).isTrue();
    assertThat(vote.isVote(PERMIT + 1)).isFalse();
    assertThat(vote.merge(Siblings.of(proposal(6))).isVote(PERMIT)).isFalse();
    assertThat(vote.merge(Siblings.of(proposal(5).toTombstone())).isVote(PERMIT)).isFalse();
    assertThat(vote.asOf(EXPIRY_MILLIS + 1).isVote(PERMIT)).isFalse();
  }

  @Example
  void noWriterTakesReservedId() {
    var write = new LocalRecord.Write(VersionVector.EMPTY, LEASE, HybridTime.ZERO, 20);
    LocalRecord vote = LocalRecord.ofVote(proposal(5), PERMIT, POLICY);
    for (VersionVector.Entry reserved : proposal(5).past().entries()) {
      long id = reserved.writerId();
      assertThat(vote.write(write, PERMIT, () -> id).version().dot().writerId()).isNotNegative();
      assertThat(new ImportWriter(id, 0).writerId()).isNotNegative();
    }
  }

  private static Version proposal(long ballot) {
    return Ballots.proposal(ballot, ballot, HybridTime.ZERO, LEASE);
  }

  /** Proposals with growing ballots, and any revisions and times. */
  private static List<Version> proposals(Random random) {
    List<Version> proposals = new ArrayList<>();
    long ballot = 0;
    for (int left = random.nextInt(5); left >= 0; left--) {
      ballot += 1 + random.nextInt(3);
      proposals.add(Ballots.proposal(ballot, random.nextLong(ballot + 1), time(random), LEASE));
    }
    return proposals;
  }

  private static HybridTime time(Random random) {
    return HybridTime.ofMillis(random.nextInt(10));
  }

  private static Siblings merged(Reconciliation how, List<Version> versions, Random random) {
    List<Version> shuffled = new ArrayList<>(versions);
    Collections.shuffle(shuffled, random);
    return shuffled.stream().map(Siblings::of).reduce(Siblings.NONE, how::merge);
  }
}
