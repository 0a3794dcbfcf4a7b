package io.gramme.storage.records;

import static io.gramme.storage.Cart.key;
import static io.gramme.storage.Cart.tagged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.IndexTerm;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.storage.Answer;
import io.gramme.storage.BootId;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.EngineWithoutTerms;
import io.gramme.storage.FailingEngine;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When the entries of a partition count as complete, and how they become complete. */
class PartitionIndexesTest {

  private static final int PARTITION = 3;

  private final Scratch scratch = Scratch.create();
  private final FailingEngine.Switch broken = new FailingEngine.Switch();
  private Path data = scratch.at("data");
  private BootId boot = new BootId("monday");
  private long minFreeBytes;
  private DataDirectory directory = open(engine -> new FailingEngine(engine, broken));

  @AfterEach
  void close() {
    directory.close();
    scratch.close();
  }

  @Test
  void needsNoBuildInNewDirectoryOrAfterRestarts() {
    assertThat(store().hasCompleteIndexes()).isTrue();
    put(1, "a");
    restart();
    assertThat(store().hasCompleteIndexes()).isTrue();
    crash();
    assertThat(store().hasCompleteIndexes()).isTrue();
    Audit.check(directory, PARTITION);
  }

  @Test
  void changesExpiryOfTermThatStays() {
    for (Expiry expiry : List.of(new Expiry.At(7), Expiry.NEVER, new Expiry.At(5))) {
      put(key(1), Cart.holding(1, tagged("t_bin", "a").expiring(expiry)), Durability.OS).await();
      Audit.check(directory, PARTITION);
    }
  }

  @Test
  void buildsOnceAfterStartOfEarlierVersion() throws IOException {
    for (int i = 0; i < 5; i++) put(i, "old");
    goBack(() -> IntStream.range(3, 9).forEach(i -> put(i, "new")));
    assertThat(store().buildIndexes(0)).isFalse();
    assertThat(store().buildIndexes(2)).isFalse();
    assertThat(directory.partitionsWithIncompleteIndexes()).isEqualTo(1);
    restart();
    assertThat(store().hasCompleteIndexes()).isFalse();
    Audit.check(directory, PARTITION);
    assertThat(directory.partitionsWithIncompleteIndexes()).isZero();
    restart();
    assertThat(store().hasCompleteIndexes()).isTrue();
    goBack(() -> put(1, "newer"));
    assertThat(store().hasCompleteIndexes()).isFalse();
  }

  @Test
  void completesEmptyPartitionWithoutSlice() throws IOException {
    goBack(() -> {});
    assertThat(store().buildIndexes(0)).isTrue();
  }

  /** A restore creates no file. */
  @Test
  void needsBuildWhenFileIsMissingOrMalformed() throws IOException {
    put(1, "a");
    Files.delete(series());
    restart();
    assertThat(store().hasCompleteIndexes()).isFalse();
    Audit.check(directory, PARTITION);
    Files.writeString(series(), "first=0\n");
    restart();
    assertThat(store().hasCompleteIndexes()).isFalse();
  }

  @Test
  void needsNoBuildAfterLossOfPowerWithoutGapInLogs() {
    put(1, "a");
    boot = new BootId("tuesday");
    restart();
    assertThat(store().hasCompleteIndexes()).isTrue();
    boot = new BootId("wednesday");
    crash();
    assertThat(store().hasCompleteIndexes()).isTrue();
    Audit.check(directory, PARTITION);
  }

  /** The second write has the terms of the first, and so adds no entries. */
  @Test
  void needsBuildAfterFailedWriteAndAgainAtNextStart() {
    broken.stall();
    Answer first = put(key(1), Cart.holding(1, tagged("t_bin", "a")), Durability.SYNC);
    broken.awaitStalledWrite();
    Answer second = put(key(1), Cart.holding(2, tagged("t_bin", "a")), Durability.SYNC);
    broken.next(FailingEngine.Next.FAILS);
    broken.goOn();
    assertThat(List.of(first.await(), second.await())).containsExactly("FAILED", Answer.STORED);
    assertThat(store().hasCompleteIndexes()).isFalse();
    awaitAdmission();
    Audit.check(directory, PARTITION);
    crash();
    assertThat(store().hasCompleteIndexes()).isFalse();
  }

