package io.gramme.request.consensus;

import static io.gramme.request.consensus.RoundFixture.A;
import static io.gramme.request.consensus.RoundFixture.B;
import static io.gramme.request.consensus.RoundFixture.C;
import static io.gramme.request.consensus.RoundFixture.D;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.request.consensus.ConsensusProtocol.Address;
import io.gramme.request.consensus.ForwardRound.Confirm;
import io.gramme.request.consensus.ForwardRound.Effect;
import io.gramme.request.consensus.ForwardRound.Forward;
import io.gramme.request.consensus.ForwardRound.Kind;
import io.gramme.request.consensus.ForwardRound.Reply;
import io.gramme.request.consensus.ForwardRound.RunHere;
import io.gramme.request.consensus.ForwardRound.ShortenWait;
import io.gramme.request.consensus.ForwardRound.Withdraw;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ForwardRoundTest {

  private static final List<NodeId> PRIMARIES = List.of(A, B, C);
  private static final Reach ALL = Reach.of(Set.of(A, B, C, D));
  private static final Address AT_A = new Address(A, 1);
  private static final Address COPY_AT_A = new Address(A, 2);
  private static final Address AT_B = new Address(B, 3);
  private static final Decision FULL = new Decision.Refused(new Refusal.Overloaded("full"));

  @Test
  void runsHereWhenNoEarlierPrimaryIsReachable() {
    assertThat(write(A).effects()).containsExactly(new RunHere());
    Reach withoutA = new Reach(Set.of(B, C), Set.of(A));
    assertThat(ForwardRound.begin(PRIMARIES, B, withoutA, Kind.WRITE).effects())
        .containsExactly(new RunHere());
  }

  @Test
  void passesOverSilentPrimariesAndWithdrawsTheirCopies() {
    var step = write(C).and(ForwardRound::onTimeout).and(it -> it.onUnreachable(B));
    assertThat(step.and(it -> it.onConfirm(AT_A)).effects())
        .containsExactly(new Forward(A), new Forward(B), new RunHere(), new Withdraw(AT_A));
  }

  @Test
  void confirmsOnlyFirstCoordinator() {
    ForwardRound round = write(D).and(ForwardRound::onTimeout).next();
    var step =
        round.onConfirm(AT_A).and(it -> it.onConfirm(COPY_AT_A)).and(it -> it.onConfirm(AT_B));
    assertThat(step.effects())
        .containsExactly(new Confirm(AT_A), new Withdraw(COPY_AT_A), new Withdraw(AT_B));
  }

  @Test
  void ignoresRefusalOfSecondCopyAfterConfirmation() {
    ForwardRound round = write(D).next().onConfirm(AT_A).next();
    assertThat(round.onDecided(COPY_AT_A, FULL).effects()).isEmpty();
    assertThat(round.onDecided(AT_A, FULL).effects()).containsExactly(new Reply(FULL));
  }

  @Test
  void confirmedWriteIsUnknownAndNotSentAgainAfterTimeout() {
    ForwardRound round = write(D).next().onConfirm(AT_A).next();
    assertThat(round.onUnreachable(A).and(ForwardRound::onTimeout).effects())
        .containsExactly(new ShortenWait(), new Reply(Decision.Refused.UNKNOWN));
  }

  @Test
  void confirmedWriteWaitsForSuspectedCoordinatorUnlessItBlocksOthers() {
    assertThat(confirmed(Kind.WRITE).onSuspected(A).effects()).isEmpty();
    assertThat(confirmed(Kind.BLOCKING_WRITE).onSuspected(A).effects())
        .containsExactly(new ShortenWait());
    assertThat(confirmed(Kind.READ).onSuspected(A).effects()).containsExactly(new ShortenWait());
  }

  @Test
  void runsHereWhenConfirmedCoordinatorReturnsTheWrite() {
    var returned = new Decision.Refused(Preparing.OVERTAKEN);
    assertThat(confirmed(Kind.WRITE).onDecided(AT_A, returned).effects())
        .containsExactly(new RunHere());
  }

  @Test
  void readRunsHereAfterTimeout() {
    ForwardRound round =
        ForwardRound.begin(PRIMARIES, D, ALL, Kind.READ).next().onConfirm(AT_A).next();
    assertThat(round.onTimeout().effects()).containsExactly(new RunHere());
  }

  @Test
  void asksNextPrimaryWhenFirstStopsButNotWhenItsQueueIsFull() {
    ForwardRound round = write(D).next();
    var stopping = new Decision.Refused(new Refusal.NotReady("the node stops"));
    assertThat(round.onDecided(AT_A, stopping).effects()).containsExactly(new Forward(B));
    assertThat(round.onDecided(AT_A, FULL).effects()).containsExactly(new Reply(FULL));
  }

  private static ForwardRound confirmed(Kind kind) {
    return ForwardRound.begin(PRIMARIES, D, ALL, kind).next().onConfirm(AT_A).next();
  }

  private static Step<ForwardRound, Effect> write(NodeId origin) {
    return ForwardRound.begin(PRIMARIES, origin, ALL, Kind.WRITE);
  }
}
