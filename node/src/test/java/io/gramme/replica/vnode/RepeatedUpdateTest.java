package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Field;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Payload;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two replicas run copies of one update of a convergent data type. One of them runs late. */
class RepeatedUpdateTest {

  private static final Field NAME = Field.parse(Blob.utf8("name_register")).orElseThrow();
  private static final Field SEEN = Field.parse(Blob.utf8("seen_flag")).orElseThrow();

  private final Random random = new Random(1);
  private final RuledReplica paused = new RuledReplica(Reconciliation.KEEP_SIBLINGS, 2);
  private final RuledReplica running = new RuledReplica(Reconciliation.KEEP_SIBLINGS, 3);
  private long nowMillis = 1_700_000_000_000L;
  private final WriteIdentity first = request();

  @Test
  void keepsElementRemovedWhenFirstCopyRunsLate() {
    running.run(first.repeated(), add("x"));
    running.run(request(), running.context(), remove("x"));
    paused.run(first, add("x"));
    paused.run(request(), add("y"));
    assertThat(afterExchange(DataType.SET)).isEqualTo(elements("y"));
  }

  @Test
  void removesBothCopiesWithContextOfOne() {
    running.run(first.repeated(), add("x"));
    VersionVector read = running.context();
    paused.run(first, add("x"));
    assertThat(afterExchange(DataType.SET)).isEqualTo(elements("x"));
    running.run(request(), read, remove("x"));
    assertThat(afterExchange(DataType.SET)).isEqualTo(elements());
  }

  @Test
  void removesFirstCopyWhenRemoveArrivesBeforeRepeat() {
    running.run(first.repeated(), add("x"));
    paused.run(first, add("x"));
    paused.run(request(), running.context(), remove("x"));
    assertThat(DataValue.of(DataType.SET, paused.siblings().state())).isEqualTo(elements());
    assertThat(afterExchange(DataType.SET)).isEqualTo(elements());
  }

  @Test
  void removesCopyThatArrivesInPlaceOfTheOneThatWasRead() {
    running.run(first, add("x", "y"));
    paused.run(first.repeated(), add("x", "y"));
    RuledReplica empty = new RuledReplica(Reconciliation.KEEP_SIBLINGS, 4);
    empty.run(request(), running.context(), remove("x"));
    paused.exchange(empty);
    assertThat(DataValue.of(DataType.SET, empty.siblings().state())).isEqualTo(elements("y"));
    assertThat(afterExchange(DataType.SET)).isEqualTo(elements("y"));
    assertThat(paused.siblings().state().pendingRemoves()).isZero();
  }

  @Test
  void deletesBothCopiesInSketchWithContextOfOne() {
    running.run(first.repeated(), count("x"));
    paused.run(first, count("x"));
    paused.run(request(), running.context(), delete(DataType.HLL));
    paused.exchange(running);
    assertThat(paused.siblings().isDeleted()).isTrue();
  }

  /** The late copy must not take the place of the add that the remove has not seen. */
  @Test
  void keepsElementThatAnotherRequestAddedBeforeLateCopy() {
    running.run(first.repeated(), add("x"));
    running.run(request(), running.context(), remove("x"));
    paused.run(request(), add("x"));
    paused.run(first, add("x"));
    assertThat(afterExchange(DataType.SET)).isEqualTo(elements("x"));
  }

  @Test
  void keepsKeyDeletedWhenFirstCopyRunsLate() {
    running.run(first.repeated(), add("x"));
    running.run(request(), running.context(), delete(DataType.SET));
    paused.run(first, add("x"));
    paused.exchange(running);
    assertThat(paused.siblings().isDeleted()).isTrue();
  }

  @Test
  void keepsFlagDisabledWhenFirstCopyRunsLate() {
    running.run(first.repeated(), field(SEEN, new Operation.SetFlag(true)));
    running.run(request(), running.context(), field(SEEN, new Operation.SetFlag(false)));
    paused.run(first, field(SEEN, new Operation.SetFlag(true)));
    assertThat(afterExchange(DataType.MAP)).isEqualTo(map(SEEN, new DataValue.Flag(false)));
  }

  @Test
  void keepsRegisterWhenFirstCopyRunsLate() {
    running.run(first.repeated(), assign("old"));
    running.run(request(), assign("new"));
    paused.run(first, assign("old"));
    assertThat(afterExchange(DataType.MAP)).isEqualTo(named("new"));
  }

  @Test
  void keepsRegisterWhenCopyOfFailedRequestRunsAfterIt() {
    running.run(request(), assign("new"));
    assertThat(running.run(first, assign("old"))).isInstanceOf(Change.AskForLaterTime.class);
    running.run(first.repeated(), assign("old"));
    assertThat(afterExchange(DataType.MAP)).isEqualTo(named("new"));
  }

  @Test
  void keepsSketchDeletedWhenFirstCopyRunsLate() {
    running.run(request(), count("earlier"));
    paused.exchange(running);
    running.run(first.repeated(), count("x"));
    running.run(request(), running.context(), delete(DataType.HLL));
    paused.run(first, count("x"));
    paused.exchange(running);
    assertThat(paused.siblings().isDeleted()).isTrue();
  }

  @Test
  void keepsElementsOfSketchThatOnlyLateCopyContains() {
    running.run(first.repeated(), count("x"));
    running.run(request(), count("y"));
    paused.run(request(), count("z"));
    paused.run(first, count("x"));
    assertThat(afterExchange(DataType.HLL)).isEqualTo(new DataValue.Number(BigInteger.valueOf(3)));
  }

