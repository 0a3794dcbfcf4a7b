package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Key;
import java.util.Arrays;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class PromisesProperties {

  private static final int KEYS = 6;

  @Property(tries = 100)
  void promiseOfAKeyNeverFalls(@ForAll @IntRange(min = 1, max = 4) int limit, @ForAll long seed) {
    Random random = new Random(seed);
    Promises promises = new Promises(limit);
    long[] least = new long[KEYS];
    for (int step = 1; step < 50; step++) {
      int raised = random.nextInt(KEYS);
      long ballot = random.nextInt(3 * step);
      promises.raise(key(raised), ballot);
      least[raised] = Math.max(least[raised], ballot);
      for (int i = 0; i < KEYS; i++) {
        assertThat(promises.of(key(i))).isGreaterThanOrEqualTo(least[i]);
        least[i] = promises.of(key(i));
      }
      assertThat(promises.highest()).isEqualTo(Arrays.stream(least).max().orElseThrow());
    }
  }

  @Example
  void floorRisesOnlyBeyondTheLimit() {
    Promises promises = new Promises(2);
    promises.raise(key(0), 5);
    promises.raise(key(1), 6);
    promises.raise(key(0), 7);
    assertThat(promises.of(key(9))).isZero();
    promises.raise(key(2), 8);
    assertThat(promises.of(key(9))).isEqualTo(6);
  }

  private static Key key(int number) {
    return Key.of("names", "k" + number);
  }
}
