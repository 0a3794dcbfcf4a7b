package io.gramme.repair.enrolment;

import static io.gramme.repair.enrolment.EnrolmentRound.COMPARISON_RETRY;
import static io.gramme.repair.enrolment.EnrolmentRound.RETRY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.repair.enrolment.EnrolmentEffect.AskForPromise;
import io.gramme.repair.enrolment.EnrolmentEffect.Await;
import io.gramme.repair.enrolment.EnrolmentEffect.Compare;
import io.gramme.repair.enrolment.EnrolmentEffect.WriteVoterEntry;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A replica enrols with ann and bob. */
class EnrolmentRoundTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");

  private Step<EnrolmentRound, EnrolmentEffect> step = EnrolmentRound.begin(List.of(ANN, BOB));

  @Test
  void asksAllOthers() {
    assertThat(step.effects())
        .containsExactly(new AskForPromise(ANN), new AskForPromise(BOB), new Await(RETRY));
  }

  @Test
  void repeatsQuestionOnlyWhereResponseIsMissing() {
    step = step.next().onTimer().next().onPromise(ANN, Floor.of(7));
    step = step.next().onPromise(ANN, Floor.of(7)).next().onPromise(new NodeId("cat"), Floor.of(9));
    assertThat(step.effects()).isEmpty();
    assertThat(step.next().onTimer().effects())
        .containsExactly(new AskForPromise(BOB), new Await(RETRY));
  }

  @Test
  void writesHighestPromiseAfterComparison() {
    step =
        step.next().onTimer().next().onPromise(ANN, Floor.of(7)).next().onPromise(BOB, Floor.of(3));
    assertThat(step.effects()).containsExactly(new Compare(), new Await(COMPARISON_RETRY));
    assertThat(step.next().onTimer()).isEqualTo(step);
    step = step.next().onCompared();
    assertThat(step.effects()).containsExactly(new WriteVoterEntry(Floor.of(7)), new Await(RETRY));
    assertThat(step.next().onTimer()).isEqualTo(step);
    assertThat(step.next().onWritten().next()).isEqualTo(new EnrolmentRound.Enrolled());
  }

  @Test
  void ignoresResponsesBeforeTheirRequests() {
    EnrolmentRound asking = step.next();
    EnrolmentRound comparing =
        asking.onPromise(ANN, Floor.of(1)).next().onPromise(BOB, Floor.of(1)).next();
    assertThat(asking.onCompared()).isEqualTo(Step.to(asking));
    for (EnrolmentRound round : List.of(asking, comparing))
      assertThat(round.onWritten()).isEqualTo(Step.to(round));
  }

  @Test
  void onlyReplicaAsksNoOther() {
    step = EnrolmentRound.begin(List.of());
    assertThat(step.next().onCompared().effects()).contains(new WriteVoterEntry(Floor.of(0)));
  }
}
