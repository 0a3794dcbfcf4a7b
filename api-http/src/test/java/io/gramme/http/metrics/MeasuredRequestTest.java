package io.gramme.http.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.metrics.Operation;
import io.gramme.api.metrics.RequestMetrics;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Response;
import io.gramme.request.coordination.ReadOutcome;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MeasuredRequestTest {

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final AtomicLong nanos = new AtomicLong();
  private final RequestMetrics metrics = new RequestMetrics(registry, nanos::get);

  private double value(String sample) {
    return Exposition.read(registry.scrape()).value(sample);
  }

  private double requests(String operation, String type, String outcome) {
    return value(
        "gramme_requests_total{operation=\"%s\",outcome=\"%s\",type=\"%s\"}"
            .formatted(operation, outcome, type));
  }

  private void answered(Operation operation, String type, int status) {
    measured(operation, type, DeferredResponse.now(Response.text(status, "")));
  }

  private DeferredResponse measured(Operation operation, String type, DeferredResponse deferred) {
    return MeasuredRequest.begin(metrics, operation, type).endingWith(deferred);
  }

  @Test
  void countsRequestsByOperationTypeAndOutcome() {
    int[] statuses = {200, 204, 300, 304, 404, 409, 412, 400, 413, 503, 500};
    for (int status : statuses) answered(Operation.PUT, "carts", status);
    answered(Operation.GET, "carts", 200);
    assertThat(requests("put", "carts", "done")).isEqualTo(4);
    assertThat(requests("put", "carts", "absent")).isEqualTo(1);
    assertThat(requests("put", "carts", "conflict")).isEqualTo(2);
    assertThat(requests("put", "carts", "refused")).isEqualTo(2);
    assertThat(requests("put", "carts", "unavailable")).isEqualTo(1);
    assertThat(requests("put", "carts", "failed")).isEqualTo(1);
    assertThat(requests("get", "carts", "done")).isEqualTo(1);
  }

  @Test
  void includesTheStoreInTheLatency() {
    CompletableFuture<String> store = new CompletableFuture<>();
    DeferredResponse.Later<?> reply =
        (DeferredResponse.Later<?>)
            measured(
                Operation.GET,
                "carts",
                DeferredResponse.later(store, text -> Response.text(200, text)));
    nanos.set(TimeUnit.MILLISECONDS.toNanos(30));
    assertThat(response(reply, "milk").body().text()).isEqualTo("milk");
    String labels = "{operation=\"get\",type=\"carts\",le=\"%s\"}";
    assertThat(value("gramme_request_seconds_bucket" + labels.formatted("0.025"))).isZero();
    assertThat(value("gramme_request_seconds_bucket" + labels.formatted("0.05"))).isEqualTo(1);
    assertThat(value("gramme_request_seconds_sum{operation=\"get\",type=\"carts\"}"))
        .isEqualTo(0.03);
    assertThat(requests("get", "carts", "done")).isEqualTo(1);
  }

  @Test
  void recordsADeferredResponseWhenItIsComplete() {
    CompletableFuture<DeferredResponse> promise = new CompletableFuture<>();
    measured(Operation.PUT, "carts", new DeferredResponse.LaterAny(promise));
    assertThat(requests("put", "carts", "conflict")).isZero();
    promise.complete(DeferredResponse.now(Response.text(412, "")));
    assertThat(requests("put", "carts", "conflict")).isEqualTo(1);
  }

  @Test
  void countsReadsByTheirVersions() {
    read(sibling(1, Value.text("milk")));
    read(sibling(1, Value.text("milk")).merge(sibling(2, Value.text("egg"))));
    read(sibling(1, new Tombstone()));
    assertThat(value("gramme_read_siblings_bucket{le=\"1.0\"}")).isEqualTo(1);
    assertThat(value("gramme_read_siblings_bucket{le=\"2.0\"}")).isEqualTo(2);
    assertThat(value("gramme_read_siblings_count")).isEqualTo(2);
  }

  private void read(Siblings siblings) {
    ReadOutcome found = new ReadOutcome.Found(siblings, new Context(siblings.seen(), ""));
    DeferredResponse deferred =
        DeferredResponse.later(
            CompletableFuture.completedStage(found), any -> Response.text(200, ""));
    response((DeferredResponse.Later<?>) measured(Operation.GET, "carts", deferred), found);
  }

  @SuppressWarnings("unchecked")
  private static <T> Response response(DeferredResponse.Later<?> reply, T outcome) {
    return ((DeferredResponse.Later<T>) reply).then().apply(outcome);
  }

  private static Siblings sibling(long actor, Payload payload) {
    return Siblings.of(
        new Version(new Dot(actor, 1), new HybridTime(actor), VersionVector.EMPTY, payload));
  }
}
