package io.gramme.storage.engine;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.MalformedBytesException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Checks the blocks of a table file in LevelDB's format (doc/table_format.md), and reads the
 * entries of undamaged blocks.
 *
 * <p>The Java LevelDB does not verify the checksums of its tables, so each start reads them once.
 * The tables of the native one are read completely only after damage was found.
 */
final class TableInspection {

  private static final int FOOTER_BYTES = 48;
  private static final int TRAILER_BYTES = 5;
  private static final long MAGIC = 0xdb4775248b80fb57L;
  private static final int UNCOMPRESSED = 0;
  private static final int SNAPPY = 1;

  /** The position of a block. */
  private record Handle(long offset, long size) {}

  /**
   * The positions of the blocks without data.
   *
   * @param about the block that names filters and similar blocks
   * @param index the index of the data blocks
   */
  private record Footer(Handle about, Handle index) {}

  private final FileChannel file;

  private TableInspection(FileChannel file) {
    this.file = file;
  }

  /**
   * The first damage in a table, as text for operators. It reads the complete table, one block at a
   * time.
   */
  static Optional<String> damage(Path table) throws IOException {
    try (FileChannel file = FileChannel.open(table, StandardOpenOption.READ)) {
      TableInspection inspection = new TableInspection(file);
      Footer footer = inspection.footer();
      inspection.block(footer.about());
      for (Handle each : inspection.blocks(footer)) inspection.block(each);
      return Optional.empty();
    } catch (MalformedBytesException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Like {@link #damage}, but reads only the footer and the index. */
  static Optional<String> damageOfIndex(Path table) throws IOException {
    try (FileChannel file = FileChannel.open(table, StandardOpenOption.READ)) {
      TableInspection inspection = new TableInspection(file);
      inspection.block(inspection.footer().index());
      return Optional.empty();
    } catch (MalformedBytesException e) {
      return Optional.of(e.getMessage());
    }
  }

  /**
   * Visits the entries of all undamaged blocks, with keys in the engine's internal format. If the
   * index is damaged there are none.
   */
  static void forEachWhole(Path table, BiConsumer<byte[], byte[]> visitor) throws IOException {
    try (FileChannel file = FileChannel.open(table, StandardOpenOption.READ)) {
      TableInspection inspection = new TableInspection(file);
      for (Handle each : inspection.blocks(inspection.footer())) inspection.show(each, visitor);
    } catch (MalformedBytesException damaged) {
      // Without an index the positions of the blocks are unknown.
    }
  }

  private void show(Handle handle, BiConsumer<byte[], byte[]> visitor) throws IOException {
    ByteBuffer block;
    try {
      block = contents(handle);
    } catch (MalformedBytesException damaged) {
      return;
    }
    forEachEntry(block, visitor);
  }

  private Footer footer() throws IOException {
    ByteBuffer footer = read(file.size() - FOOTER_BYTES, FOOTER_BYTES);
    if (footer.order(ByteOrder.LITTLE_ENDIAN).getLong(FOOTER_BYTES - 8) != MAGIC)
      throw new MalformedBytesException("a table without its magic number");
    ByteReader handles = ByteReader.of(footer);
    return new Footer(handle(handles), handle(handles));
  }

  private List<Handle> blocks(Footer footer) throws IOException {
    List<Handle> blocks = new ArrayList<>();
    forEachEntry(
        contents(footer.index()), (key, value) -> blocks.add(handle(ByteReader.of(value))));
    return blocks;
  }

  /** The Java LevelDB leaves unused space after a handle. */
  private static Handle handle(ByteReader in) {
    return new Handle(in.readVarLong(), in.readVarLong());
  }

  /** The key of an entry can share a prefix with the previous key. */
  private static void forEachEntry(ByteBuffer block, BiConsumer<byte[], byte[]> visitor) {
    if (block.limit() < 4) throw new MalformedBytesException("an empty block");
    int restarts = block.order(ByteOrder.LITTLE_ENDIAN).getInt(block.limit() - 4);
    long entriesEnd = block.limit() - 4L * (restarts + 1L);
    if (entriesEnd < 0 || entriesEnd > block.limit())
      throw new MalformedBytesException("a block with " + restarts + " restarts");
    block.limit((int) entriesEnd);
    ByteReader in = ByteReader.of(block);
    byte[] key = {};
    while (block.hasRemaining()) {
      long shared = in.readVarLong();
      long ownBytes = in.readVarLong();
      long valueBytes = in.readVarLong();
      if (shared < 0 || shared > key.length || ownBytes < 0 || ownBytes > block.remaining())
        throw new MalformedBytesException("an entry with a key of " + ownBytes + " bytes");
      key = Arrays.copyOf(key, (int) (shared + ownBytes));
      block.get(key, (int) shared, (int) ownBytes);
      if (valueBytes < 0 || valueBytes > block.remaining())
        throw new MalformedBytesException("an entry of " + valueBytes + " bytes");
      byte[] value = new byte[(int) valueBytes];
      block.get(value);
      visitor.accept(key, value);
    }
  }

  private ByteBuffer contents(Handle handle) throws IOException {
    ByteBuffer block = block(handle);
    int compression = block.array()[block.limit()];
    return switch (compression) {
      case UNCOMPRESSED -> block;
      case SNAPPY -> ByteBuffer.wrap(Snappy.decompressed(block));
      default -> throw new MalformedBytesException("a block of the compression " + compression);
    };
  }

  private ByteBuffer block(Handle handle) throws IOException {
    if (handle.size() < 0 || handle.size() > file.size())
      throw new MalformedBytesException("a block of " + handle.size() + " bytes");
    int size = (int) handle.size();
    ByteBuffer block = read(handle.offset(), size + TRAILER_BYTES);
    BlockChecksum actual = BlockChecksum.of(block.array(), 0, size + 1);
    if (!actual.equals(BlockChecksum.readFrom(block.array(), size + 1)))
      throw new MalformedBytesException("a block whose checksum does not match");
    return block.limit(size);
  }

  private ByteBuffer read(long offset, int length) throws IOException {
    if (offset < 0 || offset > file.size() - length)
      throw new MalformedBytesException("a block beyond the end of the file");
    ByteBuffer into = ByteBuffer.allocate(length);
    while (into.hasRemaining() && file.read(into, offset + into.position()) > 0) {}
    return into.flip();
  }
}
