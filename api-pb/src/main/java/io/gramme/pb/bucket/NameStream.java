package io.gramme.pb.bucket;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.gramme.api.buckets.NamePages;
import io.gramme.api.buckets.WholeList;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.field.ErrorText;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.Listing.Page;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The frames of a streamed list: one for each page with names, then one with {@code done} or an
 * error. It reads a page when the socket has taken the one before.
 *
 * @param part the message for the names of a page
 * @param done the last message. It has no names, because Ruby's client would drop them
 */
record NameStream(NamePages pages, Function<List<ByteString>, MessageLite> part, MessageLite done) {

  /** The next frame. */
  CompletionStage<Reply> next() {
    return pages.next(NamePages.STREAMED_NAMES).thenCompose(this::reply);
  }

  /** The error that ends a list with a partition that cannot be read. */
  static Reply error(WholeList.Incomplete incomplete) {
    return Reply.error(incomplete.sentence(), RequestOutcome.UNAVAILABLE);
  }

  private CompletionStage<Reply> reply(Listing.Outcome outcome) {
    if (outcome instanceof Listing.Refused refused)
      return new ErrorText(refused.why()).reply().now();
    Page page = (Page) outcome;
    if (!page.next().isWhole()) return error(WholeList.Incomplete.of(page.uncovered())).now();
    if (page.names().isEmpty()) return after(page);
    List<ByteString> names = page.names().stream().map(Bytes::of).toList();
    return Reply.part(part.apply(names), () -> after(page)).now();
  }

  private CompletionStage<Reply> after(Page page) {
    return page.isEnd() ? Reply.of(done).now() : next();
  }
}
