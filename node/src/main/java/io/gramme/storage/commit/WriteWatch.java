package io.gramme.storage.commit;

import io.gramme.core.model.Durability;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Finds out whether a database accepts writes. After a failed write it tries an empty one at each
 * check. A fault therefore lasts as long as its cause, also while no client writes. Thread-safe.
 */
public final class WriteWatch {

  /** The time after which a write without a result shows a disk that does not respond. */
  public static final Duration MAX_WAIT = Duration.ofSeconds(5);

  /** A single failed write is no fault. */
  static final int MIN_FAILED_CHECKS = 2;

  /** The next check reads the result from the engine. */
  static final WriteListener UNHEARD =
      new WriteListener() {
        @Override
        public void stored() {}

        @Override
        public void failed(WriteFailure reason) {}
      };

  private final GroupCommit writer;
  private final SpaceGuard space;
  private final Supplier<Optional<String>> lastFailure;
  private final BooleanSupplier isWritable;
  private final Duration maxWait;
  private volatile Optional<Fault> checked = Optional.empty();
  private int failedChecks;

  /** The reasons why a database accepts no writes. The names are part of a member's report. */
  public enum Kind {
    FULL,
    FAILING,
    STALLED
  }

  /**
   * Why a database accepts no writes.
   *
   * @param error the message of the engine; empty except for {@link Kind#FAILING}
   */
  public record Fault(Kind kind, String error) {}

  /**
   * @param lastFailure supplies the error of the last write; empty if it succeeded
   * @param isWritable whether the file system permits writes
   * @param maxWait see {@link #MAX_WAIT}
   */
  public WriteWatch(
      GroupCommit writer,
      SpaceGuard space,
      Supplier<Optional<String>> lastFailure,
      BooleanSupplier isWritable,
      Duration maxWait) {
    this.writer = writer;
    this.space = space;
    this.lastFailure = lastFailure;
    this.isWritable = isWritable;
    this.maxWait = maxWait;
  }

  /** Examines the disk, and can wait for it. Call it about once a second. */
  public synchronized void check() {
    boolean mayFail = lastFailure.get().isPresent() || !isWritable.getAsBoolean();
    if (mayFail && writer.stats().queuedObjects() == 0)
      writer.submit(List.of(), Durability.OS, UNHEARD);
    Optional<String> error = lastFailure.get();
    failedChecks = error.isEmpty() ? 0 : Math.min(MIN_FAILED_CHECKS, failedChecks + 1);
    if (space.isLow()) checked = Optional.of(new Fault(Kind.FULL, ""));
    else if (failedChecks < MIN_FAILED_CHECKS) checked = Optional.empty();
    else checked = error.map(it -> new Fault(Kind.FAILING, it));
  }

  /** Whether writes fail or hang. A full disk differs: it rejects them before they begin. */
  public boolean isFailing() {
    return fault().filter(fault -> fault.kind() != Kind.FULL).isPresent();
  }

  /** The current fault. The call does not wait for the disk. */
  public Optional<Fault> fault() {
    boolean isStalled = writer.stats().longestWaitMicros() > maxWait.toNanos() / 1_000;
    return isStalled ? Optional.of(new Fault(Kind.STALLED, "")) : checked;
  }
}
