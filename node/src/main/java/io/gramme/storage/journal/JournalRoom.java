package io.gramme.storage.journal;

import io.gramme.storage.commit.SpareRoom;
import io.gramme.storage.files.StorageFailedException;
import java.io.File;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The disk space of the journal. LevelDB writes through mapped memory, and the system ends a
 * process that does so on a full disk. The journal therefore measures the free space immediately
 * before each write, and requires much more than it writes, because other programs write meanwhile.
 *
 * <p>LevelDB also writes when it opens. A file in the journal's folder reserves that space.
 *
 * @param folder the folder of the journal, which need not exist
 * @param freeBytes supplies the free bytes of its disk
 */
public record JournalRoom(Path folder, LongSupplier freeBytes) {

  /** For a new manifest, the text log of LevelDB, and the ends of blocks. */
  private static final long OPENING_BYTES = 256 << 10;

  /** For other files of a start, which are written after the reserve is released. */
  private static final long SPARE_BYTES = 1 << 20;

  /**
   * Far less than the limit for data: a node with a full disk still has to store the members that
   * will take over its data.
   */
  private static final long WRITE_MARGIN_BYTES = 16 << 20;

  public static JournalRoom of(Path folder) {
    return new JournalRoom(folder, () -> usableBytes(folder.toAbsolutePath().toFile()));
  }

  private static long usableBytes(File folder) {
    return folder.exists() ? folder.getUsableSpace() : usableBytes(folder.getParentFile());
  }

  public boolean allowsWrite() {
    return hasFree(WRITE_MARGIN_BYTES);
  }

  /** Lets the reserve follow the size of the journal, if the disk has room for that. */
  void reserve() {
    long bytes = rewriteBytes() + SPARE_BYTES;
    if (spare().bytes() < bytes && hasFree(bytes + WRITE_MARGIN_BYTES)) spare().reserve(bytes);
  }

  /**
   * Checks that the journal can open, and keeps the reserve.
   *
   * @throws StorageFailedException if free and reserved space together are too small
   */
  void requireOpening() {
    if (!hasFree(-spare().bytes()))
      throw new StorageFailedException(
          "No space left to open the journal %s. Free %d MiB on its disk, and start the node again"
              .formatted(folder, (rewriteBytes() + SPARE_BYTES >> 20) + 1));
  }

  /**
   * Releases the reserve if the disk is nearly full. Open the journal immediately afterwards.
   *
   * @throws StorageFailedException if the space is still too small
   */
  void prepareOpening() {
    if (!allowsWrite()) spare().release();
    requireOpening();
  }

  private boolean hasFree(long marginBytes) {
    long needed = rewriteBytes() + marginBytes;
    return freeBytes.getAsLong() >= needed;
  }

  /** At worst LevelDB writes its log as a table, and then compacts all tables. */
  private long rewriteBytes() {
    File[] files = folder.toFile().listFiles((in, name) -> name.matches(ControlJournal.FILES));
    long bytes = 0;
    if (files != null) for (File file : files) bytes += file.length();
    return 2 * bytes + OPENING_BYTES;
  }

  private SpareRoom spare() {
    return SpareRoom.in(folder);
  }
}
