package io.gramme.service.metrics;

import io.gramme.platform.stats.Metric;
import io.gramme.storage.records.ChangeLogs;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/** The disk space of a data directory. Concurrent requests share one measurement. Thread-safe. */
final class DiskUse {

  private final Path root;
  private final ChangeLogs logs;
  private final Executor blocking;
  private final AtomicReference<CompletableFuture<List<MetricSample>>> inFlight =
      new AtomicReference<>(CompletableFuture.completedFuture(List.of()));

  /**
   * @param root the data directory
   * @param blocking the executor for disk access
   */
  DiskUse(Path root, ChangeLogs logs, Executor blocking) {
    this.root = root;
    this.logs = logs;
    this.blocking = blocking;
  }

  /** Measures the disk space, or returns the running measurement. Fails if the disk fails. */
  CompletionStage<List<MetricSample>> measure() {
    CompletableFuture<List<MetricSample>> last = inFlight.get();
    if (!last.isDone()) return last.copy();
    CompletableFuture<List<MetricSample>> next = new CompletableFuture<>();
    if (!inFlight.compareAndSet(last, next)) return measure();
    try {
      blocking.execute(() -> complete(next));
    } catch (RuntimeException e) {
      // The executor has stopped with the node.
      next.completeExceptionally(e);
    }
    return next.copy();
  }

  private void complete(CompletableFuture<List<MetricSample>> result) {
    try {
      result.complete(
          List.of(
              new MetricSample(Metric.STORAGE_BYTES, "records", bytesIn(root.resolve("db"))),
              new MetricSample(Metric.STORAGE_BYTES, "hints", bytesIn(root.resolve("hints/db"))),
              MetricSample.of(Metric.CHANGE_LOG_BYTES, logs.bytes()),
              MetricSample.of(Metric.STORAGE_FREE_BYTES, root.toFile().getUsableSpace()),
              MetricSample.of(Metric.STORAGE_SIZE_BYTES, root.toFile().getTotalSpace())));
    } catch (IOException | RuntimeException e) {
      result.completeExceptionally(e);
    }
  }

  /** The size of the files in a folder. Compaction may delete some of them meanwhile. */
  private static long bytesIn(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) return 0;
    long bytes = 0;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) bytes += bytesOf(file);
    }
    return bytes;
  }

  private static long bytesOf(Path file) throws IOException {
    try {
      return Files.size(file);
    } catch (NoSuchFileException gone) {
      return 0;
    }
  }
}
