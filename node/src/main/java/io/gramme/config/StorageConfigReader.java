package io.gramme.config;

import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.StorageSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The settings of {@code gramme.storage}. */
record StorageConfigReader(ConfigReader reader) {

  private static final HeapFraction QUEUE_FRACTION = new HeapFraction(16);

  /** In milliseconds, an {@code int}. */
  private static final Duration LONGEST_FLUSH = Duration.ofDays(24);

  StorageSettings settings(StorageSettings.Memory memory) {
    StorageSettings defaults = StorageSettings.DEFAULTS;
    return new StorageSettings(
        reader.choice("storage.engine", EngineChoice.class),
        memory,
        new StorageSettings.Batching(
            (int) reader.duration("storage.flush-every", 1, LONGEST_FLUSH).toMillis(),
            reader.positive("storage.flush-every-objects"),
            defaults.batching().batchBytes(),
            reader.duration("storage.sync-every", 0, LONGEST_FLUSH)),
        new StorageSettings.Queue(
            reader.positive("storage.queue-objects"), queueBytes(defaults.queue().bytes())),
        new StorageSettings.Safeguards(
            minFreeBytes(),
            defaults.safeguards().pauseAfterFailureMillis(),
            defaults.safeguards().closeWithinMillis()));
  }

  /** Below the size of the disk: no write would succeed otherwise. */
  private long minFreeBytes() {
    String path = "storage.min-free-bytes";
    long bytes = reader.bytes(path, 0, Long.MAX_VALUE);
    if (!reader.isOwn(path)) return bytes;
    Path directory = reader.path("data-dir").toAbsolutePath();
    while (!Files.exists(directory) && directory.getParent() != null)
      directory = directory.getParent();
    long disk = directory.toFile().getTotalSpace();
    if (disk > 0 && bytes >= disk)
      throw reader.refused(path, "below the size of the disk of " + directory + ", " + disk);
    return bytes;
  }

  /** There are two queues, and a queued write is in memory twice: as a value and as a record. */
  private long queueBytes(long max) {
    long bytes = reader.bytesOrFraction("storage.queue-bytes", QUEUE_FRACTION, 1);
    return reader.isAuto("storage.queue-bytes") ? Math.min(max, bytes) : bytes;
  }
}
