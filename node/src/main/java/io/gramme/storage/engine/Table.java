package io.gramme.storage.engine;

import io.gramme.core.model.Blob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A table as the manifest of its database describes it.
 *
 * @param number the number in the name of its file
 * @param level from 0; of two entries for one key, the one in the lower level is newer
 * @param bytes the length of the file
 * @param first its first key
 * @param last its last key
 */
public record Table(long number, int level, long bytes, Blob first, Blob last) {

  /** The number in the name of a table file. */
  public static long numberOf(Path file) {
    String name = file.getFileName().toString();
    return Long.parseLong(name.substring(0, name.indexOf('.')));
  }

  /** The file of this table in a folder. It may be missing. */
  public Path fileIn(Path folder) {
    String digits = Long.toString(number);
    String name = "0".repeat(Math.max(0, 6 - digits.length())) + digits;
    Path usual = folder.resolve(name + ".sst");
    Path other = folder.resolve(name + ".ldb");
    return Files.exists(usual) || !Files.exists(other) ? usual : other;
  }

  /** The damage, as text for operators, if the file is missing or has another length. */
  Optional<String> wrongLength(Path folder) throws IOException {
    Path file = fileIn(folder);
    try {
      long actual = Files.size(file);
      return actual == bytes
          ? Optional.empty()
          : Optional.of(file.getFileName() + " has " + actual + " bytes instead of " + bytes);
    } catch (NoSuchFileException missing) {
      return Optional.of(file.getFileName() + " is missing");
    }
  }

  boolean overlaps(Table other) {
    return overlaps(other.first, other.last);
  }

  boolean overlaps(Blob from, Blob to) {
    return first.compareTo(to) <= 0 && from.compareTo(last) <= 0;
  }

  /** Whether a compaction of a table reads this one. */
  boolean isCompactedWith(Table upper) {
    return number == upper.number || level == upper.level + 1 && overlaps(upper);
  }

  /** The part of this table inside the key range of an overlapping one. */
  Table within(Table other) {
    Blob from = first.compareTo(other.first) > 0 ? first : other.first;
    Blob to = last.compareTo(other.last) < 0 ? last : other.last;
    return new Table(number, level, bytes, from, to);
  }

  /**
   * Whether this table may replace or delete entries of another one. Neighbors in a level can share
   * a key at their border. In level 0, the higher number is newer.
   */
  boolean mayHide(Table other) {
    boolean mayBeNewer =
        level == other.level ? level > 0 || number > other.number : level < other.level;
    return mayBeNewer && number != other.number && overlaps(other);
  }
}
