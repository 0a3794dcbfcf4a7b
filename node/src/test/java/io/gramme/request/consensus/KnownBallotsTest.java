package io.gramme.request.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KnownBallotsTest {
  private static final long NOW = 1_800_000_000_000L;

  private final KnownBallots ballots = new KnownBallots();

  @Test
  void exceedsLostBallotsSecondsAfterTheBackup() {
    long inBackup = ballots.next(0, 0, NOW);
    long lost = new KnownBallots().next(0, inBackup, NOW + 3_000);
    assertThat(new KnownBallots().next(0, inBackup, NOW + 9_000)).isGreaterThan(lost);
  }

  @Test
  void exceedsBallotsOfAYoungerRingAfterAMinute() {
    ballots.next(0, 0, NOW);
    long ofSource = new KnownBallots().next(0, 0, NOW + 5_000);
    assertThat(ballots.next(0, 0, NOW + 65_001)).isGreaterThan(ofSource);
  }

  @Test
  void exceedsEarlierBallotsOfOtherNodesWithinOneCeiling() {
    long first = ballots.next(0, 0, NOW);
    KnownBallots other = new KnownBallots();
    other.next(0, 0, NOW);
    long ofOther = other.next(0, first + 500, NOW + 58_000);
    assertThat(ballots.next(0, 0, NOW + 59_999)).isStrictlyBetween(ofOther, first + (1 << 20));
  }

  @Test
  void countsOnWhenTheClockIsBehind() {
    long first = ballots.next(0, 0, NOW);
    assertThat(ballots.next(0, 0, NOW)).isEqualTo(first + 1);
    assertThat(ballots.next(0, first + 7, 0)).isEqualTo(first + 8);
    assertThat(ballots.next(1, first, 0)).isEqualTo(first + 1);
  }

  @Test
  void fitsAJavaScriptNumberWithAnyClock() {
    long first = ballots.next(0, 0, Long.MAX_VALUE);
    assertThat(ballots.next(0, 0, Long.MAX_VALUE)).isStrictlyBetween(first, 1L << 53);
  }
}