  @Test
  void refusesRepeatWhenItsRequestEntryMayBeDroppedAndRemoveFollowed() {
    running.run(first, add("x"));
    running.run(request(), running.context(), remove("x"));
    for (int i = 0; i < 200; i++) running.run(request(), add("y"));
    assertThat(running.run(first.repeated(), add("x")))
        .isEqualTo(new Change.Refuse(Reason.REPEAT_TOO_LATE));
  }

  @Test
  void createsNoVersionForFirstCopyWhenRequestEntryOfRepeatIsDroppedAndRemoveFollowed() {
    running.run(first.repeated(), add("x"));
    running.run(request(), running.context(), remove("x"));
    nowMillis += 86_400_000;
    for (int i = 0; i < 20; i++) running.run(request().repeated(), add("y"));
    assertThat(running.run(first, add("x"))).isInstanceOf(Change.AskForLaterTime.class);
    assertThat(running.run(first.correctedTo(first.time()), add("x")))
        .isEqualTo(new Change.Refuse(Reason.REPEAT_TOO_LATE));
  }

  @Test
  void refusesResentSaveWithIncrementWhenItsRequestEntryMayBeDropped() {
    Field visits = Field.parse(Blob.utf8("visits_counter")).orElseThrow();
    var update =
        new Operation.UpdateMap(
            new TreeMap<>(Map.of(visits, new Operation.Increment(2))),
            new TreeSet<>(List.of(SEEN)));
    Payload save = OperationFormat.encode(DataType.MAP, update);
    WriteIdentity resent = first.correctedTo(first.time());
    running.run(resent, save);
    for (int i = 0; i < 200; i++) running.run(request(), save);
    assertThat(running.run(resent, save)).isEqualTo(new Change.Refuse(Reason.REPEAT_TOO_LATE));
  }

  @Test
  void appliesRepeatAfterManyAdds() {
    for (int i = 0; i < 200; i++) running.run(request(), add("y"));
    running.run(first.repeated(), add("x"));
    assertThat(afterExchange(DataType.SET)).isEqualTo(elements("x", "y"));
  }

  @Test
  void boundsRecordAndContextOfElementThatIsAddedOften() {
    for (int i = 0; i < 200; i++) running.run(request(), add("x"));
    long bytes = running.siblings().maxEncodedBytes();
    for (int i = 0; i < 2_000; i++) running.run(request(), add("x"));
    assertThat(running.siblings().maxEncodedBytes()).isEqualTo(bytes);
    assertThat(running.context().size()).isEqualTo(1 + 32);
  }

  @Test
  void asksForNewContextWhenRemovedWritesWereReaped() {
    String[] jobs = IntStream.range(0, 150).mapToObj(i -> "job" + i).toArray(String[]::new);
    paused.run(first, add(jobs));
    assertThat(running.run(request(), paused.context(), remove(jobs)))
        .isEqualTo(new Change.Refuse(Reason.TOO_MANY_PENDING_REMOVES));
    nowMillis += 15_000;
    assertThat(running.run(request(), paused.context(), remove(jobs)))
        .isEqualTo(new Change.Refuse(Reason.CONTEXT_OUTDATED));
  }

  /** The accepted limit of decision 0041, with the history that the manual states. */
  @Test
  void returnsElementOnlyWhenEightUpdatesFollowTheRemoveAfterAMinute() {
    running.run(first, add("x"));
    paused.run(first.repeated(), add("x"));
    running.run(request(), running.context(), remove("x"));
    nowMillis += 61_000;
    for (int i = 0; i < 7; i++) running.run(request(), add("y"));
    assertThat(merged()).isEqualTo(elements("y"));
    running.run(request(), add("y"));
    assertThat(merged()).isEqualTo(elements("x", "y"));
  }

  private DataValue merged() {
    return DataValue.of(DataType.SET, running.siblings().merge(paused.siblings()).state());
  }

  private WriteIdentity request() {
    return WriteIdentity.first(HybridTime.ofMillis(++nowMillis), random.nextLong());
  }

  private DataValue afterExchange(DataType type) {
    paused.exchange(running);
    return DataValue.of(type, paused.siblings().state());
  }

  private static Payload add(String... elements) {
    return OperationFormat.encode(DataType.SET, new Operation.UpdateSet(set(elements), set()));
  }

  private static Payload remove(String... elements) {
    return OperationFormat.encode(DataType.SET, new Operation.UpdateSet(set(), set(elements)));
  }

  private static Payload count(String element) {
    return OperationFormat.encode(DataType.HLL, new Operation.AddToSketch(14, set(element)));
  }

  private static Payload delete(DataType type) {
    return OperationFormat.encode(type, new Operation.Delete());
  }

  private static Payload assign(String text) {
    return field(NAME, new Operation.Assign(Blob.utf8(text)));
  }

  private static Payload field(Field field, Operation operation) {
    var update = new Operation.UpdateMap(new TreeMap<>(Map.of(field, operation)), new TreeSet<>());
    return OperationFormat.encode(DataType.MAP, update);
  }

  private static DataValue named(String text) {
    return map(NAME, new DataValue.Text(Blob.utf8(text)));
  }

  private static DataValue map(Field field, DataValue value) {
    return new DataValue.Fields(new TreeMap<>(Map.of(field, value)));
  }

  private static DataValue elements(String... elements) {
    return new DataValue.Elements(List.copyOf(set(elements)));
  }

  private static TreeSet<Blob> set(String... elements) {
    return new TreeSet<>(Stream.of(elements).map(Blob::utf8).toList());
  }
}
