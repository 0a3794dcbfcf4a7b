package io.gramme.http.query;

import io.gramme.api.limits.ByteBudget;
import io.gramme.api.limits.Limits;
import io.gramme.api.query.ClientQuery;
import io.gramme.api.query.InvalidQueryException;
import io.gramme.api.query.QueryPages;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.quorum.Quorum;
import io.gramme.http.batch.KeyResults;
import io.gramme.http.batch.KeyWindows;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Route;
import io.gramme.http.object.KeyDocument;
import io.gramme.http.object.Parameters;
import io.gramme.http.object.RefusalResponse;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.data.KeyValue;
import io.gramme.service.query.Queries;
import java.util.function.Function;

/**
 * Index queries: as one document, as a stream of parts, with values, or as a count. Thread-safe.
 */
public final class QueryResource {

  private static final String METHODS = "GET, HEAD";

  /** The client of 0.6.0 needs this confirmation of the order. */
  private static final String ORDER = "X-Gramme-Order";

  private final Queries queries;
  private final EmptyResults empty;

  private final KeyValue store;
  private final BulkRecords bulk;
  private final KeyWindows windows;
  private final Limits limits;
  private final ByteBudget responses;

  /**
   * @param responses the memory budget for responses
   */
  public QueryResource(
      Queries queries,
      KeyValue store,
      BulkRecords bulk,
      KeyWindows windows,
      Limits limits,
      ByteBudget responses) {

    this.queries = queries;
    this.empty = new EmptyResults(queries);

    this.store = store;
    this.bulk = bulk;
    this.windows = windows;
    this.limits = limits;
    this.responses = responses;
  }

  /** Whether a query asks for values, and so needs the permission to read them. */
  public static boolean returnsValues(Request head) {
    return head.query().first("values").filter("true"::equalsIgnoreCase).isPresent();
  }

  /** Responds to a request for an index of a bucket whose type exists. */
  public DeferredResponse deferred(Request request, Route.OfIndex route, BucketProperties props) {
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, METHODS));
    Parameters ofRead = new Parameters(request, props.replicas(), limits);
    Quorum readQuorum =
        ofRead.isSet("quorum", false)
            ? props.atLeastQuorum(ofRead.readQuorum())
            : ofRead.readQuorum();
    if (ofRead.problem().isPresent()) return DeferredResponse.now(ofRead.problem().get());
    try {
      return query(request, route, props, readQuorum);
    } catch (InvalidQueryException e) {
      return DeferredResponse.now(Response.text(400, e.getMessage() + "\n"));
    }
  }

  private DeferredResponse query(
      Request request, Route.OfIndex route, BucketProperties props, Quorum readQuorum)
      throws InvalidQueryException {
    QueryParameters parameters = new QueryParameters(request.query());
    ClientQuery query = parameters.fields(route).in(route.bucket().toBucket(), props.indexes());
    QueryPages pages = new QueryPages(queries, query, readQuorum, parameters.timeout(limits));
    boolean isDescending = query.query().range().isDescending();
    ResultForm form = new ResultForm(query, parameters.isSet("encoded"));
    return results(request, route, props, pages, form)
        .beforeSending(
            it -> empty.explained(isDescending ? it.with(ORDER, "desc") : it, query, pages));
  }

  private DeferredResponse results(
      Request request,
      Route.OfIndex route,
      BucketProperties props,
      QueryPages pages,
      ResultForm form)
      throws InvalidQueryException {
    QueryParameters parameters = new QueryParameters(request.query());
    parameters.requireAtMostOneOf("stream", "values", "count");
    if (returnsValues(request)) {
      var results =
          new KeyResults(
              new KeyDocument(route.bucket(), props, form.isEncoded(), store::nowMillis));
      return afterFirstPage(
          request,
          pages,
          page ->
              new ValuePage(
                      store,
                      bulk,
                      pages,
                      ValuePage.reading(pages.readQuorum(), props, pages.timeLeft()),
                      form,
                      results)
                  .deferred(
                      request,
                      windows,
                      page.entries(),
                      !page.isEnd() || pages.continuation().isPresent()));
    }
    if (parameters.isSet("stream")) return stream(request, pages, new ResultParts(pages, form));
    ByteBudget.Reservation memory = responses.open(request.client()::requester);
    WholeResult whole =
        parameters.isSet("count")
            ? WholeResult.counting(pages, memory)
            : WholeResult.listing(pages, form, limits.maxListingBytes(), memory);
    return whole.deferred(request.client().whenDisconnected());
  }

  /**
   * Reads the first page before it responds, so that a failure can still have its status. Some
   * clients of Riak ignore a part with an error.
   */
  private static DeferredResponse stream(Request request, QueryPages pages, ResultParts parts) {
    if (request.method().equals("HEAD")) return parts.response();
    return afterFirstPage(request, pages, parts::beginningWith);
  }

  private static DeferredResponse afterFirstPage(
      Request request, QueryPages pages, Function<Queries.Page, DeferredResponse> then) {
    request.client().whenDisconnected().thenRun(pages::end);
    return new DeferredResponse.LaterAny(pages.next().thenApply(first -> begin(first, then)));
  }

  private static DeferredResponse begin(
      Queries.Outcome first, Function<Queries.Page, DeferredResponse> then) {
    if (first instanceof Queries.Refused refused)
      return DeferredResponse.now(new RefusalResponse(refused.why()).response());
    if (first instanceof Queries.Insufficient insufficient)
      return DeferredResponse.now(Response.unavailable(insufficient.reason(), insufficient.text()));
    if (first instanceof Queries.Unanswerable it)
      return DeferredResponse.now(Response.text(400, it.text() + "\n"));
    return then.apply((Queries.Page) first);
  }
}
