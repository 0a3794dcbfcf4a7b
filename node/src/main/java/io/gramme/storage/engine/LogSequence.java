package io.gramme.storage.engine;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Checks that the records of write-ahead logs follow each other without a gap. In both engines, a
 * record begins with the sequence number of its first change and the number of its changes. Not
 * thread-safe.
 */
final class LogSequence implements LogInspection.Visitor {

  private final ByteBuffer header =
      ByteBuffer.allocate(Long.BYTES + Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
  private boolean hasRecords;
  private boolean hasGap;
  private long next;

  @Override
  public void onFragment(byte[] block, int from, int to, boolean isFirst, boolean isLast) {
    if (isFirst) header.clear();
    header.put(block, from, Math.min(to - from, header.remaining()));
    if (!isLast) return;
    long first = header.getLong(0);
    hasGap |= header.hasRemaining() || hasRecords && first != next;
    hasRecords = true;
    next = first + Integer.toUnsignedLong(header.getInt(Long.BYTES));
  }

  boolean hasRecords() {
    return hasRecords;
  }

  boolean hasGap() {
    return hasGap;
  }
}
