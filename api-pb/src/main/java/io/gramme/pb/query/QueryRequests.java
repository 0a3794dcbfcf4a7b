package io.gramme.pb.query;

import io.gramme.api.access.Requirement;
import io.gramme.api.query.ClientQuery;
import io.gramme.api.query.InvalidQueryException;
import io.gramme.api.query.QueryFields;
import io.gramme.api.query.QueryPages;
import io.gramme.cluster.access.Permission;
import io.gramme.core.index.TermOrder;
import io.gramme.core.model.Blob;
import io.gramme.core.quorum.Quorum;
import io.gramme.pb.exchange.Call;
import io.gramme.pb.exchange.Needs;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.field.Bytes;
import io.gramme.pb.field.NamedBucket;
import io.gramme.pb.field.Names;
import io.gramme.pb.field.RejectedException;
import io.gramme.pb.wire.IndexRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The handler of an index query, code 25. Its message has no quorum, so the bucket's applies. */
public final class QueryRequests {

  private QueryRequests() {}

  /** What the sender of a query needs. */
  public static Requirement needs(IndexRequest request) {
    return Needs.onBucket(request.getType(), request.getBucket(), Permission.INDEX);
  }

  /** Runs a query. */
  public static CompletionStage<Reply> query(IndexRequest request, Call call)
      throws RejectedException {
    NamedBucket bucket =
        new Names(call.services().buckets())
            .bucket(request.hasType(), request.getType(), request.getBucket());
    ClientQuery query = parse(request, bucket);
    QueryPages pages =
        new QueryPages(call.services().queries(), query, Quorum.DEFAULT, timeout(request, call));
    ResultFrames frames = new ResultFrames(query, pages);
    call.onEnd(pages::end);
    return request.getStream() ? frames.stream() : new WholeResult(frames, call).reply();
  }

  private static ClientQuery parse(IndexRequest request, NamedBucket bucket)
      throws RejectedException {
    if (request.getReturnBody() || !request.getCoverContext().isEmpty())
      throw new RejectedException("Invalid query: return_body and cover_context are not supported");
    QueryFields fields =
        new QueryFields(
            Bytes.blob(request.getIndex()),
            terms(request),
            Bytes.blob(request.getTermRegex()),
            request.getContinuation().toStringUtf8(),
            request.hasMaxResults()
                ? Integer.toUnsignedLong(request.getMaxResults())
                : QueryFields.UNLIMITED,
            request.getReturnTerms(),
            TermOrder.ASCENDING);
    try {
      return fields.in(bucket.bucket(), bucket.properties().indexes());
    } catch (InvalidQueryException e) {
      throw new RejectedException(e.getMessage());
    }
  }

  private static List<Blob> terms(IndexRequest request) throws RejectedException {
    if (request.getQtype() == IndexRequest.QueryType.EXACT) {
      if (!request.hasKey()) throw new RejectedException("Invalid equality query: it needs a key");
      return List.of(Bytes.blob(request.getKey()));
    }
    if (!request.hasRangeMin() || !request.hasRangeMax())
      throw new RejectedException("Invalid range query: it needs range_min and range_max");
    return List.of(Bytes.blob(request.getRangeMin()), Bytes.blob(request.getRangeMax()));
  }

  private static Duration timeout(IndexRequest request, Call call) {
    return request.hasTimeout()
        ? call.limits().queryTimeout(Integer.toUnsignedLong(request.getTimeout()))
        : call.limits().defaultTimeout();
  }
}
