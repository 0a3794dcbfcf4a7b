package io.gramme.storage.engine;

import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The tables of a LevelDB database, native or Java.
 *
 * <p>LevelDB has no call that removes a table. Its repair puts all tables into level 0, where an
 * old entry can hide a new one. {@link #remove} therefore appends to the manifest, as a compaction
 * does.
 */
public record LevelTables(Path folder) implements Tables {

  /** The Java LevelDB records this many bytes too much for the tables of a compaction. */
  private static final int JAVA_SURPLUS_BYTES = 4;

  /** The tables in the order of their numbers; none before the first start. */
  @Override
  public List<Table> live() throws IOException {
    if (!current().exists()) return List.of();
    Path manifest = manifest();
    try {
      return LiveTables.of(manifest).tables();
    } catch (MalformedBytesException e) {
      throw new StoreDamagedException(manifest.getFileName() + ": " + e.getMessage(), e);
    }
  }

  @Override
  public Optional<String> damage(Table table) throws IOException {
    Optional<String> length = wrongLength(table);
    if (length.isPresent()) return length;
    Path file = table.fileIn(folder);
    return TableInspection.damage(file).map(what -> file.getFileName() + " has " + what);
  }

  /**
   * Like {@link #damage}, but reads only the footer and the index. The native LevelDB does not
   * verify these, and misses the keys behind a damaged index.
   */
  public Optional<String> damageOfIndex(Table table) throws IOException {
    Path file = table.fileIn(folder);
    try {
      Optional<String> length = wrongLength(table);
      if (length.isPresent()) return length;
      return TableInspection.damageOfIndex(file).map(what -> file.getFileName() + " has " + what);
    } catch (NoSuchFileException missing) {
      return Optional.of(file.getFileName() + " is missing");
    }
  }

  /**
   * The first damage that shows without reading a data block.
   *
   * @param indexes the number of tables, from the newest, whose index is read; of the others only
   *     the length counts
   */
  public Optional<String> obviousDamage(int indexes) throws IOException {
    List<Table> live = live();
    for (int i = 0; i < live.size(); i++) {
      Table table = live.get(i);
      Optional<String> damage =
          live.size() - i <= indexes ? damageOfIndex(table) : wrongLength(table);
      if (damage.isPresent()) return damage;
    }
    return Optional.empty();
  }

  /**
   * Verifies the indexes that a compaction of a key range reads: in level 0, in the range, and one
   * level below these. It would drop the entries behind a damaged one. The database can be open.
   *
   * @throws StoreDamagedException if one is damaged
   */
  void verifyIndexes(Blob from, Blob to) throws IOException {
    List<Table> live = live();
    List<Table> upper =
        live.stream().filter(table -> table.level() == 0 || table.overlaps(from, to)).toList();
    for (Table table : live) {
      if (upper.stream().noneMatch(table::isCompactedWith)) continue;
      Optional<String> damage = damageOfIndex(table);
      // A compaction deletes a table only after the manifest has stopped naming it.
      if (damage.isPresent() && live().stream().anyMatch(now -> now.number() == table.number()))
        throw StoreDamagedException.inFile(folder + ": " + damage.get());
    }
  }

  /** Whether the Java LevelDB has compacted a table. The native one cannot read such a table. */
  public boolean hasCompactionOfJava() throws IOException {
    return live().stream().anyMatch(this::hasLengthOfJava);
  }

  private boolean hasLengthOfJava(Table table) {
    return table.fileIn(folder).toFile().length() == table.bytes() - JAVA_SURPLUS_BYTES;
  }

  /** The damage, if the file of a table is missing or has another length. */
  Optional<String> wrongLength(Table table) throws IOException {
    Optional<String> damage = table.wrongLength(folder);
    Path file = table.fileIn(folder);
    boolean isOfJava =
        damage.isPresent()
            && hasLengthOfJava(table)
            && TableInspection.damageOfIndex(file).isEmpty();
    return isOfJava ? Optional.empty() : damage;
  }

  /** Also removes each table that a removed one may hide. Newer tables and the logs stay. */
  @Override
  public List<Table> remove(List<Table> damaged) throws IOException {
    List<Table> removed = new ArrayList<>(damaged);
    List<Table> kept = new ArrayList<>(live());
    kept.removeAll(damaged);
    for (int i = 0; i < removed.size(); i++) {
      for (Iterator<Table> others = kept.iterator(); others.hasNext(); ) {
        Table other = others.next();
        if (!removed.get(i).mayHide(other)) continue;
        others.remove();
        removed.add(other);
      }
    }
    LogRecords.append(manifest(), LiveTables.removal(removed));
    for (Table table : removed) Files.deleteIfExists(table.fileIn(folder));
    return removed;
  }

  private Path manifest() throws IOException {
    return folder.resolve(current().text().strip());
  }

  private DurableFile current() {
    return new DurableFile(folder.resolve("CURRENT"));
  }
}
