package io.gramme.storage.commit;

import static io.gramme.core.model.Durability.BUFFERED;
import static io.gramme.core.model.Durability.OS;
import static io.gramme.core.model.Durability.SYNC;
import static io.gramme.storage.Answer.STORED;
import static io.gramme.storage.Cart.CART;
import static io.gramme.storage.Cart.holding;
import static io.gramme.storage.Cart.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.Answer;
import io.gramme.storage.Harmless;
import io.gramme.storage.ScriptedEngine;
import io.gramme.storage.ScriptedEngine.Batch;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GroupCommitTest {

  private static final int NEVER = 3_600_000;
  private static final StorageSettings NO_FLUSH = StorageSettings.DEFAULTS.withFlush(NEVER, 1_000);
  private static final StorageFailedException BROKEN = new StorageFailedException("broken");

  private final ScriptedEngine engine = new ScriptedEngine();
  private final AtomicLong freeBytes = new AtomicLong(Long.MAX_VALUE);
  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger spaceChecks = new AtomicInteger();
  private final AtomicInteger failures = new AtomicInteger();
  private final List<GroupCommit> started = new ArrayList<>();

  @AfterEach
  void stop() {
    engine.goOn();
    started.forEach(GroupCommit::close);
  }

  @Test
  void writesAllWaitingWritesInOneBatch() {
    Store store = store(NO_FLUSH);
    stallBehindOneWrite(store);
    List<Answer> answers = new ArrayList<>();
    for (int i = 0; i < 50; i++) answers.add(put(store, key(i), i, i % 2 == 0 ? SYNC : OS));
    engine.goOn();
    assertThat(answers).extracting(Answer::await).containsOnly(STORED);
    assertThat(engine.batches()).containsExactly(new Batch(1, true), new Batch(50, true));
  }

  @Test
  void skipsSyncWhenNoWriteNeedsIt() {
    Store store = store(NO_FLUSH);
    assertThat(put(store, CART, 1, OS).await()).isEqualTo(STORED);
    assertThat(engine.batches()).containsExactly(new Batch(1, false));
  }

  @Test
  void acknowledgesBufferedWriteFromMemory() {
    Store store = store(NO_FLUSH);
    assertThat(put(store, CART, 1, BUFFERED).results()).containsExactly(STORED);
    assertThat(store.get(CART)).isEqualTo(holding(1));
    assertThat(engine.batches()).isEmpty();
  }

  @Test
  void acknowledgesOsWriteAfterEngineStoredIt() {
    Store store = store(NO_FLUSH);
    engine.stall();
    Answer answer = new Answer();
    inAnotherThread(() -> store.put(CART, LocalRecord.NONE, holding(1), OS, answer));
    engine.awaitStalledWrite();
    assertThat(answer.results()).isEmpty();
    assertThat(store.get(CART)).isEqualTo(holding(1));
    engine.goOn();
    assertThat(answer.await()).isEqualTo(STORED);
  }

  @Test
  void writesInCallersThreadWhenQueueIsEmpty() {
    Store store = store(NO_FLUSH);
    assertThat(put(store, CART, 1, OS).results()).containsExactly(STORED);
    assertThat(engine.writers()).containsExactly(Thread.currentThread());
  }

  @Test
  void returnsImmediatelyWhileAnotherCallerWrites() {
    GroupCommit writer = writer(NO_FLUSH, () -> {});
    engine.stall();
    inAnotherThread(() -> put(Harmless.store(writer), key(1), 1, OS));
    Store store = Harmless.store(writer);
    engine.awaitStalledWrite();
    List<Answer> answers = new ArrayList<>();
    for (int i = 2; i < 5; i++) answers.add(put(store, key(i), i, OS));
    assertThat(answers).allSatisfy(answer -> assertThat(answer.results()).isEmpty());
    engine.goOn();
    assertThat(answers).extracting(Answer::await).containsOnly(STORED);
    assertThat(engine.batches()).containsExactly(new Batch(1, false), new Batch(3, false));
  }

  @Test
  void waitsForWriteInCallersThreadWhenClosing() {
    Store store = store(NO_FLUSH);
    engine.stall();
    Answer answer = new Answer();
    inAnotherThread(() -> store.put(CART, LocalRecord.NONE, holding(1), OS, answer));
    engine.awaitStalledWrite();
    Thread closing = inAnotherThread(started.get(0)::close);
    await().until(() -> closing.getState() == Thread.State.TIMED_WAITING);
    assertThat(started.get(0).hasEnded()).isFalse();
    engine.goOn();
    await().until(started.get(0)::hasStoredEverything);
    assertThat(answer.results()).containsExactly(STORED);
    assertThat(engine.batches()).containsExactly(new Batch(1, false), new Batch(0, true));
  }

  @Test
  void flushesBufferedWritesAfterInterval() {
    Store store = store(StorageSettings.DEFAULTS.withFlush(10, 1_000));
    put(store, CART, 1, BUFFERED);
    await().untilAsserted(() -> assertThat(engine.batches()).containsExactly(new Batch(1, false)));
  }

  @Test
  void flushesBufferedWritesAtObjectLimit() {
    Store store = store(NO_FLUSH.withFlush(NEVER, 3));
    for (int i = 0; i < 3; i++) put(store, key(i), i, BUFFERED);
    await().untilAsserted(() -> assertThat(engine.batches()).containsExactly(new Batch(3, false)));
  }

  @Test
  void flushesBufferedWritesWithNextSyncedWrite() {
    Store store = store(NO_FLUSH);
    put(store, key(1), 1, BUFFERED);
    assertThat(put(store, key(2), 2, SYNC).await()).isEqualTo(STORED);
    assertThat(engine.batches()).containsExactly(new Batch(2, true));
  }

  @Test
  void rejectsWriteWhenQueueIsFull() {
    Store store = store(NO_FLUSH.with(new StorageSettings.Queue(3, 1_000_000)));
    stallBehindOneWrite(store);
    List<Answer> answers = new ArrayList<>();
    for (int i = 0; i < 4; i++) answers.add(put(store, key(i), i, OS));
    assertThat(answers.get(2).results()).containsExactly("OVERLOADED");
    assertThat(answers.get(3).results()).containsExactly("OVERLOADED");
    assertThat(store.get(key(3))).isEqualTo(LocalRecord.NONE);
    engine.goOn();
    assertThat(answers.get(1).await()).isEqualTo(STORED);
  }

  @Test
  void rejectsWriteWhenQueueExceedsBytes() {
    Store store = store(NO_FLUSH.with(new StorageSettings.Queue(1_000, 1_500)));
    stallBehindOneWrite(store);
    List<Answer> answers = new ArrayList<>();
    for (int i = 0; i < 10; i++) answers.add(put(store, key(i), i, BUFFERED));
    assertThat(answers.get(9).results()).containsExactly("OVERLOADED");
    assertThat(started.get(0).stats().queuedBytes()).isBetween(1L, 1_500L);
    assertThat(started.get(0).stats().totals().refusedObjects()).isPositive();
  }

  @Test
  void acceptsASingleWriteThatIsLargerThanTheQueue() {
    Store store = store(NO_FLUSH.with(new StorageSettings.Queue(1_000, 1)));
    assertThat(put(store, CART, 1, OS).await()).isEqualTo(STORED);
  }

  @Test
  void flushesBufferedWritesWhenTheQueueIsHalfFull() {
    Store store = store(NO_FLUSH.with(new StorageSettings.Queue(10, 1_000_000)));
    for (int i = 0; i < 6; i++) put(store, key(i), i, BUFFERED);
    await().until(() -> started.get(0).stats().queuedObjects() == 0);
  }

  /** Also for a write in the current batch, while the queue is empty. */
  @Test
  void reportsWaitingTimeOfOldestWrite() {
    Store store = store(NO_FLUSH);
    engine.stall();
    Answer answer = put(store, CART, 1, SYNC);
    engine.awaitStalledWrite();
    await().until(() -> started.get(0).stats().longestWaitMicros() > 0);
    engine.goOn();
    answer.await();
    assertThat(started.get(0).stats().longestWaitMicros()).isZero();
  }

  @Test
  void reportsNoWaitingTimeForBufferedWrite() {
    Store store = store(NO_FLUSH);
    put(store, CART, 1, BUFFERED);
    assertThat(started.get(0).stats().queuedObjects()).isEqualTo(1);
    assertThat(started.get(0).stats().longestWaitMicros()).isZero();
  }

  @Test
  void notifiesAllCallersWhenBatchFails() {
    Store store = store(NO_FLUSH);
    put(store, CART, 1, OS).await();
    stallBehindOneWrite(store);
    Answer sync = put(store, CART, 2, SYNC);
    Answer buffered = put(store, key(1), 1, BUFFERED);
    engine.failWith(BROKEN);
    engine.goOn();
    assertThat(sync.await()).isEqualTo("FAILED");
    assertThat(buffered.results()).containsExactly(STORED);
    assertThat(store.get(CART)).isEqualTo(holding(1));
    assertThat(store.get(key(1))).isEqualTo(LocalRecord.NONE);
    assertThat(started.get(0).stats().totals().lostBuffered()).isEqualTo(1);
    assertThat(started.get(0).stats().queuedObjects()).isZero();
  }

  @Test
  void callsFailureListenerBeforeReadsReturnOldRecord() {
    AtomicInteger readInTime = new AtomicInteger();
    List<Store> stores = new CopyOnWriteArrayList<>();
    Runnable onFailure =
        () -> {
          if (stores.get(0).get(CART).equals(holding(2))) readInTime.incrementAndGet();
        };
    stores.add(store(NO_FLUSH, onFailure));
    put(stores.get(0), CART, 1, OS).await();
    engine.failWith(BROKEN);
    assertThat(put(stores.get(0), CART, 2, OS).await()).isEqualTo("FAILED");
    assertThat(readInTime).hasValue(1);
  }

  @Test
  void acceptsWritesWhenEngineRecovers() {
    Store store = store(NO_FLUSH);
    engine.failWith(BROKEN);
    assertThat(put(store, CART, 1, OS).await()).isEqualTo("FAILED");
    engine.recover();
    await().untilAsserted(() -> assertThat(put(store, CART, 2, OS).await()).isEqualTo(STORED));
    assertThat(store.get(CART)).isEqualTo(holding(2));
  }

  @Test
  void notifiesCallersThatWaitBehindFailedBatch() {
    Store store = store(NO_FLUSH.withFlush(NEVER, 1));
    stallBehindOneWrite(store);
    List<Answer> answers = new ArrayList<>();
    for (int i = 0; i < 5; i++) answers.add(put(store, key(i), i, OS));
    engine.failWith(BROKEN);
    engine.goOn();
    assertThat(answers).extracting(Answer::await).containsOnly("FAILED");
    assertThat(failures).hasValueGreaterThanOrEqualTo(5);
  }

  @Test
  void keepsNewerWriteWhenOlderOneFails() {
    Store store = store(NO_FLUSH);
    engine.failWith(BROKEN);
    engine.stall();
    Answer older = put(store, CART, 1, SYNC);
    engine.awaitStalledWrite();
    put(store, CART, 2, BUFFERED);
    engine.goOn();
    assertThat(older.await()).isEqualTo("FAILED");
    assertThat(store.get(CART)).isEqualTo(holding(2));
  }

  @Test
  void rejectsWritesAndServesReadsWhenDiskIsFull() {
    Store store = store(NO_FLUSH);
    put(store, CART, 1, OS).await();
    freeBytes.set(NO_FLUSH.safeguards().minFreeBytes() - 1);
    nanos.addAndGet(1_000_000_000L);
    assertThat(put(store, CART, 2, OS).results()).containsExactly("DISK_FULL");
    assertThat(store.get(CART)).isEqualTo(holding(1));
    freeBytes.set(NO_FLUSH.safeguards().minFreeBytes());
    nanos.addAndGet(1_000_000_000L);
    assertThat(put(store, CART, 3, OS).await()).isEqualTo(STORED);
  }

  @Test
  void checksFreeSpaceOncePerSecond() {
    Store store = store(NO_FLUSH);
    for (int i = 0; i < 100; i++) put(store, key(i), i, BUFFERED);
    assertThat(spaceChecks).hasValue(1);
  }

  @Test
  void reportsFullDiskWhenEngineHasNoSpace() {
    Store store = store(NO_FLUSH);
    engine.failWith(new StorageFailedException("write: No space left on device"));
    assertThat(put(store, CART, 1, OS).await()).isEqualTo("DISK_FILLED");
  }

  @Test
  void acknowledgesNoBufferedWriteFromMemoryWhileTheDiskIsFull() {
    Store store = store(NO_FLUSH);
    engine.failWith(new StorageFailedException("write: No space left on device"));
    assertThat(put(store, CART, 1, OS).await()).isEqualTo("DISK_FILLED");
    while (failures.get() < 3)
      assertThat(put(store, CART, 2, BUFFERED).await()).isIn("DISK_FULL", "DISK_FILLED");
    assertThat(started.get(0).stats().totals().lostBuffered()).isZero();
    engine.recover();
    await().untilAsserted(() -> assertThat(put(store, CART, 3, OS).await()).isEqualTo(STORED));
    assertThat(put(store, CART, 4, BUFFERED).results()).containsExactly(STORED);
  }

  @Test
  void completesWaitingWritesWhenClosing() {
    Store store = store(NO_FLUSH);
    stallBehindOneWrite(store);
    Answer waiting = put(store, key(1), 1, OS);
    put(store, key(2), 2, BUFFERED);
    engine.goOn();
    started.get(0).close();
    assertThat(waiting.results()).containsExactly(STORED);
    assertThat(engine.batches().get(engine.batches().size() - 1).synced()).isTrue();
    assertThat(started.get(0).hasStoredEverything()).isTrue();
    assertThat(put(store, key(3), 3, OS).results()).containsExactly("CLOSED");
    assertThat(store.get(key(2))).isEqualTo(holding(2));
  }

  @Test
  void reportsMissingWritesWhenBatchFailedBeforeClose() {
    Store store = store(NO_FLUSH);
    engine.failWith(BROKEN);
    put(store, CART, 1, OS).await();
    engine.recover();
    started.get(0).close();
    assertThat(started.get(0).hasStoredEverything()).isFalse();
  }

  @Test
  void returnsFromCloseWhenDiskHangs() {
    GroupCommit writer = writer(NO_FLUSH.withCloseWithin(50), () -> {});
    engine.stall();
    put(Harmless.store(writer), CART, 1, SYNC);
    engine.awaitStalledWrite();
    writer.close();
    assertThat(writer.hasEnded()).isFalse();
    assertThat(writer.hasStoredEverything()).isFalse();
  }

  @Test
  void continuesWhenListenerThrows() {
    Store store = store(NO_FLUSH);
    stallBehindOneWrite(store);
    store.put(key(1), LocalRecord.NONE, holding(1), OS, new ThrowingListener());
    Answer next = put(store, key(2), 2, OS);
    engine.goOn();
    assertThat(next.await()).isEqualTo(STORED);
    assertThat(put(store, key(3), 3, OS).await()).isEqualTo(STORED);
  }

  @Test
  void includesWaitingWritesInScan() {
    Store store = store(NO_FLUSH);
    for (int i = 0; i < 6; i += 2) put(store, key(i), i, OS).await();
    put(store, key(1), 1, BUFFERED);
    put(store, key(2), 20, BUFFERED);
    store.delete(key(4), holding(4), BUFFERED, new Answer());
    put(store, key(9), 9, BUFFERED);
    List<LocalRecord> seen = new ArrayList<>();
    store.forEach((key, record) -> seen.add(record));
    assertThat(seen).containsExactly(holding(0), holding(1), holding(20), holding(9));
  }

  @Test
  void endsScanWhenVisitorStops() {
    Store store = store(NO_FLUSH);
    for (int i = 0; i < 6; i++) put(store, key(i), i, i % 2 == 0 ? OS : BUFFERED);
    List<Key> seen = new ArrayList<>();
    store.forEach((key, record) -> {
      seen.add(key);
      return seen.size() < 3;
    });
    assertThat(seen).containsExactly(key(0), key(1), key(2));
  }

  /** The write is synced, so the writer's thread waits and not the caller. */
  private void stallBehindOneWrite(Store store) {
    engine.stall();
    put(store, Key.of("other", "first"), 0, SYNC);
    engine.awaitStalledWrite();
  }

  private static Thread inAnotherThread(Runnable task) {
    Thread thread = new Thread(task, "another");
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  private Store store(StorageSettings settings) {
    return store(settings, failures::incrementAndGet);
  }

  private Store store(StorageSettings settings, Runnable onFailure) {
    return Harmless.store(writer(settings, onFailure));
  }

  private GroupCommit writer(StorageSettings settings, Runnable onFailure) {
    SpaceGuard space =
        new SpaceGuard(
            () -> {
              spaceChecks.incrementAndGet();
              return freeBytes.get();
            },
            settings.safeguards().minFreeBytes(),
            nanos::get);
    GroupCommit writer = new GroupCommit(engine, settings, space, reason -> onFailure.run());
    started.add(writer);
    return writer;
  }

  private static Answer put(Store store, Key key, int number, Durability durability) {
    Answer answer = new Answer();
    store.put(key, store.get(key), holding(number), durability, answer);
    return answer;
  }

  private record ThrowingListener() implements WriteListener {
    @Override
    public void stored() {
      throw new IllegalStateException("a listener's bug");
    }

    @Override
    public void failed(WriteFailure reason) {
      throw new IllegalStateException("a listener's bug");
    }
  }
}
