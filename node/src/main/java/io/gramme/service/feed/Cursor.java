package io.gramme.service.feed;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * The progress of a consumer in the feed of a bucket. It is valid on every node of its ring.
 *
 * @param feed the id of the bucket's feed
 * @param epoch the ring epoch of its page
 * @param millis the time of the last page at which each log was known or lost
 * @param replicas the lowest number of replicas that a page has seen
 * @param places the place in the log of each member and each leaving node
 * @param lost the nodes whose logs were lost since the last complete page
 */
public record Cursor(
    Digest ring,
    Digest bucket,
    long feed,
    long epoch,
    long millis,
    int replicas,
    SortedMap<Digest, Place> places,
    SortedSet<Digest> lost) {

  private static final int FORM = 1;

  /**
   * The last entry of a log that the consumer has received.
   *
   * @param log the id of the log
   */
  public record Place(long log, LogPosition position) {

    /** The place in a log that has not responded yet. */
    public static final Place UNKNOWN = new Place(LogPage.NO_LOG, LogPosition.BEGINNING);

    public boolean isKnown() {
      return log != UNKNOWN.log;
    }
  }

  public Cursor {
    if (epoch < 1 || millis < 0 || replicas < 1)
      throw new IllegalArgumentException(
          "a cursor with epoch " + epoch + ", time " + millis + " and " + replicas + " replicas");
    places = Collections.unmodifiableSortedMap(new TreeMap<>(places));
    lost = Collections.unmodifiableSortedSet(new TreeSet<>(lost));
  }

  /** The cursor as a text of letters, digits, {@code -} and {@code _}, with a checksum. */
  public String text() {
    ByteWriter out = ByteWriter.growing(64 + 28 * places.size());
    out.writeByte(FORM).writeLong(ring.bits()).writeLong(bucket.bits()).writeLong(feed);
    out.writeVarLong(epoch).writeVarLong(millis).writeVarLong(replicas);
    out.writeList(
        places.entrySet(),
        each -> {
          LogPosition position = each.getValue().position();
          out.writeLong(each.getKey().bits()).writeLong(each.getValue().log());
          out.writeVarLong(position.start()).writeVarLong(position.counter());
        });
    out.writeList(lost, node -> out.writeLong(node.bits()));
    out.writeInt(checksum(out.toByteArray(), out.size()));
    return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toByteArray());
  }

  /** Parses the result of {@link #text}; empty for any other text. */
  public static Optional<Cursor> parse(String text) {
    try {
      byte[] bytes = Base64.getUrlDecoder().decode(text);
      int length = bytes.length - Integer.BYTES;
      if (length < 1 || checksum(bytes, length) != ByteBuffer.wrap(bytes).getInt(length))
        return Optional.empty();
      // The comparison rejects another form, repeated nodes, further bytes and padding.
      return Optional.of(read(ByteReader.of(bytes))).filter(cursor -> cursor.text().equals(text));
    } catch (IllegalArgumentException | MalformedBytesException e) {
      return Optional.empty();
    }
  }

  private static Cursor read(ByteReader in) {
    in.readByte();
    Digest ring = new Digest(in.readLong());
    Digest bucket = new Digest(in.readLong());
    long feed = in.readLong();
    long epoch = in.readVarLong();
    long millis = in.readVarLong();
    int replicas = in.readVarInt();
    SortedMap<Digest, Place> places = new TreeMap<>();
    for (int left = in.readCount(2 * Long.BYTES); left > 0; left--)
      places.put(
          new Digest(in.readLong()),
          new Place(in.readLong(), new LogPosition(in.readVarInt(), in.readVarLong())));
    SortedSet<Digest> lost = new TreeSet<>(in.readList(each -> new Digest(each.readLong())));
    return new Cursor(ring, bucket, feed, epoch, millis, replicas, places, lost);
  }

  private static int checksum(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }
}
