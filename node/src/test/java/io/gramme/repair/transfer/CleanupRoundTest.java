package io.gramme.repair.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.repair.transfer.CleanupEffect.AskSlice;
import io.gramme.repair.transfer.CleanupEffect.AwaitAnswers;
import io.gramme.repair.transfer.CleanupEffect.CleanUp;
import io.gramme.repair.transfer.CleanupEffect.FindMatching;
import io.gramme.repair.transfer.CleanupEffect.Push;
import io.gramme.repair.transfer.CleanupEffect.Read;
import io.gramme.repair.transfer.CleanupEffect.Report;
import io.gramme.repair.transfer.CleanupRound.Plan;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordCopy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Ann and bob store keys with two replicas, and cat those with three. Dan has old records. */
class CleanupRoundTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final Plan PLAN = new Plan(List.of(ANN, BOB, CAT, DAN), 3, true);

  private static final RecordCopy CART = copy("cart", 2);
  private static final RecordCopy LIST = copy("list", 1);
  private static final Blob LAST = Blob.utf8("last");

  private Step<CleanupRound, CleanupEffect> step = CleanupRound.begin(PLAN);

  @Test
  void deletesRecordsThatAllReplicasStore() {
    reading();
    step = step.next().onRead(List.of(CART), LAST, false);
    assertThat(step.effects())
        .containsExactlyInAnyOrder(
            new FindMatching(callTo(ANN), ANN, List.of(entry(CART))),
            new FindMatching(callTo(BOB), BOB, List.of(entry(CART))),
            new AwaitAnswers());
    long bob = callTo(BOB);
    step = step.next().onMatchingFound(callTo(ANN), List.of(entry(CART)));
    assertThat(step.effects()).isEmpty();
    step = step.next().onMatchingFound(bob, List.of(entry(CART)));
    assertThat(step.effects())
        .containsExactly(new CleanUp(List.of(entry(CART))), new AwaitAnswers());
    step = step.next().onCleanedUp(1);
    assertThat(step.effects()).containsExactly(new AskSlice());
    assertThat(step.next().onSlice().effects())
        .containsExactly(new Read(LAST, 3), new AwaitAnswers());
  }

  @Test
  void sendsMissingRecordBeforeItDeletes() {
    asking(CART);
    held(ANN, CART);
    held(BOB);
    assertThat(step.effects())
        .containsExactly(new Push(3, BOB, entry(CART), CART), new AwaitAnswers());
    assertThat(step.next().onStored(1).effects()).isEmpty();
    step = step.next().onStored(3);
    assertThat(step.effects())
        .containsExactly(new CleanUp(List.of(entry(CART))), new AwaitAnswers());
  }

  @Test
  void keepsRecordThatReplicaDidNotStore() {
    asking(CART);
    held(ANN, CART);
    held(BOB);
    step = step.next().onFailure(3);
    assertThat(step.effects()).containsExactly(new Report(0, 1));
  }

  @Test
  void keepsRecordsOfReplicaThatDoesNotReply() {
    asking(CART, LIST);
    held(ANN, CART, LIST);
    step = step.next().onDeadline();
    assertThat(step.effects())
        .containsExactly(new CleanUp(List.of(entry(LIST))), new AwaitAnswers());
    assertThat(step.next().onCleanedUp(1).effects()).containsExactly(new Report(1, 1));
  }

  /** Its records can be values whose tombstones were already reaped. */
  @Test
  void sendsNothingWhenNodeHasLeft() {
    step = CleanupRound.begin(new Plan(List.of(ANN, BOB, CAT), Integer.MAX_VALUE, false));
    asking(CART);
    held(ANN, CART);
    held(BOB);
    assertThat(step.effects()).containsExactly(new Report(0, 1));
  }

  @Test
  void ignoresRepeatedReply() {
    asking(CART);
    long ann = callTo(ANN);
    step = step.next().onMatchingFound(ann, List.of(entry(CART)));
    step = step.next().onMatchingFound(ann, List.of(entry(CART)));
    assertThat(step.effects()).isEmpty();
  }

  @Test
  void keepsRecordThatChanged() {
    asking(LIST);
    held(ANN, LIST);
    step = step.next().onCleanedUp(0);
    assertThat(step.effects()).containsExactly(new Report(0, 1));
  }

  @Test
  void continuesAfterEmptyPage() {
    reading();
    step = step.next().onRead(List.of(), LAST, false);
    assertThat(step.effects()).containsExactly(new AskSlice());
    reading();
    assertThat(step.next().onRead(List.of(), LAST, true).effects())
        .containsExactly(new Report(0, 0));
  }

  private void reading() {
    step = step.next().onSlice();
  }

  private void asking(RecordCopy... copies) {
    reading();
    step = step.next().onRead(List.of(copies), LAST, true);
  }

  private void held(NodeId replica, RecordCopy... copies) {
    step =
        step.next()
            .onMatchingFound(
                callTo(replica), List.of(copies).stream().map(each -> entry(each)).toList());
  }

  private long callTo(NodeId replica) {
    if (!(step.next() instanceof CleanupRound.Asking asking)) return -1;
    return asking.open().entrySet().stream()
        .filter(each -> each.getValue().equals(replica))
        .findFirst()
        .orElseThrow()
        .getKey();
  }

  private static LeafEntry entry(RecordCopy copy) {
    return new LeafEntry(copy.key(), EntryDigest.of(copy.key(), copy.siblings()).digest());
  }

  private static RecordCopy copy(String name, int replicas) {
    Version version =
        new Version(new Dot(1, 1), new HybridTime(1), VersionVector.EMPTY, Value.text(name));
    return new RecordCopy(
        Key.of("carts", name),
        Siblings.of(version),
        new ReplicationPolicy(replicas, Reconciliation.KEEP_SIBLINGS));
  }
}
