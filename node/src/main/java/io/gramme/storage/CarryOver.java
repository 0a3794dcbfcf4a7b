package io.gramme.storage;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EngineMarker;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.CarriedVersions;
import io.gramme.storage.records.HintStore.Hint;
import io.gramme.storage.records.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the {@link CarriedVersions} from {@link OutdatedData} into the emptied directory, before
 * the node uses it. The request is a file that stays until the copies are synced, so the start
 * after a crash repeats the work.
 *
 * @param directory that of the records
 */
public record CarryOver(DataDirectory directory) {

  private static final Logger LOG = LoggerFactory.getLogger(CarryOver.class);

  /**
   * Call it before {@link DataDirectory#requestSetAside}.
   *
   * @throws StorageFailedException if the request cannot be written
   */
  public void request(CarriedVersions carried) {
    if (carried.isEmpty()) return;
    StringBuilder text = new StringBuilder(directory.startCount() + " " + carried.sinceMillis());
    carried.partitions().stream().sorted().forEach(it -> text.append(' ').append(it));
    try {
      file().replace(text + "\n");
    } catch (IOException e) {
      throw new StorageFailedException("writing " + file().path() + ": " + e.getMessage(), e);
    }
  }

  /**
   * Performs a pending request.
   *
   * @throws StorageFailedException if the disk fails or is full; the request then stays
   */
  public void perform(DataDirectory hints, StorageSettings settings) {
    if (!file().exists()) return;
    try {
      List<String> fields = List.of(file().text().strip().split(" "));
      if (fields.size() < 2) throw new NumberFormatException("the request is incomplete");
      Path aside = new OutdatedData(directory.root()).folder(Integer.parseInt(fields.get(0)));
      var carried =
          new CarriedVersions(
              Long.parseLong(fields.get(1)),
              fields.stream().skip(2).map(Integer::valueOf).collect(Collectors.toSet()));
      LOG.info("Copying from {} what no current member has", aside);
      for (String database : List.of("db", "hints/db"))
        copy(aside.resolve(database), settings, carried, new Copies(directory, hints));
      for (DataDirectory each : List.of(directory, hints)) await(each.writer()::syncAll);
      Files.delete(file().path());
      new DurableFolder(directory.root()).sync();
    } catch (IOException | NumberFormatException e) {
      throw new StorageFailedException("performing " + file().path() + ": " + e.getMessage(), e);
    }
  }

  /**
   * A crash between the two requests has set nothing aside. Damage must not prevent every start.
   */
  private static void copy(
      Path database, StorageSettings settings, CarriedVersions carried, Copies copies)
      throws IOException {
    Optional<EngineKind> kind = new EngineMarker(database).read().filter(EngineKind::isLasting);
    if (kind.isEmpty()) return;
    try (Engine outdated = kind.get().open(database, settings)) {
      long damaged = carried.forEach(outdated, copies);
      if (damaged > 0) LOG.error("Skipped {} damaged entries of {}", damaged, database);
    } catch (StoreDamagedException e) {
      LOG.error("Skipped the rest of {}, which is damaged: {}", database, e.getMessage());
    }
  }

  private DurableFile file() {
    return new DurableFile(directory.root().resolve("carry-over"));
  }

  /** Writes one copy at a time, so that the queue of the writer rejects none. */
  private record Copies(DataDirectory records, DataDirectory hints)
      implements CarriedVersions.Visitor {

    @Override
    public void record(int partition, Key key, LocalRecord record) {
      Store store = records.store(partition);
      await(it -> store.put(key, store.get(key), record, Durability.OS, it));
    }

    @Override
    public void hint(NodeId target, int partition, Key key, Hint hint) {
      await(it -> hints.hints().put(target, partition, key, hint, Durability.OS, it));
    }
  }

  private static void await(Consumer<WriteListener> write) {
    CompletableFuture<Optional<WriteFailure>> result = new CompletableFuture<>();
    write.accept(
        new WriteListener() {
          @Override
          public void stored() {
            result.complete(Optional.empty());
          }

          @Override
          public void failed(WriteFailure reason) {
            result.complete(Optional.of(reason));
          }
        });
    Optional<WriteFailure> failure = result.join();
    if (failure.isPresent())
      throw new StorageFailedException(
          "cannot copy the latest writes from the outdated data ("
              + failure.get()
              + "). Free disk space, and start the node again");
  }
}
