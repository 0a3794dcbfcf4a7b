package io.gramme.replica.hints;

import io.gramme.core.model.Key;
import io.gramme.storage.records.HintStore.Hint;
import io.gramme.storage.records.HintStore.HintVisitor;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the hints of one target in one scan. */
final class HintCounter implements HintVisitor {

  private final SortedMap<Integer, Long> hints = new TreeMap<>();
  private long bytes;
  private long oldestMillis;

  /**
   * @param nowMillis the wall clock
   */
  HintCounter(long nowMillis) {
    oldestMillis = nowMillis;
  }

  @Override
  public boolean visit(int partition, Key key, Hint hint, long storedBytes) {
    hints.merge(partition, 1L, Long::sum);
    bytes += HintRules.bytesOf(key, hint);
    oldestMillis = Math.min(oldestMillis, hint.sinceMillis());
    return true;
  }

  /** The number of hints per partition, without empty partitions. */
  SortedMap<Integer, Long> hints() {
    return Collections.unmodifiableSortedMap(hints);
  }

  /** The size of all hints by {@link HintRules#bytesOf}. */
  long bytes() {
    return bytes;
  }

  /** The time of the oldest hint, by the wall clock; the time of the scan if there are no hints. */
  long oldestMillis() {
    return oldestMillis;
  }
}
