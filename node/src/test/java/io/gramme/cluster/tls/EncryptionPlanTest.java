package io.gramme.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class EncryptionPlanTest {

  private static final TreeSet<String> BOTH = new TreeSet<>(List.of("bob:1", "cat:1"));

  @Test
  void beginsWithOnePeer() {
    assertThat(EncryptionPlan.NONE.next(BOTH, peer -> true, 100).started())
        .containsExactly("bob:1");
  }

  @Test
  void continuesAfterPeerWasReachableForFiveSeconds() {
    EncryptionPlan first = EncryptionPlan.NONE.next(BOTH, peer -> true, 100);
    assertThat(first.next(BOTH, peer -> true, 5_099)).isEqualTo(first);
    assertThat(first.next(BOTH, peer -> true, 5_100).started())
        .containsExactlyInAnyOrder("bob:1", "cat:1");
  }

  @Test
  void waitsWhileLastPeerIsUnreachable() {
    EncryptionPlan first = EncryptionPlan.NONE.next(BOTH, peer -> true, 0);
    EncryptionPlan silent = first.next(BOTH, peer -> false, 4_000);
    assertThat(silent.next(BOTH, peer -> true, 8_999).started()).containsExactly("bob:1");
    assertThat(silent.next(BOTH, peer -> true, 9_000).started()).hasSize(2);
  }

  @Test
  void continuesAfterOneMinuteWithoutLastPeer() {
    EncryptionPlan first = EncryptionPlan.NONE.next(BOTH, peer -> true, 0);
    assertThat(first.next(BOTH, peer -> false, 59_999).started()).hasSize(1);
    assertThat(first.next(BOTH, peer -> false, 60_000).started()).hasSize(2);
  }
}
