package io.gramme.platform.wire;

import java.time.Duration;

/**
 * The limits of the messages that travel in parts.
 *
 * @param partBytes size of one part, which fits into a frame of the transport
 * @param totalBytes size of all messages that a node receives at a time. It begins to send no
 *     further one while those in progress have half of it
 * @param timeout time without progress after which both sides drop a message
 */
public record PartLimits(int partBytes, long totalBytes, Duration timeout) {

  /** Other messages to the peer wait for one part at most. */
  private static final int MAX_PART_BYTES = 1 << 20;

  /** A node also holds the decoded message, and the record into which it merges. */
  private static final int HEAP_DIVISOR = 6;

  /** The limits of a node with this frame size and this largest heap. */
  public static PartLimits of(long frameBytes, long heapBytes) {
    return new PartLimits(
        (int) Math.min(MAX_PART_BYTES, frameBytes / 2),
        heapBytes / HEAP_DIVISOR,
        Duration.ofSeconds(5));
  }
}
