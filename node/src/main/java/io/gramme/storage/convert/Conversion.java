package io.gramme.storage.convert;

import io.gramme.storage.DirectoryLock;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Converts the data directory of a stopped node from LevelDB to RocksDB.
 *
 * <p>It copies and compares all databases first, and then replaces them one after another. Each
 * folder names its engine, so a node also starts between two replacements. The entries stay the
 * same, and with them the identity: incarnation, clean flag and start count.
 *
 * @param root the data directory
 * @param settings the settings of its node
 * @param freeBytes the free space of its disk
 */
public record Conversion(Path root, StorageSettings settings, LongSupplier freeBytes) {

  /** The work on one database. */
  public enum Phase {
    CHECKING,
    COPYING,
    COMPARING,
    REPLACING
  }

  /**
   * The progress of a phase.
   *
   * @param done bytes, or moves while replacing
   * @param total the estimated final value of {@code done}
   */
  public record Progress(Part part, Phase phase, long done, long total) {}

  /**
   * A converted database.
   *
   * @param bytes the length of all keys and values
   * @param old the folder of its old files
   */
  public record Converted(Part part, long entries, long bytes, Path old) {}

  private static final long MEGABYTE = 1_000_000;

  public static Conversion of(Path root, StorageSettings settings) {
    return new Conversion(root, settings, root.toFile()::getUsableSpace);
  }

  /**
   * Converts all databases that need it. After an exception or a kill at any moment, the node can
   * start, and the conversion can run again.
   *
   * @return the converted databases; none if the directory has RocksDB already
   * @throws DirectoryRefusedException if the node runs, a database is damaged, the disk lacks
   *     space, or the node could not start with RocksDB
   * @throws StorageFailedException if the disk fails
   */
  public List<Converted> run(Consumer<Progress> listener) {
    if (!Files.exists(root.resolve("identity")))
      throw new DirectoryRefusedException(
          Files.isDirectory(root) && !Files.isReadable(root)
              ? "This user cannot read " + root + ". Run the command as the user of the node."
              : root + " is no data directory of a node. Name one with --data or --conf.");
    try {
      DirectoryLock lock = DirectoryLock.take(root);
      try {
        return runLocked(listener);
      } finally {
        lock.close();
      }
    } catch (IOException e) {
      throw new StorageFailedException("converting " + root + ": " + e, e);
    }
  }

  private List<Converted> runLocked(Consumer<Progress> listener) throws IOException {
    for (Part part : Part.values()) new ReplacedFolder(part.folderIn(root)).recover();
    SourceDirectory source = new SourceDirectory(root);
    List<DatabaseCopy> copies = source.copies(settings.engine());
    requireRoom(copies);
    try {
      List<Converted> converted = new ArrayList<>();
      for (DatabaseCopy copy : copies) converted.add(copy(source, copy, listener));
      for (DatabaseCopy copy : copies) replace(source, copy, listener);
      return converted;
    } finally {
      for (DatabaseCopy copy : copies) copy.folders().deleteWork();
    }
  }

  /** The node must accept writes beside the old and the new files. */
  private void requireRoom(List<DatabaseCopy> copies) throws IOException {
    long needed = settings.safeguards().minFreeBytes();
    for (DatabaseCopy copy : copies) needed += copy.neededBytes(settings);
    long free = freeBytes.getAsLong();
    if (copies.isEmpty() || free >= needed) return;
    throw new DirectoryRefusedException(
        "The disk of "
            + root
            + " has "
            + free / MEGABYTE
            + " MB free, and the conversion needs "
            + (needed / MEGABYTE + 1)
            + " MB, gramme.storage.min-free-bytes included. Free disk space, or start the node with"
            + " an empty data directory, which its peers fill.");
  }

  private Converted copy(SourceDirectory source, DatabaseCopy copy, Consumer<Progress> listener)
      throws IOException {
    try {
      Entries.Count count = copy.run(settings, listener.andThen(progress -> requireReserve()));
      return new Converted(copy.part(), count.entries(), count.bytes(), copy.folders().old());
    } catch (StoreDamagedException e) {
      throw source.onDamage(copy.part(), e);
    }
  }

  /** Another program can fill the disk meanwhile. */
  private void requireReserve() {
    if (freeBytes.getAsLong() >= settings.safeguards().minFreeBytes()) return;
    throw new DirectoryRefusedException(
        "The free space of "
            + root
            + " fell below gramme.storage.min-free-bytes. Nothing is converted. Free disk space,"
            + " and repeat the command.");
  }

  private static void replace(
      SourceDirectory source, DatabaseCopy copy, Consumer<Progress> listener) throws IOException {
    copy.folders().deleteOld();
    List<ReplacedFolder.Move> moves = copy.folders().moves();
    listener.accept(new Progress(copy.part(), Phase.REPLACING, 0, moves.size()));
    for (int i = 0; i < moves.size(); i++) {
      moves.get(i).make();
      listener.accept(new Progress(copy.part(), Phase.REPLACING, i + 1, moves.size()));
    }
    source.skipSweep(copy.part());
  }
}
