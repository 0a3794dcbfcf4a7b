package io.gramme.service.metrics;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Measures the metrics of a node. Thread-safe. */
public interface MetricSource {

  /** A source without metrics. */
  MetricSource NONE =
      new MetricSource() {
        @Override
        public List<MetricSample> now() {
          return List.of();
        }

        @Override
        public CompletionStage<List<MetricSample>> onDisk() {
          return CompletableFuture.completedStage(List.of());
        }
      };

  /** The metrics in memory. */
  List<MetricSample> now();

  /** The metrics that need disk access. Concurrent calls share one measurement. */
  CompletionStage<List<MetricSample>> onDisk();
}
