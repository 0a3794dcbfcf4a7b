package io.gramme.http.metrics;

import io.gramme.api.metrics.Metrics;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.List;

/** {@code /metrics}. Thread-safe. */
public final class MetricsResource {

  /** Prometheus' text format. The node ignores the header Accept. */
  static final String FORMAT = "text/plain; version=0.0.4; charset=utf-8";

  private final Metrics metrics;

  public MetricsResource(Metrics metrics) {
    this.metrics = metrics;
  }

  /** Returns all metrics. */
  public DeferredResponse show(Request request) {
    return DeferredResponse.later(
        metrics.text(), text -> new Response(200, FORMAT, List.of(), Blob.utf8(text)));
  }
}
