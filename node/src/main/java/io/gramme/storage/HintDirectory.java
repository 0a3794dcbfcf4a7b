package io.gramme.storage;

import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.StorageSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The directory of a node's hints, which have a database of their own. A new one gets the engine of
 * the records, so that the node needs no second engine.
 *
 * @param root the path of the directory
 * @param records the open directory of the node's records
 */
public record HintDirectory(Path root, DataDirectory records) {

  /** Opens or creates the directory; see {@link DataDirectory#open}. */
  public DataDirectory open(StorageSettings settings, LongSupplier randomness) {
    EngineChoice engine =
        Files.exists(root.resolve("db").resolve("engine"))
            ? settings.engine()
            : EngineChoice.valueOf(records.engineKind().name());
    return DataDirectory.open(
        root, Optional.of(records.nodeId()), 1, settings.withEngine(engine), randomness);
  }
}
