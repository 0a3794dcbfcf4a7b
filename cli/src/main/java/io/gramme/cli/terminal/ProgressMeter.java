package io.gramme.cli.terminal;

import io.gramme.core.model.PrintableText;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Shows the progress of one operation after another, with the remaining time. On a terminal, each
 * line replaces the last one. A file or pipe receives a line every ten seconds. Not thread-safe.
 */
public final class ProgressMeter {

  private static final String CLEAR_LINE = "\r\033[K";
  private static final long TERMINAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long FILE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final PrintWriter err;
  private final boolean isTerminal;
  private final LongSupplier nanos;
  private String name = "";
  private boolean isShowing;
  private long startNanos;
  private long startDone;
  private long lastNanos;

  /**
   * @param err the writer for progress
   * @param isTerminal whether it writes to a terminal
   * @param nanos a monotonic clock
   */
  ProgressMeter(PrintWriter err, boolean isTerminal, LongSupplier nanos) {
    this.err = err;
    this.isTerminal = isTerminal;
    this.nanos = nanos;
  }

  /**
   * Shows the progress, unless the last line is too recent.
   *
   * @param operation the name of the operation; another name begins a new estimate
   */
  public void show(String operation, ProgressBar bar) {
    long now = nanos.getAsLong();
    if (advance(operation, bar.done(), now)) print(bar.line() + remaining(bar, now), now);
  }

  /** The same for work without a known end. */
  public void count(String operation, long done, String unit) {
    long now = nanos.getAsLong();
    if (advance(operation, done, now)) print(done + " " + unit, now);
  }

  /** The same for work whose total is an estimate, or 0 while it is unknown. */
  public void show(String operation, long done, long total, String unit) {
    if (total > 0) show(operation, new ProgressBar(Math.min(done, total), total, unit));
  }

  /** Returns whether a line is due. */
  private boolean advance(String operation, long done, long now) {
    if (!isShowing || !operation.equals(name)) begin(operation, done, now);
    else if (now - lastNanos < (isTerminal ? TERMINAL_NANOS : FILE_NANOS)) return false;
    else lastNanos = now;
    return true;
  }

  private void print(String progress, long now) {
    String line = PrintableText.of(name) + (name.isEmpty() ? "" : "  ") + progress;
    if (isTerminal) {
      err.print(CLEAR_LINE + line);
      err.flush();
    } else if (now > startNanos) {
      err.println(line);
    }
  }

  private void begin(String operation, long done, long now) {
    name = operation;
    isShowing = true;
    startNanos = now;
    startDone = done;
    lastNanos = now;
  }

  private String remaining(ProgressBar bar, long now) {
    long done = bar.done() - startDone;
    long left = bar.total() - bar.done();
    if (done <= 0 || left <= 0) return "";
    double seconds = (double) (now - startNanos) / TimeUnit.SECONDS.toNanos(1) * left / done;
    return ", about " + new Quantity(Math.round(seconds)).time() + " left";
  }

  /** Removes the line from a terminal, before other output. */
  public void clear() {
    if (!isShowing || !isTerminal) return;
    err.print(CLEAR_LINE);
    err.flush();
  }

  /** Ends the operation. */
  public void end() {
    clear();
    isShowing = false;
  }
}
