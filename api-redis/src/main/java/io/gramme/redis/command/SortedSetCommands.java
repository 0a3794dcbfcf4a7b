package io.gramme.redis.command;

import static io.gramme.redis.command.ValueType.ZSET;

import com.google.common.collect.Lists;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.KeyCommand.Step;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The commands for sorted sets. */
final class SortedSetCommands {
  private static final Set<String> OPTIONS = Set.of("nx", "xx", "gt", "lt", "ch", "incr");

  private SortedSetCommands() {}

  static Step add(Command command, KeyState key) throws CommandException {
    Set<String> options = new HashSet<>();
    int first = 2;
    while (first < command.size() && OPTIONS.contains(command.option(first)))
      options.add(command.option(first++));
    if (first == command.size() || (command.size() - first) % 2 == 1)
      throw CommandException.syntax();
    check(options);
    List<ScoredMember> members = new ArrayList<>();
    for (int i = first; i < command.size(); i += 2)
      members.add(
          new ScoredMember(command.word(i + 1), ScoredMember.parseScore(command.word(i).text())));
    return add(members, options, key);
  }

  private static Step add(List<ScoredMember> members, Set<String> options, KeyState key)
      throws CommandException {
    Entries entries = key.entries(ZSET);
    int added = 0;
    int changed = 0;
    for (ScoredMember each : members) {
      Optional<Entry> old = entries.get(each.name());
      if (old.isEmpty()
          ? options.contains("xx")
          : !replaces(each.score(), old.get().score(), options)) continue;
      if (old.isEmpty()) added++;
      changed++;
      entries = entries.with(each.name(), ScoredMember.encode(each.score()));
    }
    return key.changed(entries, Reply.of(options.contains("ch") ? changed : added));
  }

  private static boolean replaces(double score, double old, Set<String> options) {
    return score != old && !options.contains("nx") && !options.contains(score < old ? "gt" : "lt");
  }

  private static void check(Set<String> options) throws CommandException {
    if (options.contains("nx") && options.contains("xx"))
      throw CommandException.of("XX and NX options at the same time are not compatible");
    if (Stream.of("gt", "lt", "nx").filter(options::contains).count() > 1)
      throw CommandException.of("GT, LT, and/or NX options at the same time are not compatible");
    if (options.contains("incr"))
      throw CommandException.refused(Reason.COMMAND, "Gramme has no ZADD with INCR: use a script");
  }

  static Step score(Command command, KeyState key) throws CommandException {
    return key.unchanged(
        key.entries(ZSET)
            .get(command.word(2))
            .map(it -> ScoredMember.reply(it.score()))
            .orElse(Reply.Nil.NIL));
  }

  static Step count(Command command, KeyState key) throws CommandException {
    MemberRange range = MemberRange.byScore(command.word(2), command.word(3));
    return key.unchanged(Reply.of(range.of(key.entries(ZSET).byScore()).size()));
  }

  static Step remove(MemberRange range, KeyState key) throws CommandException {
    return EntryCommands.remove(
        Lists.transform(range.of(key.entries(ZSET).byScore()), ScoredMember::name), key, ZSET);
  }

  static Step range(Command command, KeyState key) throws CommandException {
    RangeOptions options = RangeOptions.of(command);
    MemberRange range = options.between(command.word(2), command.word(3));
    List<Reply> found = new ArrayList<>();
    for (ScoredMember each : options.pageOf(range.of(key.entries(ZSET).byScore()))) {
      found.add(new Reply.Bulk(each.name()));
      if (options.hasScores()) found.add(ScoredMember.reply(each.score()));
    }
    return key.unchanged(options.hasScores() ? new Reply.Scored(found) : new Reply.Array(found));
  }
}
