package io.gramme.service.backup;

import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Records from a backup or another source, for the import into a ring.
 *
 * @param items at most {@link #MAX_ITEMS}
 * @param revisions none if replicas merge the records. Otherwise a consensus round writes the value
 *     or the tombstone of each item, if its key still has this revision; 0 stands for no value
 */
public record RecordBatch(List<Item> items, List<Long> revisions) {

  /** Maximum number of records in a batch. */
  public static final int MAX_ITEMS = 1_024;

  /** The records for one slice of admission control. It is the maximum for conditional batches. */
  public static final int SLICE_ITEMS = 64;

  /**
   * The size of a batch that a node accepts, however small its largest value is. With the default
   * limits it holds any record: the merged siblings of two replicas, with their metadata.
   */
  public static final int ACCEPTED_BYTES = 9 << 20;

  private static final int FORMAT = 1;
  private static final int CONDITIONAL_FORMAT = 2;
  private static final int MIN_ITEM_BYTES = 5;

  /**
   * One record.
   *
   * @param siblings the versions that the replicas merge
   */
  public record Item(Key key, Siblings siblings) {

    /** The encoded size in a batch. */
    public long bytes() {
      return ByteWriter.sizeOf(this::writeTo);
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
      return text.indexOf('\r') < 0 && text.indexOf('\n') < 0 && text.indexOf(0) < 0;
    }
  }

  public RecordBatch {
    items = List.copyOf(items);
    int max = revisions.isEmpty() ? MAX_ITEMS : SLICE_ITEMS;
    if (items.size() > max)
      throw new IllegalArgumentException(
          "a batch has at most " + max + " records, not " + items.size());
    revisions = List.copyOf(revisions);
    if (!revisions.isEmpty()) requireConditional(items, revisions);
  }

  /** Records that replicas merge. */
  public RecordBatch(List<Item> items) {
    this(items, List.of());
  }

  private static void requireConditional(List<Item> items, List<Long> revisions) {
    if (revisions.size() != items.size() || revisions.stream().anyMatch(each -> each < 0))
      throw new IllegalArgumentException("each conditional record needs one revision");
    if (!items.stream().allMatch(item -> item.siblings().size() == 1))
      throw new IllegalArgumentException("a conditional record has one version");
  }

  /** Whether consensus rounds write the records. */
  public boolean isConditional() {
    return !revisions.isEmpty();
  }

  /** The encoded batch: format number, number of records, the records, and their revisions. */
  public byte[] toBytes() {
    ByteWriter out = ByteWriter.growing(4096);
    out.writeByte(isConditional() ? CONDITIONAL_FORMAT : FORMAT).writeVarLong(items.size());
    items.forEach(item -> item.writeTo(out));
    revisions.forEach(out::writeVarLong);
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
    if (format != FORMAT && format != CONDITIONAL_FORMAT)
      throw new MalformedBytesException(
          "records of format "
              + format
              + "; this version reads formats 1 and "
              + CONDITIONAL_FORMAT);
    try {
      int count = in.readCount(MIN_ITEM_BYTES);
      List<Item> items = new ArrayList<>();
      for (int i = 0; i < count; i++) items.add(Item.readFrom(in));
      List<Long> revisions = new ArrayList<>();
      for (int i = 0; format == CONDITIONAL_FORMAT && i < count; i++)
        revisions.add(in.readVarLong());
      in.expectEnd();
      return new RecordBatch(items, revisions);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException(e.getMessage());
    }
  }

  /** The cost for admission control. */
  int slices() {
    return Math.max(1, (items.size() + SLICE_ITEMS - 1) / SLICE_ITEMS);
  }
}
