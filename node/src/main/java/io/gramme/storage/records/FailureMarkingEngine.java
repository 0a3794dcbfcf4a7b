package io.gramme.storage.records;

import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.Headroom;
import io.gramme.storage.files.StorageFailedException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An engine that accepts no write after a failed one until {@link StartValidity} has recorded the
 * failure on disk. Only one thread writes.
 */
public final class FailureMarkingEngine implements Engine {

  private static final Logger LOG = LoggerFactory.getLogger(FailureMarkingEngine.class);

  private final Engine engine;
  private final StartValidity validity;
  private boolean failed;
  private volatile Optional<String> lastFailure = Optional.empty();

  public FailureMarkingEngine(Engine engine, StartValidity validity) {
    this.engine = engine;
    this.validity = validity;
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    return engine.get(key);
  }

  @Override
  public void write(List<EntryChange> changes, boolean sync) {
    if (failed) validity.record();
    try {
      engine.write(changes, sync);
      if (failed) lastFailure = Optional.empty();
    } catch (RuntimeException | Error e) {
      onFailure(e);
      throw e;
    }
  }

  @Override
  public void syncEarlierWrites() {
    try {
      engine.syncEarlierWrites();
    } catch (RuntimeException | Error e) {
      onFailure(e);
      throw e;
    }
  }

  @Override
  public void onFailedSync(StorageFailedException cause) {
    engine.onFailedSync(cause);
  }

  @Override
  public void recover() {
    engine.recover();
  }

  /** The error of the last write; empty if it succeeded. Any thread can call it. */
  public Optional<String> lastFailure() {
    return lastFailure;
  }

  private void onFailure(Throwable cause) {
    failed = true;
    lastFailure = Optional.of(Objects.toString(cause.getMessage(), cause.toString()));
    try {
      validity.record();
    } catch (StorageFailedException e) {
      LOG.warn(
          "Cannot record a failed write. All writes fail until this succeeds: {}", e.getMessage());
    }
  }

  @Override
  public void scan(byte[] from, byte[] to, EntryVisitor visitor) {
    engine.scan(from, to, visitor);
  }

  @Override
  public void scanBackward(byte[] from, byte[] to, EntryVisitor visitor) {
    engine.scanBackward(from, to, visitor);
  }

  @Override
  public long approximateBytes(byte[] from, byte[] to) {
    return engine.approximateBytes(from, to);
  }

  @Override
  public Headroom headroom() {
    return engine.headroom();
  }

  @Override
  public void limitCompactions(long roomBytes) {
    engine.limitCompactions(roomBytes);
  }

  @Override
  public boolean compact(byte[] from, byte[] to, BooleanSupplier hasRoom) {
    return engine.compact(from, to, hasRoom);
  }

  @Override
  public boolean withStableFiles(Runnable task) {
    return engine.withStableFiles(task);
  }

  @Override
  public void close() {
    engine.close();
  }
}
