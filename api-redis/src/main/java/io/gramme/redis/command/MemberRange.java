package io.gramme.redis.command;

import io.gramme.core.model.Blob;
import java.util.List;
import java.util.function.DoublePredicate;

/** Selects members of a sorted set by their ranks or scores. */
@FunctionalInterface
interface MemberRange {
  /** The selected ones, in the order of the argument. */
  List<ScoredMember> of(List<ScoredMember> all);

  /** Both ranks are included. A negative one counts from the end. */
  static MemberRange byRank(Blob first, Blob last) throws CommandException {
    long start = Decimal.parse(first);
    long stop = Decimal.parse(last);
    return all -> {
      long from = Math.max(0, start < 0 ? start + all.size() : start);
      long to = Math.min(all.size() - 1L, stop < 0 ? stop + all.size() : stop);
      return from > to ? List.of() : all.subList((int) from, (int) to + 1);
    };
  }

  /** A bound after an opening parenthesis is excluded. */
  static MemberRange byScore(Blob min, Blob max) throws CommandException {
    DoublePredicate isWithin = bound(min.text(), 1).and(bound(max.text(), -1));
    return all -> all.stream().filter(it -> isWithin.test(it.score())).toList();
  }

  private static DoublePredicate bound(String text, int sign) throws CommandException {
    boolean isOpen = text.startsWith("(");
    double bound = ScoredMember.parseBound(text.substring(isOpen ? 1 : 0));
    return score -> sign * score > sign * bound || !isOpen && score == bound;
  }
}
