package io.gramme.client;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The time of the ring: the clock of this machine, moved as far as the {@code Date} headers of the
 * nodes contradict it. Times are microseconds since 1970. Thread-safe.
 */
final class RingClock {

  private static final long SECOND = 1_000_000;

  /** Writes keep their order through a step back of at most this size. */
  private static final long MAX_LEAD = 10 * SECOND;

  /** Almost all responses have the same header as the one before. */
  private record Date(String text, long micros) {}

  private final LongSupplier machineMicros;
  private final AtomicLong lastWrite = new AtomicLong();
  private volatile long offset;
  private volatile Date lastDate = new Date("", 0);

  RingClock(LongSupplier machineMicros) {
    this.machineMicros = machineMicros;
  }

  static RingClock ofMachine() {
    return new RingClock(() -> {
      Instant now = Instant.now();
      return now.getEpochSecond() * SECOND + now.getNano() / 1_000;
    });
  }

  /** The time for a write, later than that of the write before. */
  long next() {
    long now = machineMicros.getAsLong() + offset;
    while (true) {
      long last = lastWrite.get();
      long next = last >= now && last - now < MAX_LEAD ? last + 1 : now;
      if (lastWrite.compareAndSet(last, next)) return next;
    }
  }

  /** A write has used a time that a node has named. */
  void onWrittenAt(long micros) {
    lastWrite.accumulateAndGet(micros, Math::max);
  }

  /**
   * A response has arrived. An invalid header changes nothing.
   *
   * @param date its {@code Date} header, which names a second
   * @param tookNanos time from the request to the response
   */
  void onResponse(String date, long tookNanos) {
    Date parsed = lastDate;
    if (!parsed.text().equals(date)) {
      try {
        long seconds =
            ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME).toEpochSecond();
        parsed = new Date(date, seconds * SECOND);
      } catch (DateTimeParseException e) {
        return;
      }
      lastDate = parsed;
    }
    long machine = machineMicros.getAsLong();
    long earliest = parsed.micros();
    long latest = earliest + SECOND + tookNanos / 1_000;
    long now = machine + offset;
    if (now < earliest) offset = earliest - machine;
    else if (now > latest) offset = latest - machine;
  }
}
