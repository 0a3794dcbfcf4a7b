package io.gramme.http.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.service.metrics.MetricSample;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

/** The clock difference to peers. */
class PeerClocksTest {

  private static final Offset<Double> CLOSE = within(1e-9);

  private final AtomicLong millis = new AtomicLong(1_000_000);
  private final PeerClocks clocks =
      new PeerClocks(millis::get, () -> TimeUnit.MILLISECONDS.toNanos(millis.get()));

  /** Adds a response whose time was read in the middle of the round trip. */
  private void addSample(String peer, long aheadMillis, long tripMillis) {
    long asked = clocks.now();
    long theirs = millis.addAndGet(tripMillis / 2) + aheadMillis;
    millis.addAndGet(tripMillis - tripMillis / 2);
    clocks.addSample(new NodeId(peer), asked, theirs, 0, false);
  }

  private double value(Metric metric, String peer) {
    return clocks.samples().stream()
        .filter(each -> each.metric() == metric && each.labelValue().equals(peer))
        .mapToDouble(MetricSample::value)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void ignoresResponseThatHasWaitedThroughPause() {
    addSample("bob", 0, 30_000);
    assertThat(clocks.latest()).isEmpty();
  }

  @Test
  void assumesPeerTimeAtHalfOfRoundTrip() {
    addSample("bob", 3_000, 40);
    addSample("cat", -250, 10);
    assertThat(value(Metric.CLOCK_SKEW_SECONDS, "bob")).isEqualTo(3, CLOSE);
    assertThat(value(Metric.CLOCK_UNCERTAINTY_SECONDS, "bob")).isEqualTo(0.02, CLOSE);
    assertThat(value(Metric.CLOCK_SKEW_SECONDS, "cat")).isEqualTo(-0.25, CLOSE);
  }

  @Test
  void usesResponseWithShortestRoundTrip() {
    addSample("bob", 3_000, 10);
    addSample("bob", 3_400, 900);
    assertThat(value(Metric.CLOCK_SKEW_SECONDS, "bob")).isEqualTo(3, CLOSE);
    for (int i = 0; i < 8; i++) addSample("bob", 5_000, 100);
    assertThat(value(Metric.CLOCK_SKEW_SECONDS, "bob")).isEqualTo(5, CLOSE);
  }

  @Test
  void removesPeerWithoutResponseForOneMinute() {
    addSample("bob", 3_000, 10);
    millis.addAndGet(59_000);
    assertThat(clocks.samples()).hasSize(2);
    millis.addAndGet(1_000);
    assertThat(clocks.samples()).isEmpty();
  }

  @Test
  void keepsSamplesOfAllPeersWhenLargeRingProbesInTurn() {
    for (int i = 0; i < 999; i++) addSample("n" + i, 0, 250);
    assertThat(clocks.latest()).hasSize(999);
  }

  @Test
  void limitsNumberOfPeers() {
    for (int i = 0; i < 3_000; i++) addSample("n" + i, 0, 0);
    assertThat(clocks.samples()).hasSize(2_000);
  }
}
