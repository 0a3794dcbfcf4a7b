package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.HeldReads;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.StorageFailedException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hints of a node on disk (hinted handoff, Dynamo §4.6), and its pending range repairs. A hint
 * is the whole record of a key that its <i>target</i> did not receive. A range repair replaces
 * hints that were never stored.
 *
 * <p>Hints have a data directory of their own, and share nothing with the stores of partitions.
 * Thread-safe. Writes behave like those of a {@link Store}.
 */
public final class HintStore {

  /**
   * A hint.
   *
   * @param record the versions for the target, with those that this node created for it
   * @param sinceMillis the time at which the oldest version was stored, in milliseconds since 1970
   */
  public record Hint(LocalRecord record, long sinceMillis) {}

  /** Receives the hints of a scan. */
  @FunctionalInterface
  public interface HintVisitor {

    /**
     * Receives the next hint.
     *
     * @param storedBytes the size of key and value on disk
     * @return whether to continue
     */
    boolean visit(int partition, Key key, Hint hint, long storedBytes);
  }

  /**
   * The unreadable hints that a scan has skipped.
   *
   * @param count the number of unreadable hints
   * @param first the first of them, at most {@link #MAX_NAMED}
   */
  public record Skipped(long count, List<DamagedHint> first) {

    public static final Skipped NOTHING = new Skipped(0, List.of());

    public Skipped {
      first = List.copyOf(first);
    }
  }

  /** The maximum number of damaged hints that one scan returns. A later scan returns the others. */
  public static final int MAX_NAMED = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(HintStore.class);

  private final GroupCommit writer;
  private final DamageReporter damage;

  public HintStore(GroupCommit writer, DamageReporter damage) {
    this.writer = writer;
    this.damage = damage;
  }

  /**
   * The hint of a key for a target; empty if there is none.
   *
   * @throws StoreDamagedException if the hint is damaged; the message names the key
   * @throws io.gramme.storage.files.StorageFailedException if the disk cannot be read
   * @throws io.gramme.storage.engine.StorageClosedException if the directory is closed
   */
  public Optional<Hint> get(NodeId target, int partition, Key key) {
    byte[] stored = new HintKey(target, partition, key).toBytes();
    return reading(
        "the hint of " + key.path() + " for " + target,
        () -> writer.get(stored).map(value -> HintEntry.fromBytes(stored, value).hint()));
  }

  /** Holds back the results of reads until their writes are synced. */
  public HeldReads reads() {
    return writer.reads();
  }

  /** Replaces a hint, like {@link GroupCommit#submit}. */
  public boolean put(
      NodeId target,
      int partition,
      Key key,
      Hint hint,
      Durability durability,
      WriteListener listener) {
    byte[] stored = new HintKey(target, partition, key).toBytes();
    return writer.submit(List.of(HintEntry.valueOf(hint).under(stored)), durability, listener);
  }

  /** Deletes a hint, like {@link GroupCommit#submit}. */
  public void delete(
      NodeId target, int partition, Key key, Durability durability, WriteListener listener) {
    byte[] stored = new HintKey(target, partition, key).toBytes();
    writer.submitShrinking(
        List.of(new EntryChange.Delete(stored)), valueBytes(stored), durability, listener);
  }

  /** The number of failed batches. Each can have taken buffered hints without a report. */
  public long failures() {
    return writer.failures();
  }

  /** A hint that cannot be read is deleted all the same. */
  private long valueBytes(byte[] stored) {
    try {
      return writer.get(stored).map(value -> value.length).orElse(0);
    } catch (StoreDamagedException | StorageFailedException | StorageClosedException e) {
      return 0;
    }
  }

  /** The size of a hint on disk, key and value, as visitors receive it. */
  public static long storedBytes(NodeId target, int partition, Key key, Hint hint) {
    return HintEntry.valueOf(hint).under(new HintKey(target, partition, key).toBytes()).bytes();
  }

  /**
   * Visits the hints of a target in the order of partition, type, bucket and key, like {@link
   * Store#forEach}. Unreadable hints are skipped.
   *
   * @return the skipped hints; record a range repair for each, then {@link #remove} it
   * @throws StoreDamagedException if the engine cannot read past the damage
   * @throws io.gramme.storage.files.StorageFailedException if the disk cannot be read
   * @throws io.gramme.storage.engine.StorageClosedException if the directory is closed
   */
  public Skipped forEach(NodeId target, HintVisitor visitor) {
    return scan(HintKey.firstOf(EntryKind.HINT, target), target, visitor);
  }

  /** Visits the hints after a partition and key, which need not exist, like {@link #forEach}. */
  public Skipped forEachAfter(NodeId target, int partition, Key key, HintVisitor visitor) {
    return scan(new HintKey(target, partition, key).next(), target, visitor);
  }

