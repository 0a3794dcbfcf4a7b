package io.gramme.simulation.values;

import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Value;
import io.gramme.simulation.RandomSource;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a query asks: the terms of {@link Tags} between two ends, or all keys.
 *
 * @param isOfKeys whether it asks {@code $bucket}, in which the checks give each value the term 0
 * @param declared the declaration that the coordinator knows
 */
record Question(boolean isOfKeys, int from, int to, FieldIndexes declared) {

  static final Question ALL_KEYS = new Question(true, 0, 0, FieldIndexes.NONE);

  /** So few terms that siblings and keys share some. */
  private static final int MAX_TERM = 20;

  /** More than fit into the smallest response of a replica. */
  private static final int MAX_TERMS_PER_VALUE = 10;

  static List<Integer> anyTerms(RandomSource random) {
    return Stream.generate(() -> anyTerm(random))
        .limit(random.between(0, MAX_TERMS_PER_VALUE))
        .toList();
  }

  static Question anyRange(RandomSource random, FieldIndexes declared) {
    if (random.chance(600)) return new Question(false, -MAX_TERM, MAX_TERM, declared);
    int from = anyTerm(random);
    return new Question(false, from, random.between(from, MAX_TERM), declared);
  }

  private static int anyTerm(RandomSource random) {
    return random.between(-MAX_TERM, MAX_TERM);
  }

  TermRange range() {
    return isOfKeys ? TermRange.ALL_KEYS : Tags.between(from, to);
  }

  /** The terms that a value adds to the results. */
  List<Integer> termsOf(Value value) {
    if (isOfKeys) return List.of(0);
    return Tags.of(value, declared).stream().filter(term -> from <= term && term <= to).toList();
  }

  int termOf(TermEntry result) {
    return isOfKeys ? 0 : Tags.of(result);
  }

  @Override
  public String toString() {
    return isOfKeys
        ? "all keys"
        : "the terms from "
            + from
            + " to "
            + to
            + (declared.isEmpty() ? "" : " of " + declared.fields().values());
  }
}
