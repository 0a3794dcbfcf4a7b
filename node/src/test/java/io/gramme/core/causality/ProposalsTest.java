package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The place of a conditional write among other versions. */
class ProposalsTest {

  private static final Version BASE = plain(1, 10, VersionVector.EMPTY);
  private static final Version MISSED = plain(2, 11, VersionVector.EMPTY);

  @Test
  void winsOverTwinOfItsBaseAndLowerRivalAndLosesAgainstMissedWrite() {
    Version proposal = proposal(6, BASE);
    assertThat(winner(proposal, plain(9, 10, VersionVector.EMPTY), proposal(5, BASE)))
        .isEqualTo(proposal);
    assertThat(winner(proposal, MISSED)).isEqualTo(MISSED);
  }

  @Test
  void keepsFailedProposalThatHasReplacedMissedWrite() {
    Version failed = proposal(5, BASE, MISSED);
    assertThat(merged(proposal(6, BASE), failed).versions()).hasSize(2);
    assertThat(merged(proposal(6, BASE), proposal(5, BASE)).versions())
        .containsExactly(proposal(6, BASE));
  }

  @Test
  void contextCoversLowerProposalOnlyWithWhatItHasReplaced() {
    VersionVector context = Siblings.of(proposal(6, BASE)).context();
    assertThat(Proposals.isCovered(proposal(5, BASE), context)).isTrue();
    assertThat(Proposals.isCovered(proposal(5, BASE, MISSED), context)).isFalse();
  }

  @Test
  void contextEqualsItselfAlthoughItsRequestEntryNamesPrunedDot() {
    var identity = WriteIdentity.first(HybridTime.ofMillis(10), 7);
    var context =
        new Context(
            Siblings.of(BASE)
                .context()
                .withRequests(RequestEntries.NONE.with(identity, new Dot(8, 1), false)),
            "");
    assertThat(context.hasSameVersionsAs(context)).isTrue();
  }

  @Test
  void tombstoneOfRangeLosesAgainstProposalThatItsReadHasMissed() {
    Version read = proposal(5, BASE);
    Version tombstone = Proposals.tombstoneAfter(Siblings.of(read), HybridTime.ofMillis(900), 3);
    assertThat(winner(tombstone, read, proposal(4, BASE))).isEqualTo(tombstone);
    assertThat(winner(tombstone, proposal(6, read))).isEqualTo(proposal(6, read));
  }

  @Test
  void writeThatHasReadProposalSupersedesItAfterPruning() {
    Version read = proposal(5, BASE);
    VersionVector past =
        Siblings.of(read).context().join(Siblings.of(plain(7, 500, VersionVector.EMPTY)).seen());
    assertThat(plain(8, 600, past.pruned(1)).supersedes(read)).isTrue();
  }

  @Test
  void hidesSecondAttemptOfRequestThatPlainDeleteHasReplaced() {
    Version first = proposal(5, BASE);
    Version second = Proposals.after(Siblings.of(first), first.payload(), turn(6), List.of(first));
    Version delete = plain(2, 200, Siblings.of(first).context()).with(new Tombstone());
    assertThat(merged(second, delete).isDeleted()).isTrue();
    assertThat(merged(proposal(6, first), delete).isDeleted()).isFalse();
  }

  @Test
  void dropsBallotOfContextThatNothingExplains() {
    Siblings far = Siblings.of(proposal(1L << 55, BASE));
    assertThat(Proposals.plausible(far.context(), Siblings.NONE, 1))
        .isEqualTo(Siblings.of(BASE).seen());
    assertThat(Proposals.plausible(far.context(), far, 1)).isEqualTo(far.context());
  }

  private static Version plain(long writerId, long millis, VersionVector past) {
    return new Version(
        new Dot(writerId, 1), HybridTime.ofMillis(millis), past, Value.text("plain"));
  }

  private static Proposals.Turn turn(long ballot) {
    return new Proposals.Turn(
        ballot, HybridTime.ZERO, HybridTime.ofMillis(100), WriteIdentity.NONE, 20);
  }

  private static Version proposal(long ballot, Version... found) {
    return Proposals.after(merged(found), Value.text("ballot " + ballot), turn(ballot), List.of());
  }

  private static Siblings merged(Version... versions) {
    return List.of(versions).stream().map(Siblings::of).reduce(Siblings.NONE, Siblings::merge);
  }

  private static Version winner(Version... versions) {
    return merged(versions).newest().versions().get(0);
  }
}
