package io.gramme.platform.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

class StalenessTest {

  private static final double ERROR = 0.04;
  private static final List<Long> AFTER = List.of(0L, 30_000L, 60_000L);

  /** Two of three replicas receive the write 50 ms after the first. */
  private final Staleness late =
      new Staleness(
          List.of(new ReplicaDelays(3, List.of(0L, 0L, 0L))),
          List.of(new ReplicaDelays(3, List.of(0L, 100_000L, 100_000L))));

  @Test
  void oneReplicaIsStaleUntilWriteArrives() {
    List<Double> shares = late.shares(1, 1, AFTER);
    assertThat(shares.get(0)).isCloseTo(2 / 3.0, within(ERROR));
    assertThat(shares.get(1)).isCloseTo(2 / 3.0, within(ERROR));
    assertThat(shares.get(2)).isZero();
  }

  @Test
  void twoReplicasAreStaleOnlyTogether() {
    assertThat(late.shares(2, 1, AFTER).get(0)).isCloseTo(1 / 3.0, within(ERROR));
  }

  @Test
  void overlappingQuorumsAreNeverStale() {
    for (int r = 1; r <= 3; r++)
      assertThat(late.shares(r, 4 - r, AFTER)).as("r %d", r).containsOnly(0.0);
  }

  @Test
  void replicaWithoutWriteStaysStale() {
    var missing =
        new Staleness(
            List.of(new ReplicaDelays(3, List.of(0L, 0L, 0L))),
            List.of(new ReplicaDelays(3, List.of(0L, 0L))));
    assertThat(missing.shares(1, 2, AFTER).get(2)).isCloseTo(1 / 3.0, within(ERROR));
  }

  @Test
  void hasNoEstimateForMoreReplicasThanResponded() {
    var read = new ReplicaDelays(3, List.of(0L));
    assertThat(new Staleness(List.of(read), List.of(read)).shares(2, 1, AFTER)).isEmpty();
  }

  @Test
  void sampleIsBoundedAndKeepsLatest() {
    ReplicaSamples samples = new ReplicaSamples();
    for (long i = 0; i <= ReplicaSamples.MAX_REQUESTS; i++)
      samples.addRead(new ReplicaDelays(1, List.of(i)));
    assertThat(samples.reads(1)).hasSize(ReplicaSamples.MAX_REQUESTS);
    assertThat(samples.reads(1).get(0).micros()).containsExactly(1L);
    assertThat(samples.reads(3)).isEmpty();
  }
}
