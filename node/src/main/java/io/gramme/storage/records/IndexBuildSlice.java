package io.gramme.storage.records;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.files.StorageFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * One slice of the build of a partition's secondary indexes. A build checks all entries, and then
 * adds the missing ones of all records. Writes can come between slices: each changes the entries by
 * which its records differ, so it creates no wrong entry and leaves a checked record complete. An
 * instance runs once.
 */
final class IndexBuildSlice {

  private static final long MAX_BATCH_BYTES = 256 << 10;
  private static final long MAX_SCANNED_BYTES = 4 << 20;

  /** The writer counts its failures, and each restarts the build. */
  private static final WriteListener UNWATCHED =
      new WriteListener() {
        @Override
        public void stored() {}

        @Override
        public void failed(WriteFailure reason) {}
      };

  /**
   * The place at which a build continues.
   *
   * @param kind {@link EntryKind#TERM}, and then {@link EntryKind#RECORD}
   * @param from the lowest key that is not checked
   */
  record Position(EntryKind kind, Blob from) {

    static Position firstOf(EntryKind kind, int partition) {
      return new Position(kind, Blob.wrap(kind.firstOf(partition)));
    }
  }

  private final PartitionEntries entries;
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
  IndexBuildSlice(PartitionEntries entries, int limit) {
    this.entries = entries;
    this.limit = limit;
    this.check = new TermCheck(entries, this::correct);
  }

  /**
   * Runs the slice. After an exception it can run again from the same position.
   *
   * @param mark the change that ends the build
   * @return the position of the next slice; empty at the end of the build
   * @throws io.gramme.storage.engine.StoreDamagedException if a record is damaged
   * @throws StorageFailedException if the writer rejects entries
   */
  Optional<Position> run(Position position, EntryChange mark) {
    if (position.kind() == EntryKind.RECORD) scan(position, this::checkRecord);
    else {
      scan(position, check::checkEntry);
      if (next.isEmpty())
        scan(Position.firstOf(EntryKind.RECORD, entries.partition()), this::checkRecord);
    }
    flush();
    if (next.isEmpty()) finish(mark);
    return next;
  }

  private void scan(Position position, BiConsumer<byte[], byte[]> visitor) {
    EntryKind kind = position.kind();
    entries
        .writer()
        .scan(
            position.from().bytes(),
            kind.endOf(entries.partition()),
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

  /** The mark is small, and passes on a low disk. It follows all entries in the log. */
  private void finish(EntryChange mark) {
    if (!entries.writer().submitShrinking(List.of(mark), 0, Durability.OS, UNWATCHED))
      throw rejected();
  }

  private StorageFailedException rejected() {
    return new StorageFailedException(
        "the indexes of partition "
            + entries.partition()
            + " need a build, but the disk accepts no writes");
  }

  private void flush() {
    if (batch.isEmpty()) return;
    if (!entries.writer().submit(batch, Durability.OS, UNWATCHED)) throw rejected();
    batch.clear();
    batchBytes = 0;
  }
}
