package io.gramme.storage.commit;

import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that reserves disk space for a start. With it a node can start and serve reads after
 * another program has filled the disk.
 *
 * @param file the file in the directory that needs the space
 */
public record SpareRoom(Path file) {

  private static final Logger LOG = LoggerFactory.getLogger(SpareRoom.class);
  private static final int BYTES = 1 << 20;
  private static final int CHUNK_BYTES = 256 << 10;

  public static SpareRoom in(Path root) {
    return new SpareRoom(root.resolve("spare-room"));
  }

  /** The reserved bytes. */
  public long bytes() {
    return file.toFile().length();
  }

  /** Reserves the space for the small files of a start. */
  public void reserve() {
    reserve(BYTES);
  }

  /**
   * Reserves at least this space. A failure is harmless, unless a later start finds a full disk.
   */
  public void reserve(long bytes) {
    if (bytes() >= bytes) return;
    try (FileChannel channel =
        FileChannel.open(
            file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND), OwnerOnly.file())) {
      ByteBuffer zeros = ByteBuffer.allocate(CHUNK_BYTES);
      while (channel.size() < bytes) channel.write(zeros.clear());
    } catch (IOException e) {
      LOG.debug("No room can be reserved", e);
    }
  }

  /**
   * Releases the space.
   *
   * @return whether any was reserved
   */
  public boolean release() {
    try {
      if (!Files.deleteIfExists(file)) return false;
      LOG.warn(
          "The disk of {} is full. The node starts with reserved space, and rejects writes until"
              + " there is more free space.",
          file.getParent());
      return true;
    } catch (IOException e) {
      LOG.debug("{} cannot be deleted", file, e);
      return false;
    }
  }
}
