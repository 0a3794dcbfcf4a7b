package io.gramme.storage.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.storage.Answer;
import io.gramme.storage.Cart;
import io.gramme.storage.LogReader;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.EntryKind;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Writes and reads of change logs within one start. */
class ChangeLogsTest extends LogFixture {

  @BeforeEach
  void start() {
    start(EngineChoice.MEMORY);
  }

  @Test
  void returnsTheKeysOfOneBucketInPages() {
    follow(SHOP, OTHER);
    write("before");
    LogReader reader = LogReader.now(SHOP, logs);
    write("a", "b");
    write(2, OTHER, "c");
    write(3, SHOP, "a");
    LogPage first = reader.page(logs, 2);
    assertThat(first.entries()).extracting(it -> it.key().text()).containsExactly("a", "b");
    assertThat(first.entries()).allMatch(entry -> entry.millis() == millis.get());
    assertThat(first.isContinued()).isTrue();
    assertThat(first.isCut()).isTrue();
    LogPage second = reader.page(logs, 1);
    assertThat(second.entries()).extracting(it -> it.key().text()).containsExactly("a");
    assertThat(second.isCut()).isFalse();
    assertThat(reader.keys(logs)).isEmpty();
    assertThat(new LogReader(SHOP).keys(logs)).containsExactly("before", "a", "b", "a");
    assertThat(logs.entriesWritten()).isEqualTo(5);
  }

  @Test
  void storesNothingBeforeTheFirstFeed() {
    open(scratch.at("plain"), EngineChoice.MEMORY, "boot");
    write("a");
    assertThat(new LogReader(SHOP).ask(logs, 1).join()).isEqualTo(LogReader.NOT_LOGGED);
    assertThat(upkeep.isDue()).isFalse();
    assertNoLogIsStored();
    assertThat(stored(EntryKind.LOG_STARTS)).isEmpty();
    assertThat(scratch.at("plain").resolve("voter-permit")).doesNotExist();
  }

  @Test
  void answersAWaitingReaderFromMemory() {
    follow(SHOP, OTHER);
    write("a");
    LogReader reader = LogReader.now(SHOP, logs);
    write(1, OTHER, "b");
    disk.scans().clear();
    disk.stall();
    assertThat(reader.ask(logs, 100)).isDone();
    assertThat(disk.scans()).isEmpty();
  }

  @Test
  void revealsALogOnlyAfterASync() {
    write("a");
    long syncs = directory.writer().stats().totals().syncedBatches();
    disk.stall();
    CompletableFuture<Object> page = new LogReader(SHOP).ask(logs, 100);
    disk.awaitStalledWrite();
    assertThat(page).isNotDone();
    disk.goOn();
    assertThat(page.join()).isInstanceOf(LogPage.class);
    assertThat(directory.writer().stats().totals().syncedBatches()).isEqualTo(syncs + 1);
    assertThat(disk.fullSyncs()).isOne();
  }

  @Test
  void stopsBeforeAWriteThatAnotherHasOvertaken() {
    LogReader reader = LogReader.now(SHOP, logs);
    List<String> meanwhile = new ArrayList<>();
    duringNextSubmit(() -> {
      write(2, SHOP, "fast");
      meanwhile.addAll(reader.keys(logs));
    });
    write("slow");
    assertThat(meanwhile).isEmpty();
    assertThat(reader.keys(logs)).containsExactly("slow", "fast");
  }

  @Test
  void missesNoEntryOfConcurrentWriters() {
    LogReader reader = LogReader.now(SHOP, logs);
    CompletableFuture<?>[] writers = new CompletableFuture<?>[4];
    for (int i = 0; i < writers.length; i++) {
      int partition = i;
      writers[i] =
          CompletableFuture.runAsync(
              () ->
                  IntStream.range(0, 300).forEach(n -> write(partition, SHOP, partition + "/" + n)),
              task -> new Thread(task).start());
    }
    CompletableFuture<Void> all = CompletableFuture.allOf(writers);
    List<String> keys = new ArrayList<>();
    while (!all.isDone()) {
      keys.addAll(reader.keys(logs));
      Thread.yield();
    }
    all.join();
    keys.addAll(reader.keys(logs));
    assertThat(keys).hasSize(1_200).doesNotHaveDuplicates();
  }

  @Test
  void logsDeleteButNoRejectedWriteOnALowDisk() {
    setFreeBytes(directory.minFreeBytes() - 1);
    assertThat(put(1, SHOP, "value", Cart.holding(1))).isEqualTo("DISK_FULL");
    assertThat(put(1, SHOP, "delete", Cart.deleted(1, 3))).isEqualTo(Answer.STORED);
    assertThat(new LogReader(SHOP).keys(logs)).containsExactly("delete");
  }

