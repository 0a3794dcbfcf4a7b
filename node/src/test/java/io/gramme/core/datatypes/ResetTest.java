package io.gramme.core.datatypes;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.RequestEntries;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.State;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Expiry;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Resets of counters and sketches beside concurrent updates. */
class ResetTest {

  private static final Field HITS = Field.of(Blob.utf8("hits"), DataType.COUNTER);
  private static final Field DAY = Field.of(Blob.utf8("day"), DataType.MAP);

  private final Random random = new Random(1);
  private long clock;
  private int elements;

  private final class Replica {
    final DataType type;
    LocalRecord record = LocalRecord.NONE;
    boolean writesFormat6 = true;

    Replica(DataType type) {
      this.type = type;
    }

    Siblings siblings() {
      return record.siblings();
    }

    Replica apply(Operation operation) {
      return apply(operation, VersionVector.EMPTY);
    }

    Replica apply(Operation operation, VersionVector seen) {
      Operation received = OperationFormat.decode(OperationFormat.encode(type, operation));
      record = record.merge(Reset.of(received).read());
      var update =
          new LocalRecord.Update(
              type,
              received.toEdit(seen),
              seen,
              HybridTime.ofMillis(++clock),
              dot -> RequestEntries.NONE,
              Expiry.NEVER,
              Long.MAX_VALUE,
              writesFormat6);
      record = record.update(update, 1, random::nextLong).record();
      return this;
    }

    Replica reset(Operation operation, Siblings read) {
      return apply(Reset.prepare(type, operation, read.seen(), read).orElseThrow(), read.seen());
    }

    Replica receive(Replica other) {
      record = record.merge(other.siblings());
      return this;
    }

    Replica addOneByOne(int count) {
      for (int i = 0; i < count; i++) apply(adding(1));
      return this;
    }

    DataValue value() {
      return DataValue.of(type, siblings().state());
    }

    long number() {
      return ((DataValue.Number) value()).value().longValueExact();
    }
  }

  @Test
  void onlyTheConcurrentIncrementSurvivesADelete() {
    Replica ann = new Replica(DataType.COUNTER).apply(new Operation.Increment(1000));
    Replica bob = new Replica(DataType.COUNTER).reset(new Operation.Delete(), ann.siblings());

    ann.apply(new Operation.Increment(1));

    assertThat(bob.siblings().isDeleted()).isTrue();
    assertThat(bob.receive(ann).number()).isEqualTo(1);
  }

  @Test
  void removeOfAMapResetsTheCountersInIt() {
    Replica ann = new Replica(DataType.MAP).apply(updating(DAY, counting(1000)));
    Replica bob = new Replica(DataType.MAP).reset(removing(DAY), ann.siblings());

    ann.apply(updating(DAY, counting(1))).receive(bob);

    assertThat(ann.value())
        .isEqualTo(new Replica(DataType.MAP).apply(updating(DAY, counting(1))).value());
  }

  @Test
  void lateTwinOfAResetSparesTheNextRun() {
    Replica ann = new Replica(DataType.COUNTER).apply(new Operation.Increment(1000));
    Siblings read = ann.siblings();
    ann.reset(new Operation.Delete(), read).apply(new Operation.Increment(5));

    ann.receive(new Replica(DataType.COUNTER).reset(new Operation.Delete(), read));

    assertThat(ann.number()).isEqualTo(5);
  }

  @Test
  void resetOfAChangedCounterIsRefused() {
    Replica ann = new Replica(DataType.MAP).apply(counting(1000));
    VersionVector context = ann.siblings().seen();

    ann.apply(updating(DAY, counting(1)));
    assertThat(Reset.prepare(DataType.MAP, removing(HITS), context, ann.siblings())).isPresent();
    assertThat(Reset.prepare(DataType.MAP, new Operation.Delete(), context, ann.siblings()))
        .isPresent();

    ann.apply(counting(1));
    assertThat(Reset.prepare(DataType.MAP, removing(HITS), context, ann.siblings())).isEmpty();
    assertThat(Reset.prepare(DataType.MAP, new Operation.Delete(), context, ann.siblings()))
        .isEmpty();
  }

  @Test
  void conditionalDeleteCarriesFloors() {
    for (DataType type : List.of(DataType.COUNTER, DataType.HLL)) {
      boolean isCounter = type == DataType.COUNTER;
      Replica ann = new Replica(type);
      for (int i = 0; i < 200; i++) ann.apply(isCounter ? new Operation.Increment(1) : adding(1));
      State read = ann.siblings().state();
      Dot dot = new Dot(7, 1);
      var delete =
          new Version(
              dot,
              HybridTime.ofMillis(++clock),
              read.seen(),
              Reset.floorsOf(type, read).toDelete(type, dot));

      ann.apply(isCounter ? new Operation.Increment(1) : adding(20_000))
          .apply(isCounter ? new Operation.Increment(1) : adding(2));
      ann.record = ann.record.merge(Siblings.of(delete));

      assertThat(ann.number()).as(type.text()).isEqualTo(2);
    }
  }

