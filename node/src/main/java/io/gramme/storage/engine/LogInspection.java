package io.gramme.storage.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The length of the undamaged part of a file in LevelDB's log format (doc/log_format.md), which
 * write-ahead logs and manifests use.
 *
 * <p>The engines treat a damaged log differently: one rejects it, the other drops records silently.
 * A check before the engine opens the log gives both the same behavior.
 *
 * @param wholeBytes the length of the longest prefix of complete records
 * @param state what follows that prefix
 */
public record LogInspection(long wholeBytes, State state) {

  /** The content after the last complete record. */
  public enum State {
    /** Nothing, or unused space with zeros. */
    WHOLE,
    /** One record that was incomplete when the process or the machine stopped. */
    TORN,
    /** A record with changed bytes, or an incomplete record with more data after it. */
    DAMAGED
  }

  /** Receives the valid fragments of records, in order. The last record can be incomplete. */
  @FunctionalInterface
  interface Visitor {

    Visitor NONE = (block, from, to, isFirst, isLast) -> {};

    void onFragment(byte[] block, int from, int to, boolean isFirst, boolean isLast);
  }

  private static final int BLOCK_BYTES = 32 * 1024;
  private static final int HEADER_BYTES = 7;
  private static final int FULL = 1;
  private static final int FIRST = 2;
  private static final int MIDDLE = 3;
  private static final int LAST = 4;

  /** Reads the complete log, one block at a time. */
  public static LogInspection of(Path log) throws IOException {
    return of(log, Visitor.NONE);
  }

  static LogInspection of(Path log, Visitor visitor) throws IOException {
    try (FileChannel file = FileChannel.open(log, StandardOpenOption.READ)) {
      return new Walk(file, visitor).inspect();
    }
  }

  /**
   * Whether the valid part of a log ends at a fragment that has its whole length and other bytes
   * than zeros. A loss of power can leave one, but so can damage to a record that was synced.
   */
  public static boolean endsAtChangedFragment(Path log) throws IOException {
    try (FileChannel file = FileChannel.open(log, StandardOpenOption.READ)) {
      Walk walk = new Walk(file, Visitor.NONE);
      return walk.inspect().state() != State.WHOLE && walk.endsAtChangedFragment;
    }
  }

  /** One pass over a file. A fragment never crosses a block. */
  private static final class Walk {

    private final FileChannel file;
    private final Visitor visitor;
    private final byte[] block = new byte[BLOCK_BYTES];
    private long whole;
    private boolean inRecord;
    private boolean endsAtChangedFragment;

    Walk(FileChannel file, Visitor visitor) {
      this.visitor = visitor;
      this.file = file;
    }

    LogInspection inspect() throws IOException {
      for (long start = 0; start < file.size(); start += BLOCK_BYTES) {
        int length = read(start);
        int at = 0;
        while (length - at >= HEADER_BYTES) {
          boolean isFirst = !inRecord;
          if (!isFragment(at, length) || !continues(block[at + 6])) {
            endsAtChangedFragment = fragmentEnd(at) <= length && !isZeroFrom(start + at);
            return ending(start, at);
          }
          visitor.onFragment(block, at + HEADER_BYTES, fragmentEnd(at), isFirst, !inRecord);
          at = fragmentEnd(at);
          if (!inRecord) whole = start + at;
        }
        if (length < BLOCK_BYTES) return ending(start, at);
      }
      return new LogInspection(whole, inRecord ? State.TORN : State.WHOLE);
    }

    /** Whether a fragment of this type can follow the previous one. */
    private boolean continues(int type) {
      boolean begins = type == FULL || type == FIRST;
      if (begins == inRecord) return false;
      inRecord = type == FIRST || type == MIDDLE;
      return true;
    }

    private boolean isFragment(int at, int length) {
      int type = block[at + 6];
      int end = fragmentEnd(at);
      return type >= FULL
          && type <= LAST
          && end <= length
          && BlockChecksum.of(block, at + 6, end - at - 6)
              .equals(BlockChecksum.readFrom(block, at));
    }

    private int fragmentEnd(int at) {
      return at + HEADER_BYTES + (block[at + 4] & 0xFF) + ((block[at + 5] & 0xFF) << 8);
    }

    /**
     * The result if no valid fragment begins at {@code at} in the block that begins at {@code
     * start}.
     */
    private LogInspection ending(long start, int at) throws IOException {
      State state = State.TORN;
      if (isZeroFrom(start + at)) state = inRecord ? State.TORN : State.WHOLE;
      else if (isFollowedByFragment(start, at)) state = State.DAMAGED;
      return new LogInspection(whole, state);
    }

    private boolean isFollowedByFragment(long start, int at) throws IOException {
      int length = read(start);
      for (int next = at + 1; next + HEADER_BYTES <= length; next++) {
        if (isFragment(next, length)) return true;
      }
      for (long next = start + BLOCK_BYTES; next < file.size(); next += BLOCK_BYTES) {
        length = read(next);
        if (length >= HEADER_BYTES && isFragment(0, length)) return true;
      }
      return false;
    }

    private boolean isZeroFrom(long position) throws IOException {
      for (long at = position; at < file.size(); at += BLOCK_BYTES) {
        int length = read(at);
        for (int i = 0; i < length; i++) if (block[i] != 0) return false;
      }
      return true;
    }

    private int read(long position) throws IOException {
      ByteBuffer into = ByteBuffer.wrap(block);
      while (into.hasRemaining() && file.read(into, position + into.position()) > 0) {}
      return into.position();
    }
  }
}
