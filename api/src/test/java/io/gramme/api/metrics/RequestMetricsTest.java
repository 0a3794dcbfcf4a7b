package io.gramme.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

class RequestMetricsTest {

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final RequestMetrics metrics = new RequestMetrics(registry, () -> 0);

  private void read(String type) {
    metrics.begin(Operation.GET, type).end(RequestOutcome.DONE);
  }

  private double reads(String type) {
    return registry.get("gramme.requests").tags("type", type, "outcome", "done").counter().count();
  }

  @Test
  void combinesTypesBeyondTheLimit() {
    for (int i = 1; i <= RequestMetrics.MAX_TYPES + 3; i++) read("t" + i);
    read("t1");
    assertThat(reads("t1")).isEqualTo(2);
    assertThat(reads("t" + RequestMetrics.MAX_TYPES)).isEqualTo(1);
    assertThat(reads(RequestMetrics.OTHER)).isEqualTo(3);
  }
}
