package io.gramme.redis.command;

import io.gramme.core.model.Expiry;
import io.gramme.redis.resp.Command;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The options of {@code SET} or {@code GETEX}.
 *
 * @param names all options in lower case
 * @param timeIndex the index of the word with the expiry; 0 without one
 */
record SetOptions(Command command, Set<String> names, int timeIndex) {

  private static final Set<String> OF_SET = Set.of("nx", "xx", "get", "keepttl");
  private static final Set<String> OF_EXPIRY =
      Set.of("ex", "px", "exat", "pxat", "keepttl", "persist");

  static SetOptions ofSet(Command command) throws CommandException {
    return parse(command, 3, OF_SET);
  }

  static SetOptions ofGetEx(Command command) throws CommandException {
    return parse(command, 2, Set.of("persist"));
  }

  private static SetOptions parse(Command command, int first, Set<String> flags)
      throws CommandException {
    if (command.size() == first) return new SetOptions(command, Set.of(), 0);
    Set<String> names = new HashSet<>();
    int timeIndex = 0;
    int next = first;
    while (next < command.size()) {
      String name = command.option(next++);
      names.add(name);
      if (flags.contains(name)) continue;
      if (TimeForm.named(name).isEmpty() || next == command.size()) throw CommandException.syntax();
      timeIndex = next++;
    }
    if (names.contains("nx") && names.contains("xx")
        || names.stream().filter(OF_EXPIRY::contains).count() > 1) throw CommandException.syntax();
    return new SetOptions(command, names, timeIndex);
  }

  /** Whether a {@code SET} has an option. The argument of another option is a number. */
  static boolean hasOption(Command set, String name) {
    for (int i = 3; i < set.size(); i++) if (set.option(i).equals(name)) return true;
    return false;
  }

  boolean has(String name) {
    return names.contains(name);
  }

  /** The expiry that an option names. */
  Optional<Expiry> expiry(KeyState key) throws CommandException {
    if (timeIndex == 0) return has("persist") ? Optional.of(Expiry.NEVER) : Optional.empty();
    TimeForm form = TimeForm.named(command.option(timeIndex - 1)).orElseThrow();
    return Optional.of(form.positive(command, timeIndex, key));
  }
}
