package io.gramme.storage.records;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The heads of a node's change logs, with the recently used ones in memory. A type gives a feed to
 * any number of buckets, so nothing here needs all of them.
 *
 * <p>Heads change with buffered writes, which precede all writes that rely on them. If such a write
 * fails, the permit ends, and with it every log. Not thread-safe.
 */
final class LogHeads {

  static final int MAX_IN_MEMORY = 4_096;

  /** A log in memory. */
  static final class Log {

    LogHead head;

    /** No entry has a higher position. */
    LogPosition last;

    /** The head as of the last sync that a reader has awaited. */
    volatile Optional<LogHead> synced = Optional.empty();

    Log(LogHead head, LogPosition last) {
      this.head = head;
      this.last = last;
    }
  }

  private final GroupCommit writer;
  private final DamageReporter damage;
  private final ContinuityPermit permit;
  private final int firstValidStart;
  private final LogPosition first;
  private final LongSupplier randomness;
  private final Map<Bucket, Log> inMemory = new LinkedHashMap<>(16, 0.75f, true);
  private LogStarts starts = LogStarts.NONE;
  private long permitOfStarts = ContinuityPermit.NONE;

  LogHeads(
      GroupCommit writer,
      DamageReporter damage,
      ContinuityPermit permit,
      int firstValidStart,
      LogPosition first,
      LongSupplier randomness) {
    this.writer = writer;
    this.damage = damage;
    this.permit = permit;
    this.firstValidStart = firstValidStart;
    this.first = first;
    this.randomness = randomness;
  }

  /**
   * The log of a bucket, which begins now if there is none.
   *
   * @param last the highest position of all logs
   * @throws LogWrite.Rejected if the writer rejects the head
   * @throws StorageFailedException if the disk fails
   */
  Log open(Bucket bucket, LogPosition last) {
    Log known = inMemory.get(bucket);
    if (known != null && known.head.permit() == permit.id()) return known;
    Optional<LogHead> stored = current(bucket);
    long permitId = permit.id() == ContinuityPermit.NONE ? permit.grant() : permit.id();
    LogHead head = stored.orElseGet(() -> newHead(permitId));
    List<EntryChange> changes = new ArrayList<>();
    if (permitOfStarts != permitId) {
      starts = read(LogStarts.key(), LogStarts::of).orElse(starts).with(first);
      changes.add(starts.toChange());
    }
    if (stored.isEmpty()) {
      changes.add(head.toChange(bucket));
      changes.addAll(head.keys().creation(bucket));
    }
    if (!changes.isEmpty()) LogWrite.submit(writer, changes, 0);
    permitOfStarts = permitId;
    Log log = new Log(head, stored.isPresent() ? last : LogPosition.BEGINNING);
    inMemory.put(bucket, log);
    if (inMemory.size() > MAX_IN_MEMORY) inMemory.remove(inMemory.keySet().iterator().next());
    return log;
  }

  private LogHead newHead(long permitId) {
    long id = randomness.getAsLong();
    while (id == LogPage.NO_LOG) id = randomness.getAsLong();
    return new LogHead(
        id, permitId, firstValidStart, LogPosition.BEGINNING, LogHead.Refill.NOT_REQUESTED);
  }

  /** The head of a bucket, unless its log is lost. Throws like {@link #open}. */
  Optional<LogHead> current(Bucket bucket) {
    Log known = inMemory.get(bucket);
    return (known != null ? Optional.of(known.head) : stored(bucket))
        .filter(head -> head.permit() == permit.id());
  }

  /** The head on disk, also that of a lost log. A damaged one is reported and counts as none. */
  Optional<LogHead> stored(Bucket bucket) {
    byte[] key = LogHead.keyOf(bucket);
    return read(key, value -> LogHead.of(key, value).asOf(firstValidStart));
  }

  /** The starts of the logs, with this one. It is known after {@link #open}. */
  LogStarts starts() {
    return starts;
  }

  /**
   * Replaces a head, in one batch with deletes of entries.
   *
   * @param freedBytes the size of their values
   * @throws LogWrite.Rejected if the writer rejects the batch
   */
  void replace(Bucket bucket, LogHead head, List<EntryChange> deletes, long freedBytes) {
    List<EntryChange> changes = new ArrayList<>(deletes);
    changes.add(head.toChange(bucket));
    LogWrite.submit(writer, changes, freedBytes);
    Log known = inMemory.get(bucket);
    if (known != null) known.head = head;
  }

  /** Deletes a head. Throws like {@link #replace}. */
  void delete(Bucket bucket) {
    inMemory.remove(bucket);
    LogWrite.submit(writer, List.of(LogHead.deletion(bucket)), 0);
  }

  /** The buckets in memory that meet a condition. */
  List<Bucket> inMemory(Predicate<Bucket> condition) {
    return inMemory.keySet().stream().filter(condition).toList();
  }

  private <T> Optional<T> read(byte[] key, Function<byte[], T> decoder) {
    try {
      return writer.get(key).map(decoder);
    } catch (StoreDamagedException e) {
      damage.reportDamage(new StoreDamagedException("a change log: " + e.getMessage(), e));
      return Optional.empty();
    }
  }
}
