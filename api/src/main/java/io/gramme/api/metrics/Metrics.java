package io.gramme.api.metrics;

import io.gramme.platform.stats.Metric;
import io.gramme.service.metrics.MetricSample;
import io.gramme.service.metrics.MetricSource;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * The metrics of a node in Prometheus' text format. Each request updates its own metrics. A scrape
 * reads all others, and omits disk metrics that take longer than a second. Thread-safe.
 */
public final class Metrics {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final RequestMetrics requests = new RequestMetrics(registry, System::nanoTime);
  private final MetricFamilies families = new MetricFamilies();
  private final List<Supplier<List<MetricSample>>> sources = new CopyOnWriteArrayList<>();
  private final LongAdder omissions = new LongAdder();
  private final MetricSource source;
  private final Duration timeout;

  /**
   * @param source the metrics of the node
   */
  public Metrics(MetricSource source) {
    this(source, TIMEOUT);
  }

  /**
   * @param timeout the longest time that a scrape waits for the disk
   */
  public Metrics(MetricSource source, Duration timeout) {
    this.source = source;
    this.timeout = timeout;
    registry.getPrometheusRegistry().register(families);
  }

  /** Adds a source of metrics, which must not block. */
  public void add(Supplier<List<MetricSample>> source) {
    sources.add(source);
  }

  /** The metrics of requests. */
  public RequestMetrics requests() {
    return requests;
  }

  /** All metrics. It never fails, and takes at most about a second. */
  public CompletionStage<String> text() {
    return source
        .onDisk()
        .toCompletableFuture()
        .copy()
        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
        .handleAsync((samples, failure) -> failure == null ? text(samples) : textWithoutDisk());
  }

  private String textWithoutDisk() {
    omissions.increment();
    return text(List.of());
  }

  /** Synchronized, because the library reads the samples from {@link #families}. */
  private synchronized String text(List<MetricSample> disk) {
    List<MetricSample> all = new ArrayList<>(source.now());
    sources.forEach(source -> all.addAll(source.get()));
    all.addAll(disk);
    all.add(MetricSample.of(Metric.SCRAPE_OMISSIONS, omissions.sum()));
    families.show(all);
    return registry.scrape();
  }
}
