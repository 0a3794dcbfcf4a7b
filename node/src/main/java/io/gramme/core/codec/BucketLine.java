package io.gramme.core.codec;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;

/**
 * One fact about a bucket, in a list of the small buckets of a type. Its bytes sort by bucket, kind
 * and key, so that lines of many partitions merge like names.
 *
 * @param key the name for {@link Kind#KEY}; otherwise {@link Blob#EMPTY}
 */
public record BucketLine(Blob bucket, Kind kind, Blob key) {

  /** The size of the longest line without a key. */
  public static final int MAX_POSITION_BYTES = 2 * Bucket.MAX_NAME_BYTES + 3;

  private static final int ESCAPED = 0xFF;

  /** The order is that of the bytes. */
  public enum Kind {
    /** The position before the lines of the bucket. */
    START,
    /** A replica has a value for the key. */
    KEY,
    /** A replica has a deleted or expired key. */
    DELETES,
    /** A replica has omitted the keys, because they are many. */
    LARGE,
    /** The position after the lines of the bucket. */
    END
  }

  public BucketLine(Blob bucket, Kind kind) {
    this(bucket, kind, Blob.EMPTY);
  }

  /** A zero byte ends the bucket, unless {@link #ESCAPED} follows. */
  public Blob toBytes() {
    ByteWriter out = ByteWriter.growing(bucket.size() + key.size() + 2);
    for (byte each : bucket.bytes()) {
      out.writeByte(each);
      if (each == 0) out.writeByte(ESCAPED);
    }
    return Blob.wrap(
        out.writeByte(0).writeByte(kind.ordinal()).writeRaw(key.bytes()).toByteArray());
  }

  /**
   * Parses the result of {@link #toBytes}.
   *
   * @throws MalformedBytesException for bytes without a kind
   */
  public static BucketLine fromBytes(Blob bytes) {
    ByteReader in = ByteReader.of(bytes.bytes());
    ByteWriter bucket = ByteWriter.growing(bytes.size());
    while (true) {
      int next = in.readByte();
      int kind = next == 0 ? in.readByte() : ESCAPED;
      if (kind == ESCAPED) bucket.writeByte(next);
      else if (kind < Kind.values().length)
        return new BucketLine(Blob.wrap(bucket.toByteArray()), Kind.values()[kind], in.readRest());
      else throw new MalformedBytesException("a line of the kind " + kind);
    }
  }
}
