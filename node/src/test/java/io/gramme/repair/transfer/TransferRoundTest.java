package io.gramme.repair.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Memberships;
import io.gramme.core.ring.NewMembership;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferProgress;
import io.gramme.repair.transfer.TransferEffect.Await;
import io.gramme.repair.transfer.TransferEffect.Compare;
import io.gramme.repair.transfer.TransferEffect.DeleteCheckpoint;
import io.gramme.repair.transfer.TransferEffect.Enrol;
import io.gramme.repair.transfer.TransferEffect.Fence;
import io.gramme.repair.transfer.TransferEffect.Fetch;
import io.gramme.repair.transfer.TransferEffect.Publish;
import io.gramme.repair.transfer.TransferEffect.ReleaseFetch;
import io.gramme.repair.transfer.TransferEffect.RequestFetch;
import io.gramme.repair.transfer.TransferEffect.Save;
import io.gramme.repair.transfer.TransferEffect.StopFetching;
import io.gramme.repair.transfer.TransferRound.Plan;
import io.gramme.repair.transfer.TransferRound.RingView;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fenced;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.replica.vnode.protocol.VoteProtocol.HighestPromise;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Dan gains a partition of ann and bob. */
class TransferRoundTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId DAN = new NodeId("dan");
  private static final Set<NodeId> BOTH = Set.of(ANN, BOB);

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration BACK_OFF = Duration.ofSeconds(1);
  private static final Duration SETTLE = Duration.ofSeconds(2);
  private static final Plan PLAN =
      new Plan(
          DAN,
          List.of(ANN, BOB),
          List.of(),
          new TransferSettings(1, SETTLE, 1, TIMEOUT, BACK_OFF, Duration.ofMinutes(10)));

  private static final Blob MIDDLE = Blob.utf8("m");
  private static final Checkpoint.Stored HALF =
      new Checkpoint.Stored(MIDDLE, false, 10, 1_000, 1_000);
  private static final Checkpoint.Stored REST =
      new Checkpoint.Stored(Blob.utf8("z"), true, 5, 500, 0);
  private static final Checkpoint HALFWAY = new Checkpoint(MIDDLE, false, 10, 1_000);
  private static final Checkpoint ALL = new Checkpoint(Blob.utf8("z"), true, 15, 1_500);

  private Step<TransferRound, TransferEffect> step =
      TransferRound.begin(PLAN, Checkpoint.START, pending(), BOTH);

  @Test
  void fencesNodeThatLeavesWithoutPartition() {
    List<Member> all = Memberships.of("ann", "bob", "cat", "dan");
    Ring before = Ring.of(RingVersion.first(all, 1, 3));
    NodeId last = before.preferenceList(0).get(3);
    List<Member> staying = all.stream().filter(it -> !it.id().equals(last)).toList();
    Ring ring =
        Ring.of(
            before
                .version()
                .next(
                    last, 1, new NewMembership(staying, Set.of(), Map.of()), before.progress(), 3));
    var settings = new TransferSettings(1, SETTLE, 1, TIMEOUT, BACK_OFF, TIMEOUT);

    assertThat(TransferRound.Plan.of(ring.owner(0), ring, 0, 3, settings).fenced()).contains(last);
  }

  @Test
  void fetchesFromFirstHolderAfterGrant() {
    assertThat(step.effects()).containsExactly(new RequestFetch());
    step = step.next().onFetchGranted();
    assertThat(step.effects()).containsExactly(new Fetch(1, ANN, Blob.EMPTY));
  }

  @Test
  void savesCheckpointAfterEachPage() {
    fetching();
    step = step.next().onStored(1, HALF);
    assertThat(step.effects()).containsExactly(new Save(HALFWAY));
    step = step.next().onStored(1, REST);
    assertThat(step.effects())
        .containsExactly(new Save(ALL), new ReleaseFetch(), new Compare(2), new Await(TIMEOUT));
  }

  @Test
  void continuesAtCheckpointAfterRestart() {
    step = TransferRound.begin(PLAN, HALFWAY, pending(), BOTH);
    step = step.next().onFetchGranted();
    assertThat(step.effects()).containsExactly(new Fetch(1, ANN, MIDDLE));
    assertThat(TransferRound.begin(PLAN, ALL, pending(), BOTH).effects())
        .containsExactly(new Compare(1), new Await(TIMEOUT));
  }

  @Test
  void continuesWithNextSourceAfterFailure() {
    fetching();
    step = step.next().onStored(1, HALF);
    step = step.next().onFailed(1, "no answer");
    assertThat(step.effects()).containsExactly(new ReleaseFetch(), new Await(BACK_OFF));
    assertThat(step.next().progress().lastError()).isEqualTo("ann: no answer");
    step = step.next().onTimer();
    assertThat(step.effects()).containsExactly(new RequestFetch());
    step = step.next().onFetchGranted();
    assertThat(step.effects()).containsExactly(new Fetch(2, BOB, MIDDLE));
  }

  @Test
  void leavesUnreachableSourceImmediately() {
    fetching();
    step = step.next().onReachable(Set.of(BOB));
    assertThat(step.effects())
        .containsExactly(new StopFetching(), new ReleaseFetch(), new Await(BACK_OFF));
    assertThat(step.next().onStored(1, HALF).effects()).isEmpty();
  }

  @Test
  void fetchesFromFirstReachableHolder() {
    step = TransferRound.begin(PLAN, Checkpoint.START, pending(), Set.of());
    assertThat(step.effects()).containsExactly(new Await(BACK_OFF));
    step = step.next().onReachable(Set.of(BOB));
    assertThat(step.effects()).containsExactly(new RequestFetch());
    assertThat(step.next().onFetchGranted().effects())
        .containsExactly(new Fetch(1, BOB, Blob.EMPTY));
  }

  @Test
  void ignoresPageOfEarlierFetch() {
    long earlier = fetching();
    step = step.next().onFailed(earlier, "no answer").next().onTimer();
    fetching();
    assertThat(step.next().onStored(earlier, REST).effects()).isEmpty();
  }

  @Test
  void skipsSourceThatBecameUnreachableBeforeGrant() {
    step = step.next().onReachable(Set.of(BOB)).next().onFetchGranted();
    assertThat(step.effects()).containsExactly(new Fetch(1, BOB, Blob.EMPTY));
  }

  @Test
  void doublesBackoffAfterEachFailure() {
    for (long factor : List.of(1, 2, 4, 8, 16, 32, 32)) {
      long number = fetching();
      step = step.next().onFailed(number, "no");
      assertThat(step.effects()).contains(new Await(BACK_OFF.multipliedBy(factor)));
      step = step.next().onTimer();
    }
  }

  @Test
  void requestsComparisonButKeepsFetchingAfterThreeFailures() {
    for (int failures = 1; failures <= 4; failures++) {
      long number = fetching();
      step = step.next().onFailed(number, "no");
      assertThat(step.effects().contains(new Compare(number))).isEqualTo(failures == 3);
      step = step.next().onCompared(number).next().onTimer();
      assertThat(step.effects()).containsExactly(new RequestFetch());
    }
  }

  @Test
  void publishesReadyAfterComparison() {
    comparing();
    step = step.next().onTimer();
    assertThat(step.effects()).containsExactly(new Compare(1), new Await(TIMEOUT));
    assertThat(step.next().onCompared(0).effects()).isEmpty();
    step = step.next().onCompared(1);
    assertThat(step.effects())
        .containsExactly(new Publish(TransferProgress.READY), new Await(BACK_OFF));
  }

  @Test
  void repeatsProgressUntilRingContainsIt() {
    ready(pending());
    assertThat(step.next().onTimer().effects())
        .containsExactly(new Publish(TransferProgress.READY), new Await(BACK_OFF));
    step = step.next().onRingView(new RingView(Stage.PENDING, Optional.of(TransferProgress.READY)));
    assertThat(step.next().onTimer().effects()).containsExactly(new Await(BACK_OFF));
  }

  @Test
  void setsFencesAfterDelayInJointStage() {
    ready(pending());
    step = step.next().onRingView(joint());
    assertThat(step.effects()).containsExactly(new Await(SETTLE));
    assertThat(step.next().onRingView(joint()).effects()).isEmpty();
    step = step.next().onTimer();
    assertThat(step.effects()).containsExactly(new Fence(ANN), new Fence(BOB), new Await(BACK_OFF));
  }

  @Test
  void repeatsFenceOnlyWhereItFailed() {
    fencing();
    step = step.next().onFenced(ANN);
    step = step.next().onNotFenced(BOB, "RING_BEHIND");
    assertThat(step.next().progress().lastError()).isEqualTo("bob: RING_BEHIND");
    assertThat(step.next().onTimer().effects())
        .containsExactly(new Fence(BOB), new Await(BACK_OFF));
  }

  @Test
  void fencesFurtherReplicasAndComparesAgainBeforeComplete() {
    NodeId eve = new NodeId("eve");
    Plan wide = new Plan(DAN, PLAN.holders(), List.of(BOB, eve), PLAN.settings());
    step = TransferRound.begin(wide, ALL, joint(), BOTH).next().onTimer();
    assertThat(step.effects())
        .containsExactly(new Fence(ANN), new Fence(BOB), new Fence(eve), new Await(BACK_OFF));
    step = step.next().onFenced(ANN).and(round -> round.onFenced(BOB));
    assertThat(step.effects()).isEmpty();
    step = step.next().onFenced(eve).next().onEnrolled();
    assertThat(step.effects()).containsExactly(new Compare(1), new Await(TIMEOUT));
    assertThat(step.next().onCompared(0).effects()).isEmpty();
    assertThat(step.next().onCompared(1).effects())
        .contains(new Publish(TransferProgress.COMPLETE));
  }

  /** It started before the fences and can lack later writes. */
  @Test
  void ignoresComparisonFromBeforeFences() {
    comparing();
    step = step.next().onCompared(1);
    step = step.next().onRingView(joint());
    step = step.next().onTimer();
    step = step.next().onFenced(ANN);
    step = step.next().onFenced(BOB);
    assertThat(step.effects()).containsExactly(new Enrol(), new Await(TIMEOUT));
    assertThat(step.next().onCompared(1).effects()).isEmpty();
  }

  @Test
  void publishesCompleteAfterEnrolmentBehindFences() {
    fencing();
    assertThat(step.next().onEnrolled().effects()).isEmpty();
    step = step.next().onFenced(ANN);
    assertThat(step.effects()).isEmpty();
    step = step.next().onFenced(BOB);
    assertThat(step.effects()).containsExactly(new Enrol(), new Await(TIMEOUT));
    assertThat(step.next().onTimer().effects()).containsExactly(new Enrol(), new Await(TIMEOUT));
    step = step.next().onEnrolled();
    assertThat(step.effects())
        .containsExactly(new Publish(TransferProgress.COMPLETE), new Await(BACK_OFF));
    assertThat(step.next().onEnrolled().effects()).isEmpty();
  }

  @Test
  void takesPromisesOfOldReplicaAsItsFence() {
    fencing();
    step = step.next().onFenceReply(new HighestPromise(0, ANN, Floor.of(17)));
    assertThat(step.effects()).isEmpty();
    step = step.next().onFenceReply(new Fenced(0, BOB));
    assertThat(step.effects()).containsExactly(new Enrol(), new Await(TIMEOUT));
  }

  @Test
  void continuesAtPublishedProgressAfterRestart() {
    assertThat(TransferRound.begin(PLAN, Checkpoint.START, joint(), BOTH).effects())
        .containsExactly(new Publish(TransferProgress.READY), new Await(SETTLE));
    assertThat(
            TransferRound.begin(
                    PLAN,
                    Checkpoint.START,
                    new RingView(Stage.JOINT, Optional.of(TransferProgress.COMPLETE)),
                    BOTH)
                .effects())
        .containsExactly(new Publish(TransferProgress.COMPLETE), new Await(BACK_OFF));
  }

  @Test
  void endsWhenPartitionIsSettled() {
    fetching();
    step = step.next().onRingView(new RingView(Stage.SETTLED, Optional.empty()));
    assertThat(step.effects())
        .containsExactly(new StopFetching(), new ReleaseFetch(), new DeleteCheckpoint());
    assertThat(step.next()).isInstanceOf(TransferRound.Finished.class);
  }

  @Test
  void comparesWithoutFetchWhenThereIsNoSource() {
    Plan alone = new Plan(DAN, List.of(DAN), List.of(), PLAN.settings());
    assertThat(TransferRound.begin(alone, Checkpoint.START, pending(), Set.of()).effects())
        .containsExactly(new Compare(1), new Await(TIMEOUT));
  }

  private long fetching() {
    step = step.next().onFetchGranted();
    return step.next().progress().number();
  }

  private void comparing() {
    step = TransferRound.begin(PLAN, ALL, pending(), BOTH);
  }

  private void ready(RingView view) {
    step = TransferRound.begin(PLAN, ALL, view, BOTH);
    step = step.next().onCompared(1);
  }

  private void fencing() {
    step = TransferRound.begin(PLAN, Checkpoint.START, joint(), BOTH);
    step = step.next().onTimer();
  }

  private static RingView pending() {
    return new RingView(Stage.PENDING, Optional.empty());
  }

  private static RingView joint() {
    return new RingView(Stage.JOINT, Optional.of(TransferProgress.READY));
  }
}
