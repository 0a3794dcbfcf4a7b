package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.datatypes.Reset;
import io.gramme.core.datatypes.StateAsValue;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The decisions of vnodes when a counter, values and deletes meet under one key. */
class OldCounterRulesTest {

  private static final RecordRules RULES = new RecordRules(100, 100, 1 << 20);
  private static final Change WRONG_TYPE = new Change.Refuse(Reason.WRONG_DATA_TYPE);
  private static final LocalRecord NONE = LocalRecord.NONE;
  private static final Payload DELETE = new Tombstone();

  private final Random writerIds = new Random(1);
  private ReplicationPolicy policy = new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
  private long now;

  @Test
  void keepsConcurrentValueAndCounterUntilAClientHasReadBoth() {
    LocalRecord counter = written(NONE, increment(5));
    LocalRecord both = merged(counter, written(NONE, Value.text("apples")));
    assertThat(shown(both.siblings())).containsExactlyInAnyOrder("5", "apples");
    assertThat(write(both, VersionVector.EMPTY, increment(1))).isEqualTo(WRONG_TYPE);
    assertThat(write(both, VersionVector.EMPTY, Value.text("pears"))).isEqualTo(WRONG_TYPE);
    assertThat(shown(stored(write(both, read(both), Value.text("pears"))).siblings()))
        .containsExactly("pears");
    assertThat(shown(stored(write(both, read(counter), DELETE)).siblings()))
        .containsExactly("apples");
  }

  @Test
  void rejectsValueOverACounterAlsoWithItsContext() {
    LocalRecord counter = written(NONE, increment(5));
    assertThat(write(counter, read(counter), Value.text("apples"))).isEqualTo(WRONG_TYPE);
  }

  @Test
  void acceptsValueOverTheFloorsOfADeletedCounter() {
    LocalRecord counter = written(NONE, increment(5));
    Payload delete = reset(counter, counter);
    LocalRecord deleted = stored(write(NONE, read(counter), delete));

    assertThat(shown(written(merged(counter, deleted), Value.text("apples")).siblings()))
        .containsExactly("apples");
    assertThat(shown(merged(written(counter, increment(1)), deleted).siblings()))
        .containsExactly("1");
    assertThat(write(merged(counter, written(NONE, Value.text("pears"))), read(counter), delete))
        .isEqualTo(WRONG_TYPE);
  }

  @Test
  void appliesAResetTogetherWithTheEarlierOneThatItsNodeHasRead() {
    LocalRecord first = written(NONE, increment(5));
    LocalRecord second = written(first, increment(1));
    LocalRecord deleted = stored(write(second, read(second), reset(second, second)));

    LocalRecord late = stored(write(second, read(first), reset(first, deleted)));

    assertThat(late.siblings().isDeleted()).isTrue();
  }

  @Test
  void keepsIncrementThatADeleteHasNotRead() {
    LocalRecord first = written(NONE, increment(5));
    LocalRecord deleted = stored(write(written(first, increment(1)), read(first), DELETE));
    assertThat(shown(deleted.siblings())).containsExactly("6");
    assertThat(shown(written(deleted, increment(1)).siblings())).containsExactly("7");
  }

  @Test
  void keepsDeletedCounterDeletedWhenItArrivesAfterANewValueOrCounter() {
    LocalRecord counter = written(NONE, increment(5));
    LocalRecord later = written(merged(NONE, counter), increment(2));
    LocalRecord deleted = stored(write(counter, read(later), DELETE));
    assertThat(deleted.siblings().isDeleted()).isTrue();
    assertThat(shown(merged(written(deleted, Value.text("apples")), later).siblings()))
        .containsExactly("apples");
    assertThat(shown(merged(written(deleted, increment(1)), later).siblings()))
        .containsExactly("1");
  }

  @Test
  void acceptsIncrementOnceTheValueHasExpired() {
    LocalRecord value = written(NONE, Value.text("apples").expiring(new Expiry.At(100)));
    assertThat(write(value, VersionVector.EMPTY, increment(1))).isEqualTo(WRONG_TYPE);
    now = 101;
    assertThat(shown(written(value, increment(1)).siblings())).containsExactly("1");
  }

  @Test
  void discardsNothingBesideACounterWhenTheLastWriteWins() {
    policy = new ReplicationPolicy(3, Reconciliation.LAST_WRITE_WINS);
    LocalRecord counter = merged(written(NONE, increment(2)), written(NONE, increment(3)));
    LocalRecord both = merged(counter, written(NONE, Value.text("apples")));
    assertThat(shown(policy.reconciliation().resolve(both.siblings())))
        .containsExactlyInAnyOrder("5", "apples");
  }

