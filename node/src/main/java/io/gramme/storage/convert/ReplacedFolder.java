package io.gramme.storage.convert;

import io.gramme.storage.OldDatabase;
import io.gramme.storage.engine.DamagedFolder;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * The folder of a database, and the folders beside it through which a conversion replaces it.
 *
 * <pre>
 * db.converting/new ──1──► db.carried ──3──► db ──2──► db.before-conversion
 * </pre>
 *
 * <p>Every start calls {@link DamagedFolder#finish}, also in the released versions. Before move 2
 * it deletes the successor, and after move 2 it makes move 3. So no start finds an empty database,
 * and no successor outlasts a start that may write.
 *
 * @param folder the folder of the database
 */
record ReplacedFolder(Path folder) {

  /** One rename. */
  record Move(Path from, Path to) {

    void make() throws IOException {
      Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
      new DurableFolder(to.toAbsolutePath().getParent()).sync();
    }
  }

  /** The folder for unfinished work. No start and no later conversion uses its content. */
  Path work() {
    return sibling(".converting");
  }

  /** The copy of the old database that a conversion reads. */
  Path source() {
    return work().resolve("source");
  }

  /** The new database until it is complete. */
  Path target() {
    return work().resolve("new");
  }

  /** The old database after its replacement. */
  Path old() {
    return new OldDatabase(folder).path();
  }

  /** The moves that replace the folder by the complete, synced {@link #target}. */
  List<Move> moves() {
    Path successor = new DamagedFolder(folder).successor();
    return List.of(
        new Move(target(), successor), new Move(folder, old()), new Move(successor, folder));
  }

  /** Completes or undoes an interrupted replacement, as a start does. */
  void recover() throws IOException {
    new DamagedFolder(folder).finish();
    deleteWork();
  }

  void deleteWork() throws IOException {
    new DurableFolder(work()).delete();
  }

  /** Renames the old database first, so that an interruption leaves no part of it by its name. */
  void deleteOld() throws IOException {
    if (!Files.exists(old())) return;
    Files.createDirectories(work());
    new Move(old(), work().resolve("old")).make();
    new DurableFolder(work().resolve("old")).delete();
  }

  private Path sibling(String suffix) {
    return folder.resolveSibling(folder.getFileName() + suffix);
  }
}
