package io.gramme.storage;

import com.google.common.collect.Iterables;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EngineMarker;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * Sets outdated data of a directory aside. The request is a small file, and the next start performs
 * it before it opens the database. Nothing is deleted.
 *
 * @param root the data directory
 */
record OutdatedData(Path root) {

  private static final String DATABASE = "db";

  /** The records, the hints, the progress of transfers, and the state of trees and repairs. */
  private static final List<String> DATA =
      List.of(DATABASE, "hints", "transfers", "failed-writes", "owed-repairs", KeptData.UNJUDGED);

  /**
   * Data directories contain this reason, and {@link #setAside} compares it, so it does not change.
   */
  static final String AFTER_LEAVE = "the node has left its ring, and joins it again";

  /** What the node knows as a member of its ring. */
  private static final List<String> MEMBERSHIP =
      List.of(
          "journal",
          "snapshots",
          "journal-copy",
          "journal-files",
          "journal-partial",
          RingOfData.FILE,
          "filled-replicas",
          "access");

  void request(String reason) throws IOException {
    request().replace(reason + "\n");
  }

  /** The reason of a pending request. */
  Optional<String> requested() throws IOException {
    return request().exists() ? Optional.of(request().text().strip()) : Optional.empty();
  }

  /**
   * Moves the data away. After a crash, the next start moves the rest.
   *
   * @param startCount the start count, which names the folder
   */
  Path setAside(int startCount) throws IOException {
    Path aside = folder(startCount);
    Files.createDirectories(aside);
    if (Files.exists(aside.resolve(DATABASE))) deleteUnusedDatabase();
    boolean hasLeft = requested().equals(Optional.of(AFTER_LEAVE));
    for (String name : hasLeft ? Iterables.concat(DATA, MEMBERSHIP) : DATA) {
      if (Files.exists(root.resolve(name)))
        Files.move(root.resolve(name), aside.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }
    new DurableFolder(aside).sync();
    if (!hasLeft) keepEngine(aside);
    new DurableFolder(root).sync();
    return aside;
  }

  /** The folder of the data that was set aside after a start. */
  Path folder(int startCount) {
    return root.resolve("outdated-" + startCount);
  }

  /** The journal stays, and the engine of the records selects the library that can read it. */
  private void keepEngine(Path aside) throws IOException {
    Optional<EngineKind> kind = new EngineMarker(aside.resolve(DATABASE)).read();
    if (kind.isEmpty()) return;
    OwnerOnly.createDirectory(root.resolve(DATABASE));
    new EngineMarker(root.resolve(DATABASE)).write(kind.get());
  }

  /** Deletes what {@link #keepEngine} has written before a crash. */
  private void deleteUnusedDatabase() throws IOException {
    DurableFolder database = new DurableFolder(root.resolve(DATABASE));
    if (database.exists() && database.files("(?!" + EngineMarker.NAME + ").*").isEmpty())
      database.delete();
  }

  /** Deletes the request, after the directory has a new identity. */
  void finish() throws IOException {
    Files.deleteIfExists(request().path());
    new DurableFolder(root).sync();
  }

  private DurableFile request() {
    return new DurableFile(root.resolve("outdated"));
  }
}
