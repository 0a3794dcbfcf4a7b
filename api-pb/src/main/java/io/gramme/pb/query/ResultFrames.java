package io.gramme.pb.query;

import io.gramme.api.metrics.RequestOutcome;
import io.gramme.api.query.ClientQuery;
import io.gramme.api.query.QueryPages;
import io.gramme.core.index.TermEntry;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.field.ErrorText;
import io.gramme.pb.wire.IndexResponse;
import io.gramme.pb.wire.Pair;
import io.gramme.service.query.Queries;
import io.gramme.service.query.Queries.Page;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The results of a query as messages. A stream has one frame for each page with results, then one
 * with {@code done} or an error. It reads a page when the socket has taken the one before.
 */
record ResultFrames(ClientQuery query, QueryPages pages) {

  /** The next frame of a stream. */
  CompletionStage<Reply> stream() {
    return pages.next().thenCompose(this::reply);
  }

  /** A message with results. */
  IndexResponse message(List<TermEntry> results) {
    IndexResponse.Builder message = IndexResponse.newBuilder();
    for (TermEntry result : results) {
      if (query.hasTerms()) message.addResults(pair(result));
      else message.addKeys(Bytes.of(result.key()));
    }
    return message.build();
  }

  /** What follows all results: the continuation, if there is one. */
  IndexResponse.Builder last() {
    IndexResponse.Builder message = IndexResponse.newBuilder();
    pages.continuation().map(Bytes::of).ifPresent(message::setContinuation);
    return message;
  }

  private CompletionStage<Reply> reply(Queries.Outcome outcome) {
    if (outcome instanceof Queries.Refused refused)
      return new ErrorText(refused.why()).reply().now();
    if (outcome instanceof Queries.Insufficient insufficient)
      return Reply.error(insufficient.text(), RequestOutcome.UNAVAILABLE).now();
    if (outcome instanceof Queries.Unanswerable it) return Reply.refused(it.text()).now();
    Page page = (Page) outcome;
    if (page.entries().isEmpty()) return done();
    return Reply.part(message(page.entries()), page.isEnd() ? this::done : this::stream).now();
  }

  private CompletionStage<Reply> done() {
    return Reply.of(last().setDone(true).build()).now();
  }

  private Pair.Builder pair(TermEntry result) {
    return Pair.newBuilder()
        .setKey(Bytes.of(query.termOf(result)))
        .setValue(Bytes.of(result.key()));
  }
}
