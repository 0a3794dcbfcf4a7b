package io.gramme.repair.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.repair.antientropy.Question.OfMerge;
import io.gramme.repair.antientropy.Question.OfRecord;
import io.gramme.repair.antientropy.Question.OfRoots;
import io.gramme.repair.antientropy.SessionEffect.Ask;
import io.gramme.repair.antientropy.SessionEffect.AskForSlice;
import io.gramme.repair.antientropy.SessionEffect.Report;
import io.gramme.repair.antientropy.SessionOutcome.Ending;
import io.gramme.replica.vnode.protocol.TreeProtocol.Roots;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SessionRoundTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final ReplicationPolicy THREE =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
  private static final SessionRound.Bounds BOUNDS =
      new SessionRound.Bounds(2, SessionRound.Bounds.AS_RECORDED, 4, 1 << 18, 2, 6, 3);

  private final MemoryReplica here = new MemoryReplica(ANN, 1, 100);
  private final MemoryReplica there = new MemoryReplica(BOB, 2, 100);
  private final List<SessionEffect> effects = new ArrayList<>();
  private SessionRound round;

  @Test
  void comparesEqualReplicasWithOneQuestionEach() {
    begin();
    assertThat(effects)
        .containsExactly(
            new Ask(1, Side.HERE, new OfRoots(2)), new Ask(2, Side.THERE, new OfRoots(2)));
    answerAll();
    assertThat(outcome().equalAtStart()).isTrue();
    assertThat(outcome().isComplete()).isTrue();
    assertThat(outcome().questions()).isEqualTo(2);
  }

  @Test
  void skipsTreesForWhichOneNodeIsNotPrimary() {
    begin();
    reply(1, new Roots(0, ANN, new TreeMap<>(Map.of(1, 5L))));
    reply(2, new Roots(0, BOB, new TreeMap<>()));
    assertThat(outcome().equalAtStart()).isTrue();
    assertThat(outcome().maxReplicas()).isEqualTo(1);
  }

  /** The key was written with one replica. Its bucket now has three. */
  @Test
  void sendsKeysOfRaisedBucketsToNewReplica() {
    ReplicationPolicy one = new ReplicationPolicy(1, Reconciliation.KEEP_SIBLINGS);
    Key cart = Key.of("carts", "ann");
    Key session = Key.of("sessions", "ann");
    here.write(cart, Value.text("milk"), one);
    here.write(session, Value.text("x"), one);
    apply(SessionRound.begin(BOUNDS.thorough(bucket -> bucket.equals(cart.bucket()) ? 3 : 1)));
    runToEnd();
    assertThat(there.record(cart).siblings()).isEqualTo(here.record(cart).siblings());
    assertThat(List.of(here.record(cart).policy(), there.record(cart).policy()))
        .containsOnly(THREE);
    assertThat(there.record(session).siblings().isEmpty()).isTrue();
    assertThat(here.record(session).policy()).isEqualTo(one);
  }

  @Test
  void requestsSliceBeforeItFetchesRecords() {
    write(3);
    runWithoutSlices();
    assertThat(effects).containsExactly(new AskForSlice());
    apply(round.onSlice());
    assertThat(effects).filteredOn(each -> isAbout(each, OfRecord.class)).hasSize(4);
  }

  @Test
  void requestsNextSliceWhenWindowIsFull() {
    write(6);
    run();
    assertThat(outcome().keysSent()).isEqualTo(6);
    assertThat(there.contents()).isEqualTo(here.contents());
  }

  @Test
  void endsAtKeyLimit() {
    write(9);
    run();
    assertThat(outcome().ending()).isEqualTo(Ending.KEY_LIMIT_REACHED);
    assertThat(outcome().keysSent()).isGreaterThanOrEqualTo(6);
  }

  @Test
  void sendsRecordOnlyToReplicaThatLacksIt() {
    write(1);
    run();
    assertThat(outcome().keysSent()).isEqualTo(1);
    assertThat(outcome().keysReceived()).isZero();
    assertThat(outcome().bytesSent()).isPositive();
  }

  @Test
  void keepsLastWriteOnBothSidesInLastWriteWinsBucket() {
    ReplicationPolicy last = new ReplicationPolicy(3, Reconciliation.LAST_WRITE_WINS);
    Key key = Key.of("carts", "k0");
    here.write(key, Value.text("old"), last);
    there.write(Key.of("carts", "other"), Value.text("x"), last);
    there.write(key, Value.text("new"), last);
    run();
    assertThat(here.record(key).siblings()).isEqualTo(there.record(key).siblings());
    assertThat(here.record(key).siblings().size()).isEqualTo(1);
  }

  /** One replica has emptied its state before it received a concurrent one that lives longer. */
  @ParameterizedTest
  @EnumSource(Side.class)
  void sendsEmptiedStateToReplicaThatStoresItBesideALiveOne(Side emptiedAt) {
    Key cart = Key.of("carts", "ann");
    here.write(cart, adding("milk", 1), THREE);
    there.write(cart, adding("tea", 99), THREE);
    Siblings emptied = here.record(cart).siblings().asOf(2_000);
    here.merge(cart, there.record(cart).siblings(), THREE);
    there.merge(cart, here.record(cart).siblings(), THREE);
    (emptiedAt == Side.HERE ? here : there).merge(cart, emptied, THREE);
    assertThat(here.contents()).isNotEqualTo(there.contents());
    run();
    assertThat(here.contents()).isEqualTo(there.contents());
    assertThat(outcome().keysSent() + outcome().keysReceived()).isOne();
  }

  private static Payload adding(String element, int seconds) {
    var add = new Operation.UpdateSet(new TreeSet<>(Set.of(Blob.utf8(element))), new TreeSet<>());
    return OperationFormat.encode(DataType.SET, add).lasting(new Lifetime(seconds));
  }

  @Test
  void reportsDamageAndRepairsOtherRecords() {
    write(3);
    there.damage(Key.of("carts", "k1"));
    run();
    assertThat(outcome().ending()).isEqualTo(Ending.DAMAGED);
    assertThat(outcome().keysSent()).isEqualTo(2);
  }

  @Test
  void fetchesLargeRecordsOneAtATime() {
    for (int i = 0; i < 5; i++)
      there.write(Key.of("carts", "k" + i), Value.text("v".repeat(1 << 19)), THREE);
    begin();
    while (!(round instanceof SessionRound.Finished)) {
      assertThat(effects)
          .filteredOn(each -> each instanceof Ask ask && isLargeResponse(ask))
          .hasSizeLessThan(2);
      step();
    }
    assertThat(outcome().isComplete()).isTrue();
    assertThat(here.contents()).isEqualTo(there.contents());
  }

  private boolean isLargeResponse(Ask ask) {
    return ask.side() == Side.THERE && there.answer(ask.question()) instanceof KeyRead;
  }

  @Test
  void repairsOtherKeysButIsIncompleteWhenSomeGetNoReply() {
    write(6);
    Set<Key> silent = new HashSet<>();
    begin();
    while (!(round instanceof SessionRound.Finished)) {
      effects.removeIf(each ->
          each instanceof Ask ask
              && ask.question() instanceof OfMerge merge
              && (silent.contains(merge.key()) || silent.size() < 2 && silent.add(merge.key())));
      if (effects.isEmpty()) apply(round.onTick());
      else step();
    }
    assertThat(outcome().ending()).isEqualTo(Ending.NO_ANSWER);
    assertThat(there.contents()).hasSize(4);
  }

  @Test
  void repeatsQuestionWithoutReplyThenEnds() {
    begin();
    effects.clear();
    apply(round.onTick());
    assertThat(effects).isEmpty();
    apply(round.onTick());
    assertThat(effects).hasSize(2).allMatch(each -> each instanceof Ask);
    effects.clear();
    apply(round.onTick());
    apply(round.onTick());
    assertThat(outcome().ending()).isEqualTo(Ending.NO_ANSWER);
  }

  @Test
  void repeatsQuestionWhenReplicaIsOverloaded() {
    begin();
    reply(1, new Refused(0, ANN, Reason.OVERLOADED));
    assertThat(round).isInstanceOf(SessionRound.Comparing.class);
    reply(2, new Refused(0, BOB, Reason.STORE_FAILED));
    assertThat(outcome().ending()).isEqualTo(Ending.REFUSED);
  }

  @Test
  void endsWhenPeerIsLost() {
    begin();
    apply(round.onPeerLost());
    assertThat(outcome().ending()).isEqualTo(Ending.PEER_LOST);
    effects.clear();
    reply(1, new Roots(0, ANN, new TreeMap<>()));
    apply(round.onTick());
    apply(round.onSlice());
    assertThat(effects).isEmpty();
  }

  private void write(int keys) {
    for (int i = 0; i < keys; i++) here.write(Key.of("carts", "k" + i), Value.text("v"), THREE);
  }

  private void begin() {
    apply(SessionRound.begin(BOUNDS));
  }

  private void run() {
    begin();
    runToEnd();
  }

  private void runToEnd() {
    while (effects.stream().noneMatch(Report.class::isInstance)) step();
  }

  private void step() {
    if (effects.remove(new AskForSlice())) apply(round.onSlice());
    else answerAll();
  }

  private void runWithoutSlices() {
    begin();
    while (effects.stream().anyMatch(Ask.class::isInstance)) answerAll();
  }

  private void answerAll() {
    List<SessionEffect> open = List.copyOf(effects);
    effects.removeIf(Ask.class::isInstance);
    for (SessionEffect each : open) {
      if (each instanceof Ask ask)
        apply(
            round.onReply(
                ask.number(), (ask.side() == Side.HERE ? here : there).answer(ask.question())));
    }
  }

  private void reply(long call, io.gramme.replica.vnode.protocol.VnodeProtocol.Reply reply) {
    apply(round.onReply(call, reply));
  }

  private static boolean isAbout(SessionEffect effect, Class<? extends Question> kind) {
    return effect instanceof Ask ask && kind.isInstance(ask.question()) && kind != OfMerge.class;
  }

  private SessionOutcome outcome() {
    return ((SessionRound.Finished) round).outcome();
  }

  private void apply(Step<SessionRound, SessionEffect> step) {
    round = step.next();
    effects.addAll(step.effects());
  }
}
