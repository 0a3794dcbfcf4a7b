package io.gramme.api.metrics;

import io.gramme.core.model.BuildVersion;
import io.gramme.platform.stats.Metric;
import io.gramme.service.metrics.MetricSample;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts the latest samples of a node for the Prometheus library. Thread-safe. */
final class MetricFamilies implements MultiCollector {

  private volatile List<MetricSample> samples = List.of();

  /**
   * A metric with all its values.
   *
   * @param values by their labels
   */
  private record Family(Metric metric, Map<Labels, Double> values) {

    MetricSnapshot snapshot() {
      return switch (metric.kind()) {
        case GAUGE -> gauge();
        case INFO -> info();
        case COUNTED, DISCARD, TOTAL -> counter();
      };
    }

    private MetricSnapshot info() {
      InfoSnapshot.Builder family =
          InfoSnapshot.builder().name(metric.publicName()).help(metric.help());
      values
          .keySet()
          .forEach(
              labels -> family.dataPoint(InfoDataPointSnapshot.builder().labels(labels).build()));
      return family.build();
    }

    private MetricSnapshot counter() {
      CounterSnapshot.Builder family =
          CounterSnapshot.builder().name(metric.publicName()).help(metric.help());
      values.forEach((labels, value) ->
          family.dataPoint(CounterDataPointSnapshot.builder().labels(labels).value(value).build()));
      return family.build();
    }

    private MetricSnapshot gauge() {
      GaugeSnapshot.Builder family =
          GaugeSnapshot.builder().name(metric.publicName()).help(metric.help());
      values.forEach((labels, value) ->
          family.dataPoint(GaugeDataPointSnapshot.builder().labels(labels).value(value).build()));
      return family.build();
    }
  }

  /** Replaces the samples. */
  void show(List<MetricSample> now) {
    samples = List.copyOf(now);
  }

  @Override
  public MetricSnapshots collect() {
    Map<Metric, Family> families = new EnumMap<>(Metric.class);
    for (MetricSample each : samples)
      families
          .computeIfAbsent(each.metric(), metric -> new Family(metric, new LinkedHashMap<>()))
          .values()
          .put(labels(each), each.value());
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    families.values().forEach(family -> all.metricSnapshot(family.snapshot()));
    return all.build();
  }

  private static Labels labels(MetricSample sample) {
    Metric metric = sample.metric();
    Labels labels =
        metric.label().isEmpty() ? Labels.EMPTY : Labels.of(metric.label(), sample.labelValue());
    return metric == Metric.BUILD ? labels.add("commit", BuildVersion.OURS.commit()) : labels;
  }
}
