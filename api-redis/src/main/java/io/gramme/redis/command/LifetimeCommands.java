package io.gramme.redis.command;

import io.gramme.core.model.Expiry;
import io.gramme.redis.command.KeyCommand.Step;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.HashSet;
import java.util.Set;

/** The commands for the existence and the lifetime of a key of any type. */
final class LifetimeCommands {

  private static final Set<String> CONDITIONS = Set.of("nx", "xx", "gt", "lt");

  private LifetimeCommands() {}

  static Step delete(Command command, KeyState key) {
    return key.deleted(Reply.of(key.value().isPresent()));
  }

  static Step exists(Command command, KeyState key) {
    return key.unchanged(Reply.of(key.value().isPresent() ? command.size() - 1 : 0));
  }

  static Step type(Command command, KeyState key) {
    return key.unchanged(
        new Reply.Status(key.value().map(it -> it.content().type().text()).orElse("none")));
  }

  static Step expire(Command command, KeyState key, TimeForm form) throws CommandException {
    Set<String> conditions = conditions(command);
    Expiry.At next = form.any(command, 2, key);
    if (key.value().isEmpty()) return key.unchanged(Reply.of(false));
    long current = key.visibleExpiry() instanceof Expiry.At at ? at.millis() : Long.MAX_VALUE;
    boolean isSkipped =
        conditions.contains(current == Long.MAX_VALUE ? "xx" : "nx")
            || conditions.contains("gt") && next.millis() <= current
            || conditions.contains("lt") && next.millis() >= current;
    return isSkipped ? key.unchanged(Reply.of(false)) : key.expiring(next, Reply.of(true));
  }

  private static Set<String> conditions(Command command) throws CommandException {
    Set<String> names = new HashSet<>();
    for (int i = 3; i < command.size(); i++) {
      if (!CONDITIONS.contains(command.option(i)))
        throw CommandException.of("Unsupported option " + command.text(i));
      names.add(command.option(i));
    }
    if (names.contains("nx") && names.size() > 1)
      throw CommandException.of("NX and XX, GT or LT options at the same time are not compatible");
    if (names.contains("gt") && names.contains("lt"))
      throw CommandException.of("GT and LT options at the same time are not compatible");
    return names;
  }

  static Step persist(Command command, KeyState key) {
    boolean expires = key.value().isPresent() && key.keptExpiry() instanceof Expiry.At;
    return expires ? key.expiring(Expiry.NEVER, Reply.of(true)) : key.unchanged(Reply.of(false));
  }

  static Step expiry(KeyState key, TimeForm form) {
    if (key.value().isEmpty()) return key.unchanged(Reply.of(-2));
    return key.unchanged(
        Reply.of(
            key.visibleExpiry() instanceof Expiry.At at ? form.amountOf(at, key.nowMillis()) : -1));
  }
}
