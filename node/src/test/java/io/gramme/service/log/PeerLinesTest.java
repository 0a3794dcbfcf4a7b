package io.gramme.service.log;

import static io.gramme.cluster.ringstate.Nodes.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class PeerLinesTest {

  private final PeerLines peer = new PeerLines(BOB, 0);
  private long nowMillis;
  private long start = 1;

  /** Samples an unchanged state once a second. */
  private List<Line> stays(boolean isReachable, long seconds) {
    List<Line> lines = new ArrayList<>();
    for (int i = 0; i < seconds; i++, nowMillis += 1_000)
      lines.addAll(peer.next(isReachable, OptionalLong.of(start), nowMillis));
    return lines;
  }

  private List<Line> flaps(int times) {
    List<Line> lines = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      lines.addAll(stays(false, 1));
      lines.addAll(stays(true, 1));
    }
    return lines;
  }

  @Test
  void doesNotWarnWhileNodesStartTogether() {
    assertThat(stays(false, 5)).isEmpty();
    assertThat(stays(true, 5)).containsExactly(Line.info("bob is reachable."));
  }

  @Test
  void warnsOnceAboutPeerThatNeverAnswers() {
    assertThat(stays(false, 600)).containsExactly(Line.warning("bob is unreachable."));
  }

  @Test
  void warnsOnceForRestart() {
    stays(true, 1);
    assertThat(stays(false, 19)).containsExactly(Line.warning("bob is unreachable."));
    start++;
    assertThat(stays(true, 600))
        .containsExactly(Line.info("bob is reachable again after 19 s. It has restarted."));
  }

  @Test
  void reportsNoRestartAfterPause() {
    stays(true, 1);
    stays(false, 300);
    assertThat(stays(true, 1)).containsExactly(Line.info("bob is reachable again after 5 min."));
  }

  @Test
  void reportsRestartThatIsKnownLate() {
    stays(true, 1);
    start++;
    assertThat(stays(true, 5)).containsExactly(Line.info("bob has restarted."));
  }

  @Test
  void limitsLinesOfFlappingPeerUntilItIsSteady() {
    stays(true, 1);
    assertThat(flaps(500)).hasSize(2 * PeerLines.MAX_OUTAGES + 1);
    assertThat(stays(true, 600))
        .containsExactly(Line.info("bob has been reachable for 60 s, after 500 outages."));
    assertThat(stays(false, 1)).containsExactly(Line.warning("bob is unreachable."));
  }

  @Test
  void warnsWhenFlappingPeerStaysAway() {
    stays(true, 1);
    flaps(9);
    assertThat(stays(false, 600))
        .containsExactly(Line.warning("bob has been unreachable for 60 s, after 10 outages."));
    assertThat(stays(true, 1)).containsExactly(Line.info("bob is reachable again after 10 min."));
  }
}
