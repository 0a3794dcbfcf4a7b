package io.gramme.redis.command;

import io.gramme.core.model.Blob;
import java.util.List;
import java.util.function.DoublePredicate;

/** Selects members of a sorted set by their ranks or scores. */
@FunctionalInterface
interface MemberRange {
  /** A view of the selected ones. Both lists ascend. */
  List<ScoredMember> of(Rope<ScoredMember> all);

  /** Both ranks are included. A negative one counts from the end. */
  static MemberRange byRank(Blob first, Blob last, boolean isReversed) throws CommandException {
    long start = Decimal.parse(first);
    long stop = Decimal.parse(last);
    return all -> {
      long from = Math.max(0, start < 0 ? start + all.size() : start);
      long to = Math.min(all.size() - 1L, stop < 0 ? stop + all.size() : stop);
      if (from > to) return List.of();
      return isReversed
          ? all.subList(all.size() - 1 - (int) to, all.size() - (int) from)
          : all.subList((int) from, (int) to + 1);
    };
  }

  /** A bound after an opening parenthesis is excluded. */
  static MemberRange byScore(Blob min, Blob max) throws CommandException {
    DoublePredicate reachesMin = bound(min.text(), 1);
    DoublePredicate isWithinMax = bound(max.text(), -1);
    return all -> {
      int from = all.countWhile(it -> !reachesMin.test(it.score()));
      return all.subList(from, Math.max(from, all.countWhile(it -> isWithinMax.test(it.score()))));
    };
  }

  private static DoublePredicate bound(String text, int sign) throws CommandException {
    boolean isOpen = text.startsWith("(");
    double bound = ScoredMember.parseBound(text.substring(isOpen ? 1 : 0));
    return score -> sign * score > sign * bound || !isOpen && score == bound;
  }
}
