package io.gramme.storage;

import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.MemoryEngine;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.StorageFailedException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/** A memory engine that hangs and fails on request, and records its batches. */
public final class ScriptedEngine implements Engine {

  public record Batch(int records, boolean synced) {}

  private final MemoryEngine memory = new MemoryEngine();
  private final List<Batch> batches = new CopyOnWriteArrayList<>();
  private final List<Thread> writers = new CopyOnWriteArrayList<>();
  private volatile CountDownLatch gate = new CountDownLatch(0);
  private final Semaphore arrivals = new Semaphore(0);
  private volatile Optional<RuntimeException> failure = Optional.empty();

  /** All writes wait from now on. */
  public void stall() {
    gate = new CountDownLatch(1);
    arrivals.drainPermits();
  }

  public void awaitStalledWrite() {
    arrivals.acquireUninterruptibly();
  }

  public void goOn() {
    gate.countDown();
  }

  public void failWith(RuntimeException reason) {
    failure = Optional.of(reason);
  }

  public void recover() {
    failure = Optional.empty();
  }

  public List<Batch> batches() {
    return batches;
  }

  /** The thread that wrote each batch. */
  public List<Thread> writers() {
    return writers;
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    return memory.get(key);
  }

  @Override
  public void write(List<EntryChange> changes, boolean sync) {
    arrivals.release();
    awaitGate();
    if (failure.isPresent()) throw failure.get();
    memory.write(changes, sync);
    writers.add(Thread.currentThread());
    long records = changes.stream().filter(c -> EntryKind.RECORD.isKindOf(c.key())).count();
    batches.add(new Batch((int) records, sync));
  }

  private void awaitGate() {
    try {
      gate.await();
    } catch (InterruptedException e) {
      throw new StorageFailedException("interrupted", e);
    }
  }

  @Override
  public void scan(byte[] from, byte[] to, EntryVisitor visitor) {
    memory.scan(from, to, visitor);
  }

  @Override
  public void close() {
    memory.close();
  }
}