  @Test
  void rejectsWriteAndReadIfTheLogCannotBegin() {
    setFreeBytes(0);
    assertThat(put(1, SHOP, "a", Cart.deleted(1, 3))).isEqualTo("DISK_FULL");
    assertThat(new LogReader(SHOP).ask(logs, 1).join()).isEqualTo(LogReader.FAILED);
    setFreeBytes(1L << 40);
    write("b");
    assertThat(new LogReader(SHOP).keys(logs)).containsExactly("b");
  }

  @Test
  void keepsEntriesAndPagesSmallWithTheLongestNames() {
    Bucket longest = new Bucket("t".repeat(64), Blob.wrap(new byte[Bucket.MAX_NAME_BYTES]));
    Bucket shorter = new Bucket(longest.type(), Blob.wrap(new byte[Bucket.MAX_NAME_BYTES - 1]));
    follow(longest, shorter);
    write(1, shorter, "other");
    for (int i = 0; i < 40; i++) write(1, longest, "%4096d".formatted(i));
    assertThat(stored(EntryKind.CHANGE)).allMatch(key -> key.length <= 25);
    LogReader reader = new LogReader(longest);
    assertThat(reader.page(logs, 100).entries()).hasSize(LogPage.MAX_KEY_BYTES / 4_096);
    assertThat(reader.keys(logs)).hasSize(8);
  }

  @Test
  void continuesLogsOfMoreBucketsThanItKeepsInMemory() {
    logs.follow(bucket -> bucket.type().equals(Bucket.DEFAULT_TYPE), millis::get);
    LogReader reader = LogReader.now(SHOP, logs);
    write("a");
    for (int i = 0; i < LogHeads.MAX_IN_MEMORY; i++) write(1, Bucket.of("b" + i), "k");
    LogPage page = reader.page(logs, 100);
    assertThat(page.isContinued()).isTrue();
    assertThat(page.entries()).hasSize(1);
    follow();
    keepUp();
    assertNoLogIsStored();
  }

  @Test
  void keepsLogWhenOtherPropertiesChange() {
    LogReader reader = LogReader.now(SHOP, logs);
    duringNextSubmit(() -> follow(SHOP, OTHER));
    write("a");
    keepUp();
    assertThat(reader.page(logs, 100).isContinued()).isTrue();
  }

  @Test
  void beginsAnotherLogWithAnotherFeed() {
    write("a");
    LogReader reader = LogReader.now(SHOP, logs);
    follow();
    assertThat(reader.ask(logs, 1).join()).isEqualTo(LogReader.NOT_LOGGED);
    follow(SHOP);
    LogPage page = reader.page(logs, 100);
    assertThat(page.isContinued()).isFalse();
    assertThat(page.entries()).isEmpty();
  }

  @Test
  void endsLogThatBeganDuringAWriteWithoutEntry() {
    follow();
    keepUp();
    LogReader reader = new LogReader(SHOP);
    duringNextSubmit(() -> {
      follow(SHOP);
      reader.page(logs, 0);
    });
    write("a");
    assertThat(reader.page(logs, 100).isContinued()).isFalse();
  }

  /** The format on disk. A change here requires another format number. */
  @Test
  void writesPermanentBytes() {
    LogPosition position = new LogPosition(5, 6);
    LogHead head = new LogHead(1, 2, 3, position, LogHead.Refill.DONE);
    List<EntryChange> all = new ArrayList<>(head.keys().creation(SHOP));
    all.add(head.keys().put(position, 9, Blob.utf8("k")));
    all.add(head.toChange(SHOP));
    all.add(LogStarts.NONE.with(position).toChange());
    HexFormat hex = HexFormat.of();
    assertThat(all)
        .map(EntryChange.Put.class::cast)
        .map(put -> hex.formatHex(put.key()) + " " + hex.formatHex(put.value()).substring(8))
        .containsExactly(
            "7fffffff4c0000000000000001 64656661756c740073686f700001",
            "7fffffff430000000000000001ff ",
            "7fffffff430000000000000001ff00 ",
            "7fffffff430000000000000001000000050000000000000006 00000000000000096b",
            "7fffffff4864656661756c740073686f700001"
                + " 000000000000000100000000000000020000000300000005000000000000000602",
            "7fffffff53 01000000050000000000000006");
  }
}
