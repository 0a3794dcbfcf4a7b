package io.gramme.redis.command;

import com.google.common.collect.Lists;
import io.gramme.core.model.Blob;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.resp.Command;
import java.util.List;

/**
 * The options of {@code ZRANGE}, {@code ZREVRANGE} or {@code ZRANGEBYSCORE}.
 *
 * @param limit the number of members after the offset; negative for all
 */
record RangeOptions(
    boolean isByScore, boolean isReversed, boolean hasScores, long offset, long limit) {
  static RangeOptions of(Command command) throws CommandException {
    boolean isGeneral = command.name().equals("zrange");
    boolean isByScore = command.name().equals("zrangebyscore");
    boolean isReversed = command.name().equals("zrevrange");
    boolean hasScores = false;
    long offset = 0;
    long limit = -1;
    int next = 4;
    while (next < command.size()) {
      String option = command.option(next++);
      if (option.equals("limit") && next + 1 < command.size()) {
        offset = Decimal.parse(command.word(next++));
        limit = Decimal.parse(command.word(next++));
      } else if (option.equals("withscores")) hasScores = true;
      else if (isGeneral && !isReversed && option.equals("rev")) isReversed = true;
      else if (isGeneral && !isByScore && option.equals("byscore")) isByScore = true;
      else if (isGeneral && option.equals("bylex"))
        throw CommandException.refused(Reason.COMMAND, "Gramme has no ZRANGE with BYLEX");
      else throw CommandException.syntax();
    }
    if (limit != -1 && !isByScore)
      throw CommandException.of(
          "syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
    return new RangeOptions(isByScore, isReversed, hasScores, isByScore ? offset : 0, limit);
  }

  /** The range between two arguments of the command. */
  MemberRange between(Blob start, Blob stop) throws CommandException {
    return isByScore
        ? MemberRange.byScore(isReversed ? stop : start, isReversed ? start : stop)
        : MemberRange.byRank(start, stop, isReversed);
  }

  /** A view of those members of a range that the reply has, in its order. */
  List<ScoredMember> pageOf(List<ScoredMember> range) {
    if (offset < 0 || offset >= range.size()) return List.of();
    long count = Math.min(range.size() - offset, limit < 0 ? range.size() : limit);
    return (isReversed ? Lists.reverse(range) : range)
        .subList((int) offset, (int) (offset + count));
  }
}
