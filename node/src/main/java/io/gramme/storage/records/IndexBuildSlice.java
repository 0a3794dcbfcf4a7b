package io.gramme.storage.records;

import io.gramme.core.index.IndexName;
import io.gramme.core.model.Blob;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.entries.KeyRange;
import io.gramme.storage.files.StorageFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * One slice of the build of a partition's secondary indexes. After a {@link TermPurge}, a build
 * deletes the entries of version 0.2, and then adds the missing ones of all records. Writes can
 * come between slices: each changes the entries by which its records differ, so it creates no wrong
 * entry and leaves a checked record complete. An instance runs once.
 */
final class IndexBuildSlice {

  private static final long MAX_BATCH_BYTES = 256 << 10;
  private static final long MAX_SCANNED_BYTES = 4 << 20;

  /**
   * The place at which a build continues.
   *
   * @param kind {@link EntryKind#FORMER_TERM}, and then {@link EntryKind#RECORD}
   * @param from the lowest key that is not checked
   */
  record Position(EntryKind kind, Blob from) {

    static Position firstOf(EntryKind kind, int partition) {
      return new Position(kind, Blob.wrap(kind.firstOf(partition)));
    }
  }

  private final PartitionEntries entries;
  private final IndexWrites writes;
  private final int limit;
  private final TermCheck check;
  private final List<EntryChange> batch = new ArrayList<>();
  private long batchBytes;
  private int scanned;
  private long scannedBytes;
  private Optional<Position> next = Optional.empty();

  /**
   * @param limit the maximum number of entries and records; 0 only finds out whether there are any
   */
  IndexBuildSlice(PartitionEntries entries, NodeTerms terms, int limit) {
    this.entries = entries;
    this.writes = new IndexWrites(entries.writer());
    this.limit = limit;
    this.check = new TermCheck(entries, terms, this::correct);
  }

  /**
   * Runs the slice. After an exception it can run again from the same position.
   *
   * @param note the change that ends the build
   * @return the position of the next slice; empty at the end of the build
   * @throws io.gramme.storage.engine.StoreDamagedException if a record is damaged
   * @throws StorageFailedException if the writer rejects entries
   */
  Optional<Position> run(Position position, EntryChange note) {
    if (position.kind() == EntryKind.RECORD) scan(position, this::checkRecord);
    else {
      scan(position, (key, value) -> correct(new EntryChange.Delete(key)));
      flush();
      if (next.isEmpty())
        scan(Position.firstOf(EntryKind.RECORD, entries.partition()), this::checkRecord);
    }
    flush();
    // The completion note follows all entries in the log.
    if (next.isEmpty()) writes.submitShrinking(List.of(note));
    return next;
  }

  /**
   * Runs a slice that only writes the entries of some records in some indexes. Throws like {@link
   * #run}.
   *
   * @return the key of the first record that is not checked; empty at the end of the range
   */
  Optional<Blob> addTerms(KeyRange records, Set<IndexName> indexes) {
    scan(
        new Position(EntryKind.RECORD, records.from()),
        records.to().bytes(),
        (key, value) ->
            check.addRecord(
                PartitionEntries.decodedKey(key),
                PartitionEntries.decodedRecord(key, value),
                indexes));
    flush();
    return next.map(Position::from);
  }

  private void scan(Position position, BiConsumer<byte[], byte[]> visitor) {
    scan(position, position.kind().endOf(entries.partition()), visitor);
  }

  private void scan(Position position, byte[] end, BiConsumer<byte[], byte[]> visitor) {
    EntryKind kind = position.kind();
    entries
        .writer()
        .scan(
            position.from().bytes(),
            end,
            (key, value) -> {
              if (isFull()) {
                next = Optional.of(new Position(kind, Blob.wrap(key)));
                return false;
              }
              scanned++;
              scannedBytes += key.length + value.length;
              visitor.accept(key, value);
              return true;
            });
  }

  private boolean isFull() {
    return scanned >= limit || scannedBytes >= MAX_SCANNED_BYTES || check.hasWorkedEnough();
  }

  private void checkRecord(byte[] key, byte[] value) {
    check.checkRecord(PartitionEntries.decodedKey(key), PartitionEntries.decodedRecord(key, value));
  }

  private void correct(EntryChange change) {
    batch.add(change);
    batchBytes += change.bytes();
    if (batchBytes >= MAX_BATCH_BYTES) flush();
  }

  private void flush() {
    if (batch.isEmpty()) return;
    if (batch.stream().allMatch(EntryChange.Delete.class::isInstance))
      writes.submitShrinking(batch);
    else writes.submit(batch);
    batch.clear();
    batchBytes = 0;
  }
}
