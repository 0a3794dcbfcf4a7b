package io.gramme.redis.command;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Expiry;
import io.gramme.redis.command.KeyCommand.Step;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.Collections;
import java.util.Optional;

/** The commands for strings and counters. */
final class StringCommands {

  private StringCommands() {}

  static Step get(Command command, KeyState key) throws CommandException {
    return key.unchanged(Reply.of(key.string()));
  }

  static Step getMany(Command command, KeyState key) {
    Optional<Blob> string =
        key.value().map(Draft::content).filter(Text.class::isInstance).map(Content::data);
    return key.unchanged(
        new Reply.Array(Collections.nCopies(command.size() - 1, Reply.of(string))));
  }

  static Step length(Command command, KeyState key) throws CommandException {
    return key.unchanged(Reply.of(key.text().bytes()));
  }

  static Step set(Command command, KeyState key) throws CommandException {
    SetOptions options = SetOptions.ofSet(command);
    Optional<Expiry> expiry = options.expiry(key);
    boolean isSkipped = options.has(key.value().isPresent() ? "nx" : "xx");
    Reply plain = isSkipped ? Reply.Nil.NIL : Reply.Status.OK;
    Reply reply = options.has("get") ? Reply.of(key.string()) : plain;
    if (isSkipped) return key.unchanged(reply);
    if (expiry.isEmpty() && (options.has("nx") || options.has("keepttl")))
      return key.replaced(command.word(2), reply);
    return key.replaced(command.word(2), expiry.orElseGet(key::defaultExpiry), reply);
  }

  static Step setMany(Command command, KeyState key) throws CommandException {
    return key.replaced(command.word(command.size() - 1), key.defaultExpiry(), Reply.Status.OK);
  }

  static Step setExpiring(Command command, KeyState key, TimeForm form) throws CommandException {
    return key.replaced(command.word(3), form.positive(command, 2, key), Reply.Status.OK);
  }

  static Step setIfAbsent(Command command, KeyState key) throws CommandException {
    return key.value().isPresent()
        ? key.unchanged(Reply.of(false))
        : key.replaced(command.word(2), Reply.of(true));
  }

  static Step getAndSet(Command command, KeyState key) throws CommandException {
    if (key.value().isEmpty()) return key.replaced(command.word(2), Reply.Nil.NIL);
    return key.replaced(command.word(2), key.defaultExpiry(), Reply.of(key.string()));
  }

  static Step getAndDelete(Command command, KeyState key) throws CommandException {
    return key.deleted(Reply.of(key.string()));
  }

  static Step getAndExpire(Command command, KeyState key) throws CommandException {
    SetOptions options = SetOptions.ofGetEx(command);
    Reply reply = Reply.of(key.string());
    if (key.value().isEmpty()) return key.unchanged(reply);
    return options.expiry(key).map(it -> key.expiring(it, reply)).orElse(key.unchanged(reply));
  }

  static Step append(Command command, KeyState key) throws CommandException {
    Text both = key.text().followedBy(command.word(2));
    return key.changed(both, Reply.of(both.bytes()));
  }

  static Step decrementBy(Command command, KeyState key) throws CommandException {
    long amount = Decimal.parse(command.word(2));
    if (amount == Long.MIN_VALUE) throw CommandException.of("decrement would overflow");
    return add(key, -amount);
  }

  static Step add(KeyState key, long amount) throws CommandException {
    Optional<Blob> text = key.string();
    long sum = Decimal.sum(text.isPresent() ? Decimal.parse(text.get()) : 0, amount);
    return key.changed(Text.of(Decimal.of(sum)), Reply.of(sum));
  }
}