  @Test
  void totalsOfFormat5ContinueAndCanBeReset() {
    Replica ann = new Replica(DataType.COUNTER);
    ann.writesFormat6 = false;
    ann.apply(new Operation.Increment(7)).apply(new Operation.Delete(), ann.siblings().seen());
    ann.apply(new Operation.Increment(1000));
    assertThat(Reset.needsFormat6(DataType.COUNTER, ann.siblings().state())).isFalse();
    ann.writesFormat6 = true;
    Replica bob = new Replica(DataType.COUNTER).reset(new Operation.Delete(), ann.siblings());

    assertThat(ann.apply(new Operation.Increment(1)).number()).isEqualTo(1001);
    assertThat(ann.receive(bob).number()).isEqualTo(1);
    assertThat(Reset.needsFormat6(DataType.COUNTER, ann.siblings().state())).isTrue();
  }

  @Test
  void resetThatHasMissedOneOfFormat5SubtractsNothingFromTheNextTotal() {
    Replica ann = new Replica(DataType.COUNTER);
    ann.writesFormat6 = false;
    Siblings missed = ann.apply(new Operation.Increment(1000)).siblings();
    ann.apply(new Operation.Delete(), missed.seen()).apply(new Operation.Increment(5));
    ann.writesFormat6 = true;
    ann.apply(new Operation.Increment(1));

    ann.receive(new Replica(DataType.COUNTER).reset(new Operation.Delete(), missed));

    assertThat(ann.number()).isEqualTo(6);
  }

  @Test
  void counterThatIsReset1000TimesDoesNotGrow() {
    assertSmallAfterResets(1_000);
  }

  @Test
  @Tag("long")
  void counterThatIsReset100000TimesDoesNotGrow() {
    assertSmallAfterResets(100_000);
  }

  private void assertSmallAfterResets(int resets) {
    Replica gone = new Replica(DataType.MAP).apply(counting(1));
    List<Replica> replicas =
        List.of(new Replica(DataType.MAP).receive(gone), new Replica(DataType.MAP));
    for (int i = 0; i < resets; i++) {
      Replica one = replicas.get(i % 2);
      Replica two = replicas.get(1 - i % 2);
      one.reset(removing(HITS), one.siblings());
      two.apply(counting(1)).receive(one);
      assertThat(two.siblings().dataBytes()).isLessThan(300);
    }
  }

  @Test
  void floorsOfRemovedFieldsEndWithTheNextUpdateOfTheirWriter() {
    Replica ann = new Replica(DataType.MAP).apply(counting(1));
    ann.receive(new Replica(DataType.MAP).reset(removing(HITS), ann.siblings()));
    assertThat(ann.siblings().state().floors().isEmpty()).isFalse();

    ann.apply(updating(DAY, counting(1)));

    assertThat(ann.siblings().state().floors().isEmpty()).isTrue();
  }

  @Test
  void newestConcurrentAdditionsSurviveTheDeleteOfASketch() {
    for (int before = 1; before < 300; before += 37) {
      Replica ann = new Replica(DataType.HLL).addOneByOne(before);
      Replica bob = new Replica(DataType.HLL).reset(new Operation.Delete(), ann.siblings());

      ann.addOneByOne(SketchUnion.KEPT_ADDITIONS).receive(bob);

      assertThat(ann.number()).isBetween(63L, 64L);
      assertThat(ann.addOneByOne(300).number()).isBetween(360L, 368L);
    }
  }

  @Test
  void deleteVoidsAConcurrentSketchOfFormat5() {
    Replica ann = new Replica(DataType.HLL);
    ann.writesFormat6 = false;
    ann.apply(adding(1000));
    Replica bob = new Replica(DataType.HLL).reset(new Operation.Delete(), ann.siblings());
    ann.apply(adding(1));
    assertThat(Reset.needsFormat6(DataType.HLL, ann.siblings().state())).isFalse();

    assertThat(ann.receive(bob).apply(adding(3)).number()).isEqualTo(3);
  }