  @Test
  void leavesEntriesThatExceedBatchToBuild() {
    Key longKey = Key.of("b".repeat(4_000), "k".repeat(4_000));
    String terms = IntStream.range(0, 2_200).mapToObj(i -> "" + i).collect(Collectors.joining(","));
    LocalRecord record = Cart.holding(1, tagged("n_int", terms));
    assertThat(put(longKey, record, Durability.OS).await()).isEqualTo(Answer.STORED);
    assertThat(store().hasCompleteIndexes()).isFalse();
    restart();
    assertThat(store().hasCompleteIndexes()).isFalse();
    assertThat(store().get(longKey)).isEqualTo(record);
  }

  @Test
  void buildsNothingOnLowDisk() throws IOException {
    goBack(() -> put(1, "a"));
    minFreeBytes = Long.MAX_VALUE / 2;
    restart();
    assertThatThrownBy(() -> store().buildIndexes(9)).isInstanceOf(StorageFailedException.class);
    assertThat(store().hasCompleteIndexes()).isFalse();
  }

  @Test
  void scrubCorrectsEntriesInBothDirections() {
    for (int i = 1; i <= 3; i++) put(i, "a");
    write(
        new EntryChange.Delete(entry(1, "a").toBytes()),
        entry(1, "b").holding(0),
        entry(2, "a").holding(7),
        new EntryChange.Put(entry(3, "a").toBytes(), new byte[] {1}),
        entry(4, "a").holding(0));
    assertThat(store().scrub(Optional.empty(), 99).repaired()).isEqualTo(3);
    Store first = directory.store(0);
    assertThat(first.scrub(first.scrub(Optional.empty(), 99).last(), 99))
        .isEqualTo(new ScrubResult(Optional.empty(), 5, 2, List.of()));
    assertThat(store().hasCompleteIndexes()).isTrue();
    Audit.check(directory, PARTITION);
  }

  @Test
  void scrubCountsNoDamageBeforeBuild() throws IOException {
    put(1, "a");
    goBack(() -> put(1, "b"));
    assertThat(store().scrub(Optional.empty(), 99).repaired()).isZero();
  }

  @Test
  void deletesEntriesOfDamagedRecordAfterItsRemoval() {
    put(1, "a");
    write(new EntryChange.Put(new StoredKey(PARTITION, key(1)).toBytes(), new byte[] {1}));
    assertThat(store().scrub(Optional.empty(), 99).removed()).hasSize(1);
    assertThat(store().hasCompleteIndexes()).isFalse();
    Audit.check(directory, PARTITION);
  }

  @Test
  void buildStopsAtDamagedRecord() throws IOException {
    goBack(() -> put(1, "a"));
    write(new EntryChange.Put(new StoredKey(PARTITION, key(1)).toBytes(), new byte[] {1}));
    assertThatThrownBy(() -> store().buildIndexes(9)).isInstanceOf(StoreDamagedException.class);
    assertThat(store().hasCompleteIndexes()).isFalse();
  }

  @Test
  void voidsSeriesOfReleaseAndDeletesItsEntries() throws IOException {
    byte[] former = EntryKind.FORMER_TERM.begin(PARTITION).writeText("any term").toByteArray();
    Path formerSeries = data.resolve("index-series");
    goBack(() -> {
      put(1, "a");
      write(ChecksummedValue.ofLong(0).under(former));
      IndexSeries.ofEmpty(directory.startCount()).writeTo(new DurableFile(formerSeries));
    });
    assertThat(formerSeries).doesNotExist();
    assertThat(store().hasCompleteIndexes()).isFalse();
    Audit.check(directory, PARTITION);
    assertThat(directory.writer().get(former)).isEmpty();
  }

  @Test
  void purgesAllPartitionsInOnePass() throws IOException {
    for (int partition = 0; partition < 8; partition++)
      write(new TermKey(partition, key(partition), entry(1, "a").term()).holding(0));
    goBack(() -> {});
    for (int partition = 0; partition < 8; partition++) Audit.check(directory, partition);
    assertThat(store().terms().buildPurge().nextPass()).isEqualTo(2);
  }

  @Test
  void purgesAgainForPartitionThatLosesRecordDuringPass() throws IOException {
    for (int i = 1; i <= 3; i++) put(i, "a");
    goBack(() -> {});
    assertThat(store().buildIndexes(1)).isFalse();
    write(new EntryChange.Put(new StoredKey(PARTITION, key(1)).toBytes(), new byte[] {1}));
    assertThat(store().scrub(Optional.empty(), 99).removed()).hasSize(1);
    Audit.check(directory, PARTITION);
  }

