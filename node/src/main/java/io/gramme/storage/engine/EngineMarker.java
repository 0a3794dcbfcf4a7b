package io.gramme.storage.engine;

import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file that names the engine of a database.
 *
 * @param folder the folder of the database
 */
public record EngineMarker(Path folder) {

  public static final String NAME = "engine";

  /**
   * The engine that created the folder; empty without the file.
   *
   * @throws DirectoryRefusedException if this version lacks the engine
   */
  public Optional<EngineKind> read() throws IOException {
    if (!file().exists()) return Optional.empty();
    String name = file().text().strip();
    for (EngineKind kind : EngineKind.values()) {
      if (kind.name().equals(name)) return Optional.of(kind);
    }
    throw new DirectoryRefusedException(
        folder
            + " was created by the engine '"
            + name
            + "', which this version does not support. Use the version that created it, or an empty"
            + " data directory, which the peers of the node fill.");
  }

  public void write(EngineKind kind) throws IOException {
    file().replace(kind.name() + "\n");
  }

  private DurableFile file() {
    return new DurableFile(folder.resolve(NAME));
  }
}
