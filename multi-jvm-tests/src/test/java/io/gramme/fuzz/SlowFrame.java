package io.gramme.fuzz;

import java.io.IOException;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/** A frame that is sent in pieces of a few bytes, over a connection of its own. */
final class SlowFrame {

  private static final int MAX_PIECE_BYTES = 8;

  private final RawConnection connection;
  private final byte[] frame;
  private final RandomGenerator random;
  private int sent;

  SlowFrame(RawConnection connection, byte[] frame, RandomGenerator random) {
    this.connection = connection;
    this.frame = frame;
    this.random = random;
  }

  /** Sends the next piece. Returns false, and closes, if none is left or the node has closed. */
  boolean continues() {
    try {
      if (sent < frame.length) {
        int from = sent;
        sent = Math.min(frame.length, from + 1 + random.nextInt(MAX_PIECE_BYTES));
        connection.send(Arrays.copyOfRange(frame, from, sent));
        return true;
      }
    } catch (IOException e) {
      // The time for a begun frame has passed.
    }
    close();
    return false;
  }

  void close() {
    try {
      connection.close();
    } catch (IOException e) {
      // The connection is not used again.
    }
  }
}
