package io.gramme.request.consensus;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import java.util.function.Predicate;

/**
 * What the attempt of a conditional write needs beside its ballot and its time.
 *
 * @param horizon see {@link io.gramme.core.causality.Proposals.Turn}
 * @param vectorLimit maximum number of writer ids in the past of its proposal
 * @param isChosen whether a round of this node has chosen a version
 */
public record CheckTerms(HybridTime horizon, int vectorLimit, Predicate<Siblings> isChosen) {

  /** The terms for a consistent key, which needs none. */
  public static final CheckTerms NONE =
      new CheckTerms(HybridTime.ZERO, Integer.MAX_VALUE, any -> false);
}
