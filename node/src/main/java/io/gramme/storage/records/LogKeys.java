package io.gramme.storage.records;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.entries.ChecksummedValue;
import io.gramme.storage.entries.EntryKind;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * The entries of one change log in the engine; {@link EntryKind} shows their format. Their keys
 * have the id of the log and not its bucket, so they are short, and a new log of the bucket can
 * begin before the entries of the old one are deleted.
 */
record LogKeys(long id) {

  private static final int PREFIX_BYTES = Integer.BYTES + 1;
  private static final int AFTER_ALL_STARTS = 0xFF;

  /** The lower bound of the labels of all logs, inclusive. */
  static byte[] firstLabel() {
    return EntryKind.LOG_LABEL.firstOf(EntryKind.NODE);
  }

  /** The upper bound of the labels of all logs, exclusive. */
  static byte[] endOfLabels() {
    return EntryKind.LOG_LABEL.endOf(EntryKind.NODE);
  }

  /** The log that has this key as its label. */
  static LogKeys ofLabel(byte[] key) {
    return decoded(() -> new LogKeys(afterPrefix(key).readLong()));
  }

  /** The bucket that a label names. */
  static Bucket bucketOf(byte[] key, byte[] value) {
    return decoded(() -> StoredKey.readBucket(ChecksummedValue.read(key, value)));
  }

  byte[] label() {
    return EntryKind.LOG_LABEL.begin(EntryKind.NODE).writeLong(id).toByteArray();
  }

  /**
   * The entries of an empty log: its label, and two stops at its end. Without them, a scan of
   * LevelDB would continue through the trimmed entries of the next log.
   */
  List<EntryChange> creation(Bucket bucket) {
    return List.of(
        new ChecksummedValue(64, out -> StoredKey.writeBucket(out, bucket)).under(label()),
        ChecksummedValue.NOTHING.under(end()),
        ChecksummedValue.NOTHING.under(next(end())));
  }

  /** Deletes the entries of {@link #creation}. */
  List<EntryChange> deletion() {
    return creation(Bucket.of("any")).stream()
        .<EntryChange>map(change -> new EntryChange.Delete(change.key()))
        .toList();
  }

  EntryChange put(LogPosition position, long millis, Blob key) {
    return new ChecksummedValue(
            Long.BYTES + key.size(), out -> out.writeLong(millis).writeRaw(key.bytes()))
        .under(at(position));
  }

  /** The lower bound of the entries after a position, inclusive. */
  byte[] after(LogPosition position) {
    return next(at(position));
  }

  /** The upper bound of all entries, exclusive. */
  byte[] end() {
    return begin().writeByte(AFTER_ALL_STARTS).toByteArray();
  }

  /** Reads what {@link #put} wrote. */
  static LogPage.Entry entry(byte[] key, byte[] value) {
    return decoded(() -> {
      ByteReader content = ChecksummedValue.read(key, value);
      ByteReader place = afterPrefix(key);
      place.readLong();
      return new LogPage.Entry(readPosition(place), content.readLong(), content.readRest());
    });
  }

  static ByteWriter writePosition(ByteWriter out, LogPosition position) {
    return out.writeInt(position.start()).writeLong(position.counter());
  }

  static LogPosition readPosition(ByteReader in) {
    return new LogPosition(in.readInt(), in.readLong());
  }

  /** The lowest key after this one. */
  static byte[] next(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  /**
   * The result of a decoder.
   *
   * @throws StoreDamagedException if the bytes have another format
   */
  static <T> T decoded(Supplier<T> decoder) {
    try {
      return decoder.get();
    } catch (MalformedBytesException | IllegalArgumentException e) {
      throw new StoreDamagedException(e.getMessage(), e);
    }
  }

  private byte[] at(LogPosition position) {
    return writePosition(begin(), position).toByteArray();
  }

  private ByteWriter begin() {
    return EntryKind.CHANGE.begin(EntryKind.NODE).writeLong(id);
  }

  private static ByteReader afterPrefix(byte[] key) {
    return ByteReader.of(Arrays.copyOfRange(key, PREFIX_BYTES, key.length));
  }
}
