package io.gramme.storage.records;

import io.gramme.core.causality.DotSequence;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Partitions;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.records.HintStore.Hint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The versions that stay when outdated data is set aside, because no current member need have them.
 *
 * @param sinceMillis the earliest time of a version that stays, in milliseconds since 1970
 * @param partitions those of which all versions stay
 */
public record CarriedVersions(long sinceMillis, Set<Integer> partitions) {

  private static final long NEVER = Long.MAX_VALUE;

  /** Lower reap marks are no times: version 0.6.0 has counted the reapings. */
  private static final long YEAR_2001_MILLIS = 1_000_000_000_000L;

  /** Receives what stays. */
  public interface Visitor {
    void record(int partition, Key key, LocalRecord record);

    void hint(NodeId target, int partition, Key key, Hint hint);
  }

  public CarriedVersions {
    partitions = Set.copyOf(partitions);
  }

  /**
   * A time before each write that an outdated disk has taken, and after each reaped tombstone. A
   * reaping needs all members, so the last one precedes these writes, and its tombstones precede it
   * by the grace period. The middle of that period leaves room for clocks that differ.
   *
   * @param usedSinceMillis since when the disk takes writes without the judgement of all members. A
   *     snapshot can have this time from its original
   * @param agreed the mark of the last reaping. It counts as its time unless a clock was ahead
   * @param startMillis the start of this process
   */
  public static long beforeUseMillis(
      OptionalLong usedSinceMillis, long agreed, long startMillis, Duration grace) {
    if (usedSinceMillis.isEmpty()) return NEVER;
    long reapedMillis = agreed <= startMillis ? agreed : 0;
    return Math.max(usedSinceMillis.getAsLong(), reapedMillis) - grace.toMillis() / 2;
  }

  /**
   * Extends {@link #beforeUseMillis} to all versions since the last reaping, for a disk in format
   * 6. It has such versions if the whole ring has run from older disks, until a newer one has
   * returned.
   *
   * @param agreed the mark of the last reaping
   * @param firstHorizon of the disk. It bounds the tombstones of a reaping whose mark is no time
   */
  public static long notAfterReaping(long sinceMillis, long agreed, HybridTime firstHorizon) {
    long millis = agreed < YEAR_2001_MILLIS ? firstHorizon.millis() : agreed;
    return millis < YEAR_2001_MILLIS ? sinceMillis : Math.min(sinceMillis, millis);
  }

  /** Whether nothing stays, so that nothing has to be read. */
  public boolean isEmpty() {
    return sinceMillis == NEVER && partitions.isEmpty();
  }

  /**
   * Reads a database of records or hints that no node uses. Throws like {@link Engine#scan}.
   *
   * @return the number of damaged entries, which it has skipped
   */
  public long forEach(Engine outdated, Visitor visitor) {
    AtomicLong damaged = new AtomicLong();
    for (int i = 0; hasEntryFrom(outdated, i); i++) {
      int partition = i;
      if (sinceMillis == NEVER && !partitions.contains(partition)) continue;
      outdated.scan(
          StoredKey.firstOf(partition),
          StoredKey.endOf(partition),
          (key, value) -> counting(damaged, () -> visitRecord(partition, key, value, visitor)));
    }
    outdated.scan(
        HintKey.firstOf(EntryKind.HINT),
        HintKey.endOf(EntryKind.HINT),
        (key, value) ->
            counting(damaged, () -> visitHint(HintEntry.fromBytes(key, value), visitor)));
    return damaged.get();
  }

  private static boolean hasEntryFrom(Engine outdated, int partition) {
    List<byte[]> first = new ArrayList<>();
    outdated.scan(
        StoredKey.firstOf(partition),
        StoredKey.endOf(Partitions.MAX_COUNT),
        (key, value) -> !first.add(key));
    return partition < Partitions.MAX_COUNT && !first.isEmpty();
  }

  private static boolean counting(AtomicLong damaged, Runnable visit) {
    try {
      visit.run();
    } catch (StoreDamagedException e) {
      damaged.incrementAndGet();
    }
    return true;
  }

  private void visitRecord(int partition, byte[] key, byte[] value, Visitor visitor) {
    of(partition, PartitionEntries.decodedRecord(key, value))
        .ifPresent(it -> visitor.record(partition, PartitionEntries.decodedKey(key), it));
  }

  private void visitHint(HintEntry entry, Visitor visitor) {
    HintKey at = entry.at();
    of(at.partition(), entry.hint().record())
        .map(it -> new Hint(it, entry.hint().sinceMillis()))
        .ifPresent(it -> visitor.hint(at.target(), at.partition(), at.key(), it));
  }

  /** The dots and the vote of a record belong to the outdated directory. */
  private Optional<LocalRecord> of(int partition, LocalRecord record) {
    Siblings kept =
        new Siblings(
            record.siblings().versions().stream()
                .filter(it -> partitions.contains(partition) || it.time().millis() >= sinceMillis)
                .toList());
    return kept.isEmpty()
        ? Optional.empty()
        : Optional.of(new LocalRecord(kept, DotSequence.NONE, record.policy()));
  }
}
