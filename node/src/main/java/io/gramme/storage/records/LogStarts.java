package io.gramme.storage.records;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.model.LogPosition;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest starts in which a database has used its change logs. An older copy of a directory has
 * the ids of the original, and can even repeat the number of a start. Only this entry shows that a
 * position is from the original.
 *
 * @param firsts the position before the first entry of each start, oldest first
 */
record LogStarts(List<LogPosition> firsts) {

  static final LogStarts NONE = new LogStarts(List.of());
  static final int MAX_STARTS = 64;

  /** More than a start uses: at 100,000 writes per second they last 22 years. */
  private static final long COUNTERS_PER_START = 1L << 46;

  LogStarts {
    firsts = List.copyOf(firsts);
  }

  LogStarts with(LogPosition first) {
    List<LogPosition> all = new ArrayList<>(firsts);
    if (!all.contains(first)) all.add(first);
    return new LogStarts(all.subList(Math.max(0, all.size() - MAX_STARTS), all.size()));
  }

  /** Whether a position is from one of these starts, or from one that is too old for the list. */
  boolean contains(LogPosition position) {
    for (LogPosition first : firsts) {
      long used = position.counter() - first.counter();
      if (first.start() == position.start() && used >= 0 && used < COUNTERS_PER_START) return true;
    }
    return position.equals(LogPosition.BEGINNING)
        || firsts.size() == MAX_STARTS && position.start() < firsts.get(0).start();
  }

  static byte[] key() {
    return EntryKind.LOG_STARTS.firstOf(EntryKind.NODE);
  }

  EntryChange toChange() {
    return new ChecksummedValue(
            64, out -> out.writeList(firsts, first -> LogKeys.writePosition(out, first)))
        .under(key());
  }

  /** Reads what {@link #toChange} wrote. Throws like {@link LogKeys#decoded}. */
  static LogStarts of(byte[] value) {
    ByteReader in = ChecksummedValue.read(key(), value);
    return LogKeys.decoded(() -> new LogStarts(in.readList(LogKeys::readPosition)));
  }
}
