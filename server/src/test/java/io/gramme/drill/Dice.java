package io.gramme.drill;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Seeded choices. */
final class Dice {

  private Dice() {}

  /** Similar seeds would otherwise begin with similar numbers. */
  static Random of(long seed) {
    return new Random(new SplittableRandom(seed).nextLong());
  }

  static <T> T one(Random random, Collection<T> choices) {
    return List.copyOf(choices).get(random.nextInt(choices.size()));
  }

  /** A number of different choices, or all if there are fewer. */
  static <T> List<T> some(Random random, int count, Collection<T> choices) {
    List<T> all = new ArrayList<>(choices);
    Collections.shuffle(all, random);
    return all.subList(0, Math.min(count, all.size()));
  }
}
