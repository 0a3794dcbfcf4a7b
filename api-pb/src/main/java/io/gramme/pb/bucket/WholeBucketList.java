package io.gramme.pb.bucket;

import io.gramme.api.buckets.NamePages;
import io.gramme.api.buckets.WholeList;
import io.gramme.api.limits.ByteBudget;
import io.gramme.core.model.Blob;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.field.ErrorText;
import io.gramme.pb.wire.ListBucketsResponse;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A list of buckets in one frame. It serves one request. */
final class WholeBucketList {

  /** The memory of the objects around a name in a message, about. */
  private static final int BYTES_PER_NAME = 56;

  private final ListBucketsResponse.Builder response = ListBucketsResponse.newBuilder();
  private final WholeList list;
  private long bytes;

  /**
   * @param maxNameBytes the maximum size of all names; a longer list is rejected
   * @param memory the memory budget for responses
   */
  WholeBucketList(NamePages pages, long maxNameBytes, ByteBudget.Reservation memory) {
    this.list = new WholeList(pages.into(this::add), maxNameBytes, memory);
  }

  /** Reads the whole list. */
  CompletionStage<Reply> reply() {
    return list.gather().thenApply(this::reply);
  }

  /** Stops reading and releases the memory. */
  void close() {
    list.close();
  }

  private long add(List<Blob> names) {
    for (Blob name : names) {
      response.addBuckets(Bytes.of(name));
      bytes += name.size() + BYTES_PER_NAME;
    }
    return bytes;
  }

  private Reply reply(WholeList.Outcome outcome) {
    // The connection makes its own reservation for the frame.
    list.close();
    if (outcome instanceof WholeList.Complete) return Reply.of(response.build());
    if (outcome instanceof WholeList.Refused refused) return new ErrorText(refused.why()).reply();
    if (outcome instanceof WholeList.Incomplete incomplete) return NameStream.error(incomplete);
    if (outcome instanceof WholeList.TooLong tooLong)
      return Reply.refused(tooLong.sentence() + " (gramme.http.max-listing-bytes); use a stream");
    // No client receives the reply of a closed list.
    return Reply.OVERLOAD;
  }
}
