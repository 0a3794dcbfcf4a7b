package io.gramme.storage.records;

import io.gramme.storage.engine.DamagedFolder;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.Table;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The folder that replaces a damaged database, with its undamaged part. Tables and logs are linked,
 * so it needs almost no space. The damaged folder stays unchanged until {@link #replace}, and a
 * start discards an unfinished successor.
 */
public final class Successor {

  /** The files to which an engine never writes after its start. */
  private static final String LINKED = FolderInspection.TABLES + "|" + FolderInspection.LOGS;

  private final DamagedFolder damaged;
  private final Path path;

  private Successor(Path folder) {
    this.damaged = new DamagedFolder(folder);
    this.path = damaged.successor();
  }

  /** Creates a successor with all files of a database. */
  public static Successor of(Path folder) throws IOException {
    Successor successor = new Successor(folder);
    Files.createDirectory(successor.path);
    DatabaseSnapshot.copyAll(
        folder, "engine|CURRENT|" + FolderInspection.MANIFESTS, successor.path);
    DatabaseSnapshot.linkAll(folder, LINKED, successor.path);
    return successor;
  }

  public Path path() {
    return path;
  }

  /** Ends the writes at the damage in a log: the rest of that log and all later logs go. */
  public void endAt(FolderInspection.Damage damage) throws IOException {
    Path damagedLog = path.resolve(damage.log().getFileName());
    List<Path> logs = new DurableFolder(path).files(FolderInspection.LOGS);
    if (!logs.contains(damagedLog)) return;
    for (Path later : logs.subList(logs.indexOf(damagedLog) + 1, logs.size())) Files.delete(later);
    shorten(damagedLog, damage.wholeBytes());
  }

  /** Cuts off what follows the end of a table, if its file is too long. */
  public void trim(Table table) throws IOException {
    Path file = table.fileIn(path);
    if (Files.exists(file) && Files.size(file) > table.bytes()) shorten(file, table.bytes());
  }

  /** Replaces the link by a copy, so that the damaged file keeps its bytes. */
  private void shorten(Path file, long bytes) throws IOException {
    Files.delete(file);
    Files.copy(damaged.folder().resolve(file.getFileName()), file);
    try (FileChannel copy = FileChannel.open(file, StandardOpenOption.WRITE)) {
      copy.truncate(bytes);
    }
  }

  /**
   * Takes the place of the damaged folder. That folder then gives up its links to the tables that
   * the database still has in full. They would occupy the disk after each compaction.
   *
   * @param aside the new name of the damaged folder
   * @param lost the tables of which the successor lacks any entry
   */
  public void replace(Path aside, List<Table> lost) throws IOException {
    new DurableFolder(path).syncAll();
    damaged.setAside(aside);
    Set<Long> numbers = lost.stream().map(Table::number).collect(Collectors.toSet());
    for (Path table : new DurableFolder(aside).files(FolderInspection.TABLES)) {
      Path kept = damaged.folder().resolve(table.getFileName());
      boolean isShared = Files.exists(kept) && Files.isSameFile(table, kept);
      if (isShared && !numbers.contains(Table.numberOf(table))) Files.delete(table);
    }
  }
}