  @Test
  void changesTheShownDotWhenAnEarlierIncrementArrives() {
    LocalRecord earlier = written(NONE, increment(2));
    LocalRecord later = written(NONE, increment(3));
    assertThat(StateAsValue.ofCounter(merged(later, earlier).siblings()).versions().get(0).dot())
        .isNotEqualTo(later.siblings().versions().get(0).dot());
  }

  /**
   * Each increment is one digit in base 4, so the total shows how often it counts. A write may be
   * gone only if a client has read it before a write with that context.
   */
  @Test
  void keepsEachUnreadWriteOnceInRandomHistories() {
    for (int seed = 0; seed < 2_000; seed++) {
      History history = new History(new Random(seed));
      for (int step = 0; step < 30; step++) history.step(step);
      List<String> end =
          shown(Arrays.stream(history.replicas).reduce(NONE, this::merged).siblings());
      assertThat(writesIn(end))
          .as("seed %d", seed)
          .containsAll(history.unread)
          .doesNotHaveDuplicates();
      assertThat(history.acknowledged).as("seed %d", seed).containsAll(writesIn(end));
    }
  }

  private final class History {
    final LocalRecord[] replicas = {NONE, NONE, NONE};
    final Set<String> acknowledged = new HashSet<>();
    final Set<String> unread = new HashSet<>();
    private final List<LocalRecord> earlier = new ArrayList<>(List.of(NONE));
    private final Random random;

    History(Random random) {
      this.random = random;
    }

    void step(int step) {
      int at = random.nextInt(replicas.length);
      LocalRecord old = earlier.get(Math.max(0, earlier.size() - 1 - random.nextInt(6)));
      switch (random.nextInt(8)) {
        case 0, 1, 2 -> send(at, NONE, increment(1L << 2 * step), Set.of("+" + step));
        case 3 ->
            send(at, random.nextBoolean() ? old : NONE, Value.text("v" + step), Set.of("v" + step));
        case 4 -> send(at, old, DELETE, Set.of());
        default -> replicas[at] = merged(replicas[at], old);
      }
      earlier.add(replicas[at]);
    }

    private void send(int at, LocalRecord read, Payload payload, Set<String> name) {
      if (!(write(replicas[at], read(read), payload) instanceof Change.Store store)) return;
      replicas[at] = store.record();
      writesIn(shown(read.siblings())).forEach(unread::remove);
      unread.addAll(name);
      acknowledged.addAll(name);
    }
  }

  private static List<String> writesIn(List<String> shown) {
    List<String> writes = new ArrayList<>();
    for (String text : shown) {
      if (text.startsWith("v")) writes.add(text);
      else
        for (long total = Long.parseLong(text), step = 0; total > 0; total >>= 2, step++)
          for (long times = total & 3; times > 0; times--) writes.add("+" + step);
    }
    return writes;
  }

  private static List<String> shown(Siblings siblings) {
    return StateAsValue.ofCounter(siblings)
        .values()
        .map(version -> ((Value) version.payload()).data().text())
        .toList();
  }

  private static VersionVector read(LocalRecord record) {
    return record.siblings().context();
  }

  private LocalRecord merged(LocalRecord record, LocalRecord other) {
    return stored(RULES.merge(record, other.siblings(), policy, MergeCause.WRITE));
  }

  private LocalRecord written(LocalRecord record, Payload payload) {
    return stored(write(record, VersionVector.EMPTY, payload));
  }

  private Change write(LocalRecord record, VersionVector seen, Payload payload) {
    var source =
        new VersionSource(Identities.at(HybridTime.ofMillis(++now)), now, 1, writerIds::nextLong);
    return RULES.createVersion(record, seen, payload, policy, source);
  }

  private static LocalRecord stored(Change change) {
    return ((Change.Store) change).record();
  }

  private static Payload reset(LocalRecord byClient, LocalRecord byNode) {
    return OperationFormat.encode(
        DataType.COUNTER,
        Reset.prepare(DataType.COUNTER, new Operation.Delete(), read(byClient), byNode.siblings())
            .orElseThrow());
  }

  private static Payload increment(long amount) {
    return OperationFormat.encode(DataType.COUNTER, new Operation.Increment(amount));
  }
}