  /**
   * Removes a hint that is still unreadable. Record the range repair of its target first.
   *
   * @throws io.gramme.storage.files.StorageFailedException if the damage cannot be recorded; then
   *     the hint stays
   */
  public void remove(DamagedHint hint, WriteListener listener) {
    byte[] stored = hint.at().bytes();
    if (isReadable(stored)) {
      listener.stored();
      return;
    }
    damage.reportRemoval(new StoreDamagedException(hint.toString()));
    writer.submitShrinking(List.of(new EntryChange.Delete(stored)), 0, Durability.OS, listener);
  }

  private boolean isReadable(byte[] stored) {
    Optional<byte[]> value = writer.get(stored);
    if (value.isEmpty()) return true;
    try {
      HintEntry.fromBytes(stored, value.get());
      return true;
    } catch (StoreDamagedException damaged) {
      return false;
    }
  }

  /**
   * The targets that have hints, readable or not. The cost grows with the number of targets, not of
   * hints.
   */
  public SortedSet<NodeId> targets() {
    return reading(
        "the hints",
        () -> {
          SortedSet<NodeId> targets = new TreeSet<>();
          byte[] from = HintKey.firstOf(EntryKind.HINT);
          Optional<NodeId> next = firstTarget(from);
          while (next.isPresent()) {
            targets.add(next.get());
            next = firstTarget(HintKey.endOf(EntryKind.HINT, next.get()));
          }
          return targets;
        });
  }

  /** Skips hints without a readable target, because no node can be repaired for them. */
  private Optional<NodeId> firstTarget(byte[] from) {
    TreeSet<NodeId> first = new TreeSet<>();
    writer.scan(
        from,
        HintKey.endOf(EntryKind.HINT),
        (key, value) -> {
          HintKey.targetOf(EntryKind.HINT, key)
              .ifPresentOrElse(first::add, () -> reportUnreadable("a hint without a target", key));
          return first.isEmpty();
        });
    return first.stream().findFirst();
  }

  /** Records that a target missed a write without a hint. Synced. */
  public void requireRepair(NodeId target, int partition, WriteListener listener) {
    byte[] key = HintKey.pendingRepair(target, partition);
    writer.submit(List.of(ChecksummedValue.NOTHING.under(key)), Durability.SYNC, listener);
  }

  /**
   * Deletes what {@link #requireRepair} recorded, after the target was compared with all other
   * replicas.
   */
  public void completeRepair(NodeId target, int partition, WriteListener listener) {
    EntryChange change = new EntryChange.Delete(HintKey.pendingRepair(target, partition));
    writer.submitShrinking(List.of(change), 0, Durability.OS, listener);
  }

  /**
   * The partitions that need a range repair, by target. All information is in the key, so an entry
   * with a damaged value counts. Throws like {@link #forEach}.
   */
  public SortedMap<NodeId, SortedSet<Integer>> pendingRepairs() {
    return reading(
        "the pending range repairs",
        () -> {
          SortedMap<NodeId, SortedSet<Integer>> pendingRepairs = new TreeMap<>();
          writer.scan(
              HintKey.firstOf(EntryKind.PENDING_REPAIR),
              HintKey.endOf(EntryKind.PENDING_REPAIR),
              (key, value) -> {
                Optional<NodeId> target = HintKey.targetOf(EntryKind.PENDING_REPAIR, key);
                OptionalInt partition = HintKey.partitionOf(EntryKind.PENDING_REPAIR, key);
                if (!PartitionEntries.matchesChecksum(key, value) || partition.isEmpty())
                  reportUnreadable("a pending range repair", key);
                if (target.isPresent() && partition.isPresent())
                  pendingRepairs
                      .computeIfAbsent(target.get(), any -> new TreeSet<>())
                      .add(partition.getAsInt());
                return true;
              });
          return pendingRepairs;
        });
  }

  private void reportUnreadable(String what, byte[] key) {
    String message = what + " at " + HexFormat.of().formatHex(key) + " cannot be read";
    LOG.error("{}", message);
    damage.reportDamage(new StoreDamagedException(message));
  }

  private Skipped scan(byte[] from, NodeId target, HintVisitor visitor) {
    SkippedHints skipped = new SkippedHints(target);
    reading(
        "the hints for " + target,
        () -> {
          writer.scan(
              from,
              HintKey.endOf(EntryKind.HINT, target),
              (key, value) -> {
                HintEntry entry;
                try {
                  entry = HintEntry.fromBytes(key, value);
                } catch (StoreDamagedException damaged) {
                  skipped.add(key);
                  return true;
                }
                HintKey at = entry.at();
                long bytes = (long) key.length + value.length;
                return visitor.visit(at.partition(), at.key(), entry.hint(), bytes);
              });
          return target;
        });
    if (!skipped.isEmpty()) {
      LOG.error("{}", skipped);
      damage.reportDamage(new StoreDamagedException(skipped.toString()));
    }
    return skipped.result();
  }

  private <T> T reading(String what, Supplier<T> read) {
    try {
      return read.get();
    } catch (StoreDamagedException e) {
      StoreDamagedException located = new StoreDamagedException(what + ": " + e.getMessage(), e);
      damage.reportDamage(located);
      throw located;
    }
  }
}
