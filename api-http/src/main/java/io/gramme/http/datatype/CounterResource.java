package io.gramme.http.datatype;

import io.gramme.api.datatypes.DataTypeKey;
import io.gramme.api.datatypes.DataTypeRead;
import io.gramme.api.datatypes.RequestedUpdate;
import io.gramme.api.datatypes.UpdateOutcome;
import io.gramme.api.limits.Limits;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Segment;
import io.gramme.http.object.Parameters;
import io.gramme.http.object.RefusalResponse;
import io.gramme.http.object.StateTag;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.service.data.KeyValue;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Pattern;

/** Riak's old counters: {@code /buckets/B/counters/K}. Thread-safe. */
public record CounterResource(KeyValue store, Limits limits) {

  private static final Pattern INTEGER = Pattern.compile("[+-]?[0-9]{1,19}");
  private static final String NO_AMOUNT = "the body is one 64-bit integer, such as 5 or -3\n";

  /** Responds to a request for a key, in a bucket of the type {@code default}. */
  public DeferredResponse deferred(
      Request request, BucketPath path, BucketProperties properties, Segment name) {
    Optional<Response> problem = DataTypeResource.keyProblem(name);
    if (problem.isPresent()) return DeferredResponse.now(problem.get());
    var key = new DataTypeKey(store, new Key(path.toBucket(), name.bytes()), properties);
    Parameters parameters = new Parameters(request, properties.replicas(), limits);
    return switch (request.method()) {
      case "GET", "HEAD" -> read(request, key, parameters);
      case "POST" -> increment(request, key, parameters);
      default -> DeferredResponse.now(Response.notAllowed(request, DataTypeResource.METHODS));
    };
  }

  private static DeferredResponse read(Request request, DataTypeKey key, Parameters parameters) {
    ReadOptions options = parameters.reading();
    if (parameters.problem().isPresent()) return DeferredResponse.now(parameters.problem().get());
    return DeferredResponse.later(
        key.read(options), read -> new StateTag(request, read).applyTo(shown(read)));
  }

  private static DeferredResponse increment(
      Request request, DataTypeKey key, Parameters parameters) {
    ReadOptions reading = parameters.reading();
    WriteOptions writing = parameters.writing();
    boolean returnsValue = parameters.isSet("returnvalue", false);
    if (parameters.problem().isPresent()) return DeferredResponse.now(parameters.problem().get());
    Optional<Operation> increment = increment(request.body());
    if (increment.isEmpty()) return DeferredResponse.now(Response.text(400, NO_AMOUNT));
    return DeferredResponse.later(
        key.update(
            new RequestedUpdate(increment.get(), Optional.empty(), returnsValue, reading, writing)),
        outcome ->
            outcome instanceof UpdateOutcome.Returned returned
                ? shown(returned.after())
                : DataTypeResponse.withoutValue(outcome, Response.TEXT));
  }

  private static Optional<Operation> increment(Blob body) {
    return Optional.of(body.text().strip())
        .filter(INTEGER.asMatchPredicate())
        .map(BigInteger::new)
        .filter(amount -> amount.bitLength() < Long.SIZE)
        .map(amount -> new Operation.Increment(amount.longValue()));
  }

  private static Response shown(DataTypeRead read) {
    if (read instanceof DataTypeRead.NotFound || read instanceof DataTypeRead.Deleted)
      return Response.notFound();
    return read instanceof DataTypeRead.Found found
        ? Response.text(200, ((DataValue.Number) found.value()).value().toString())
        : new RefusalResponse(((DataTypeRead.Refused) read).why()).responseToRead();
  }
}
