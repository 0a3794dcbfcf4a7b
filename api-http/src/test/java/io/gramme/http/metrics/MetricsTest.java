package io.gramme.http.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.metrics.Metrics;
import io.gramme.api.metrics.Operation;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.platform.stats.Metric;
import io.gramme.service.metrics.MetricSample;
import io.gramme.service.metrics.MetricSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class MetricsTest {

  /** Returns each metric once. */
  private static final class FullSource implements MetricSource {

    private final CompletableFuture<List<MetricSample>> disk = new CompletableFuture<>();

    @Override
    public List<MetricSample> now() {
      List<MetricSample> all = new ArrayList<>();
      for (Metric metric : Metric.values())
        if (metric.kind() != Metric.Kind.DISCARD
            && metric != Metric.SCRAPE_OMISSIONS
            && metric != Metric.STORAGE_FREE_BYTES)
          all.add(new MetricSample(metric, metric.label().isEmpty() ? "" : "some", value(metric)));
      return all;
    }

    @Override
    public CompletionStage<List<MetricSample>> onDisk() {
      return disk;
    }
  }

  /** Different for each metric. */
  private static double value(Metric metric) {
    return metric.ordinal() + 1.5;
  }

  private final FullSource source = new FullSource();

  private static Exposition exposition(Metrics metrics) {
    return Exposition.read(metrics.text().toCompletableFuture().join());
  }

  @Test
  void returnsExactlyTheMetricsOfTheManual() {
    source.disk.complete(List.of(MetricSample.of(Metric.STORAGE_FREE_BYTES, 7)));
    Metrics metrics = new Metrics(source);
    metrics.requests().begin(Operation.GET, "default").end(RequestOutcome.DONE);
    assertThat(exposition(metrics).families().keySet()).isEqualTo(Manual.read().families());
  }

  @Test
  void theManualListsEachReasonOfDiscardedData() {
    SortedSet<String> reasons = new TreeSet<>(List.of("buffered_writes_lost"));
    for (Metric metric : Metric.values())
      if (metric.kind() == Metric.Kind.DISCARD) reasons.add(metric.reason());
    assertThat(Manual.read().reasons()).isEqualTo(reasons);
  }

  @Test
  void returnsCountersAndGaugesWithTheirLabels() {
    source.disk.complete(List.of());
    Exposition shown = exposition(new Metrics(source));
    assertThat(shown.value("gramme_read_repairs_total")).isEqualTo(value(Metric.READ_REPAIRS));
    assertThat(shown.value("gramme_hint_bytes{target=\"some\"}"))
        .isEqualTo(value(Metric.HINT_BYTES));
    assertThat(shown.value("gramme_data_discarded_total{reason=\"some\"}"))
        .isEqualTo(value(Metric.DATA_DISCARDED));
    assertThat(shown.families().get("gramme_hint_bytes").help())
        .isEqualTo(Metric.HINT_BYTES.help());
  }

  @Test
  void omitsDiskMetricsWhenTheDiskIsSlow() {
    Metrics metrics = new Metrics(source, Duration.ofMillis(1));
    for (int i = 1; i <= 2; i++) {
      Exposition shown = exposition(metrics);
      assertThat(shown.families()).doesNotContainKey("gramme_storage_free_bytes");
      assertThat(shown.value("gramme_scrape_omissions_total")).isEqualTo(i);
      assertThat(shown.value("gramme_ready")).isEqualTo(value(Metric.READY));
    }
    source.disk.complete(List.of(MetricSample.of(Metric.STORAGE_FREE_BYTES, 7)));
    Exposition shown = exposition(new Metrics(source));
    assertThat(shown.value("gramme_storage_free_bytes")).isEqualTo(7);
    assertThat(shown.value("gramme_scrape_omissions_total")).isZero();
  }

  @Test
  void omitsDiskMetricsWhenTheDiskFails() {
    source.disk.completeExceptionally(new IllegalStateException("no disk"));
    Exposition shown = exposition(new Metrics(source));
    assertThat(shown.value("gramme_scrape_omissions_total")).isEqualTo(1);
  }

  @Test
  void omitsAMetricWithoutValues() {
    List<MetricSample> samples = new ArrayList<>(List.of(new MetricSample(Metric.HINTS, "bob", 3)));
    Metrics metrics = new Metrics(MetricSource.NONE);
    metrics.add(() -> samples);
    assertThat(exposition(metrics).value("gramme_hints{target=\"bob\"}")).isEqualTo(3);
    samples.clear();
    assertThat(exposition(metrics).families()).doesNotContainKey("gramme_hints");
  }
}
