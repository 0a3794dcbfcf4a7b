package io.gramme.soak.check;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Change;
import io.gramme.soak.history.Entry.Write;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rules for counters: each acknowledged increment counts, and none counts twice. Each increment
 * is one digit of the count, so a lost one cannot hide a repeated one.
 */
record CounterRules(Observation read) {

  Stream<Violation> violations() {
    List<Violation> found = new ArrayList<>();
    long rest = read.content().count();
    for (Write write : incrementsFromSmallest()) {
      long amount = write.change().amount();
      int times = Math.floorMod(rest / amount, Change.RADIX);
      rest -= times * amount;
      if (times > 1)
        found.add(read.violation(Type.TWICE, Evidence.of(write) + " counts " + times + " times"));
      if (times == 0 && read.required().contains(write))
        found.add(read.violation(Type.LOST, Evidence.of(write) + " does not count"));
    }
    if (rest == 0) return found.stream();
    String reason = "no increments explain the count " + read.content().count();
    return Stream.of(read.violation(Type.NEVER_WRITTEN, reason));
  }

  private List<Write> incrementsFromSmallest() {
    return read.possible().stream()
        .filter(write -> write.change().amount() != 0)
        .sorted(Comparator.comparingLong(write -> Math.abs(write.change().amount())))
        .toList();
  }
}
