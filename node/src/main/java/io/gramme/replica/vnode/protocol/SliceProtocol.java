package io.gramme.replica.vnode.protocol;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.merkle.HashPlace;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.WireMessage;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The read of a <i>slice</i>: the keys of one bucket and partition at consecutive {@linkplain
 * HashPlace places}. Part of the {@link VnodeProtocol}. Only a ring that writes format 6 uses it.
 */
public interface SliceProtocol {

  /**
   * Reads the names from a place on, with those of tombstones. The response is {@link SliceRead}.
   * An unverified replica refuses, because it may lack records.
   *
   * @param prefix the beginning of the wanted names
   * @param limit the slice ends with the place that reaches this number of names, 1 to {@link
   *     ListNames#MAX_NAMES}
   */
  record ReadSlice(
      long request,
      int partition,
      long stamp,
      Bucket bucket,
      Blob prefix,
      long from,
      int limit,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements Command, WireMessage {

    /** A slice ends with the place at which its names reach this size. */
    public static final int NAME_BYTES = 64 << 10;

    /** Only names that were chosen to share a place can exceed it. The replica then refuses. */
    public static final int MAX_NAME_BYTES = 2 * NAME_BYTES;

    public ReadSlice {
      if (limit < 1 || limit > ListNames.MAX_NAMES)
        throw new IllegalArgumentException("limit " + limit);
      if (from < 0 || from >= HashPlace.END) throw new IllegalArgumentException("place " + from);
      if (prefix.size() > Key.MAX_NAME_BYTES)
        throw new IllegalArgumentException("a prefix of " + prefix.size() + " bytes");
    }
  }

  /**
   * @param end the first place that the replica has not read; above that of the request
   */
  record SliceRead(long request, NodeId from, List<SliceEntry> entries, long end) implements Reply {
    public SliceRead {
      entries = List.copyOf(entries);
    }
  }

  /**
   * @param digest that of its versions in the hash trees
   */
  record SliceEntry(Blob name, boolean hasValue, long digest) {

    static SliceEntry readFrom(ByteReader in) {
      return new SliceEntry(in.readBlob(), in.readBoolean(), in.readLong());
    }

    void writeTo(ByteWriter out) {
      out.writeBlob(name).writeBoolean(hasValue).writeLong(digest);
    }
  }
}
