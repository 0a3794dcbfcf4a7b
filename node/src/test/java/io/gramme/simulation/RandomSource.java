package io.gramme.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** All random numbers of one history, from its seed. */
public final class RandomSource {

  private final SplittableRandom random;

  public RandomSource(long seed) {
    this(new SplittableRandom(seed));
  }

  private RandomSource(SplittableRandom random) {
    this.random = random;
  }

  /** An independent source, so that one part's numbers do not depend on another part. */
  public RandomSource split() {
    return new RandomSource(random.split());
  }

  /** The source as a generator of the platform. */
  public RandomGenerator random() {
    return random;
  }

  public long bits() {
    return random.nextLong();
  }

  /** A number from 0 to {@code bound - 1}. */
  public int below(int bound) {
    return random.nextInt(bound);
  }

  /** A number from {@code min} to {@code max}, both included. */
  public int between(int min, int max) {
    return min + random.nextInt(max - min + 1);
  }

  public boolean chance(int perMille) {
    return perMille > 0 && random.nextInt(1000) < perMille;
  }

  public <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  public <T> List<T> shuffled(Collection<T> all) {
    List<T> rest = new ArrayList<>(all);
    List<T> shuffled = new ArrayList<>(rest.size());
    while (!rest.isEmpty()) shuffled.add(rest.remove(random.nextInt(rest.size())));
    return shuffled;
  }
}
