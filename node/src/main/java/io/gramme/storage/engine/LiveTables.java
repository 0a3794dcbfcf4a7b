package io.gramme.storage.engine;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The files that belong to a database according to its LevelDB manifest (VersionEdit in
 * version_edit.cc).
 *
 * <p>A table outside the manifest was incomplete when the process died. No data depends on it, and
 * the engine deletes it.
 */
public final class LiveTables {

  private static final int COMPARATOR = 1;
  private static final int LOG_NUMBER = 2;
  private static final int NEXT_FILE = 3;
  private static final int LAST_SEQUENCE = 4;
  private static final int COMPACT_POINTER = 5;
  private static final int DELETED_FILE = 6;
  private static final int NEW_FILE = 7;
  private static final int PREVIOUS_LOG_NUMBER = 9;

  /** The number and the kind of a write follow its key. */
  private static final int KEY_SUFFIX_BYTES = 8;

  private final SortedMap<Long, Table> tables = new TreeMap<>();
  private long log;

  private LiveTables() {}

  /**
   * Reads a manifest that {@link LogInspection} has found complete.
   *
   * @throws MalformedBytesException if the file is not a manifest
   */
  public static LiveTables of(Path manifest) throws IOException {
    LiveTables tables = new LiveTables();
    LogRecords.forEach(manifest, tables::apply);
    return tables;
  }

  /**
   * The number of the oldest log with writes that are in no table, by a manifest of either engine;
   * 0 if it names none. Only the comparator precedes that number in a record. The engines differ in
   * the later fields.
   *
   * @throws MalformedBytesException if the file is not a manifest
   */
  static long oldestLog(Path manifest) throws IOException {
    AtomicLong oldest = new AtomicLong();
    LogRecords.forEach(manifest, edit -> logOf(ByteReader.of(edit)).ifPresent(oldest::set));
    return oldest.get();
  }

  private static OptionalLong logOf(ByteReader edit) {
    while (!edit.isAtEnd()) {
      long tag = edit.readVarLong();
      if (tag == LOG_NUMBER) return OptionalLong.of(edit.readVarLong());
      if (tag != COMPARATOR) break;
      edit.readBlob();
    }
    return OptionalLong.empty();
  }

  /** The numbers of the tables, as a modifiable set. */
  public Set<Long> numbers() {
    return new TreeSet<>(tables.keySet());
  }

  /** The tables in the order of their numbers. */
  List<Table> tables() {
    return List.copyOf(tables.values());
  }

  /** The record of a manifest that removes tables. */
  static byte[] removal(List<Table> removed) {
    ByteWriter edit = ByteWriter.growing(64);
    for (Table table : removed)
      edit.writeVarLong(DELETED_FILE).writeVarLong(table.level()).writeVarLong(table.number());
    return edit.toByteArray();
  }

  /**
   * The number of the oldest log with writes that are in no table; 0 if the manifest names none.
   */
  long log() {
    return log;
  }

  private void apply(byte[] edit) {
    ByteReader in = ByteReader.of(edit);
    while (!in.isAtEnd()) readField(in);
  }

  private void readField(ByteReader in) {
    int tag = (int) in.readVarLong();
    switch (tag) {
      case COMPARATOR -> in.readBlob();
      case LOG_NUMBER -> log = in.readVarLong();
      case NEXT_FILE, LAST_SEQUENCE, PREVIOUS_LOG_NUMBER -> in.readVarLong();
      case COMPACT_POINTER -> {
        in.readVarLong();
        in.readBlob();
      }
      case DELETED_FILE -> {
        in.readVarLong();
        tables.remove(in.readVarLong());
      }
      case NEW_FILE -> {
        int level = (int) in.readVarLong();
        long number = in.readVarLong();
        tables.put(number, new Table(number, level, in.readVarLong(), readKey(in), readKey(in)));
      }
      default -> throw new MalformedBytesException("a manifest with a field of the kind " + tag);
    }
  }

  private static Blob readKey(ByteReader in) {
    byte[] key = in.readBlob().bytes();
    return Blob.wrap(Arrays.copyOf(key, Math.max(0, key.length - KEY_SUFFIX_BYTES)));
  }
}
