package io.gramme.service.backup;

import io.gramme.causality.Siblings;
import io.gramme.codec.ByteReader;
import io.gramme.codec.ByteWriter;
import io.gramme.codec.MalformedBytesException;
import io.gramme.model.Blob;
import io.gramme.model.Bucket;
import io.gramme.model.Key;
import io.gramme.model.Payload;
import io.gramme.model.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Records from a backup or another source, for the import into a ring.
 *
 * @param items at most {@link #MAX_ITEMS}
 */
public record RecordBatch(List<Item> items) {

  /** Maximum number of records in a batch. */
  public static final int MAX_ITEMS = 64;

  /**
   * The size of a batch that a node accepts, however small its largest value is. With the default
   * limits it holds any record: the merged siblings of two replicas, with their metadata.
   */
  public static final int ACCEPTED_BYTES = 9 << 20;

  private static final int FORMAT = 1;
  private static final int MIN_ITEM_BYTES = 5;

  /**
   * One record.
   *
   * @param siblings the versions that the replicas merge
   */
  public record Item(Key key, Siblings siblings) {

    /** The encoded size in a batch. */
    public long bytes() {
      ByteWriter out = ByteWriter.growing(64 + (int) siblings.dataBytes());
      writeTo(out);
      return out.size();
    }

    void writeTo(ByteWriter out) {
      out.writeText(key.bucket().type());
      out.writeBlob(key.bucket().name());
      out.writeBlob(key.name());
      siblings.writeTo(out);
    }

    static Item readFrom(ByteReader in) {
      Bucket bucket = new Bucket(in.readText(), in.readBlob());
      Item item = new Item(new Key(bucket, in.readBlob()), Siblings.readFrom(in));
      if (!item.siblings().versions().stream().allMatch(each -> fitsHeaders(each.payload())))
        throw new MalformedBytesException("a record has a line break in its type or metadata");
      return item;
    }

    /** Types and metadata become HTTP headers, in which a line break would start another header. */
    public static boolean fitsHeaders(Payload payload) {
      return !(payload instanceof Value value)
          || isOneLine(value.contentType())
              && value.attributes().stream()
                  .allMatch(each -> isOneLine(each.name()) && isOneLine(each.text()));
    }

    private static boolean isOneLine(String text) {
      return text.chars().noneMatch(c -> c == '\r' || c == '\n' || c == 0);
    }
  }

  public RecordBatch {
    items = List.copyOf(items);
    if (items.size() > MAX_ITEMS)
      throw new IllegalArgumentException(
          "a batch has at most " + MAX_ITEMS + " records, not " + items.size());
  }

  /** The encoded batch: format number, number of records, and the records. */
  public byte[] toBytes() {
    ByteWriter out = ByteWriter.growing(4096);
    out.writeByte(FORMAT).writeVarLong(items.size());
    items.forEach(item -> item.writeTo(out));
    return out.toByteArray();
  }

  /**
   * Parses the result of {@link #toBytes}.
   *
   * @throws MalformedBytesException for any other bytes
   */
  public static RecordBatch fromBytes(Blob bytes) {
    ByteReader in = ByteReader.of(bytes.bytes());
    int format = in.readByte();
    if (format != FORMAT)
      throw new MalformedBytesException(
          "records of format " + format + "; this version reads format " + FORMAT);
    try {
      int count = in.readCount(MIN_ITEM_BYTES);
      List<Item> items = new ArrayList<>();
      for (int i = 0; i < count; i++) items.add(Item.readFrom(in));
      in.expectEnd();
      return new RecordBatch(items);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException(e.getMessage());
    }
  }
}