  @Test
  void deleteThatWouldVoidUnreadAdditionsIsRefused() {
    Replica ann = new Replica(DataType.HLL).addOneByOne(10);
    VersionVector context = ann.siblings().seen();

    ann.addOneByOne(10);
    assertThat(Reset.prepare(DataType.HLL, new Operation.Delete(), context, ann.siblings()))
        .isPresent();

    ann.addOneByOne(200);
    assertThat(Reset.prepare(DataType.HLL, new Operation.Delete(), context, ann.siblings()))
        .isEmpty();
  }

  @Test
  void sketchOfLargeAdditionsStaysSmall() {
    Replica ann = new Replica(DataType.HLL);
    for (int i = 0; i < 40; i++) ann.apply(adding(2_000));

    assertThat(ann.siblings().dataBytes()).isLessThan(56 << 10);
    assertThat(ann.number()).isBetween(78_000L, 82_000L);
  }

  /** Each element has a register of its own, so the sketch shows which ones count. */
  @Test
  void sketchesMergeLawfullyAndReviveNothing() {
    for (int history = 0; history < 30; history++) {
      List<Replica> replicas =
          List.of(new Replica(DataType.HLL), new Replica(DataType.HLL), new Replica(DataType.HLL));
      replicas.get(0).writesFormat6 = history % 2 == 0;
      Map<Dot, Integer> registers = new HashMap<>();
      Map<Dot, VersionVector> deletes = new HashMap<>();
      List<State> states = new ArrayList<>();
      for (int step = 0; step < 40; step++) {
        Replica one = replicas.get(random.nextInt(3));
        Replica two = replicas.get(1 + random.nextInt(2));
        int what = random.nextInt(20);
        if (what < 10) for (int i = random.nextInt(50); i >= 0; i--) addDistinct(one, registers);
        else if (what < 14) one.receive(two);
        else if (what < 19 || history < 6) two.receive(one);
        else {
          Siblings read = one.siblings();
          deletes.put(lastDot(two.reset(new Operation.Delete(), read)), read.seen());
        }
        states.add(one.siblings().state());
        checkSketch(one.siblings().state(), registers, deletes);
        checkSketch(two.siblings().state(), registers, deletes);
      }
      Collections.shuffle(states, random);
      for (int i = 0; i + 2 < states.size(); i += 3) {
        State both = states.get(i).merge(states.get(i + 1));
        assertThat(states.get(i + 1).merge(states.get(i))).isEqualTo(both);
        assertThat(both.merge(states.get(i))).isEqualTo(both);
        assertThat(states.get(i).merge(states.get(i + 1).merge(states.get(i + 2))))
            .isEqualTo(both.merge(states.get(i + 2)));
      }
    }
  }

  private void addDistinct(Replica replica, Map<Dot, Integer> registers) {
    while (true) {
      Operation.AddToSketch add = adding(1);
      int register = registersOf(HyperLogLog.of(add.precision(), add.elements())).nextSetBit(0);
      if (registers.containsValue(register)) continue;
      registers.put(lastDot(replica.apply(add)), register);
      return;
    }
  }

  private static void checkSketch(
      State state, Map<Dot, Integer> registers, Map<Dot, VersionVector> deletes) {
    VersionVector deleted =
        deletes.keySet().stream()
            .filter(state.seen()::covers)
            .map(deletes::get)
            .reduce(VersionVector.EMPTY, VersionVector::join);
    BitSet unread = new BitSet();
    registers.forEach(
        (dot, register) -> unread.set(register, state.seen().covers(dot) && !deleted.covers(dot)));
    BitSet shown = registersOf(WholeValues.sketchOf(state));
    if (!deleted.isEmpty()) unread.and(shown);
    assertThat(shown).isEqualTo(unread);
  }

  private static BitSet registersOf(HyperLogLog sketch) {
    BitSet used = new BitSet();
    byte[] runs = sketch.registers().bytes();
    for (int i = 0; i < runs.length; i++) if (runs[i] != 0) used.set(i);
    return used;
  }

  private static Dot lastDot(Replica replica) {
    return new Dot(replica.record.dots().writerId(), replica.record.dots().counter());
  }

  private Operation.AddToSketch adding(int count) {
    SortedSet<Blob> added = new TreeSet<>();
    for (int i = 0; i < count; i++) added.add(Blob.utf8("visitor " + elements++));
    return new Operation.AddToSketch(14, added);
  }

  private static Operation counting(long amount) {
    return updating(HITS, new Operation.Increment(amount));
  }

  private static Operation updating(Field field, Operation operation) {
    return new Operation.UpdateMap(new TreeMap<>(Map.of(field, operation)), new TreeSet<>());
  }

  private static Operation removing(Field field) {
    return new Operation.UpdateMap(new TreeMap<>(), new TreeSet<>(Set.of(field)));
  }
}
