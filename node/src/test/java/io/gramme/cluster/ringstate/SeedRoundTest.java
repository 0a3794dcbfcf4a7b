package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.addresses;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.ringstate.SeedRound.Adopt;
import io.gramme.cluster.ringstate.SeedRound.AskToStage;
import io.gramme.cluster.ringstate.SeedRound.Effect;
import io.gramme.cluster.ringstate.SeedRound.ReportStatus;
import io.gramme.cluster.ringstate.SeedRound.RequestSnapshot;
import io.gramme.cluster.ringstate.SeedRound.UseRingHosts;
import io.gramme.core.machine.Step;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SeedRoundTest {

  private static final byte[] WITHOUT_ANN = RingSnapshot.of(founded(BOB, CAT)).toBytes();
  private static final byte[] WITH_ANN = RingSnapshot.of(founded(ANN, BOB)).toBytes();

  private Step<SeedRound, Effect> step = Step.to(SeedRound.of(ANN, List.of("bob:1", "cat:1")));

  @Test
  void asksSeedsInTurn() {
    for (String seed : List.of("bob:1", "cat:1", "bob:1")) {
      step = step.next().onTurn();
      assertThat(step.effects()).containsExactly(new RequestSnapshot(seed));
    }
    assertThat(SeedRound.of(ANN, List.of()).onTurn().effects()).isEmpty();
  }

  @Test
  void adoptsRingThatContainsNode() {
    step = step.next().onSnapshot("bob:1", Optional.of(WITH_ANN));
    assertThat(step.effects()).containsExactly(new Adopt(WITH_ANN));
  }

  @Test
  void asksSeedOnceToStageJoin() {
    step = step.next().onSnapshot("bob:1", Optional.of(WITHOUT_ANN));
    assertThat(step.effects())
        .containsExactly(new UseRingHosts(addresses(BOB, CAT)), new AskToStage("bob:1"));
    step = step.next().onReply("bob:1", new SeedClient.Staged());
    assertThat(message()).contains("an operator must commit");
    step = step.next().onSnapshot("bob:1", Optional.of(WITHOUT_ANN));
    assertThat(step.effects()).noneMatch(AskToStage.class::isInstance);
    assertThat(message()).contains("an operator must commit");
  }

  /** The snapshot of cat is from after an operator's clear. */
  @Test
  void asksNoOtherSeedWhileOrAfterOneStagesJoin() {
    step = step.next().onSnapshot("bob:1", Optional.of(WITHOUT_ANN));
    step = step.next().onSnapshot("cat:1", Optional.of(WITHOUT_ANN));
    assertThat(step.effects()).noneMatch(AskToStage.class::isInstance);
    step = step.next().onReply("bob:1", new SeedClient.Staged());
    step = step.next().onSnapshot("cat:1", Optional.of(WITHOUT_ANN));
    assertThat(step.effects()).noneMatch(AskToStage.class::isInstance);
  }

  @Test
  void repeatsUnansweredRequestOnlyIfItStagedNothing() {
    SeedRound unanswered = step.next().onReply("bob:1", new SeedClient.NoAnswer()).next();
    assertThat(unanswered.onSnapshot("cat:1", Optional.of(WITHOUT_ANN)).effects())
        .contains(new AskToStage("cat:1"));
    RingDelta staged = founded(BOB, CAT).everything().with(addresses(ANN, BOB, CAT));
    step = unanswered.onSnapshot("cat:1", Optional.of(new RingSnapshot(staged).toBytes()));
    assertThat(message()).contains("an operator must commit");
    step = step.next().onSnapshot("bob:1", Optional.of(WITHOUT_ANN));
    assertThat(step.effects()).noneMatch(AskToStage.class::isInstance);
  }

  @Test
  void reportsRefusalAndAsksAgain() {
    step = step.next().onReply("bob:1", new SeedClient.Refused("node ann runs already"));
    assertThat(message()).contains("node ann runs already");
    step = step.next().onSnapshot("bob:1", Optional.of(WITHOUT_ANN));
    assertThat(step.effects()).contains(new AskToStage("bob:1"));
  }

  @Test
  void reportsMissingAndInvalidAnswers() {
    step = step.next().onSnapshot("bob:1", Optional.empty());
    assertThat(message()).contains("does not answer");
    step = step.next().onSnapshot("bob:1", Optional.of(new byte[] {9}));
    assertThat(message()).contains("is unreadable");
    step = step.next().onReply("bob:1", new SeedClient.NoAnswer());
    assertThat(message()).contains("does not answer");
  }

  private String message() {
    return step.effects().stream()
        .filter(ReportStatus.class::isInstance)
        .map(effect -> ((ReportStatus) effect).message())
        .findFirst()
        .orElse("");
  }
}
