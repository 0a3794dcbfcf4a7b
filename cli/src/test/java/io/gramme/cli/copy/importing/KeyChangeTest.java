package io.gramme.cli.copy.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cli.copy.importing.Outcome.Kind;
import io.gramme.cli.copy.records.Content;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.causality.DotSequence;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.RenewedVersion;
import io.gramme.core.causality.RequestEntries;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Field;
import io.gramme.core.datatypes.HyperLogLog;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.Reset;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs of an import and writes of clients, on the record of one key. */
class KeyChangeTest {

  private static final Field COLOR = Field.of(Blob.utf8("color"), DataType.REGISTER);

  private final Random random = new Random(7);
  private ImportWriter writer = new ImportWriter(42, 0);
  private LocalRecord record = LocalRecord.NONE;
  private boolean keepsSiblings = true;
  private boolean isFile;
  private long nowMillis = 1_800_000_000_000L;
  private ExistingKeys existing = ExistingKeys.PROTECT;

  @Test
  void replacesAllSiblingsOfAnEarlierRun() {
    assertThat(copy(values("a", "b", "c"))).isEqualTo(Kind.COPIED);
    assertThat(copy(values("c", "a", "b"))).isEqualTo(Kind.EQUAL);
    assertThat(copy(values("d"))).isEqualTo(Kind.COPIED);
    assertThat(texts()).containsExactly("d");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void overwritesWhatItHasReadAndNoLaterWrite(boolean siblings) {
    keepsSiblings = siblings;
    existing = ExistingKeys.OVERWRITE;
    put(Value.text("before"));
    assertThat(copy(values("a"))).isEqualTo(Kind.COPIED);
    assertThat(texts()).containsExactly("a");
    KeyChange late = decide(values("b"));
    put(Value.text("meanwhile"));
    merge(late);
    assertThat(texts()).contains("meanwhile").hasSize(siblings ? 2 : 1);
    copy(values("b"));
    assertThat(texts()).containsExactly("b");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void addsOnlyKeysWithoutValue(boolean siblings) {
    keepsSiblings = siblings;
    existing = ExistingKeys.KEEP;
    assertThat(copy(values("a"))).isEqualTo(Kind.COPIED);
    assertThat(copy(values("b"))).isEqualTo(Kind.PRESENT);
    assertThat(copy(Content.ABSENT)).isEqualTo(Kind.PRESENT);
    put(new Tombstone());
    assertThat(copy(values("c"))).isEqualTo(Kind.COPIED);
    assertThat(Content.of(record.siblings()).siblings()).hasSize(1);
  }

  @Test
  void overwritesCounterOfAClientOnlyAfterItsDelete() {
    existing = ExistingKeys.OVERWRITE;
    update(DataType.COUNTER, new Operation.Increment(2));
    assertThat(copy(counter(2))).isEqualTo(Kind.EQUAL);
    assertRejected(counter(5), "Delete the key first");
    put(new Tombstone());
    copy(counter(5));
    update(DataType.COUNTER, new Operation.Increment(1));
    assertThat(Content.of(record.siblings())).isEqualTo(counter(6));
  }

  @Test
  void overwritesSetAndKeepsConcurrentAddition() {
    existing = ExistingKeys.OVERWRITE;
    update(DataType.SET, new Operation.UpdateSet(blobs("old"), blobs()));
    KeyChange late = decide(set("a"));
    update(DataType.SET, new Operation.UpdateSet(blobs("new"), blobs()));
    merge(late);
    assertThat(Content.of(record.siblings())).isEqualTo(set("a", "new"));
  }

  @Test
  void keepsTheWriteOfAClientAsASibling() {
    copy(values("a"));
    put(Value.text("client"));
    assertThat(copy(values("b"))).isEqualTo(Kind.CONCURRENT);
    assertThat(copy(values("b"))).isEqualTo(Kind.EQUAL);
    assertThat(copy(Content.ABSENT)).isEqualTo(Kind.KEPT);
    assertThat(texts()).containsExactlyInAnyOrder("client", "b");
  }

  @Test
  void rejectsAKeyThatAClientHasChangedWithLastWriteWins() {
    keepsSiblings = false;
    copy(values("a"));
    put(Value.text("client"));
    assertRejected(values("b"), "a client has changed");
    put(new Tombstone());
    assertRejected(values("b"), "a client has changed");
  }

  @Test
  void losesAgainstAWriteThatItsReadHasMissedWhenTheSourceClockIsAhead() {
    keepsSiblings = false;
    var future = Optional.of(HybridTime.ofMillis(nowMillis + 60_000));
    KeyChange change =
        decide(new Content.Values(List.of(new Content.Sibling(Value.text("a"), future))));
    put(Value.text("client"));
    merge(change);
    assertThat(texts()).containsExactly("client");
  }

  @Test
  void replacesALaterTombstoneOfAKeyThatItHasNeverWritten() {
    keepsSiblings = false;
    put(new Tombstone());
    var old = Optional.of(HybridTime.ofMillis(1_000));
    copy(new Content.Values(List.of(new Content.Sibling(Value.text("a"), old))));
    assertThat(texts()).containsExactly("a");
    assertThat(copy(Content.ABSENT)).isEqualTo(Kind.DELETED);
    assertThat(record.siblings().isDeleted()).isTrue();
  }

  @Test
  void countsEachIncrementOnceWhateverTheOrderOfRunsAndClients() {
    long inSource = 0;
    long ofClients = 0;
    KeyChange late = decide(counter(0));
    merge(late);
    for (int step = 0; step < 300; step++) {
      // The source only falls and clients only add, so the two are never equal by chance.
      inSource -= random.nextInt(3);
      KeyChange change = decide(counter(inSource));
      for (int clients = random.nextInt(3); clients > 0; clients--, ofClients++)
        update(DataType.COUNTER, new Operation.Increment(1));
      merge(change);
      merge(late);
      if (random.nextBoolean()) late = change;
      assertThat(Content.of(record.siblings())).isEqualTo(counter(inSource + ofClients));
    }
  }

  @Test
  void rejectsACounterThatAnotherImportHasWritten() {
    copy(counter(5));
    update(DataType.COUNTER, new Operation.Increment(1));
    writer = new ImportWriter(43, 0);
    assertRejected(counter(5), "count twice");
  }

  @Test
  void rejectsAFileWithACounterThatClientsHaveIncremented() {
    isFile = true;
    update(DataType.COUNTER, new Operation.Increment(2));
    assertRejected(counter(1), "counts them twice");
  }

  @Test
  void restoresNoElementThatAClientHasRemoved() {
    copy(set("a", "b"));
    update(DataType.SET, new Operation.UpdateSet(blobs("c"), blobs()));
    assertThat(copy(set("a"))).isEqualTo(Kind.CONCURRENT);
    assertThat(Content.of(record.siblings())).isEqualTo(set("a", "c"));
    update(DataType.SET, new Operation.UpdateSet(blobs(), blobs("a")));
    assertRejected(set("a"), "restore what it has removed");
  }

  @Test
  void keepsTheRegisterThatAClientHasAssigned() {
    copy(color("red"));
    var assign =
        new TreeMap<Field, Operation>(Map.of(COLOR, new Operation.Assign(Blob.utf8("blue"))));
    update(DataType.MAP, new Operation.UpdateMap(assign, new TreeSet<>()));
    copy(color("green"));
    assertThat(Content.of(record.siblings())).isEqualTo(color("blue"));
  }

  @Test
  void rejectsASketchThatNoNodeCanRead() {
    assertRejected(new Content.Sketch(new HyperLogLog(Blob.wrap(new byte[3]))), "invalid");
    assertRejected(new Content.Sketch(new HyperLogLog(Blob.wrap(new byte[48]))), "invalid");
    assertRejected(new Content.Sketch(new HyperLogLog(Blob.utf8("z".repeat(16)))), "invalid");
  }

  @Test
  void stopsWhenALaterRunHasWrittenTheKey() {
    ImportWriter earlier = writer.next(1, 0);
    copy(values("a"));
    KeyVersions run = new KeyVersions(earlier, nowMillis);
    assertThatThrownBy(() -> KeyChange.of(values("b"), record.siblings(), situation(), run))
        .isInstanceOf(StoppedException.class);
  }

  private KeyChange decide(Content source) {
    writer = writer.next(++nowMillis / 1_000, random.nextLong());
    return KeyChange.of(source, record.siblings(), situation(), new KeyVersions(writer, nowMillis));
  }

  private KeyChange.Situation situation() {
    return new KeyChange.Situation(keepsSiblings, isFile, existing);
  }

  private Kind copy(Content source) {
    KeyChange change = decide(source);
    merge(change);
    return change.kind();
  }

  private void assertRejected(Content source, String reason) {
    assertThatThrownBy(() -> decide(source))
        .isInstanceOf(RejectedKeyException.class)
        .hasMessageContaining(reason);
  }

  /** A source with siblings makes a replica keep them, also in a bucket that has renewals. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void overwritesRenewalOfWhatItHasRead(boolean wasRenewed) {
    keepsSiblings = false;
    existing = ExistingKeys.OVERWRITE;
    put(Value.text("before").expiring(new Expiry.At(nowMillis + 60_000)));
    if (wasRenewed) renew(70_000);
    KeyChange copy = decide(values("a", "b"));
    renew(90_000);
    record = record.merge(copy.versions());
    assertThat(texts()).containsExactly("a", "b");
  }

  @Test
  void keepsADeleteBeyondTheEndOfTheCopiedSet() {
    update(DataType.SET, new Operation.UpdateSet(blobs("tea"), blobs()));
    LocalRecord apart = record;
    put(new Tombstone());
    Expiry end = new Expiry.At(nowMillis + 9_000);
    Content milk = new Content.Typed(DataType.SET, ((Content.Typed) set("milk")).value(), end);

    assertThat(copy(milk)).isEqualTo(Kind.COPIED);
    assertThat(copy(milk)).isEqualTo(Kind.EQUAL);

    nowMillis += 9_000;
    Siblings expired = record.siblings().asOf(nowMillis);
    record = new LocalRecord(apart.siblings(), DotSequence.NONE, apart.policy());
    update(DataType.SET, new Operation.UpdateSet(blobs("pen"), blobs()));
    assertThat(Content.of(record.siblings().merge(expired))).isEqualTo(set("pen"));
  }

  @Test
  void deleteKeepsTheFloorsOfTheResetThatItReplaces() {
    existing = ExistingKeys.REWRITE;
    update(DataType.COUNTER, new Operation.Increment(1000));
    Siblings read = record.siblings();
    update(DataType.COUNTER, new Operation.Increment(1));
    Siblings apart = record.siblings();
    record = LocalRecord.NONE.merge(read);
    update(
        DataType.COUNTER,
        Reset.prepare(DataType.COUNTER, new Operation.Delete(), read.seen(), read).orElseThrow());

    copy(Content.ABSENT);

    assertThat(record.siblings().isDeleted()).isTrue();
    assertThat(DataValue.of(DataType.COUNTER, record.siblings().merge(apart).state()))
        .isEqualTo(new DataValue.Number(BigInteger.ONE));
  }

  private void renew(long lifetimeMillis) {
    var renewed =
        RenewedVersion.of(record.siblings().versions().get(0), nowMillis + lifetimeMillis);
    record = record.merge(Siblings.of(renewed.orElseThrow()));
  }

  private void merge(KeyChange change) {
    record = record.merge(change.versions());
    if (!keepsSiblings) record = record.newestOnly();
  }

  private void put(Payload payload) {
    var write = new LocalRecord.Write(record.siblings().context(), payload, tick(), 50);
    record = record.write(write, 1, random::nextLong).record();
  }

  private void update(DataType type, Operation operation) {
    VersionVector seen = record.siblings().context();
    var update =
        new LocalRecord.Update(
            type, operation.toEdit(seen), seen, tick(), dot -> RequestEntries.NONE);
    record = record.update(update, 1, random::nextLong).record();
  }

  private HybridTime tick() {
    return HybridTime.ofMillis(++nowMillis);
  }

  private List<String> texts() {
    return record.siblings().values().map(it -> ((Value) it.payload()).data().text()).toList();
  }

  private static Content values(String... texts) {
    return new Content.Values(
        Stream.of(texts).map(it -> new Content.Sibling(Value.text(it), Optional.empty())).toList());
  }

  private static Content counter(long value) {
    return new Content.Typed(DataType.COUNTER, new DataValue.Number(BigInteger.valueOf(value)));
  }

  private static Content set(String... elements) {
    return new Content.Typed(DataType.SET, new DataValue.Elements(List.copyOf(blobs(elements))));
  }

  private static Content color(String text) {
    var fields = new TreeMap<Field, DataValue>(Map.of(COLOR, new DataValue.Text(Blob.utf8(text))));
    return new Content.Typed(DataType.MAP, new DataValue.Fields(fields));
  }

  private static SortedSet<Blob> blobs(String... texts) {
    return new TreeSet<>(Stream.of(texts).map(Blob::utf8).toList());
  }
}
