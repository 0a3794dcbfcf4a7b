package io.gramme.pb.bucket;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.gramme.api.buckets.NamePages;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.Names;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.ListBucketsRequest;
import io.gramme.pb.wire.ListBucketsResponse;
import io.gramme.pb.wire.ListKeysRequest;
import io.gramme.pb.wire.ListKeysResponse;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.Listing.Subject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The requests that list keys and buckets. */
public record ListRequests(Call call) {

  private static final MessageLite KEYS_DONE = ListKeysResponse.newBuilder().setDone(true).build();
  private static final MessageLite BUCKETS_DONE =
      ListBucketsResponse.newBuilder().setDone(true).build();

  /** Code 17. */
  public CompletionStage<Reply> keys(ListKeysRequest request) throws RejectedException {
    Subject keys =
        new Listing.Keys(
            names().bucket(request.hasType(), request.getType(), request.getBucket()).bucket());
    return stream(
        keys,
        request.getTimeout(),
        names -> ListKeysResponse.newBuilder().addAllKeys(names).build(),
        KEYS_DONE);
  }

  /** Code 15. */
  public CompletionStage<Reply> buckets(ListBucketsRequest request) throws RejectedException {
    Subject buckets = new Listing.BucketNames(names().type(request.hasType(), request.getType()));
    if (request.getStream())
      return stream(
          buckets,
          request.getTimeout(),
          names -> ListBucketsResponse.newBuilder().addAllBuckets(names).build(),
          BUCKETS_DONE);
    WholeBucketList list =
        new WholeBucketList(
            NamePages.within(listing(), buckets, call.timeout(request.getTimeout())),
            call.limits().maxListingBytes(),
            call.services().memory().responses().open(call::requester));
    call.onEnd(list::close);
    return list.reply();
  }

  /** A stream without a timeout lasts as long as its client reads. */
  private CompletionStage<Reply> stream(
      Subject subject,
      int timeoutMillis,
      Function<List<ByteString>, MessageLite> part,
      MessageLite done) {
    Duration timeout = call.timeout(timeoutMillis);
    NamePages pages =
        timeoutMillis == 0
            ? NamePages.withoutDeadline(listing(), subject, timeout)
            : NamePages.within(listing(), subject, timeout);
    call.onEnd(pages::end);
    return new NameStream(pages, part, done).next();
  }

  private Names names() {
    return new Names(call.services().buckets());
  }

  private Listing listing() {
    return call.services().listing();
  }
}