  /** The vnode has read a write that then fails, and pauses while another vnode purges. */
  @Test
  void purgesAgainAfterWriteThatReplacesUndoneRecord() {
    put(1, "a");
    LocalRecord undone = Cart.holding(2, tagged("t_bin", "b"));
    broken.next(FailingEngine.Next.FAILS);
    assertThat(put(key(1), undone, Durability.OS).await()).isEqualTo("FAILED");
    awaitAdmission();
    Audit.check(directory, 0);
    store().put(key(1), undone, Cart.holding(3, tagged("t_bin", "c")), Durability.OS, new Answer());
    Audit.check(directory, PARTITION);
  }

  @Test
  void buildsAllPartitionsAfterScanFindsDamagedEntry() {
    put(1, "a");
    write(
        new EntryChange.Put(entry(1, "a").toBytes(), new byte[] {1}),
        new EntryChange.Put(entry(2, "a").toBytes(), new byte[] {1}));
    IndexTerm term = entry(1, "a").term();
    TermRange range = TermRange.exactly(term.index(), term.term());
    NodeTerms.Visitor all = (entry, partition, expiry) -> true;
    assertThatThrownBy(() -> store().terms().forEach(key(1).bucket(), range, TermEntry.START, all))
        .isInstanceOf(StoreDamagedException.class);
    assertThat(List.of(store(), directory.store(0))).noneMatch(Store::hasCompleteIndexes);
    Audit.check(directory, PARTITION);
  }

  /** So many deletes create the stops of their sections. */
  @Test
  void findsNoDamageAfterManyDeletes() {
    for (int i = 0; i < 300; i++) put(i, "a");
    for (int i = 0; i < 300; i++) put(key(i), Cart.deleted(i, 3), Durability.OS).await();
    assertThat(directory.writer().get(new byte[] {127, -1, -1, -1, 'W'})).isPresent();
    ScrubResult scrub = store().scrub(Optional.empty(), 9_999);
    assertThat(scrub.repaired() + scrub.removed().size()).isZero();
    Audit.check(directory, PARTITION);
  }

  /** Runs an earlier version: it changes neither the entries nor the file. */
  private void goBack(Runnable writes) throws IOException {
    directory.close();
    String text = Files.readString(series());
    directory = open(EngineWithoutTerms::new);
    writes.run();
    Files.writeString(series(), text);
    restart();
  }

  private void awaitAdmission() {
    String result = "";
    while (!result.equals(Answer.STORED))
      result = put(key(9), Cart.holding(9), Durability.OS).await();
  }

  private void restart() {
    directory.close();
    directory = open(UnaryOperator.identity());
  }

  private void crash() {
    data = scratch.copyOf(data, "crashed");
    restart();
  }

  private Path series() {
    return data.resolve("term-series");
  }

  private Store store() {
    return directory.store(PARTITION);
  }

  private static TermKey entry(int key, String term) {
    IndexTerm at = new IndexTerm(IndexName.of("t_bin"), new Term(Blob.utf8(term)));
    return new TermKey(PARTITION, key(key), at);
  }

  private void put(int key, String term) {
    Answer answer = put(key(key), Cart.holding(key, tagged("t_bin", term)), Durability.OS);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private Answer put(Key key, LocalRecord record, Durability durability) {
    Answer answer = new Answer();
    store().put(key, store().get(key), record, durability, answer);
    return answer;
  }

  private void write(EntryChange... changes) {
    Answer answer = new Answer();
    directory.writer().submit(List.of(changes), Durability.OS, answer);
    assertThat(answer.await()).isEqualTo(Answer.STORED);
  }

  private DataDirectory open(UnaryOperator<Engine> engines) {
    StorageSettings usual = EngineContract.SMALL.withEngine(EngineChoice.LEVELDB_JNI);
    StorageSettings settings =
        new StorageSettings(
            usual.engine(),
            usual.memory(),
            usual.batching(),
            usual.queue(),
            new StorageSettings.Safeguards(minFreeBytes, 1, 30_000));
    return TestDirectory.at(data, settings).node(Cart.ANN).engines(engines).boot(boot).open();
  }
}
