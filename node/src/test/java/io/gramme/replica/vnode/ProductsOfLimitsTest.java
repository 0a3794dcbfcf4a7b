package io.gramme.replica.vnode;

import static io.gramme.core.causality.Reconciliation.KEEP_SIBLINGS;
import static io.gramme.core.causality.Reconciliation.LAST_WRITE_WINS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.datatypes.Field;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.model.Value.Attribute;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Writes whose parts are each within their limit, but whose effect is not. */
class ProductsOfLimitsTest {

  private static final RecordRules RULES = new RecordRules(20, 100, 4 << 20);
  private static final long FRAME_BYTES = 9 << 20;
  private static final long NOW = 1_800_000_000_000L;
  private static final HybridTime NEXT_YEAR =
      HybridTime.ofMillis(NOW + Duration.ofDays(365).toMillis());
  private static final VersionVector NONE = VersionVector.EMPTY;

  private final Random random = new Random(1);
  private Reconciliation reconciliation = KEEP_SIBLINGS;
  private LocalRecord record = LocalRecord.NONE;
  private long ticks;

  @Test
  void keepsRecordWithinHalfAMessageWhenSiblingsHaveLargeMetadata() {
    Change last = write(NONE, tagged(41_000, 64_000));
    for (int i = 1; i < 100; i++) last = write(NONE, tagged(41_000, 64_000));
    assertThat(last).isEqualTo(new Change.Refuse(Reason.OBJECT_TOO_LARGE));
    ByteWriter out = ByteWriter.growing(64);
    record.siblings().writeTo(out);
    assertThat(record.siblings().encodedBytes())
        .isEqualTo(out.size())
        .isBetween(RULES.objectBytesLimit(), FRAME_BYTES / 2);
  }

  @Test
  void limitsMemoryOfRecordWhenSiblingsHaveManyShortAttributes() {
    var attributes = Collections.nCopies(5_000, new Value.Attribute("m", "1"));
    Value value = new Value("text/plain", attributes, Blob.EMPTY);
    for (int i = 0; i < 20; i++) write(NONE, value);

    assertThat(write(NONE, value)).isEqualTo(new Change.Refuse(Reason.OBJECT_TOO_LARGE));
    assertThat(record.siblings().memoryBytes()).isLessThan(FRAME_BYTES);
  }

  @Test
  void replacesRecordThatMergesHaveGrownBeyondTheLimit() {
    for (int i = 0; i < 100; i++) {
      Dot dot = new Dot(i % 3, i + 1);
      Version version =
          new Version(dot, HybridTime.ofMillis(NOW - 1), NONE, tagged(41_000, 64_000));
      record = record.merge(Siblings.of(version));
    }
    assertThat(record.siblings().encodedBytes()).isGreaterThan(FRAME_BYTES);
    assertThat(write(record.siblings().context(), Value.text("merged")))
        .isInstanceOf(Change.Store.class);
    assertThat(record.siblings().size()).isEqualTo(1);
  }

  @Test
  void rejectsRemoveWhenItsContextHasTooManyUnseenWriters() {
    assertThat(write(unseen(1, 4_000), remove(40_000)))
        .isEqualTo(new Change.Refuse(Reason.CONTEXT_OUTDATED));
  }

  @Test
  void countsWaitingRemovesBeforeItCopiesTheContext() {
    assertThat(write(unseen(1, 1_000), remove(100_000)))
        .isEqualTo(new Change.Refuse(Reason.TOO_MANY_PENDING_REMOVES));
  }

  @Test
  void limitsStateThatWaitingRemovesEnlarge() {
    assertThat(write(unseen(1, 1_000), remove(100))).isInstanceOf(Change.Store.class);
    assertThat(write(unseen(1_001, 1_000), remove(100)))
        .isEqualTo(new Change.Refuse(Reason.STATE_TOO_LARGE));
  }

  @Test
  void limitsStateThatHasConcurrentCopies() {
    write(NONE, add("a".repeat(900_000)));
    Siblings common = record.siblings();
    write(NONE, add("b"));
    Siblings one = record.siblings();
    record = LocalRecord.NONE.merge(common);
    write(NONE, add("c"));
    record = record.merge(one);
    assertThat(record.siblings().size()).isEqualTo(2);

    assertThat(write(NONE, add("d".repeat(200_000))))
        .isEqualTo(new Change.Refuse(Reason.STATE_TOO_LARGE));
  }

