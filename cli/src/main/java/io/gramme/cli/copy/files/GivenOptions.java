package io.gramme.cli.copy.files;

import com.google.common.primitives.Ints;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import java.util.List;
import java.util.Optional;

/** The options of one call. Each method throws {@link IllegalArgumentException} for a wrong one. */
record GivenOptions(ParsedArguments parsed) {

  boolean has(Option option) {
    return parsed.has(option.name());
  }

  List<String> all(Option option) {
    return parsed.values(option);
  }

  /** The only value of an option. */
  Optional<String> text(Option option) {
    if (all(option).size() > 1)
      throw new IllegalArgumentException("for this file, give " + option.name() + " once");
    return parsed.option(option.name());
  }

  Optional<Integer> number(Option option, int min) {
    return text(option)
        .map(text ->
            Optional.ofNullable(Ints.tryParse(text))
                .filter(number -> number >= min)
                .orElseThrow(() -> invalid(option, "a whole number of at least " + min)));
  }

  /** The character between the cells of a table. */
  Optional<Character> separator(Option option) {
    return text(option)
        .map(text -> {
          if (text.equals("tab") || text.equals("\\t")) return '\t';
          if (!text.matches("[^\"\r\n]") || text.length() > 1)
            throw invalid(option, "one character, or tab");
          return text.charAt(0);
        });
  }

  /** Whether an option with two possible values has the first. */
  Optional<Boolean> choice(Option option, String first, String second) {
    Optional<String> text = text(option);
    if (text.isPresent() && !List.of(first, second).contains(text.get()))
      throw invalid(option, first + " or " + second);
    return text.map(first::equals);
  }

  /** Rejects options that would have no effect on a source. */
  void reject(String source, Option... options) {
    for (Option option : options)
      if (has(option))
        throw new IllegalArgumentException(option.name() + " does not apply to " + source);
  }

  IllegalArgumentException invalid(Option option, String form) {
    return new IllegalArgumentException(
        "%s needs %s, not '%s'"
            .formatted(option.name(), form, parsed.option(option.name()).orElse("")));
  }
}
