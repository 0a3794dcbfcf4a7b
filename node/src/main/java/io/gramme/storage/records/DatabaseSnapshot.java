package io.gramme.storage.records;

import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Durability;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EngineMarker;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.LiveTables;
import io.gramme.storage.engine.LogInspection;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Copies a database at one moment, during reads and writes.
 *
 * <p>First the engine stops creating and deleting files. Tables never change, so they are linked
 * while writes continue. Then the writer's thread copies the logs and manifests between two
 * batches, after a sync. The copy contains every acknowledged write, and no partial one.
 *
 * <p>A writer that needs a new table waits for the engine, and the engine waits for the copy. The
 * attempt therefore ends after a timeout, the engine continues, and the copy starts again.
 */
public record DatabaseSnapshot(Engine engine, GroupCommit writer, Path folder) {

  /** The time that writes and compactions were paused. */
  public record PauseTimes(long writesPausedNanos, long compactionsPausedNanos) {}

  private static final int ATTEMPTS = 20;
  private static final long TIMEOUT_MILLIS = 500;
  private static final String TABLES = FolderInspection.TABLES;
  private static final String LOGS = "\\d+\\.log";
  private static final String CURRENT = "CURRENT";
  private static final String REST = "engine|" + CURRENT + "|MANIFEST-\\d+|" + LOGS;

  private enum Phase {
    WAITING,
    COPYING,
    GIVEN_UP
  }

  /**
   * Copies the database.
   *
   * @param target a folder on the same file system, which is created
   * @throws DirectoryRefusedException if the engine has no files
   * @throws StoreDamagedException if the copy is damaged
   * @throws StorageFailedException if the writer rejects the request, or all attempts time out
   */
  public PauseTimes copyTo(Path target) throws IOException {
    for (int left = ATTEMPTS; left > 0; left--) {
      new DurableFolder(target).delete();
      Files.createDirectories(target);
      Attempt attempt = new Attempt(target);
      long start = System.nanoTime();
      if (!engine.withStableFiles(attempt))
        throw new DirectoryRefusedException(
            "the memory engine has no files to copy. Use a LevelDB or RocksDB engine for backups");
      Optional<Long> writesPausedNanos = attempt.writesPausedNanos();
      if (writesPausedNanos.isEmpty()) continue;
      PauseTimes pauseTimes = new PauseTimes(writesPausedNanos.get(), System.nanoTime() - start);
      check(target);
      return pauseTimes;
    }
    throw new StorageFailedException(
        folder
            + " could not be copied: each of "
            + ATTEMPTS
            + " attempts exceeded "
            + TIMEOUT_MILLIS
            + " ms. Try again when the node has fewer writes");
  }

  /**
   * One attempt. It runs in the caller's thread, except {@link #stored} and {@link #failed}, which
   * run in the writer's thread.
   */
  private final class Attempt implements Runnable, WriteListener {

    private final Path target;
    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.WAITING);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile Optional<Exception> failure = Optional.empty();
    private volatile long nanos;

    Attempt(Path target) {
      this.target = target;
    }

    @Override
    public void run() {
      try {
        linkAll(folder, TABLES, target);
        writer.submit(List.of(), Durability.SYNC, this);
        if (!ended.await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
            && !phase.compareAndSet(Phase.WAITING, Phase.GIVEN_UP)) ended.await();
      } catch (IOException e) {
        failure = Optional.of(e);
      } catch (InterruptedException e) {
        phase.compareAndSet(Phase.WAITING, Phase.GIVEN_UP);
        Thread.currentThread().interrupt();
        failure = Optional.of(e);
      }
    }

    @Override
    public void stored() {
      if (!phase.compareAndSet(Phase.WAITING, Phase.COPYING)) return;
      long start = System.nanoTime();
      try {
        copyAll(folder, REST, target);
        nanos = System.nanoTime() - start;
      } catch (IOException | RuntimeException e) {
        failure = Optional.of(e);
      } finally {
        ended.countDown();
      }
    }

    @Override
    public void failed(WriteFailure reason) {
      failure = Optional.of(new IllegalStateException("the writer rejects writes: " + reason));
      ended.countDown();
    }

    /** The time that writes were paused; empty if the attempt timed out. */
    Optional<Long> writesPausedNanos() throws IOException {
      if (failure.isPresent()) {
        if (failure.get() instanceof IOException disk) throw disk;
        throw new StorageFailedException(
            "copying " + folder + ": " + failure.get().getMessage(), failure.get());
      }
      return phase.get() == Phase.COPYING ? Optional.of(nanos) : Optional.empty();
    }
  }

  public static void linkAll(Path from, String names, Path to) throws IOException {
    for (Path file : new DurableFolder(from).files(names))
      link(file, to.resolve(file.getFileName()));
  }

  public static void copyAll(Path from, String names, Path to) throws IOException {
    for (Path file : new DurableFolder(from).files(names))
      Files.copy(file, to.resolve(file.getFileName()));
  }

  /** Links a file that never changes, or copies it if the file system has no links. */
  public static void link(Path file, Path target) throws IOException {
    try {
      Files.createLink(target, file);
    } catch (NoSuchFileException gone) {
      throw gone;
    } catch (UnsupportedOperationException | FileSystemException e) {
      Files.copy(file, target);
    }
  }

  /**
   * Cuts off unused space at the end of logs, and checks that all tables exist. RocksDB has another
   * format of manifests, and compares its tables with them when it opens.
   */
  private static void check(Path target) throws IOException {
    for (Path log : new DurableFolder(target).files(LOGS)) trim(log);
    Path manifest = target.resolve(new DurableFile(target.resolve(CURRENT)).text().strip());
    trim(manifest);
    if (new EngineMarker(target).read().equals(Optional.of(EngineKind.ROCKSDB))) return;
    Set<Long> live;
    try {
      live = LiveTables.of(manifest).numbers();
    } catch (MalformedBytesException e) {
      throw new StoreDamagedException(manifest.getFileName() + ": " + e.getMessage(), e);
    }
    for (Path table : new DurableFolder(target).files(TABLES)) {
      String name = table.getFileName().toString();
      boolean counts = live.remove(Long.parseLong(name.substring(0, name.indexOf('.'))));
      if (!counts) Files.delete(table);
    }
    if (!live.isEmpty())
      throw new StoreDamagedException(manifest.getFileName() + " names missing tables: " + live);
  }

  /** Truncates a log after its last complete record. */
  public static void trim(Path log) throws IOException {
    LogInspection found = LogInspection.of(log);
    if (found.state() == LogInspection.State.DAMAGED)
      throw new StoreDamagedException(
          log.getFileName() + " is damaged after byte " + found.wholeBytes());
    try (FileChannel file = FileChannel.open(log, StandardOpenOption.WRITE)) {
      file.truncate(found.wholeBytes());
    }
  }
}
