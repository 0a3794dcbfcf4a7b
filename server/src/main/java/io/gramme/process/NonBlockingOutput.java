package io.gramme.process;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.function.LongConsumer;

/**
 * An output stream whose writers never wait. A thread writes the bytes to the target, such as a
 * pipe that another process reads. While the target blocks, the stream holds a limited number of
 * bytes. It drops what exceeds the limit, counts it, and reports the count when the target accepts
 * bytes again.
 */
final class NonBlockingOutput extends OutputStream {

  private final OutputStream target;
  private final int limitBytes;
  private final LongConsumer report;
  private final Queue<byte[]> waiting = new ArrayDeque<>();
  private int waitingBytes;
  private long dropped;

  /**
   * Creates the stream and starts its thread.
   *
   * @param name the name of the thread
   * @param limitBytes the maximum number of buffered bytes
   * @param report receives the number of dropped writes, which are log lines
   */
  NonBlockingOutput(String name, OutputStream target, int limitBytes, LongConsumer report) {
    this.target = target;
    this.limitBytes = limitBytes;
    this.report = report;
    Thread thread = new Thread(this::run, name);
    thread.setDaemon(true);
    thread.start();
  }

  /** This stream for {@link System#setOut} and {@link System#setErr}. */
  PrintStream printer() {
    return new PrintStream(this, true, Charset.defaultCharset());
  }

  @Override
  public void write(int single) {
    write(new byte[] {(byte) single}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int from, int length) {
    if (waitingBytes + length > limitBytes) {
      dropped++;
      return;
    }
    waiting.add(Arrays.copyOfRange(bytes, from, from + length));
    waitingBytes += length;
    notifyAll();
  }

  /** Waits until the target has accepted all bytes, or the timeout ends. */
  synchronized void drain(Duration timeout) throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    while (waitingBytes > 0) {
      long millis = Duration.ofNanos(end - System.nanoTime()).toMillis();
      if (millis <= 0) return;
      wait(millis);
    }
  }

  private void run() {
    try {
      while (true) {
        byte[] next = next();
        try {
          target.write(next);
          target.flush();
        } catch (IOException closedByReader) {
          // A PrintStream ignores this too. There is no other output for the message.
        }
        onWritten(next.length);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized byte[] next() throws InterruptedException {
    while (waiting.isEmpty()) wait();
    return waiting.remove();
  }

  private void onWritten(int length) {
    long lost;
    synchronized (this) {
      waitingBytes -= length;
      notifyAll();
      lost = waitingBytes <= limitBytes / 2 ? dropped : 0;
      dropped -= lost;
    }
    // Outside of the lock, because the report is written to this stream.
    if (lost > 0) report.accept(lost);
  }
}