  @Test
  void limitsStateThatEmptyFieldsEnlarge() {
    var empty = new Operation.UpdateSet(new TreeSet<>(), new TreeSet<>());
    var fields = new TreeMap<Field, Operation>();
    for (int i = 0; i < 300; i++) fields.put(set(i + "x".repeat(10_000)), empty);
    var operation = new Operation.UpdateMap(fields, new TreeSet<>());
    assertThat(write(NONE, OperationFormat.encode(DataType.MAP, operation)))
        .isEqualTo(new Change.Refuse(Reason.STATE_TOO_LARGE));
  }

  @Test
  void rejectsTimeFarAheadOfClockAndRecord() {
    Change refused = new Change.Refuse(Reason.CONTEXT_OUTDATED);
    Value value = Value.text("late");
    assertThat(run(Identities.at(NEXT_YEAR), NONE, value)).isEqualTo(refused);
    assertThat(run(Identities.at(HybridTime.LAST).repeated(), NONE, value)).isEqualTo(refused);
    assertThat(write(NONE.with(new Dot(7, 1), NEXT_YEAR), value)).isEqualTo(refused);
    assertThat(write(NONE.with(new Dot(7, 1), NEXT_YEAR), remove(1))).isEqualTo(refused);
  }

  @Test
  void replacesVersionOfWrongClockWithAndWithoutContext() {
    reconciliation = LAST_WRITE_WINS;
    store(7, NEXT_YEAR, Value.text("old"));
    write(record.siblings().context(), Value.text("read"));
    assertThat(payloads()).containsExactly(Value.text("read"));
    write(NONE, Value.text("blind"));
    assertThat(payloads()).containsExactly(Value.text("blind"));
  }

  @Test
  void replacesAndDeletesVersionWithTheLastTime() {
    reconciliation = LAST_WRITE_WINS;
    for (long writer : List.of(1L, -1L, Long.MAX_VALUE, Long.MIN_VALUE)) {
      record = LocalRecord.NONE;
      store(writer, HybridTime.LAST, Value.text("old"));
      write(NONE, Value.text("new"));
      assertThat(payloads()).containsExactly(Value.text("new"));
      write(record.siblings().context(), new Tombstone());
      assertThat(record.siblings().isDeleted()).isTrue();
      write(NONE, Value.text("again"));
      assertThat(payloads()).containsExactly(Value.text("again"));
    }
  }

  /** Writes as an origin does: once more with a later time, if the replica asks for it. */
  private Change write(VersionVector seen, Payload payload) {
    HybridTime time = new HybridTime(HybridTime.ofMillis(NOW).packed() + ++ticks);
    WriteIdentity first = WriteIdentity.first(time, random.nextLong());
    Change change = run(first, seen, payload);
    return change instanceof Change.AskForLaterTime later
        ? run(first.correctedTo(later.stored().next()), seen, payload)
        : change;
  }

  private Change run(WriteIdentity identity, VersionVector seen, Payload payload) {
    var source = new VersionSource(identity, NOW, 1, random::nextLong);
    var policy = new ReplicationPolicy(3, reconciliation);
    Change change = RULES.createVersion(record, seen, payload, policy, source);
    if (change instanceof Change.Store store) record = store.record();
    return change;
  }

  private void store(long writer, HybridTime time, Payload payload) {
    record = record.merge(Siblings.of(new Version(new Dot(writer, 1), time, NONE, payload)));
  }

  private List<Payload> payloads() {
    return record.siblings().versions().stream().map(Version::payload).toList();
  }

  private static Value tagged(int valueBytes, int metadataBytes) {
    var tags = new Attribute("x-riak-meta-tags", "t".repeat(metadataBytes));
    return new Value("text/plain", List.of(tags), Blob.wrap(new byte[valueBytes]));
  }

  private static VersionVector unseen(long firstWriter, int writers) {
    return new VersionVector(
        LongStream.range(firstWriter, firstWriter + writers)
            .mapToObj(writer -> new VersionVector.Entry(writer, 1, HybridTime.ofMillis(NOW)))
            .toList());
  }

  private static Field set(String name) {
    return Field.of(Blob.utf8(name), DataType.SET);
  }

  private static Payload add(String element) {
    var added = new TreeSet<>(List.of(Blob.utf8(element)));
    return OperationFormat.encode(DataType.SET, new Operation.UpdateSet(added, new TreeSet<>()));
  }

  private static Payload remove(int count) {
    TreeSet<Blob> elements = new TreeSet<>();
    IntStream.range(0, count).forEach(i -> elements.add(Blob.utf8(Integer.toHexString(i))));
    return OperationFormat.encode(DataType.SET, new Operation.UpdateSet(new TreeSet<>(), elements));
  }
}
