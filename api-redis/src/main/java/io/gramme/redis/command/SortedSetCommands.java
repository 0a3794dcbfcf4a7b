package io.gramme.redis.command;

import static io.gramme.redis.command.ValueType.ZSET;

import com.google.common.collect.Lists;
import io.gramme.core.model.Blob;
import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.command.KeyCommand.Step;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The commands for sorted sets. */
final class SortedSetCommands {
  /** Each range sorts all members, in the actor of a round. */
  static final int MAX_MEMBERS = 10_000;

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
    Entries before = key.entries(ZSET);
    Map<Blob, Blob> scores = before.get(Lists.transform(members, ScoredMember::name));
    SortedMap<Blob, Optional<Blob>> changes = new TreeMap<>();
    int added = 0;
    int changed = 0;
    for (ScoredMember each : members) {
      Blob old = scores.get(each.name());
      if (old == null
          ? options.contains("xx")
          : !replaces(each.score(), ScoredMember.decode(old), options)) continue;
      if (old == null) added++;
      changed++;
      scores.put(each.name(), ScoredMember.encode(each.score()));
      changes.put(each.name(), Optional.of(scores.get(each.name())));
    }
    if (added > 0 && before.count() + added > MAX_MEMBERS)
      throw CommandException.refused(
          Reason.LIMIT, "a sorted set has at most " + MAX_MEMBERS + " members");
    return key.changed(before.with(changes), Reply.of(options.contains("ch") ? changed : added));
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
            .map(it -> ScoredMember.reply(ScoredMember.decode(it)))
            .orElse(Reply.Nil.NIL));
  }

  static Step count(Command command, KeyState key) throws CommandException {
    MemberRange range = MemberRange.byScore(command.word(2), command.word(3));
    return key.unchanged(Reply.of(range.of(ScoredMember.allOf(key)).size()));
  }

  static Step remove(MemberRange range, KeyState key) throws CommandException {
    return EntryCommands.remove(
        Lists.transform(range.of(ScoredMember.allOf(key)), ScoredMember::name), key, ZSET);
  }

  static Step range(Command command, KeyState key) throws CommandException {
    RangeOptions options = RangeOptions.of(command);
    MemberRange range = options.between(command.word(2), command.word(3));
    List<Reply> found = new ArrayList<>();
    for (ScoredMember each : range.of(ScoredMember.allOf(key))) {
      found.add(new Reply.Bulk(each.name()));
      if (options.hasScores()) found.add(ScoredMember.reply(each.score()));
    }
    return key.unchanged(options.hasScores() ? new Reply.Scored(found) : new Reply.Array(found));
  }
}
