package io.gramme.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LatenessTest {
  private static final List<NodeId> NODES =
      Stream.of("ann", "bob", "cat", "dan", "eve").map(NodeId::new).toList();
  private static final NodeId DAN = NODES.get(3);
  private static final NodeId EVE = NODES.get(4);

  private long nowMillis;
  private final Lateness lateness = new Lateness(() -> nowMillis * 1_000_000);

  @Test
  void namesMinorityThatIsMuchSlowerThanBefore() {
    second(Work.READ, 1, 1, 1, 1, 1);
    second(Work.READ, 1, 1, 20, 100, 100);
    for (Work work : Work.values()) assertThat(lateness.late(work)).containsOnly(DAN, EVE);
  }

  @Test
  void namesSilentNodeBeforeItResponds() {
    second(Work.READ, 1, 1, 1, 1, 1);
    lateness.onSent(EVE, Work.READ, 9);
    nowMillis += 80;
    assertThat(lateness.late(Work.READ)).containsOnly(EVE);
  }

  @Test
  void namesNoNodeWhenAllAreSlow() {
    second(Work.WRITE, 1, 1, 1, 1, 1);
    second(Work.WRITE, 200, 300, 300, 400, 700);
    assertThat(lateness.late(Work.WRITE)).isEmpty();
    assertThat(lateness.overdueAfter(Work.WRITE, NODES)).isGreaterThan(Duration.ofMillis(700));
  }

  @Test
  void doesNotNameDistantZone() {
    for (int i = 0; i < 5; i++) second(Work.READ, 1, 1, 1, 120, 140);
    assertThat(lateness.late(Work.READ)).isEmpty();
    assertThat(lateness.distanceRank(DAN)).isGreaterThan(lateness.distanceRank(NODES.get(0)));
  }

  @Test
  void reportsDiskThatIsSlowFromItsStartOnlyWhileItLasts() {
    second(Work.WRITE, 1, 1, 1, 1, 400);
    assertThat(lateness.lasting()).isEmpty();
    for (int i = 0; i < 10; i++) second(Work.WRITE, 1, 1, 1, 1, 400);
    assertThat(lateness.lasting()).isEqualTo(Map.of(EVE, Work.WRITE));
    assertThat(lateness.late(Work.READ)).containsOnly(EVE);
    assertThat(lateness.late(Work.SCAN)).containsOnly(EVE);

    assertThat(secondsUntilPrompt()).isEqualTo(15);
    assertThat(lateness.lasting()).isEmpty();
  }

  @Test
  void keepsNodeLateForLongerWhenItRelapses() {
    second(Work.WRITE, 1, 1, 1, 1, 400);
    assertThat(secondsUntilPrompt()).isEqualTo(3);
    for (int i = 0; i < 8; i++) second(Work.WRITE, 1, 1, 1, 1, i % 2 == 0 ? 1 : 400);
    assertThat(secondsUntilPrompt()).isEqualTo(6);
  }

  @Test
  void measuresAgainAfterLostMessage() {
    lateness.onSent(EVE, Work.WRITE, Long.MAX_VALUE);
    nowMillis += 100;
    assertThat(secondsUntilPrompt()).isBetween(3, 4);
    second(Work.WRITE, 1, 1, 1, 1, 400);
    assertThat(lateness.late(Work.WRITE)).containsOnly(EVE);
  }

  @Test
  void avoidsNodeBeforeItsStopAndAfterItsStart() {
    lateness.onStarted(EVE);
    assertThat(lateness.late(Work.WRITE)).isEmpty();
    lateness.onStopping(EVE);
    assertThat(lateness.late(Work.WRITE)).containsOnly(EVE);
    lateness.onLost(EVE);
    lateness.onStarted(EVE);
    assertThat(secondsUntilPrompt()).isEqualTo(5);
  }

  private int secondsUntilPrompt() {
    int seconds = 0;
    for (; seconds < 99 && !lateness.late(Work.WRITE).isEmpty(); seconds++)
      second(Work.WRITE, 1, 1, 1, 1, 1);
    return seconds;
  }

  /** Sends one message to each node, and lets a second pass. */
  private void second(Work work, int... responseMillis) {
    long number = nowMillis + 1;
    for (NodeId node : NODES) lateness.onSent(node, work, number);
    for (int millis = 1; millis <= 1_000; millis++) {
      nowMillis++;
      for (int i = 0; i < NODES.size(); i++)
        if (responseMillis[i] == millis) lateness.onResponse(NODES.get(i), number);
      lateness.late(work);
    }
  }
}
