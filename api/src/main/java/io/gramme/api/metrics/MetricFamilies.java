package io.gramme.api.metrics;

import io.gramme.core.model.BuildVersion;
import io.gramme.platform.stats.DeprecatedMetrics;
import io.gramme.platform.stats.DeprecatedMetrics.Series;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts the latest samples of a node for the Prometheus library. Thread-safe. */
final class MetricFamilies implements MultiCollector {

  private volatile List<MetricSample> samples = List.of();

  /**
   * A metric with all its values.
   *
   * @param values by their labels
   */
  private record Family(String name, Metric.Kind kind, String help, Map<Labels, Double> values) {

    MetricSnapshot snapshot() {
      return switch (kind) {
        case GAUGE -> gauge();
        case INFO -> info();
        case COUNTED, DISCARD, TOTAL -> counter();
      };
    }

    private MetricSnapshot info() {
      InfoSnapshot.Builder family = InfoSnapshot.builder().name(name).help(help);
      values
          .keySet()
          .forEach(
              labels -> family.dataPoint(InfoDataPointSnapshot.builder().labels(labels).build()));
      return family.build();
    }

    private MetricSnapshot counter() {
      CounterSnapshot.Builder family = CounterSnapshot.builder().name(name).help(help);
      values.forEach(
          (labels, value) ->
              family.dataPoint(
                  CounterDataPointSnapshot.builder().labels(labels).value(value).build()));
      return family.build();
    }

    private MetricSnapshot gauge() {
      GaugeSnapshot.Builder family = GaugeSnapshot.builder().name(name).help(help);
      values.forEach(
          (labels, value) ->
              family.dataPoint(
                  GaugeDataPointSnapshot.builder().labels(labels).value(value).build()));
      return family.build();
    }
  }

  /** Replaces the samples. */
  void show(List<MetricSample> now) {
    samples = List.copyOf(now);
  }

  @Override
  public MetricSnapshots collect() {
    Map<String, Family> families = new LinkedHashMap<>();
    for (MetricSample each : samples) {
      Metric metric = each.metric();
      add(families, each, new Series(metric.publicName(), labels(each), metric.help()));
      DeprecatedMetrics.series(metric, each.labelValue())
          .ifPresent(series -> add(families, each, series));
    }
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    families.values().forEach(family -> all.metricSnapshot(family.snapshot()));
    return all.build();
  }

  private static void add(Map<String, Family> families, MetricSample sample, Series series) {
    families
        .computeIfAbsent(
            series.family(),
            name -> new Family(name, sample.metric().kind(), series.help(), new LinkedHashMap<>()))
        .values()
        .put(labels(series.labels()), sample.value());
  }

  private static Map<String, String> labels(MetricSample sample) {
    Map<String, String> labels = new TreeMap<>();
    Metric metric = sample.metric();
    if (!metric.label().isEmpty()) labels.put(metric.label(), sample.labelValue());
    DeprecatedMetrics.secondLabel(metric).ifPresent(old -> labels.put(old, sample.labelValue()));
    if (metric == Metric.BUILD) labels.put("commit", BuildVersion.OURS.commit());
    return labels;
  }

  private static Labels labels(Map<String, String> values) {
    return Labels.of(
        values.keySet().toArray(String[]::new), values.values().toArray(String[]::new));
  }
}
