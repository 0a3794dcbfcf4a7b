package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.IntRange;

@Tag("tools")
class KeyDistributionProperties {

  private static final int DRAWS = 200_000;

  @Property(tries = 40)
  void frequenciesFollowZipfsLaw(
      @ForAll @IntRange(min = 1, max = 12) int count,
      @ForAll @DoubleRange(max = 2) double theta,
      @ForAll long seed) {
    double[] found = shares(KeyDistribution.of(count, theta), count, seed);
    double sum = 0;
    for (int key = 0; key < count; key++) sum += Math.pow(key + 1, -theta);
    for (int key = 0; key < count; key++) {
      // Six standard deviations of the measured share.
      assertThat(found[key]).isCloseTo(Math.pow(key + 1, -theta) / sum, within(.007));
    }
  }

  @Property(tries = 200)
  void keysAreInRange(
      @ForAll @IntRange(min = 1) int count,
      @ForAll @DoubleRange(max = 3) double theta,
      @ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    KeyDistribution keys = KeyDistribution.of(count, theta);
    for (int i = 0; i < 100; i++) assertThat(keys.next(random)).isBetween(0, count - 1);
  }

  @Example
  void exponentOfOneMatchesNearbyExponents() {
    double[] found = shares(KeyDistribution.of(4, 1), 4, 1);
    assertThat(found[0] / found[3]).isCloseTo(4, within(.2));
  }

  private static double[] shares(KeyDistribution keys, int count, long seed) {
    double[] shares = new double[count];
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < DRAWS; i++) shares[keys.next(random)] += 1.0 / DRAWS;
    return shares;
  }
}
