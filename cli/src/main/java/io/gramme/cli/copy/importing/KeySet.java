package io.gramme.cli.copy.importing;

import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;

/**
 * A set of keys whose size does not depend on the heap. It is a hash table with linear probing in a
 * mapped temporary file, which stores 128 bits of the SHA-256 of each key: 21 to 43 bytes per key.
 * Not thread-safe.
 */
public final class KeySet implements AutoCloseable {

  private static final long FIRST_SLOTS = 1 << 12;

  private final Path folder;
  private final MessageDigest digest = sha256();
  private Table table;
  private long size;

  /**
   * @param folder an existing folder for the file, which no end of the process leaves behind
   */
  public KeySet(Path folder) {
    this.folder = folder;
    this.table = new Table(folder, FIRST_SLOTS);
  }

  /** Adds a key, and returns whether it is new. */
  public boolean add(Key key) {
    return add(key.bucket(), key.name());
  }

  /** The same for a name that can be invalid. */
  public boolean add(Bucket bucket, Blob name) {
    ByteWriter out = ByteWriter.growing(64).writeText(bucket.type());
    out.writeBlob(bucket.name()).writeBlob(name);
    ByteBuffer hash = ByteBuffer.wrap(digest.digest(out.toByteArray()));
    if (!table.add(hash.getLong(), hash.getLong() | 1)) return false;
    if (++size > table.slots / 4 * 3) grow();
    return true;
  }

  private void grow() {
    Table larger = new Table(folder, 2 * table.slots);
    table.addAllTo(larger);
    table.close();
    table = larger;
  }

  @Override
  public void close() {
    table.close();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** Slots of two numbers. The second is 0 only in a free slot. */
  private static final class Table {

    private static final int SLOT_BYTES = 2 * Long.BYTES;
    private static final int SEGMENT_SLOTS = 1 << 24;
    private static final int PAGE_BYTES = 1 << 16;

    private final long slots;
    private final FileChannel file;
    private final List<LongBuffer> segments = new ArrayList<>();

    Table(Path folder, long slots) {
      this.slots = slots;
      try {
        file =
            FileChannel.open(
                Files.createTempFile(folder, "gramme-keys", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        map();
      } catch (IOException e) {
        throw new UncheckedIOException(
            new IOException("A list of keys cannot be written in " + folder + ": " + e, e));
      }
    }

    /** Writes all pages first, because a full disk below a mapping is no exception. */
    private void map() throws IOException {
      long bytes = slots * SLOT_BYTES;
      ByteBuffer zeros = ByteBuffer.allocate(PAGE_BYTES);
      while (file.position() < bytes) file.write(zeros.clear());
      long segmentBytes = Math.min(slots, SEGMENT_SLOTS) * SLOT_BYTES;
      for (long from = 0; from < bytes; from += segmentBytes)
        segments.add(file.map(FileChannel.MapMode.READ_WRITE, from, segmentBytes).asLongBuffer());
    }

    boolean add(long first, long second) {
      for (long slot = first & slots - 1; ; slot = slot + 1 & slots - 1) {
        LongBuffer segment = segments.get((int) (slot / SEGMENT_SLOTS));
        int at = 2 * (int) (slot % SEGMENT_SLOTS);
        if (segment.get(at) == first && segment.get(at + 1) == second) return false;
        if (segment.get(at + 1) != 0) continue;
        segment.put(at, first).put(at + 1, second);
        return true;
      }
    }

    void addAllTo(Table other) {
      for (LongBuffer segment : segments)
        for (int at = 0; at < segment.limit(); at += 2)
          if (segment.get(at + 1) != 0) other.add(segment.get(at), segment.get(at + 1));
    }

    /** The space returns when the mappings are collected. */
    void close() {
      segments.clear();
      try {
        file.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
