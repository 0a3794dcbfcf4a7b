package io.gramme.http.parser;

import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Finds the next request head in the bytes of a connection. It skips blank lines before a request
 * and counts them toward the size limit. Not thread-safe.
 */
public final class HeadReader {

  private static final int MIN_BYTES = 1 << 10;

  /** The approximate memory of a parsed header in addition to its bytes. */
  private static final long BYTES_PER_HEADER = 128;

  private static final byte[] NOTHING = {};

  /** The content of the current line so far. */
  private enum Line {
    EMPTY,
    CR,
    TEXT
  }

  private final HeadLimits limits;
  private final LongPredicate reserve;
  private byte[] part = NOTHING;
  private int partBytes;
  private int skippedBytes;
  private Line line = Line.EMPTY;

  /**
   * @param reserve reserves memory until the request ends; returns false above the limit
   */
  public HeadReader(HeadLimits limits, LongPredicate reserve) {
    this.limits = limits;
    this.reserve = reserve;
  }

  /** Reads up to the end of the head. Empty if the head is incomplete. */
  public Optional<Head> read(Input input) throws RejectedException {
    skipBlankLines(input);
    int from = input.at;
    boolean isComplete = moveToEnd(input);
    int bytes = input.at - from;
    if (skippedBytes + partBytes + bytes > limits.headBytes())
      throw new RejectedException(
          431,
          "a request line and its headers have at most " + limits.headBytes() + " bytes together");
    if (isComplete && partBytes == 0) return Optional.of(parsed(input.bytes, from, input.at));
    append(input.bytes, from, bytes);
    return isComplete ? Optional.of(parsed(part, 0, partBytes)) : Optional.empty();
  }

  /** Whether a part of a head has arrived. */
  boolean isInside() {
    return partBytes > 0;
  }

  /** Drops the incomplete head. */
  void clear() {
    part = NOTHING;
    partBytes = 0;
  }

  private void skipBlankLines(Input input) throws RejectedException {
    if (partBytes > 0) return;
    while (!input.isEmpty()) {
      byte b = input.bytes[input.at];
      if (b != '\r' && b != '\n') break;
      input.at++;
      skippedBytes++;
    }
    if (!input.isEmpty() && !HeadParser.isTokenByte(input.bytes[input.at]))
      throw new RejectedException(400, HeadParser.NO_REQUEST);
  }

  /** Moves to the end of the head or of the input. Returns whether the head is complete. */
  private boolean moveToEnd(Input input) {
    byte[] bytes = input.bytes;
    Line current = line;
    int i = input.at;
    boolean isComplete = false;
    while (i < input.end && !isComplete) {
      byte b = bytes[i++];
      if (b != '\n') current = b == '\r' && current == Line.EMPTY ? Line.CR : Line.TEXT;
      else if (current == Line.TEXT) current = Line.EMPTY;
      else isComplete = true;
    }
    input.at = i;
    line = current;
    return isComplete;
  }

  private void require(long bytes) throws RejectedException {
    if (!reserve.test(bytes))
      throw RejectedException.overloaded("the memory limit for incomplete requests is reached");
  }

  private void append(byte[] bytes, int from, int count) throws RejectedException {
    int size = partBytes + count;
    if (size > part.length) {
      require(size);
      byte[] larger = new byte[Math.max(size, Math.max(2 * part.length, MIN_BYTES))];
      System.arraycopy(part, 0, larger, 0, partBytes);
      part = larger;
    }
    System.arraycopy(bytes, from, part, partBytes, count);
    partBytes = size;
  }

  private Head parsed(byte[] bytes, int from, int end) throws RejectedException {
    Head head = HeadParser.parse(bytes, from, end, limits);
    require(end - from + BYTES_PER_HEADER * head.request().headers().size());
    clear();
    skippedBytes = 0;
    line = Line.EMPTY;
    return head;
  }
}
