package io.gramme.storage;

import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.files.StorageFailedException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A real engine that fails, recovers and hangs on request, and records its scans. */
public final class FailingEngine implements Engine {

  /** The result of the next write. */
  public enum Next {
    SUCCEEDS,
    FAILS,
    /** The caller receives a failure, but the write is on disk. */
    HAPPENS_AND_FAILS
  }

  /** Controls whether and how writes fail. */
  public static final class Switch {
    private volatile Optional<RuntimeException> failure = Optional.empty();
    private volatile Next next = Next.SUCCEEDS;
    private volatile CountDownLatch gate = new CountDownLatch(0);
    private final Semaphore arrivals = new Semaphore(0);
    private final List<byte[]> scans = new CopyOnWriteArrayList<>();

    private final AtomicInteger fullSyncs = new AtomicInteger();

    /** The number of calls of {@link Engine#syncEarlierWrites}. */
    public int fullSyncs() {
      return fullSyncs.get();
    }

    void fail(RuntimeException reason) {
      failure = Optional.of(reason);
    }

    void repair() {
      failure = Optional.empty();
    }

    /** One write has this result. Later writes succeed. */
    public void next(Next how) {
      next = how;
    }

    /** All writes wait from now on. */
    public void stall() {
      gate = new CountDownLatch(1);
      arrivals.drainPermits();
    }

    public void awaitStalledWrite() {
      try {
        if (!arrivals.tryAcquire(20, TimeUnit.SECONDS)) throw new AssertionError("no write came");
      } catch (InterruptedException e) {
        throw new AssertionError("interrupted", e);
      }
    }

    public void goOn() {
      gate.countDown();
    }

    /** The lower bounds of all scans. */
    public List<byte[]> scans() {
      return scans;
    }
  }

  private static final StorageFailedException ONCE = new StorageFailedException("for once");

  private final Engine engine;
  private final Switch broken;

  public FailingEngine(Engine engine, Switch broken) {
    this.engine = engine;
    this.broken = broken;
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    return engine.get(key);
  }

  @Override
  public void write(List<EntryChange> changes, boolean sync) {
    broken.arrivals.release();
    awaitGate();
    if (broken.failure.isPresent()) throw broken.failure.get();
    Next how = broken.next;
    broken.next = Next.SUCCEEDS;
    if (how == Next.FAILS) throw ONCE;
    engine.write(changes, sync);
    if (how == Next.HAPPENS_AND_FAILS) throw ONCE;
  }

  @Override
  public void syncEarlierWrites() {
    broken.fullSyncs.incrementAndGet();
    engine.syncEarlierWrites();
  }

  @Override
  public void onFailedSync(StorageFailedException cause) {
    engine.onFailedSync(cause);
  }

  @Override
  public void recover() {
    engine.recover();
  }

  private void awaitGate() {
    try {
      broken.gate.await();
    } catch (InterruptedException e) {
      throw new StorageFailedException("interrupted", e);
    }
  }

  @Override
  public void scan(byte[] from, byte[] to, EntryVisitor visitor) {
    broken.scans.add(from);
    engine.scan(from, to, visitor);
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
