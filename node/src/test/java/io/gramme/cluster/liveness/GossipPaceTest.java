package io.gramme.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.GossipPace.Change;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GossipPaceTest {

  private static final int TICKS = 10;

  /** The number of gossips in two seconds, where two members monitor each one. */
  private static long gossips(Change change, int members, boolean isReady) {
    GossipPace pace = new GossipPace(2);
    return LongStream.range(0, TICKS)
        .filter(tick -> pace.isDue(change, members, isReady, tick * 200))
        .count();
  }

  @Test
  void leavesSilencesToTheHeartbeatsOfASmallCluster() {
    assertThat(gossips(Change.NONE, 3, true)).isZero();
    assertThat(gossips(Change.NONE, 4, true)).isEqualTo(TICKS);
  }

  @Test
  void spreadsARestartOnceASecond() {
    assertThat(gossips(Change.JOIN_OR_REMOVAL, 3, true)).isEqualTo(2);
  }

  @Test
  void hurriesWhileANodeWaitsToStartOrToStop() {
    assertThat(gossips(Change.JOIN_OR_REMOVAL, 3, false)).isEqualTo(TICKS);
    assertThat(gossips(Change.LEAVE, 3, true)).isEqualTo(TICKS);
  }
}
