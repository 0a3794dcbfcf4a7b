package io.gramme.storage.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.FailingEngine;
import io.gramme.storage.LogReader;
import io.gramme.storage.Scratch;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.entries.EntryKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A reader continues after a restart, and learns of each way in which a disk goes back in time. */
class LostLogTest extends LogFixture {

  private static final EngineChoice ENGINE = EngineChoice.LEVELDB_JNI;

  private LogReader reader;

  @ParameterizedTest
  @EnumSource(names = {"LEVELDB_JNI", "LEVELDB_JAVA", "ROCKSDB"})
  void continuesAfterStopAndKill(EngineChoice engine) {
    begin(engine);
    write("stopped");
    start(engine);
    write("killed");
    open(scratch.copyOf(root, "killed"), engine, "boot");
    follow(SHOP);
    write("running");
    assertContinuesWith("stopped", "killed", "running");
  }

  @Test
  void usesNoPositionAgainAfterALossOfPower() {
    begin(ENGINE);
    Path synced = scratch.copyOf(root, "synced");
    write("lost", "lost too");
    reader.keys(logs);
    open(synced, ENGINE, "another");
    follow(SHOP);
    write("repaired");
    assertContinuesWith("repaired");
  }

  @Test
  void losesPositionFromTheOriginalOfACopyThatRepeatsItsStart() {
    begin(ENGINE);
    directory.close();
    Path copy = scratch.copyOf(root, "copy");
    start(ENGINE);
    write("original");
    reader.keys(logs);
    open(copy, ENGINE, "boot");
    follow(SHOP);
    assertThat(directory.startCount()).isEqualTo(reader.position().start());
    write("a", "b");
    for (int restarts = 0; restarts < 2; restarts++) {
      LogPage page = (LogPage) reader.ask(logs, 100).join();
      assertThat(page.id()).isEqualTo(reader.id());
      assertThat(page.isContinued()).isFalse();
      assertThat(page.entries()).extracting(it -> it.key().text()).containsExactly("old", "a", "b");
      open(copy, ENGINE, "boot");
      follow(SHOP);
    }
  }

  @Test
  void acceptsPositionOfAStartThatIsTooOldForTheList() {
    start(EngineChoice.MEMORY);
    LogStarts starts = LogStarts.NONE;
    for (int i = 1; i <= LogStarts.MAX_STARTS + 1; i++)
      starts = starts.with(new LogPosition(2 * i, 0));
    assertThat(starts.firsts()).hasSize(LogStarts.MAX_STARTS);
    assertThat(starts.contains(new LogPosition(2, 7))).isTrue();
    assertThat(starts.contains(new LogPosition(5, 7))).isFalse();
  }

  @Test
  void losesLogOfACopyThatAPeerHasRecognized() {
    begin(ENGINE);
    directory.close();
    directory =
        DataDirectory.open(root, Optional.empty(), 100, StorageSettings.DEFAULTS, System::nanoTime);
    assertThat(directory.copies().repairIfCopied(50, 0)).isTrue();
    start(ENGINE);
    assertLostAndRefilledWith("old");
  }

  @Test
  void losesLogWithOutdatedData() {
    begin(ENGINE);
    directory.requestSetAside("a delete was reaped since");
    start(ENGINE);
    assertLostAndRefilledWith();
  }

  @Test
  void losesLogWithTheWritesAfterADamagedOne() {
    begin(ENGINE);
    for (int i = 0; i < 400; i++) write(1, OTHER, "filler " + i);
    directory.close();
    Scratch.flip(Scratch.newest(root.resolve("db"), FolderInspection.LOGS), 20_000);
    start(ENGINE);
    assertThat(directory.damageSetAside()).isTrue();
    assertLostAndRefilledWith("old");
  }

  @Test
  void losesLogWhenAScrubRemovesARecord() {
    begin(EngineChoice.MEMORY);
    submit(damaged(new StoredKey(1, Cart.CART).toBytes()));
    assertThat(directory.store(1).scrub(Optional.empty(), 100).removed()).hasSize(1);
    assertLostAndRefilledWith("old");
  }

