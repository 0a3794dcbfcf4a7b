package io.gramme.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.ProbePace.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProbePaceTest {

  @Test
  void asksAllPeersNoMoreOftenWhileMemberIsMissing() {
    assertThat(fullRounds(State.WHOLE)).containsExactly(0L, 2_000L, 4_000L);
    assertThat(fullRounds(State.SEARCHING)).containsExactly(0L, 2_000L, 4_000L);
  }

  @Test
  void asksAllPeersInEachRoundWhileNodeJoins() {
    assertThat(fullRounds(State.JOINING)).hasSize(9);
  }

  @Test
  void searchesOftenForMissingMember() {
    Duration every = Duration.ofMillis(500);
    assertThat(new ProbePace(every).pauseAfter(State.SEARCHING, 1)).isEqualTo(every);
  }

  @Test
  void variesLongPauseButNeverExtendsIt() {
    ProbePace pace = new ProbePace(Duration.ofMillis(500));
    assertThat(pace.pauseAfter(State.WHOLE, 0)).hasMillis(2_000);
    assertThat(pace.pauseAfter(State.WHOLE, 1)).hasMillis(1_500);
  }

  private static List<Long> fullRounds(State state) {
    ProbePace pace = new ProbePace(Duration.ofMillis(500));
    List<Long> times = new ArrayList<>();
    for (long now = 0; now <= 4_000; now += pace.pauseAfter(state, 0).toMillis())
      if (pace.beginsFullRound(now)) times.add(now);
    return times;
  }
}
