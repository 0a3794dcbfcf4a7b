package io.gramme.replica.hints;

import io.gramme.core.model.Key;
import io.gramme.replica.hints.HintRules.Recipient;
import io.gramme.storage.records.HintStore.Hint;
import io.gramme.storage.records.HintStore.HintVisitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Reads one page of hints from one scan. A page contains at least one hint, if any has a reachable
 * recipient.
 */
final class HintPageReader implements HintVisitor {

  /**
   * The maximum number of hints that one page reads, with or without a recipient. It bounds the
   * time of one turn of the actor.
   */
  static final int MAX_SCANNED = 1_000;

  private final int maxHints;
  private final BiFunction<HintPosition, Hint, Optional<Recipient>> recipients;
  private final List<AddressedHint> hints = new ArrayList<>();
  private long remainingBytes;
  private int scanned;
  private long oldestMillis = Long.MAX_VALUE;
  private HintCursor last;
  private boolean isFull;

  /**
   * @param from the position at which the scan begins
   * @param maxHints the maximum number of hints in the page, at least 1
   * @param bytes the maximum size of the page; its first hint may be larger
   * @param recipients selects the current recipient of a hint, if one is reachable
   */
  HintPageReader(
      HintCursor from,
      int maxHints,
      long bytes,
      BiFunction<HintPosition, Hint, Optional<Recipient>> recipients) {
    this.last = from;
    this.maxHints = maxHints;
    this.remainingBytes = bytes;
    this.recipients = recipients;
  }

  @Override
  public boolean visit(int partition, Key key, Hint hint, long storedBytes) {
    HintPosition position = new HintPosition(partition, key);
    long bytes = HintRules.bytesOf(key, hint);
    isFull = hints.size() >= maxHints || scanned >= MAX_SCANNED || remainingBytes <= 0;
    isFull |= !hints.isEmpty() && bytes > remainingBytes;
    if (isFull) return false;
    scanned++;
    last = new HintCursor.After(position);
    oldestMillis = Math.min(oldestMillis, hint.sinceMillis());
    Optional<Recipient> to = recipients.apply(position, hint);
    if (to.isEmpty()) return true;
    hints.add(new AddressedHint(position, hint, bytes, to.get()));
    remainingBytes -= bytes;
    return true;
  }

  /** The page, after the scan has ended. */
  HintPage page() {
    return new HintPage(hints, isFull ? last : new HintCursor.End());
  }

  /** The time of the oldest hint that was read; {@link Long#MAX_VALUE} if there was none. */
  long oldestMillis() {
    return oldestMillis;
  }
}
