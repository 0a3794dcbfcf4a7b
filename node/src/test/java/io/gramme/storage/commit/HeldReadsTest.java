package io.gramme.storage.commit;

import static io.gramme.core.model.Durability.OS;
import static io.gramme.core.model.Durability.SYNC;
import static io.gramme.storage.Cart.CART;
import static io.gramme.storage.Cart.holding;
import static io.gramme.storage.Cart.key;
import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class HeldReadsTest {

  /** Each batch has one write. */
  private static final StorageSettings SETTINGS = StorageSettings.DEFAULTS.withFlush(10, 1);

  private final ScriptedEngine engine = new ScriptedEngine();
  private final GroupCommit writer =
      GroupCommit.withoutThread(
          engine, SETTINGS, new SpaceGuard(() -> Long.MAX_VALUE, 1, () -> 0), cause -> {}, () -> 0);
  private final Store store = Harmless.store(writer);
  private final List<Object> responses = new ArrayList<>();

  @Test
  void returnsSyncedWriteOnlyAfterItsSync() {
    put(CART, holding(1), SYNC);
    read(() -> store.get(CART));
    assertThat(responses).isEmpty();

    writer.commitNext();

    assertThat(responses).containsExactly(holding(1));
  }

  @Test
  void returnsOtherKeysAtOnceWhileSyncIsPending() {
    put(key(1), holding(1), SYNC);
    put(Key.of("unsynced", "k"), holding(2), OS);

    read(() -> store.get(key(2)));
    read(() -> store.get(Key.of("unsynced", "k")));

    assertThat(responses).containsExactly(LocalRecord.NONE, holding(2));
  }

  @Test
  void holdsScanUntilItsLastWriteIsSynced() {
    put(key(1), holding(1), OS);
    put(key(2), holding(2), SYNC);
    put(key(1), LocalRecord.NONE, SYNC);
    read(this::keys);

    writer.commitNext();
    assertThat(responses).isEmpty();
    writer.commitNext();

    assertThat(responses).containsExactly(List.of(key(2)));
  }

  @Test
  void holdsUnsyncedWriteThatFollowsSyncedOneOfItsKey() {
    put(CART, holding(1), SYNC);
    put(CART, holding(2), OS);
    read(() -> store.get(CART));
    assertThat(responses).isEmpty();

    writer.commitNext();

    assertThat(responses).containsExactly(holding(2));
  }

  @Test
  void rejectsReadAndSyncsWaitingWritesWhenSyncFails() {
    put(CART, holding(1), SYNC);
    put(CART, holding(2), OS);
    read(() -> store.get(CART));

    engine.failWith(new StorageFailedException("broken"));
    writer.commitNext();
    engine.recover();
    writer.commitNext();

    assertThat(responses).containsExactly(WriteFailure.FAILED);
    assertThat(engine.batches()).last().isEqualTo(new Batch(1, true));
  }

  @Test
  void rejectsReadWhileTooManyWait() {
    put(CART, holding(1), SYNC);
    for (int i = 0; i <= SETTINGS.queue().objects(); i++) read(() -> store.get(CART));
    assertThat(responses).containsExactly(WriteFailure.OVERLOADED);

    writer.commitNext();
    put(CART, holding(2), SYNC);
    read(() -> store.get(CART));
    writer.commitNext();

    assertThat(responses).hasSize(SETTINGS.queue().objects() + 2).endsWith(holding(2));
  }

  private void put(Key key, LocalRecord record, Durability durability) {
    store.put(key, store.get(key), record, durability, new Answer());
  }

  private void read(Supplier<Object> read) {
    store.reads().read(read, responses::add, responses::add);
  }

  private List<Key> keys() {
    List<Key> keys = new ArrayList<>();
    store.forEach((key, record) -> keys.add(key));
    return keys;
  }
}
