package io.gramme.http.batch;

import io.gramme.core.causality.Context;
import io.gramme.core.model.Blob;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.Body;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Status;
import io.gramme.http.object.KeyDocument;
import io.gramme.http.object.RefusalResponse;
import io.gramme.request.coordination.ReadOutcome;
import java.util.Map;

/** The results of single keys in a batch or a query: their responses as JSON. */
public record KeyResults(KeyDocument keys) {

  /** To a client of 0.6.0, a text with this beginning means that nothing has changed. */
  private static final Response NOT_BEGUN =
      Response.overloaded("overloaded: the batch has ended before this key; send the key again");

  /** The status of a read of one key. */
  public int statusOf(ReadOutcome read) {
    if (read instanceof ReadOutcome.NotFound) return Status.NOT_FOUND;
    if (!(read instanceof ReadOutcome.Found found))
      return failureOf((ReadOutcome.Refused) read).status();
    if (found.siblings().isDeleted()) return Status.NOT_FOUND;
    return found.siblings().size() > 1 && keys.properties().dataType().isEmpty() ? 300 : Status.OK;
  }

  /** Adds the outcome of a read to a result. */
  public Body ofRead(Map<String, Object> result, ReadOutcome read) {
    if (!(read instanceof ReadOutcome.Found || read instanceof ReadOutcome.NotFound))
      return of(result, failureOf((ReadOutcome.Refused) read));
    result.put("status", statusOf(read));
    if (read instanceof ReadOutcome.Found found) {
      result.put("context", found.context().encoded());
      if (!found.siblings().isDeleted()) result.putAll(keys.content(found));
    } else if (keys.properties().isConsistent()) result.put("context", Context.NONE.encoded());
    return new Json(result).body();
  }

  /** The result for a response without a value. */
  Body of(Blob key, Response response) {
    return of(keys.begin(key), response);
  }

  Body notBegun(Blob key) {
    Map<String, Object> result = keys.begin(key);
    result.put("begun", false);
    return of(result, NOT_BEGUN);
  }

  private static Body of(Map<String, Object> result, Response response) {
    result.put("status", response.status());
    if (response.isProblem() && response.status() != Status.NOT_FOUND) {
      result.put("error", response.body().text().strip());
      result.put("reason", response.withAnyReason().header(ErrorReason.HEADER).orElseThrow());
    }
    response.header("X-Riak-Vclock").ifPresent(it -> result.put("context", it));
    response.header("X-Gramme-Consistent").ifPresent(it -> result.put("consistent", true));
    response.header("X-Gramme-Revision").ifPresent(it -> result.put("revision", Long.valueOf(it)));
    response
        .header("X-Gramme-Write-Time")
        .ifPresent(it -> result.put("write_time", Long.valueOf(it)));
    response.header("Retry-After").ifPresent(it -> result.put("retry_after", Long.valueOf(it)));
    return new Json(result).body();
  }

  private static Response failureOf(ReadOutcome.Refused refused) {
    return new RefusalResponse(refused.why()).responseToRead();
  }
}
