package io.gramme.soak.check;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Entry.Increment;
import io.gramme.soak.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The rules for a consistent key to which clients only add 1. Its acknowledged increments return
 * different numbers in the order of time, and each skipped number needs its own increment with an
 * unknown outcome. A lost increment shows when a later one, at last that of the audit, returns its
 * number again. No fault excuses a result.
 */
record IncrementRules(List<Increment> increments) {

  /** The first violation of each type. */
  List<Violation> violations() {
    List<Violation> found = new ArrayList<>();
    for (Increment each : increments)
      if (each.exchange().outcome() == Outcome.INVALID)
        found.add(new Violation(Type.INVALID_RESPONSE, each.key(), each.toString()));
    List<Increment> counted =
        increments.stream()
            .filter(Increment::hasSucceeded)
            .sorted(Comparator.comparingLong(Increment::number))
            .toList();
    addSkippedNumbers(counted, found);
    addWrongOrder(counted, found);
    return Violation.firstOfEachType(found.stream());
  }

  private void addSkippedNumbers(List<Increment> counted, List<Violation> found) {
    List<Increment> unknown =
        increments.stream()
            .filter(it -> !it.hasSucceeded() && it.exchange().outcome().mayHaveEffect())
            .toList();
    for (int lower = 0; lower < counted.size(); lower++) {
      Increment each = counted.get(lower);
      long skipped = each.number() - 1 - lower;
      long possible = unknown.stream().filter(it -> !each.span().precedes(it.span())).count();
      if (each.number() < 1) found.add(violation(Type.NEVER_WRITTEN, each, "is below 1"));
      if (skipped > possible)
        found.add(
            violation(
                Type.TWICE,
                each,
                "follows %d skipped numbers, but only %d increments with an unknown outcome"
                    .formatted(skipped, possible)));
    }
  }

  /** Each increment is compared with the one that began last among those with lower numbers. */
  private static void addWrongOrder(List<Increment> counted, List<Violation> found) {
    int latest = 0;
    for (int i = 1; i < counted.size(); i++) {
      Increment each = counted.get(i);
      if (each.number() == counted.get(i - 1).number())
        found.add(violation(Type.LOST, each, "repeats " + words(counted.get(i - 1))));
      else if (each.span().precedes(counted.get(latest).span()))
        found.add(violation(Type.NOT_LINEARIZABLE, each, "precedes " + words(counted.get(latest))));
      if (each.span().beginMicros() > counted.get(latest).span().beginMicros()) latest = i;
    }
  }

  private static Violation violation(Type type, Increment increment, String fault) {
    return new Violation(type, increment.key(), words(increment) + " " + fault);
  }

  private static String words(Increment increment) {
    return "the number " + increment.number() + " " + Evidence.of(increment.exchange());
  }
}
