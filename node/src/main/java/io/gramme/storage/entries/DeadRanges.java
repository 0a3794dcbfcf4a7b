package io.gramme.storage.entries;

import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link DeadRange} of each section of a database. The counts are entries of the database, and
 * change in the batch of the deletes, so they survive a crash. Thread-safe.
 *
 * <p>A LevelDB iterator has no upper bound: it skips deleted entries until it finds a live one. Two
 * <i>stops</i> therefore precede each section with dead entries, and end the scans of earlier
 * sections. There are two because the iterator reads one entry ahead.
 */
public final class DeadRanges {

  private static final Logger LOG = LoggerFactory.getLogger(DeadRanges.class);

  /** The growth after which a count is stored again. A restart loses less than this. */
  private static final long STORE_EVERY_BYTES = 16 << 10;

  /** The size of a small entry without its key, and of the engine's entry for its deletion. */
  private static final int ENTRY_BYTES = 32;

  private static final byte[] FIRST = {-1, (byte) EntryKind.DEAD.letter()};
  private static final byte[] END = {-1, (byte) (EntryKind.DEAD.letter() + 1)};

  private final Engine engine;
  private final SortedMap<Blob, DeadRange> ranges = new TreeMap<>();
  private final Map<Blob, Long> storedBytes = new HashMap<>();
  private final Set<Blob> unstored = new HashSet<>();
  private boolean isLoaded;
  private volatile long bytes;

  public DeadRanges(Engine engine) {
    this.engine = engine;
  }

  /**
   * The changes of a write that frees space.
   *
   * @param freedBytes the size of the value that the first change deletes or replaces
   */
  public record Shrinking(List<EntryChange> changes, long freedBytes) {}

  /**
   * Writes a batch together with the counts that it changes. {@link #bySection} waits meanwhile, so
   * a compaction finds all deletes that it has counted. Throws like {@link Engine#write}.
   *
   * @param shrinking the writes of the batch that free space
   */
  public synchronized void write(List<EntryChange> batch, List<Shrinking> shrinking, boolean sync) {
    load();
    shrinking.forEach(this::count);
    List<EntryChange> changes = new ArrayList<>(batch);
    for (Blob section : unstored) changes.addAll(entries(section));
    engine.write(changes, sync);
    for (Blob section : unstored)
      storedBytes.compute(section, (any, old) -> ranges.containsKey(any) ? bytesOf(any) : null);
    unstored.clear();
  }

  /** The ranges by section. */
  public synchronized SortedMap<Blob, DeadRange> bySection() {
    load();
    return new TreeMap<>(ranges);
  }

  /** Subtracts compacted ranges. The next {@link #write} stores the result. */
  public synchronized void subtract(Map<Blob, DeadRange> compacted) {
    compacted.forEach((section, gone) -> {
      DeadRange now = ranges.remove(section);
      if (now.bytes() > gone.bytes())
        ranges.put(section, new DeadRange(now.keys(), now.bytes() - gone.bytes()));
      bytes -= gone.bytes();
      unstored.add(section);
    });
  }

  /** The size of all ranges. The call never waits. */
  public long bytes() {
    return bytes;
  }

  private void count(Shrinking write) {
    long valueBytes = write.freedBytes();
    for (EntryChange change : write.changes()) {
      long entryBytes =
          change instanceof EntryChange.Delete ? 2L * change.key().length + ENTRY_BYTES : 0;
      if (valueBytes + entryBytes > 0) {
        Blob section = Blob.wrap(Arrays.copyOf(change.key(), DeadRange.SECTION_BYTES));
        add(section, new DeadRange(KeyRange.around(change.key()), valueBytes + entryBytes));
        if (bytesOf(section) - storedBytes.getOrDefault(section, 0L) >= STORE_EVERY_BYTES)
          unstored.add(section);
      }
      valueBytes = 0;
    }
  }

  private void add(Blob section, DeadRange range) {
    ranges.merge(section, range, DeadRange::plus);
    bytes += range.bytes();
  }

  private long bytesOf(Blob section) {
    return ranges.get(section).bytes();
  }

  private List<EntryChange> entries(Blob section) {
    byte[] key = ByteWriter.growing(8).writeRaw(FIRST).writeRaw(section.bytes()).toByteArray();
    if (!ranges.containsKey(section)) return List.of(new EntryChange.Delete(key));
    EntryChange count = new ChecksummedValue(160, ranges.get(section)::writeTo).under(key);
    boolean needsStops =
        section.bytes()[0] == 0 || ByteBuffer.wrap(section.bytes()).getInt() == EntryKind.NODE;
    if (storedBytes.containsKey(section) || !needsStops) return List.of(count);
    byte[] stop = section.bytes().clone();
    stop[stop.length - 1]--;
    return List.of(
        count,
        ChecksummedValue.NOTHING.under(stop),
        ChecksummedValue.NOTHING.under(Arrays.copyOf(stop, stop.length + 1)));
  }

  /** Without the counts, space returns later. That is no reason to fail a write. */
  private void load() {
    if (isLoaded) return;
    isLoaded = true;
    try {
      engine.scan(
          FIRST,
          END,
          (key, value) -> {
            Blob section = Blob.wrap(Arrays.copyOfRange(key, FIRST.length, key.length));
            add(section, DeadRange.readFrom(ChecksummedValue.read(key, value)));
            storedBytes.put(section, bytesOf(section));
            return true;
          });
    } catch (StoreDamagedException | StorageFailedException | MalformedBytesException e) {
      LOG.warn(
          "Cannot read the sizes of earlier deletes. Their space returns with later writes: {}",
          e.getMessage());
    }
  }
}
