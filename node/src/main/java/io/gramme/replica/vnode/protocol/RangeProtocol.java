package io.gramme.replica.vnode.protocol;

import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The read of a <i>range</i>: consecutive records of one bucket in one partition. Part of the
 * {@link VnodeProtocol}.
 */
public interface RangeProtocol {

  /** Larger records are read one by one, within the limits of memory for large values. */
  int MAX_RECORD_BYTES = 8 << 10;

  /**
   * Reads the next records in the order of their names, with tombstones. The response is {@link
   * RangeRead}. An unverified replica refuses, because it may lack records.
   *
   * @param after the last name of the previous range; {@link Blob#EMPTY} to start
   * @param bytesLimit the range ends with the record that reaches this size, 1 to {@link
   *     #MAX_BYTES}
   */
  record ReadRange(
      long request,
      int partition,
      long stamp,
      Bucket bucket,
      Blob after,
      int bytesLimit,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage {

    public static final int MAX_BYTES = 128 << 10;

    public ReadRange {
      if (bytesLimit < 1 || bytesLimit > MAX_BYTES)
        throw new IllegalArgumentException("a range of " + bytesLimit + " bytes");
      if (after.size() > Key.MAX_NAME_BYTES)
        throw new IllegalArgumentException("a name of " + after.size() + " bytes");
    }
  }

  /**
   * @param entries at least one, unless the range is the last
   * @param isEnd whether no record follows
   */
  record RangeRead(long request, NodeId from, List<RangeEntry> entries, boolean isEnd)
      implements Reply {

    public RangeRead {
      entries = List.copyOf(entries);
      if (entries.isEmpty() && !isEnd)
        throw new IllegalArgumentException("an unfinished range without entries");
    }
  }

  /**
   * A record whose versions stay encoded, so that copies are compared as bytes.
   *
   * @param versions {@link Blob#EMPTY} if they are omitted, and the key needs a read of its own
   */
  record RangeEntry(Blob name, Blob versions) {

    public static RangeEntry of(Blob name, Siblings siblings) {
      ByteWriter out = ByteWriter.growing((int) siblings.maxEncodedBytes());
      siblings.writeTo(out);
      return new RangeEntry(name, Blob.wrap(out.toByteArray()));
    }

    public static RangeEntry omitted(Blob name) {
      return new RangeEntry(name, Blob.EMPTY);
    }

    public static RangeEntry readFrom(ByteReader in) {
      return new RangeEntry(in.readBlob(), in.readBlob());
    }

    public void writeTo(ByteWriter out) {
      out.writeBlob(name).writeBlob(versions);
    }

    public boolean isOmitted() {
      return versions.size() == 0;
    }

    /** Decodes the versions, which must not be omitted. */
    public Siblings siblings() {
      return Siblings.readFrom(ByteReader.of(versions.bytes()));
    }
  }
}
