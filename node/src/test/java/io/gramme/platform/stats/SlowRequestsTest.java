package io.gramme.platform.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.platform.stats.SlowRequest.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SlowRequestsTest {

  private static final long MS = 1_000_000;

  private final SlowRequests slow = new SlowRequests(Duration.ofMillis(30));
  private final SlowRequest request =
      request(
          new Step(Wait.MAILBOX, "", 110 * MS),
          new Step(Wait.MAILBOX, "", 140 * MS),
          new Step(Wait.PEER, "bob", 200 * MS));

  @Test
  void attributesStepsWithoutDelaysToTheirOwnCause() {
    assertThat(request.waits(new Delays().causes()))
        .isEqualTo(Map.of(Wait.MAILBOX, 40 * MS, Wait.PEER, 60 * MS));
    assertThat(request.slowestPeer()).isEqualTo("bob");
  }

  /** The disk of this node does not delay the response of a peer. */
  @Test
  void attributesMailboxToDiskThatItsReceiverWaitedFor() {
    delay(Wait.DISK, 105, 150);
    assertThat(request.waits(slow.delays().causes()))
        .isEqualTo(Map.of(Wait.MAILBOX, 5 * MS, Wait.DISK, 35 * MS, Wait.PEER, 60 * MS));
  }

  /** The thread that measures the scheduler stops with all others during a collection. */
  @Test
  void attributesPausesToCollectorBeforeScheduler() {
    delay(Wait.SCHEDULER, 120, 160);
    delay(Wait.DISK, 100, 200);
    delay(Wait.COLLECTOR, 130, 150);
    assertThat(request.waits(slow.delays().causes()))
        .isEqualTo(
            Map.of(
                Wait.DISK,
                20 * MS,
                Wait.SCHEDULER,
                20 * MS,
                Wait.COLLECTOR,
                20 * MS,
                Wait.PEER,
                40 * MS));
  }

  @Test
  void ignoresShortDelays() {
    delay(Wait.DISK, 100, 104);
    assertThat(slow.delays().latest()).isEmpty();
  }

  @Test
  void replacesOldestRequestAtLimit() {
    for (int i = 0; i <= SlowRequests.MAX_REQUESTS; i++)
      slow.add(request(new Step(Wait.PEER, "bob", (100 + i) * MS)));
    assertThat(slow.latest()).hasSize(SlowRequests.MAX_REQUESTS);
    assertThat(slow.latest().get(0).endNanos()).isEqualTo(101 * MS);
    assertThat(slow.total()).isEqualTo(SlowRequests.MAX_REQUESTS + 1);
  }

  @Test
  void onlyRequestsAboveThresholdAreSlow() {
    assertThat(slow.isSlow(30 * MS)).isFalse();
    assertThat(slow.isSlow(30 * MS + 1)).isTrue();
  }

  private void delay(Wait cause, long fromMillis, long toMillis) {
    slow.delays().record(cause, fromMillis * MS, toMillis * MS);
  }

  private static SlowRequest request(Step... steps) {
    return new SlowRequest("read", "default", false, 100 * MS, List.of(steps));
  }
}
