package io.gramme.storage.records;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPosition;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;

/**
 * The entry that names the current change log of a bucket. A log that no head names is lost.
 *
 * @param id 64 random bits
 * @param permit the {@link ContinuityPermit} under which the log began; the log is lost with it
 * @param validFrom {@link StartValidity#firstValidStart} when the log began or its refill was due
 * @param trimmed the last position that was deleted for its age
 */
record LogHead(long id, long permit, int validFrom, LogPosition trimmed, Refill refill) {

  /** The state of the {@link LogRefill}. The ordinals are on disk. */
  enum Refill {
    NOT_REQUESTED,
    REQUESTED,
    DONE
  }

  LogKeys keys() {
    return new LogKeys(id);
  }

  LogHead withTrimmed(LogPosition position) {
    return new LogHead(id, permit, validFrom, position, refill);
  }

  LogHead withRefill(Refill state) {
    return new LogHead(id, permit, validFrom, trimmed, state);
  }

  /**
   * This head as a start sees it. A gap between two logs of the engine can take an entry, and keep
   * a later write of the same versions, or the end of a refill. A new refill closes that gap.
   */
  LogHead asOf(int firstValidStart) {
    return validFrom < firstValidStart
        ? new LogHead(id, permit, firstValidStart, trimmed, Refill.REQUESTED)
        : this;
  }

  static byte[] keyOf(Bucket bucket) {
    ByteWriter out = EntryKind.LOG_HEAD.begin(EntryKind.NODE);
    StoredKey.writeBucket(out, bucket);
    return out.toByteArray();
  }

  static EntryChange deletion(Bucket bucket) {
    return new EntryChange.Delete(keyOf(bucket));
  }

  EntryChange toChange(Bucket bucket) {
    return new ChecksummedValue(
            32,
            out ->
                LogKeys.writePosition(
                        out.writeLong(id).writeLong(permit).writeInt(validFrom), trimmed)
                    .writeEnum(refill))
        .under(keyOf(bucket));
  }

  /** Reads what {@link #toChange} wrote. Throws like {@link LogKeys#decoded}. */
  static LogHead of(byte[] key, byte[] value) {
    ByteReader in = ChecksummedValue.read(key, value);
    return LogKeys.decoded(() ->
        new LogHead(
            in.readLong(),
            in.readLong(),
            in.readInt(),
            LogKeys.readPosition(in),
            in.readEnum(Refill.values())));
  }
}
