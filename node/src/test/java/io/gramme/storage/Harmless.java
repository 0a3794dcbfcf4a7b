package io.gramme.storage;

import io.gramme.core.model.LogPosition;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.records.ChangeLogs;
import io.gramme.storage.records.DamageReporter;
import io.gramme.storage.records.IndexSeries;
import io.gramme.storage.records.NodeTerms;
import io.gramme.storage.records.StartValidity;
import io.gramme.storage.records.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;

/** Creates stores whose disk has never failed or been damaged. */
public record Harmless() implements DamageReporter {

  public static Store store(GroupCommit writer) {

    try {
      StartValidity none = StartValidity.read(new DurableFile(Path.of("there-is-no-such-file")), 1);
      AtomicReference<Store> store = new AtomicReference<>();
      var terms = new NodeTerms(writer, new Harmless(), IndexSeries.ofEmpty(1), any -> store.get());
      store.set(new Store(1, writer, new Harmless(), none, terms, logs(writer)));
      return store.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Change logs that follow no bucket. */
  public static ChangeLogs logs(GroupCommit writer) {
    return new ChangeLogs(
        writer, new Harmless(), MemoryPermit.create(() -> 1), 0, LogPosition.BEGINNING, () -> 1);
  }

  @Override
  public void reportDamage(StoreDamagedException damage) {
    throw new AssertionError(damage);
  }

  @Override
  public void reportIncompleteLog() {
    throw new AssertionError("a change log is incomplete");
  }

  @Override
  public void reportRemoval(StoreDamagedException damage) {
    throw new AssertionError(damage);
  }
}
