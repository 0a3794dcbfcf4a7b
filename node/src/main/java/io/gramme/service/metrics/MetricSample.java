package io.gramme.service.metrics;

import io.gramme.platform.stats.Metric;
import java.util.Locale;

/**
 * One value of a metric.
 *
 * @param labelValue the value of the metric's label; empty if and only if it has no label
 * @param value in the unit of the metric's name; infinite for a time without an end
 */
public record MetricSample(Metric metric, String labelValue, double value) {

  public MetricSample {
    if (metric.label().isEmpty() != labelValue.isEmpty())
      throw new IllegalArgumentException(metric + " with label value '" + labelValue + "'");
  }

  /** The value of a metric without a label. */
  public static MetricSample of(Metric metric, double value) {
    return new MetricSample(metric, "", value);
  }

  /** A value whose label value is the name of a constant. */
  static MetricSample of(Metric metric, Enum<?> constant, double value) {
    return new MetricSample(metric, constant.name().toLowerCase(Locale.ROOT), value);
  }
}
