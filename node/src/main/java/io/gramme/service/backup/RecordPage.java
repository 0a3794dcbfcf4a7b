package io.gramme.service.backup;

import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.util.List;

/**
 * The stored versions of some keys of a bucket, for import and export.
 *
 * @param ring the id of the ring
 * @param nowMillis the node's clock before it read the keys, in milliseconds since 1970
 * @param maxValueBytes the largest value that clients may write
 * @param maxMetadataBytes the largest metadata that clients may write
 * @param records the versions of the first requested keys, in their order. Large records end the
 *     page early, but not before the first
 */
public record RecordPage(
    String ring, long nowMillis, int maxValueBytes, int maxMetadataBytes, List<Siblings> records) {

  /** The header of a page with {@code gramme.limits.state-bytes}. */
  public static final String STATE_BYTES_HEADER = "X-Gramme-State-Bytes";

  private static final int FORMAT = 1;

  public RecordPage {
    records = List.copyOf(records);
  }

  /** Encodes the names of at most {@link RecordBatch#MAX_ITEMS} keys, for a request. */
  public static byte[] request(List<Key> keys) {
    ByteWriter out = ByteWriter.growing(1024);
    return out.writeList(keys, key -> out.writeBlob(key.name())).toByteArray();
  }

  /**
   * Parses the result of {@link #request}.
   *
   * @throws MalformedBytesException for any other bytes
   */
  public static List<Key> requestedKeys(Bucket bucket, Blob request) {
    ByteReader in = ByteReader.of(request.bytes());
    List<Blob> names = in.readList(ByteReader::readBlob);
    in.expectEnd();
    if (names.size() > RecordBatch.MAX_ITEMS)
      throw new MalformedBytesException("a request has at most " + RecordBatch.MAX_ITEMS + " keys");
    try {
      return names.stream().map(name -> new Key(bucket, name)).toList();
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException(e.getMessage());
    }
  }

  /** The encoded page: a format number and the components. */
  public byte[] toBytes() {
    ByteWriter out = ByteWriter.growing(4096).writeByte(FORMAT).writeText(ring);
    out.writeLong(nowMillis).writeInt(maxValueBytes).writeInt(maxMetadataBytes);
    return out.writeList(records, siblings -> siblings.writeTo(out)).toByteArray();
  }

  /**
   * Parses the result of {@link #toBytes}.
   *
   * @throws MalformedBytesException for any other bytes
   */
  public static RecordPage fromBytes(byte[] bytes) {
    ByteReader in = ByteReader.of(bytes);
    int format = in.readByte();
    if (format != FORMAT)
      throw new MalformedBytesException(
          "records of format " + format + "; this version reads format " + FORMAT);
    RecordPage page =
        new RecordPage(
            in.readText(),
            in.readLong(),
            in.readInt(),
            in.readInt(),
            in.readList(Siblings::readFrom));
    in.expectEnd();
    return page;
  }
}
