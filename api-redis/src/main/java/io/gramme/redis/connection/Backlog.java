package io.gramme.redis.connection;

import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.CommandReader;
import io.gramme.redis.resp.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.pekko.util.ByteString;

/**
 * The bytes that a client has sent while it received no replies. Many clients send a whole pipeline
 * before they read, so both sides would wait for each other. The commands wait here, and not their
 * replies, which can be far larger. The bytes are still encrypted, because their decryption can
 * create output. Not thread-safe.
 */
final class Backlog {

  static final int MAX_BYTES = 8 << 20;

  /** The last reply of a connection whose later bytes were dropped. */
  static final Reply OVERFLOW =
      Reply.refused(
          Reason.LIMIT,
          "pipeline too long: at most "
              + MAX_BYTES
              + " bytes of commands wait for a client that does not read, and fewer under overload;"
              + " this command and all later ones have not run");

  private final CommandReader.Memory memory;
  private final Deque<ByteString> pieces = new ArrayDeque<>(0);
  private long bytes;
  private long reservedBytes;

  Backlog(CommandReader.Memory memory) {
    this.memory = memory;
  }

  /** Adds the result of one read, also without room. */
  void add(ByteString piece) {
    pieces.add(piece);
    bytes += memoryOf(piece);
  }

  /** Reserves the memory of all pieces, and returns whether a further read may follow. */
  boolean makeRoom() {
    if (bytes > reservedBytes && memory.reserve(bytes - reservedBytes)) reservedBytes = bytes;
    return bytes == reservedBytes && bytes < MAX_BYTES;
  }

  /** Removes the oldest piece. */
  ByteString take() {
    ByteString piece = pieces.remove();
    bytes -= memoryOf(piece);
    if (reservedBytes > bytes) {
      memory.release(reservedBytes - bytes);
      reservedBytes = bytes;
    }
    return piece;
  }

  void clear() {
    while (!isEmpty()) take();
  }

  boolean isEmpty() {
    return pieces.isEmpty();
  }

  long reservedBytes() {
    return reservedBytes;
  }

  private static long memoryOf(ByteString piece) {
    return piece.size() + Command.BYTES_PER_WORD;
  }
}
