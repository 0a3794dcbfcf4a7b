package io.gramme.cli.session;

import io.gramme.cli.terminal.ArgumentText;
import io.gramme.config.TypedPath;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Finds input that a command would accept, but not as the operator means it: replaced bytes, and
 * directories such as {@code ~/data} that no shell has expanded.
 *
 * @param parsed the arguments of the program
 * @param defaults the values of options from environment variables, by option name
 */
public record TypedInput(ParseResult parsed, Map<String, String> defaults) {

  private static final String DIRECTORY = "DIR";

  /** The reason against the first such input; empty if there is none. */
  public Optional<String> objection() {
    return ArgumentText.OF_THIS_PROCESS
        .objection(parsed.originalArgs())
        .or(() -> variables().findFirst())
        .or(() -> directories().findFirst());
  }

  private Stream<String> variables() {
    return ConnectionOptions.VARIABLES.entrySet().stream()
        .flatMap(each ->
            ArgumentText.OF_THIS_PROCESS
                .objection(each.getKey(), defaults.getOrDefault(each.getValue(), ""))
                .stream());
  }

  private Stream<String> directories() {
    return parsed.asCommandLineList().stream()
        .flatMap(command -> command.getParseResult().matchedOptions().stream())
        .filter(option -> option.paramLabel().equals(DIRECTORY))
        .flatMap(TypedInput::objections);
  }

  private static Stream<String> objections(OptionSpec option) {
    return option.stringValues().stream()
        .flatMap(value ->
            new TypedPath(Path.of(value))
                    .objection()
                    .map(reason -> option.longestName() + " " + value + " " + reason)
                    .stream());
  }
}
