package io.gramme.simulation;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.storage.Harmless;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.SpaceGuard;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.MemoryEngine;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.records.IndexSeries;
import io.gramme.storage.records.StartValidity;
import io.gramme.storage.records.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The real stores from which simulated replicas respond to queries. Before a search, a store
 * receives the records of its simulated disk, so the product derives and reads the entries. All
 * stores of a history share one engine in memory, each as a partition of its own.
 */
public final class IndexedStores implements AutoCloseable {

  private final GroupCommit writer =
      new GroupCommit(
          new MemoryEngine(),
          StorageSettings.DEFAULTS,
          new SpaceGuard(() -> Long.MAX_VALUE, 0, () -> 0),
          cause -> {});

  private final StartValidity validity = withoutFailure();
  private int partitions;

  /** A new empty store. */
  public IndexedStore create() {
    return new IndexedStore(partitions++);
  }

  @Override
  public void close() {
    writer.close();
  }

  private static StartValidity withoutFailure() {
    try {
      return StartValidity.read(new DurableFile(Path.of("there-is-no-such-file")), 1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The store of one replica of one partition. */
  public final class IndexedStore {
    private final int partition;
    private final Map<Key, LocalRecord> records = new HashMap<>();
    private int start = 1;
    private Store store;

    private IndexedStore(int partition) {
      this.partition = partition;
      open(IndexSeries.ofEmpty(start));
    }

    public Store store() {
      return store;
    }

    /** Stores the current record of a key. */
    public void update(Key key, LocalRecord record) {
      replace(key, records.getOrDefault(key, LocalRecord.NONE), record);
    }

    /** Like {@link #update}, but the entries of the former record stay. */
    void updateKeepingEntries(Key key, LocalRecord record) {
      replace(key, LocalRecord.NONE, record);
    }

    private void replace(Key key, LocalRecord before, LocalRecord after) {
      if (before == after) return;
      records.put(key, after);
      store.put(key, before, after, Durability.OS, Hints.NoListener.INSTANCE);
    }

    /**
     * Restarts after a version without indexes, which has written all records.
     *
     * @param isNoticed whether a new series begins, as it must
     */
    void upgrade(boolean isNoticed) {
      List<EntryChange> entries = new ArrayList<>();
      writer.scan(
          EntryKind.TERM.firstOf(partition),
          EntryKind.TERM.endOf(partition),
          (key, value) -> entries.add(new EntryChange.Delete(key)));
      if (!entries.isEmpty()) writer.submit(entries, Durability.OS, Hints.NoListener.INSTANCE);
      start += 2;
      open(isNoticed ? IndexSeries.beginningAt(start) : IndexSeries.ofEmpty(start));
    }

    private void open(IndexSeries series) {
      store = new Store(partition, writer, new Harmless(), validity, series, Harmless.logs(writer));
    }
  }
}