  @ParameterizedTest
  @EnumSource(names = {"CHANGE", "LOG_HEAD", "LOG_LABEL", "LOG_STARTS"})
  void losesLogWithADamagedEntry(EntryKind kind) {
    start(ENGINE);
    reader = LogReader.now(SHOP, logs);
    write("old");
    submit(damaged(stored(kind).get(0)));
    start(ENGINE);
    keepUp();
    if (kind == EntryKind.CHANGE || kind == EntryKind.LOG_STARTS)
      assertThat(reader.ask(logs, 100).join()).isEqualTo(LogReader.FAILED);
    assertLostAndRefilledWith("old");
    assertThat(directory.isSuspect()).isTrue();
  }

  /** The engine can keep a failed batch, with entries that a reader has passed. */
  @Test
  void losesLogWithAFailedWrite() {
    begin(EngineChoice.MEMORY);
    disk.next(FailingEngine.Next.HAPPENS_AND_FAILS);
    assertThat(put(1, SHOP, "uncertain", Cart.holding(1))).isEqualTo("FAILED");
    Awaitility.await().until(() -> reader.ask(logs, 0).join() instanceof LogPage);
    assertLostAndRefilledWith("old", "uncertain");
  }

  @Test
  void losesLogWithTheFirstWriteWithoutEntry() {
    begin(ENGINE);
    open(root, ENGINE, "boot");
    follow();
    write("unlogged");
    open(scratch.copyOf(root, "killed"), ENGINE, "boot");
    follow(SHOP);
    assertLostAndRefilledWith("old", "unlogged");
  }

  @Test
  void refillsOnceWithAllPartitionsAfterARestart() {
    begin(ENGINE);
    follow();
    for (int i = 0; i < 600; i++) write(0, SHOP, "key " + i);
    write(7, OTHER, "other");
    put(65_535, SHOP, "deleted", Cart.deleted(1, 3));
    follow(SHOP);
    LogReader late = LogReader.now(SHOP, logs);
    keepUp();
    assertThat(late.keys(logs)).as("without a reader of the lost log").isEmpty();
    reader.ask(logs, 100).join();
    start(ENGINE);
    keepUp();
    assertThat(late.keys(logs)).hasSize(602).doesNotHaveDuplicates().contains("old", "deleted");
    reader.ask(logs, 100).join();
    keepUp();
    assertThat(late.keys(logs)).isEmpty();
  }

  @Test
  void refillsOnlyWhenTheDiskHasRoom() {
    begin(ENGINE);
    follow();
    follow(SHOP);
    setFreeBytes(directory.minFreeBytes() - 1);
    assertThat(((LogPage) reader.ask(logs, 100).join()).isRefilling()).isTrue();
    keepUp();
    assertThat(reader.keys(logs)).isEmpty();
    assertThat(stored(EntryKind.LOG_LABEL)).as("the lost log is deleted").hasSize(1);
    setFreeBytes(1L << 40);
    pass(Duration.ofMinutes(1));
    keepUp();
    assertThat(reader.keys(logs)).containsExactly("old");
    assertThat(((LogPage) reader.ask(logs, 100).join()).isRefilling()).isFalse();
  }

  private void begin(EngineChoice engine) {
    start(engine);
    write("old");
    reader = LogReader.now(SHOP, logs);
  }

  private static EntryChange damaged(byte[] key) {
    return new EntryChange.Put(key, new byte[] {1, 2, 3, 4, 5});
  }

  private void assertContinuesWith(String... keys) {
    LogPage page = reader.page(logs, 100);
    assertThat(page.isContinued()).isTrue();
    assertThat(page.entries()).extracting(entry -> entry.key().text()).containsExactly(keys);
  }

  private void assertLostAndRefilledWith(String... keys) {
    long lost = reader.id();
    LogPage page = (LogPage) reader.ask(logs, 100).join();
    assertThat(page.isContinued()).isFalse();
    assertThat(page.id()).isNotEqualTo(lost);
    keepUp();
    assertThat(reader.keys(logs)).containsExactly(keys);
    assertThat(stored(EntryKind.LOG_LABEL)).as("logs on disk").hasSize(1);
  }
}
