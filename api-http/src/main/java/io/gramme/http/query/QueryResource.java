package io.gramme.http.query;

import io.gramme.api.limits.ByteBudget;
import io.gramme.api.limits.Limits;
import io.gramme.api.query.ClientQuery;
import io.gramme.api.query.InvalidQueryException;
import io.gramme.api.query.QueryPages;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.quorum.Quorum;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Route;
import io.gramme.http.object.Parameters;
import io.gramme.http.object.RefusalResponse;
import io.gramme.service.query.Queries;

/** Index queries: as one document, or as a stream of parts. Thread-safe. */
public final class QueryResource {

  private static final String METHODS = "GET, HEAD";

  private final Queries queries;
  private final Limits limits;
  private final ByteBudget responses;

  /**
   * @param responses the memory budget for responses
   */
  public QueryResource(Queries queries, Limits limits, ByteBudget responses) {
    this.queries = queries;
    this.limits = limits;
    this.responses = responses;
  }

  /** Responds to a request for an index of a bucket whose type exists. */
  public DeferredResponse deferred(Request request, Route.OfIndex route, BucketProperties props) {
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, METHODS));
    Parameters ofRead = new Parameters(request, props.replicas(), limits);
    Quorum readQuorum = ofRead.readQuorum();
    if (ofRead.problem().isPresent()) return DeferredResponse.now(ofRead.problem().get());
    try {
      return query(request, route, readQuorum);
    } catch (InvalidQueryException e) {
      return DeferredResponse.now(Response.text(400, e.getMessage() + "\n"));
    }
  }

  private DeferredResponse query(Request request, Route.OfIndex route, Quorum readQuorum)
      throws InvalidQueryException {
    QueryParameters parameters = new QueryParameters(request.query());
    ClientQuery query = parameters.fields(route).in(route.bucket().toBucket());
    QueryPages pages = new QueryPages(queries, query, readQuorum, parameters.timeout(limits));
    ResultForm form = new ResultForm(query, parameters.isSet("encoded"));
    if (parameters.isSet("stream")) return stream(request, pages, new ResultParts(pages, form));
    return new WholeResult(pages, form, limits.maxListingBytes(), responses)
        .deferred(request.client().whenDisconnected());
  }

  /**
   * Reads the first page before it responds, so that a failure can still have its status. Some
   * clients of Riak ignore a part with an error.
   */
  private static DeferredResponse stream(Request request, QueryPages pages, ResultParts parts) {
    if (request.method().equals("HEAD")) return parts.response();
    request.client().whenDisconnected().thenRun(pages::end);
    return new DeferredResponse.LaterAny(pages.next().thenApply(first -> begin(parts, first)));
  }

  private static DeferredResponse begin(ResultParts parts, Queries.Outcome first) {
    if (first instanceof Queries.Refused refused)
      return DeferredResponse.now(new RefusalResponse(refused.why()).response());
    if (first instanceof Queries.Insufficient insufficient)
      return DeferredResponse.now(Response.overloaded(insufficient.text()));
    if (first instanceof Queries.TooCostly costly)
      return DeferredResponse.now(Response.text(400, costly.text() + "\n"));
    return parts.beginningWith((Queries.Page) first);
  }
}
