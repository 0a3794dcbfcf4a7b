package io.gramme.redis.command;

import static io.gramme.redis.command.ValueType.HASH;
import static io.gramme.redis.command.ValueType.SET;

import io.gramme.core.model.Blob;
import io.gramme.redis.command.KeyCommand.Step;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** The commands for hashes and sets. A set is a hash whose names have no values. */
final class EntryCommands {

  /** No integer has that many bytes. */
  private static final int NO_INTEGER_BYTES = 21;

  private EntryCommands() {}

  static Step setFields(Command command, KeyState key) throws CommandException {
    if (command.size() % 2 == 1) throw CommandException.arity(command.name());
    Entries entries = key.entries(HASH);
    for (int i = 2; i < command.size(); i += 2)
      entries = entries.with(command.word(i), command.word(i + 1));
    return counted(key, entries);
  }

  static Step setFieldIfAbsent(Command command, KeyState key) throws CommandException {
    return key.entries(HASH).get(command.word(2)).isPresent()
        ? key.unchanged(Reply.of(false))
        : setFields(command, key);
  }

  static Step addMembers(Command command, KeyState key) throws CommandException {
    Entries entries = key.entries(SET);
    for (Blob name : command.from(2)) entries = entries.with(name, Blob.EMPTY);
    return counted(key, entries);
  }

  static Step remove(List<Blob> names, KeyState key, ValueType type) throws CommandException {
    Entries entries = key.entries(type);
    for (Blob name : names) entries = entries.without(name);
    return counted(key, entries);
  }

  /** The reply is the number of names that were added or removed. */
  private static Step counted(KeyState key, Entries after) throws CommandException {
    int before = key.entries(after.type()).count();
    return key.changed(after, Reply.of(Math.abs(after.count() - before)));
  }

  static Step incrementField(Command command, KeyState key) throws CommandException {
    long amount = Decimal.parse(command.word(3));
    Entries entries = key.entries(HASH);
    Optional<Blob> text = entries.get(command.word(2)).map(it -> it.valueUpTo(NO_INTEGER_BYTES));
    long before = text.isPresent() ? Decimal.parse(text.get(), "hash value is not an integer") : 0;
    long sum = Decimal.sum(before, amount);
    return key.changed(entries.with(command.word(2), Decimal.of(sum)), Reply.of(sum));
  }

  static Step getField(Command command, KeyState key) throws CommandException {
    return key.unchanged(field(key.entries(HASH), command.word(2)));
  }

  /** A name that repeats shares its reply, whose size is checked only afterwards. */
  static Step getFields(Command command, KeyState key) throws CommandException {
    Entries entries = key.entries(HASH);
    Map<Blob, Reply> found = new TreeMap<>();
    List<Reply> fields = new ArrayList<>();
    for (Blob name : command.from(2))
      fields.add(found.computeIfAbsent(name, it -> field(entries, it)));
    return key.unchanged(new Reply.Array(fields));
  }

  private static Reply field(Entries entries, Blob name) {
    return Reply.of(entries.get(name).map(Entry::value));
  }

  static Step contains(Command command, KeyState key, ValueType type) throws CommandException {
    return key.unchanged(Reply.of(key.entries(type).get(command.word(2)).isPresent()));
  }

  static Step count(KeyState key, ValueType type) throws CommandException {
    return key.unchanged(Reply.of(key.entries(type).count()));
  }

  static Step getAll(Command command, KeyState key) throws CommandException {
    return key.unchanged(new Reply.Pairs(matching(key.entries(HASH), name -> true)));
  }

  static Step members(Command command, KeyState key) throws CommandException {
    return key.unchanged(new Reply.Members(matching(key.entries(SET), name -> true)));
  }

  /** The names or the values of a hash. */
  static Step parts(KeyState key, Function<Entry, Blob> part) throws CommandException {
    List<Reply> parts = new ArrayList<>();
    key.entries(HASH).forEach(each -> parts.add(new Reply.Bulk(part.apply(each))));
    return key.unchanged(new Reply.Array(parts));
  }

  /** As in Redis, the options of a missing key are not checked. */
  static Step scan(Command command, KeyState key, ValueType type) throws CommandException {
    ScanOptions.requireCursor(command, 2);
    Entries entries = key.entries(type);
    if (entries.isEmpty()) return key.unchanged(ScanOptions.page(List.of()));
    Glob pattern = ScanOptions.parse(command, 3, false).pattern();
    return key.unchanged(ScanOptions.page(matching(entries, pattern::matches)));
  }

  private static List<Reply> matching(Entries entries, Predicate<Blob> isWanted) {
    List<Reply> found = new ArrayList<>();
    entries.forEach(each -> {
      Blob name = each.name();
      if (!isWanted.test(name)) return;
      found.add(new Reply.Bulk(name));
      if (entries.type() == HASH) found.add(new Reply.Bulk(each.value()));
    });
    return found;
  }
}
