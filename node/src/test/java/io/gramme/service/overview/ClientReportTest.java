package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.documents.overview.LatencyTarget;
import io.gramme.platform.stats.NodeStats;
import io.gramme.platform.stats.SlowRequest;
import io.gramme.platform.stats.Wait;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClientReportTest {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final NodeStats stats = new NodeStats(0);
  private final ClientReport report = new ClientReport(stats, Duration.ofMillis(50));

  private void waited(Wait cause, String peer, int fromSecond, int toSecond) {
    SlowRequest.Step step = new SlowRequest.Step(cause, peer, toSecond * SECOND);
    stats.slow().add(new SlowRequest("write", "", false, fromSecond * SECOND, List.of(step)));
  }

  private LatencyTarget latency() {
    return report.latency(100 * SECOND);
  }

  @Test
  void namesLongestWaitOfLastMinuteWithoutSocketsOfClients() {
    waited(Wait.COLLECTOR, "", 0, 30);
    waited(Wait.SOCKET, "", 60, 90);
    waited(Wait.DISK, "", 90, 93);
    waited(Wait.PEER, "bob", 93, 97);
    waited(Wait.PEER, "cat", 97, 98);
    assertThat(latency()).isEqualTo(new LatencyTarget(50_000, "peer", "bob"));
  }

  @Test
  void usesTargetOfLastReload() {
    report.changeTarget(Duration.ofMillis(7));
    assertThat(latency().targetMicros()).isEqualTo(7_000);
  }
}
