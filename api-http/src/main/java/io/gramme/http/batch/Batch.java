package io.gramme.http.batch;

import com.google.common.base.CharMatcher;
import io.gramme.api.access.Requirement;
import io.gramme.api.keys.KeyRules;
import io.gramme.api.limits.ByteBudget;
import io.gramme.api.metrics.Operation;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.http.exchange.Body;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.metrics.MeasuredRequest;
import io.gramme.http.object.KeyDocument;
import io.gramme.http.object.ObjectResource;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.service.bulk.AgreedReads;
import io.gramme.service.data.KeyWindow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** One batch in progress. */
final class Batch {

  private static final long MAX_RESULT_BYTES = 16 << 20;

  /** The result for a key that was not begun, without the key. */
  private static final int NOT_BEGUN_BYTES = 200;

  private record Result(Body json, long bytes) implements KeyWindow.Result {}

  private final long arrivalNanos = System.nanoTime();
  private final BatchResource node;
  private final Request request;
  private final BucketPath path;
  private final KeyResults results;
  private final ReadOptions reading;
  private final Function<Request, DeferredResponse> single;
  private final BatchBody body;
  private final Map<Permission, Response> denied = new ConcurrentHashMap<>();

  /**
   * @throws InvalidBatchException if the body is invalid
   */
  Batch(
      BatchResource node,
      Request request,
      KeyDocument keys,
      ReadOptions reading,
      Function<Request, DeferredResponse> single) {
    this.node = node;
    this.request = request;
    this.path = keys.path();
    this.results = new KeyResults(keys);
    this.reading = reading;
    this.single = single;
    this.body =
        new BatchBody(
            request.body(), keys.isEncoded(), node.limits().maxValueBytes(), this::mistakeIn);
  }

  private Optional<String> mistakeIn(BatchWrite write) {
    return new ObjectResource(node.store(), node.limits())
        .mistakeIn(write.in(request, path, reading.timeout(), Duration.ZERO), path, write.key())
        .map(CharMatcher.is('.')::trimTrailingFrom);
  }

  /** Checks each permission once, so that a batch has at most two entries in the audit log. */
  DeferredResponse deferred() {
    GrantScope scope = GrantScope.of(path.toBucket());
    CompletionStage<?> checked = CompletableFuture.completedStage(true);
    for (Permission each : body.permissions())
      checked =
          checked
              .thenCompose(before -> request.client().refusalOf(Requirement.of(scope, each)))
              .thenAccept(refusal -> refusal.ifPresent(it -> denied.put(each, it)));
    List<Key> keys = body.keys().stream().map(name -> new Key(path.toBucket(), name)).toList();
    return new DeferredResponse.LaterAny(
        checked.thenCompose(all -> readInBulk(keys)).thenApply(known -> run(keys, known)));
  }

  private CompletionStage<AgreedReads> readInBulk(List<Key> keys) {
    return body.isRead() && denied.isEmpty()
        ? node.bulk().readFor(keys, reading)
        : CompletableFuture.completedStage(AgreedReads.NONE);
  }

  private DeferredResponse run(List<Key> keys, AgreedReads known) {
    Duration left = reading.timeout().minus(sinceArrival());
    return node.windows()
        .run(
            known.heldBytesFor(keys),
            request,
            new KeyWindow.Bounds(keys.size(), MAX_RESULT_BYTES, left, inFlight()),
            otherBytes(),
            (place, timeout) ->
                body.isRead() ? read(keys.get(place), timeout, known) : write(place, timeout),
            first -> CompletableFuture.completedStage(response(first)));
  }

  /** Large values count toward the limits of a node, and a delete can read one first. */
  private int inFlight() {
    boolean hasSmallPuts =
        body.permissions().equals(Set.of(Permission.PUT))
            && request.body().size() / body.keys().size() <= ByteBudget.LARGE_BYTES;
    return hasSmallPuts ? KeyWindow.WIDE : KeyWindow.NARROW;
  }

  /** The response has a result for each key that was not begun, with the key of the request. */
  private long otherBytes() {
    return (long) NOT_BEGUN_BYTES * body.keys().size() + request.body().size();
  }

  private CompletionStage<Result> read(Key key, Duration timeout, AgreedReads known) {
    Blob name = key.name();
    if (denied.containsKey(Permission.GET))
      return CompletableFuture.completedStage(
          new Result(results.of(name, denied.get(Permission.GET)), 0));
    Duration waited = known.outcomes().containsKey(key) ? sinceArrival() : Duration.ZERO;
    var measured =
        new MeasuredRequest(
            node.metrics(), node.metrics().begin(Operation.GET, path.type()).after(waited));
    return known
        .get(key, reading.within(timeout), node.store())
        .thenApply(outcome -> {
          measured.endRead(outcome, results.statusOf(outcome));
          Body json = results.ofRead(results.keys().begin(name), outcome);
          return new Result(json, json.size());
        });
  }

  private CompletionStage<Result> write(int place, Duration timeout) {
    BatchWrite write = body.write(place);
    Blob name = write.key();
    Duration queued = sinceArrival();
    DeferredResponse deferred =
        refusalOf(write)
            .map(DeferredResponse::now)
            .orElseGet(() -> single.apply(write.in(request, path, timeout, queued)));
    CompletionStage<Response> response =
        deferred instanceof DeferredResponse.Later<?> later
            ? later.response()
            : CompletableFuture.completedStage(((DeferredResponse.Now) deferred).response());
    return response.thenApply(it -> new Result(results.of(name, it), 0));
  }

  private Duration sinceArrival() {
    return Duration.ofNanos(System.nanoTime() - arrivalNanos);
  }

  /** What the server checks before it passes on a single request. */
  private Optional<Response> refusalOf(BatchWrite write) {
    if (denied.containsKey(write.permission())) return Optional.of(denied.get(write.permission()));
    return write.isTooLarge()
        ? Optional.of(Response.text(413, KeyRules.valueTooLarge(node.limits())))
        : Optional.empty();
  }

  private Response response(Queue<Result> first) {
    ResultList list = new ResultList();
    for (Blob key : body.keys())
      list.add(first.isEmpty() ? results.notBegun(key) : first.remove().json());
    return list.end(Optional.empty());
  }
}
