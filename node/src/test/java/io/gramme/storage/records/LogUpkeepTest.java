package io.gramme.storage.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.DisputedTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.storage.LogReader;
import io.gramme.storage.Scratch;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.entries.EntryKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The retention bounds a log, and the space of deleted entries returns. */
class LogUpkeepTest extends LogFixture {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final Random random = new Random(1);

  @Test
  void trimsOnlyEntriesOlderThanTheRetention() {
    start(EngineChoice.MEMORY);
    LogReader slow = LogReader.now(SHOP, logs);
    write("old");
    LogReader current = LogReader.now(SHOP, logs);
    pass(MINUTE);
    write("young");
    pass(RETENTION);
    keepUp();
    LogPage page = (LogPage) slow.ask(logs, 100).join();
    assertThat(page.trimmed()).isGreaterThan(slow.position()).isEqualTo(current.position());
    assertThat(current.keys(logs)).containsExactly("young");
    assertThat(logs.entriesTrimmed()).isEqualTo(1);
  }

  @Test
  void trimsNothingWhileTheTimeIsDisputed() {
    start(EngineChoice.MEMORY);
    write("young");
    logs.follow(SHOP::equals, new DisputedTime(millis.get() + 2 * RETENTION.toMillis()));
    keepUp();
    assertThat(logs.entriesTrimmed()).isZero();
  }

  @Test
  void trimsNothingInTheFirstHourAndStoresWhatItHasTrimmed() {
    start(EngineChoice.LEVELDB_JNI);
    write("a");
    LogPosition end = LogReader.now(SHOP, logs).position();
    pass(RETENTION.multipliedBy(2));
    start(EngineChoice.LEVELDB_JNI);
    pass(MINUTE.multipliedBy(59));
    follow(SHOP, OTHER);
    keepUp();
    assertThat(new LogReader(SHOP).keys(logs)).containsExactly("a");
    pass(MINUTE);
    keepUp();
    start(EngineChoice.LEVELDB_JNI);
    LogPage page = new LogReader(SHOP).page(logs, 100);
    assertThat(page.entries()).isEmpty();
    assertThat(page.trimmed()).isEqualTo(end);
  }

  @Test
  void trimsPastAnEntryFromAWrongClock() {
    start(EngineChoice.MEMORY);
    pass(Duration.ofDays(400));
    write("future");
    pass(Duration.ofDays(-400));
    write("old");
    pass(RETENTION.plus(MINUTE));
    keepUp();
    assertThat(logs.entriesTrimmed()).isEqualTo(2);
  }

  @Test
  void trimsInSlicesAndContinuesAfterAFullDisk() {
    start(EngineChoice.MEMORY);
    addEntries(10_000, 8);
    pass(RETENTION.plus(MINUTE));
    upkeep.slice();
    assertThat(logs.entriesTrimmed()).isBetween(1L, 9_999L);
    setFreeBytes(0);
    upkeep.slice();
    assertThat(upkeep.isDue()).as("a pause").isFalse();
    setFreeBytes(directory.minFreeBytes() - 1);
    keepUp();
    assertThat(logs.entriesTrimmed()).isEqualTo(10_000);
    assertThat(stored(EntryKind.CHANGE)).as("the end of the log").hasSize(2);
  }

  @Test
  void finishesTheDeletionOfALogAfterARestart() {
    start(EngineChoice.LEVELDB_JNI);
    addEntries(10_000, 8);
    follow();
    upkeep.slice();
    assertThat(stored(EntryKind.CHANGE)).isNotEmpty();
    start(EngineChoice.LEVELDB_JNI);
    keepUp();
    assertNoLogIsStored();
  }

  @Test
  void deletesEntryOfAWriteThatOutlastsItsLog() {
    start(EngineChoice.MEMORY);
    write("a");
    duringNextSubmit(() -> {
      follow();
      keepUp();
    });
    write("late");
    pass(MINUTE);
    keepUp();
    assertNoLogIsStored();
  }

  @ParameterizedTest
  @CsvSource({"LEVELDB_JNI, true", "LEVELDB_JNI, false", "ROCKSDB, true", "ROCKSDB, false"})
  void returnsTheSpaceOfALog(EngineChoice engine, boolean keepsFeed) {
    start(engine);
    addEntries(8_000, 1_000);
    assertThat(diskBytes()).isGreaterThan(8_000_000);
    if (keepsFeed) pass(RETENTION.plus(MINUTE));
    else follow();
    keepUp();
    Compactions compactions = directory.compactions();
    for (int pauses = 0; pauses < 3; pauses++)
      while (compactions.prepare().isPresent()) compactions.perform();
    assertThat(diskBytes()).isLessThan(2 << 20);
    assertThat(logs.bytes()).isLessThan(100_000);
  }

  private void addEntries(int count, int nameBytes) {
    for (int added = 0; added < count; added += 500) {
      List<Blob> names = new ArrayList<>();
      for (int i = 0; i < 500; i++) {
        byte[] name = new byte[nameBytes];
        random.nextBytes(name);
        names.add(Blob.wrap(name));
      }
      logs.repeat(SHOP, names);
      flush();
    }
  }

  private long diskBytes() {
    return Scratch.files(root.resolve("db"), ".*\\.(log|sst|ldb)").stream()
        .mapToLong(file -> file.toFile().length())
        .sum();
  }
}
