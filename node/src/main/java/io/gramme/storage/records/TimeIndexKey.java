package io.gramme.storage.records;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Key;
import io.gramme.storage.entries.EntryKind;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The key of an entry that finds a record by time: by its latest tombstone if it contains only
 * tombstones, or by its first expiry. The earliest sort first.
 *
 * @param kind {@link EntryKind#TOMBSTONE} or {@link EntryKind#EXPIRY}
 * @param partition from 0
 * @param millis the time of the latest tombstone, or of the first expiry, in milliseconds since
 *     1970
 */
record TimeIndexKey(EntryKind kind, int partition, long millis, Key key) {

  /** The entry of a record that contains only tombstones. */
  static Optional<TimeIndexKey> ofTombstone(int partition, Key key, LocalRecord record) {
    return record.siblings().isDeleted()
        ? Optional.of(
            new TimeIndexKey(
                EntryKind.TOMBSTONE, partition, record.siblings().latestTime().millis(), key))
        : Optional.empty();
  }

  /** The entry of a record with an expiring value. */
  static Optional<TimeIndexKey> ofExpiry(int partition, Key key, LocalRecord record) {
    OptionalLong first = record.siblings().firstExpiryMillis();
    return first.isPresent()
        ? Optional.of(new TimeIndexKey(EntryKind.EXPIRY, partition, first.getAsLong(), key))
        : Optional.empty();
  }

  /** The entry of the same kind that a record of this key must have. */
  Optional<TimeIndexKey> asOf(LocalRecord record) {
    return kind == EntryKind.TOMBSTONE
        ? ofTombstone(partition, key, record)
        : ofExpiry(partition, key, record);
  }

  byte[] toBytes() {
    ByteWriter out = kind.begin(partition).writeLong(millis);
    StoredKey.writeKey(out, key);
    return out.toByteArray();
  }

  /** The lower bound of the entries from a time on. Times before 1970 count as 1970. */
  static byte[] firstOf(EntryKind kind, int partition, long millis) {
    return kind.begin(partition).writeLong(Math.max(0, millis)).toByteArray();
  }

  /**
   * Reads a key that {@link #toBytes} wrote.
   *
   * @throws MalformedBytesException if the bytes have another format
   */
  static TimeIndexKey fromBytes(EntryKind kind, byte[] bytes) {
    ByteReader in = ByteReader.of(bytes);
    return new TimeIndexKey(kind, kind.readPartition(in), in.readLong(), StoredKey.readKey(in));
  }
}
