package io.gramme.storage.engine;

import io.gramme.core.codec.ByteWriter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads and appends the records of a file in LevelDB's log format (doc/log_format.md). Records with
 * a wrong checksum are skipped.
 */
final class LogRecords {

  private static final int BLOCK_BYTES = 32 * 1024;
  private static final int HEADER_BYTES = 7;
  private static final int FULL = 1;
  private static final int FIRST = 2;
  private static final int MIDDLE = 3;
  private static final int LAST = 4;

  private final byte[] log;
  private final Consumer<byte[]> visitor;
  private Optional<ByteWriter> begun = Optional.empty();

  private LogRecords(byte[] log, Consumer<byte[]> visitor) {
    this.log = log;
    this.visitor = visitor;
  }

  /** Visits the complete records, in order. */
  static void forEach(Path log, Consumer<byte[]> visitor) throws IOException {
    new LogRecords(Files.readAllBytes(log), visitor).readAll();
  }

  /** Writes a record after the last complete one, without a sync. */
  static void append(Path log, byte[] record) throws IOException {
    long end = LogInspection.of(log).wholeBytes();
    ByteWriter out = ByteWriter.growing(record.length + 2 * HEADER_BYTES);
    int from = 0;
    for (boolean isFirst = true; from < record.length; isFirst = false) {
      int room = BLOCK_BYTES - (int) ((end + out.size()) % BLOCK_BYTES);
      if (room < HEADER_BYTES) {
        out.writeRaw(new byte[room]);
        room = BLOCK_BYTES;
      }
      int to = Math.min(record.length, from + room - HEADER_BYTES);
      int type = to == record.length ? (isFirst ? FULL : LAST) : (isFirst ? FIRST : MIDDLE);
      writeFragment(out, type, Arrays.copyOfRange(record, from, to));
      from = to;
    }
    try (FileChannel file = FileChannel.open(log, StandardOpenOption.WRITE)) {
      file.truncate(end);
    }
    Files.write(log, out.toByteArray(), StandardOpenOption.APPEND);
  }

  private static void writeFragment(ByteWriter out, int type, byte[] content) {
    byte[] checked =
        ByteWriter.growing(content.length + 1).writeByte(type).writeRaw(content).toByteArray();
    out.writeInt(Integer.reverseBytes(BlockChecksum.of(checked, 0, checked.length).masked()))
        .writeByte(content.length & 0xFF)
        .writeByte(content.length >>> 8)
        .writeRaw(checked);
  }

  private void readAll() {
    int at = 0;
    while (at < log.length) {
      if (isFragment(at)) {
        take(log[at + 6], Arrays.copyOfRange(log, at + HEADER_BYTES, fragmentEnd(at)));
        at = fragmentEnd(at);
      } else {
        if (blockEnd(at) - at >= HEADER_BYTES) begun = Optional.empty();
        at = next(at);
      }
    }
  }

  /**
   * The position of the next fragment: after the damaged one if its length is readable, else in the
   * next block.
   */
  private int next(int damaged) {
    if (blockEnd(damaged) - damaged < HEADER_BYTES) return blockEnd(damaged);
    int end = fragmentEnd(damaged);
    return isFragment(end) && end < blockEnd(damaged) ? end : blockEnd(damaged);
  }

  private boolean isFragment(int at) {
    int blockEnd = blockEnd(at);
    if (blockEnd - at < HEADER_BYTES || fragmentEnd(at) > blockEnd) return false;
    int type = log[at + 6];
    return type >= FULL
        && type <= LAST
        && BlockChecksum.of(log, at + 6, fragmentEnd(at) - at - 6)
            .equals(BlockChecksum.readFrom(log, at));
  }

  private int blockEnd(int at) {
    return (int) Math.min(log.length, (at / BLOCK_BYTES + 1L) * BLOCK_BYTES);
  }

  private int fragmentEnd(int at) {
    return at + HEADER_BYTES + (log[at + 4] & 0xFF) + ((log[at + 5] & 0xFF) << 8);
  }

  private void take(int type, byte[] bytes) {
    if (type == FULL) {
      begun = Optional.empty();
      visitor.accept(bytes);
      return;
    }
    if (type == FIRST) begun = Optional.of(ByteWriter.growing(2 * BLOCK_BYTES));
    begun.ifPresent(record -> record.writeRaw(bytes));
    if (type != LAST) return;
    begun.ifPresent(record -> visitor.accept(record.toByteArray()));
    begun = Optional.empty();
  }
}
