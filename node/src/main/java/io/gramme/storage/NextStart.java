package io.gramme.storage;

import io.gramme.core.model.NodeId;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The checks that {@link DataDirectory#open} makes before it reads the database, without a change
 * of any file. Its methods throw the {@link DirectoryRefusedException} that a start would throw.
 *
 * @param root the data directory
 */
public record NextStart(Path root) {

  /** The id that the node would have; empty if the start would create one. */
  public Optional<NodeId> id(Optional<NodeId> configured) throws IOException {
    new DirectoryRoot(root).requireNoBrokenLink();
    Optional<NodeId> recorded = recordedIn(root);
    recordedIn(root.resolve("hints"));
    if (configured.isPresent() && recorded.isPresent() && !configured.equals(recorded))
      Naming.requireUnused(root, recorded.get(), configured.get());
    return configured.or(() -> recorded);
  }

  /** Requires that no process uses the directory. */
  public void requireFree() throws IOException {
    DirectoryLock.requireFree(root);
  }

  private static Optional<NodeId> recordedIn(Path folder) throws IOException {
    return DirectoryState.recorded(
            new DurableFile(folder.resolve("identity")), folder.resolve("db"))
        .map(DirectoryIdentity::node);
  }
}
