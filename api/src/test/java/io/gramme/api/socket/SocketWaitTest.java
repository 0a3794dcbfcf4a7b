package io.gramme.api.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.platform.stats.Delays;
import io.gramme.platform.stats.SlowRequests;
import io.gramme.platform.stats.Wait;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SocketWaitTest {

  private static final long MS = 1_000_000;

  private final SlowRequests slow = new SlowRequests(Duration.ofMillis(30));
  private final SocketWait wait = new SocketWait("send");

  @Test
  void sumsTheWaitsOfSlowRequest() {
    wait.begin(10 * MS);
    wait.begin(12 * MS);
    wait.end(14 * MS);
    waitFrom(20, 23);
    wait.endRequest(slow, 0, 40 * MS);
    assertThat(slow.latest()).hasSize(1);
    assertThat(slow.latest().get(0).waits(new Delays().causes()))
        .isEqualTo(Map.of(Wait.SOCKET, 7 * MS));
  }

  /** The second request must not inherit the wait of the first. */
  @Test
  void ignoresFastRequestAndShortWait() {
    waitFrom(0, 25);
    wait.endRequest(slow, 0, 30 * MS);
    waitFrom(100, 104);
    wait.endRequest(slow, 100 * MS, 200 * MS);
    assertThat(slow.latest()).isEmpty();
  }

  private void waitFrom(long fromMillis, long toMillis) {
    wait.begin(fromMillis * MS);
    wait.end(toMillis * MS);
  }
}
