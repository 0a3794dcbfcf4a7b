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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/** The commands for hashes and sets. A set is a hash whose names have no values. */
final class EntryCommands {

  private EntryCommands() {}

  static Step setFields(Command command, KeyState key) throws CommandException {
    if (command.size() % 2 == 1) throw CommandException.arity(command.name());
    SortedMap<Blob, Optional<Blob>> changes = new TreeMap<>();
    for (int i = 2; i < command.size(); i += 2)
      changes.put(command.word(i), Optional.of(command.word(i + 1)));
    return counted(key, HASH, changes);
  }

  static Step setFieldIfAbsent(Command command, KeyState key) throws CommandException {
    return key.entries(HASH).get(command.word(2)).isPresent()
        ? key.unchanged(Reply.of(false))
        : setFields(command, key);
  }

  static Step addMembers(Command command, KeyState key) throws CommandException {
    return counted(key, SET, each(command.from(2), Optional.of(Blob.EMPTY)));
  }

  static Step remove(List<Blob> names, KeyState key, ValueType type) throws CommandException {
    return counted(key, type, each(names, Optional.empty()));
  }

  private static SortedMap<Blob, Optional<Blob>> each(List<Blob> names, Optional<Blob> value) {
    SortedMap<Blob, Optional<Blob>> changes = new TreeMap<>();
    names.forEach(name -> changes.put(name, value));
    return changes;
  }

  /** The reply is the number of names that were added or removed. */
  private static Step counted(KeyState key, ValueType type, SortedMap<Blob, Optional<Blob>> changes)
      throws CommandException {
    Entries before = key.entries(type);
    Entries after = before.with(changes);
    return key.changed(after, Reply.of(Math.abs(after.count() - before.count())));
  }

  static Step incrementField(Command command, KeyState key) throws CommandException {
    long amount = Decimal.parse(command.word(3));
    Entries entries = key.entries(HASH);
    Optional<Blob> text = entries.get(command.word(2));
    long before = text.isPresent() ? Decimal.parse(text.get(), "hash value is not an integer") : 0;
    long sum = Decimal.sum(before, amount);
    return key.changed(
        entries.with(each(List.of(command.word(2)), Optional.of(Decimal.of(sum)))), Reply.of(sum));
  }

  static Step getField(Command command, KeyState key) throws CommandException {
    return key.unchanged(Reply.of(key.entries(HASH).get(command.word(2))));
  }

  static Step getFields(Command command, KeyState key) throws CommandException {
    Map<Blob, Blob> found = key.entries(HASH).get(command.from(2));
    return key.unchanged(
        new Reply.Array(
            command.from(2).stream()
                .map(name -> Reply.of(Optional.ofNullable(found.get(name))))
                .toList()));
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
  static Step parts(KeyState key, BinaryOperator<Blob> part) throws CommandException {
    List<Reply> parts = new ArrayList<>();
    key.entries(HASH).forEach((name, value) -> parts.add(new Reply.Bulk(part.apply(name, value))));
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
    entries.forEach(
        (name, value) -> {
          if (!isWanted.test(name)) return;
          found.add(new Reply.Bulk(name));
          if (entries.type() == HASH) found.add(new Reply.Bulk(value));
        });
    return found;
  }
}
