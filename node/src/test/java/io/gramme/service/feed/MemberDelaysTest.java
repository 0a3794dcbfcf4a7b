package io.gramme.service.feed;

import static io.gramme.service.feed.FollowedRing.ANN;
import static io.gramme.service.feed.FollowedRing.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberDelaysTest {

  private final MemberDelays delays = new MemberDelays(Duration.ofMillis(300));

  @Test
  void memberIsSilentFromOneTimeoutAfterFirstRequestUntilItResponds() {
    delays.onAsked(BOB, 1_000);
    delays.onAsked(BOB, 1_200);
    assertThat(delays.silent(1_299)).isEmpty();
    assertThat(delays.silent(1_300)).containsExactly(BOB);
    delays.onResponse(BOB, 1);
    assertThat(delays.silent(9_000)).isEmpty();
  }

  @Test
  void slowMemberExtendsTimeoutUpToTenTimes() {
    delays.onResponse(BOB, 400);
    assertThat(delays.timeout(Set.of())).hasMillis(800);
    assertThat(delays.timeout(Set.of(BOB))).hasMillis(300);
    delays.onResponse(BOB, 60_000);
    assertThat(delays.timeout(Set.of())).hasSeconds(3);
    delays.onResponse(BOB, 2);
    assertThat(delays.timeout(Set.of())).hasMillis(300);
  }

  @Test
  void memberStartsAnewAfterItWasUnreachable() {
    delays.onResponse(BOB, 400);
    delays.onAsked(BOB, 0);
    delays.retain(Set.of(ANN));
    assertThat(delays.silent(9_000)).isEmpty();
    assertThat(delays.timeout(Set.of())).hasMillis(300);
  }
}
