package io.gramme.storage;

import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A number that grows while this data directory takes writes, and the highest numbers of its peers'
 * directories. A mark is on disk before any peer can read it, so only a snapshot starts with a
 * lower one than a peer stores. The upper half of a mark is the start count. Thread-safe; reads do
 * not wait.
 */
public final class SyncMarks {

  private static final Pattern LINE = Pattern.compile("(\\p{XDigit}{16})=(\\p{XDigit}{16})\n");

  private final DurableFile file;
  private final String directoryId;
  private final long firstOfStart;
  private final long atStart;
  private volatile Map<String, Long> byDirectory;

  /** Reads the file. A missing or malformed mark is 0, which counts as older than any other. */
  SyncMarks(Path root, String directoryId, int startCount) throws IOException {
    this.file = new DurableFile(root.resolve("sync-marks"));
    this.directoryId = directoryId;
    this.firstOfStart = (long) startCount << Integer.SIZE;
    Map<String, Long> stored = new HashMap<>();
    LINE.matcher(file.exists() ? Files.readString(file.path(), StandardCharsets.ISO_8859_1) : "")
        .results()
        .forEach(line -> stored.put(line.group(1), Long.parseUnsignedLong(line.group(2), 16)));
    this.byDirectory = stored;
    this.atStart = own();
  }

  /** The mark of this directory; 0 if it has none. */
  public long own() {
    return of(directoryId);
  }

  /** The highest stored mark of a directory; 0 if there is none. */
  public long of(String directory) {
    return byDirectory.getOrDefault(directory, 0L);
  }

  /** Whether an earlier start of this directory has reached a mark that this start did not find. */
  boolean lacks(long known) {
    return atStart < known && known < firstOfStart;
  }

  /** Raises the mark of this directory, above those of all earlier starts. */
  synchronized void raise() throws IOException {
    store(true, Map.of(), byDirectory.keySet());
  }

  /**
   * Stores changed marks, synced.
   *
   * @param hasWritten whether to raise the mark of this directory
   * @param probed the marks in the last answers of peers, by directory
   * @param current the directories of the ring; the marks of all others are deleted
   */
  public synchronized void store(boolean hasWritten, Map<String, Long> probed, Set<String> current)
      throws IOException {
    Map<String, Long> next = new HashMap<>();
    for (String each : current) next.put(each, Math.max(of(each), probed.getOrDefault(each, 0L)));
    next.put(directoryId, hasWritten ? Math.max(own() + 1, firstOfStart) : own());
    next.values().removeIf(mark -> mark <= 0);
    if (next.equals(byDirectory)) return;
    StringBuilder text = new StringBuilder();
    next.forEach((directory, mark) -> text.append("%s=%016x\n".formatted(directory, mark)));
    file.replace(text.toString());
    byDirectory = next;
  }
}
