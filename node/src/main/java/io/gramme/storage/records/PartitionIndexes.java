package io.gramme.storage.records;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import io.gramme.storage.records.IndexBuildSlice.Position;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * The secondary indexes of one partition: their entries, their mark and their build.
 *
 * <p>The entries are complete if the mark is in the {@link IndexSeries}, and no write has failed
 * since. Writes that waited behind a failed one have changed the entries of a record that does not
 * exist. Any thread can call {@link #state} and {@link #forEach}; the store's lock guards the rest.
 */
final class PartitionIndexes {

  /** The mark of a partition that needs a build. No series contains it. */
  private static final long REVOKED = -1;

  /**
   * The state as of a number of failed batches.
   *
   * @param failures the count of {@link io.gramme.storage.commit.GroupCommit#failures}
   */
  private record Known(IndexState state, long failures) {}

  private final PartitionEntries entries;
  private final IndexSeries series;
  private volatile Known known = new Known(IndexState.UNKNOWN, 0);
  private Position position;

  PartitionIndexes(PartitionEntries entries, IndexSeries series) {
    this.entries = entries;
    this.series = series;
    this.position = Position.firstOf(EntryKind.TERM, entries.partition());
  }

  /** The state, without a read of the disk. */
  IndexState state() {
    Known last = known;
    return last.failures() == entries.writer().failures() ? last.state() : IndexState.INCOMPLETE;
  }

  /** Whether the entries match the records. The first call reads the mark. */
  boolean areComplete() {
    if (state() == IndexState.UNKNOWN)
      known = new Known(hasValidMark() ? IndexState.COMPLETE : IndexState.INCOMPLETE, 0);
    return state() == IndexState.COMPLETE;
  }

  private boolean hasValidMark() {
    try {
      return series.contains(entries.longAt(markKey()));
    } catch (StoreDamagedException damaged) {
      return false;
    }
  }

  /** The change that demands a build, also after a restart. {@link #restartBuild} follows it. */
  EntryChange revocation() {
    return mark(REVOKED);
  }

  /** Reports that any entry may be wrong or missing. */
  void restartBuild() {
    known = new Known(IndexState.INCOMPLETE, entries.writer().failures());
    position = Position.firstOf(EntryKind.TERM, entries.partition());
  }

  /**
   * Continues the build; see {@link IndexBuildSlice}.
   *
   * @return whether the entries are complete
   */
  boolean build(int limit) {
    if (areComplete()) return true;
    if (known.failures() != entries.writer().failures()) restartBuild();
    Optional<Position> next =
        new IndexBuildSlice(entries, limit).run(position, mark(series.start()));
    if (next.isPresent()) {
      position = next.get();
      return false;
    }
    known = new Known(IndexState.COMPLETE, known.failures());
    return areComplete();
  }

  /** Visits the entries of a range after a position. Throws like {@link PartitionEntries}. */
  void forEach(Bucket bucket, TermRange range, TermEntry after, Store.TermVisitor visitor) {
    TermEntry first = new TermEntry(range.from(), Blob.EMPTY);
    TermEntry next = new TermEntry(after.term(), after.key().successor());
    byte[] from = keyOf(bucket, range, first.compareTo(next) > 0 ? first : next);
    byte[] to = keyOf(bucket, range, new TermEntry(range.to(), Blob.EMPTY));
    to[to.length - 1]++;
    if (Arrays.compareUnsigned(from, to) >= 0) return;
    int shared = TermKey.begin(entries.partition(), bucket, range.index()).size();
    entries
        .writer()
        .scan(
            from,
            to,
            (key, value) ->
                visitor.visit(entry(key, shared), ChecksummedValue.readLong(key, value)));
  }

  private byte[] keyOf(Bucket bucket, TermRange range, TermEntry entry) {
    return TermKey.positionOf(entries.partition(), bucket, range.index(), entry);
  }

  private static TermEntry entry(byte[] key, int from) {
    try {
      return TermKey.readEntry(ByteReader.of(ByteBuffer.wrap(key, from, key.length - from)));
    } catch (MalformedBytesException e) {
      throw new StoreDamagedException(e.getMessage(), e);
    }
  }

  private EntryChange mark(long start) {
    return ChecksummedValue.ofLong(start).under(markKey());
  }

  private byte[] markKey() {
    return EntryKind.BUILT.firstOf(entries.partition());
  }
}
