package io.gramme.cli;

import io.gramme.cli.terminal.Program;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The advice for words that mean another command. The parser suggests only by spelling. */
final class MistakenCommands {

  private MistakenCommands() {}

  /** Returns the advice for a rejected command line; empty if the parser's own fits. */
  static Optional<String> advice(ParameterException failure) {
    if (!(failure instanceof UnmatchedArgumentException unmatched)) return Optional.empty();
    List<String> words = unmatched.getUnmatched();
    String command = failure.getCommandLine().getCommandName();
    if (command.equals("changes") && words.stream().anyMatch(word -> !word.startsWith("-")))
      return Optional.of(
          "changes shows the staged changes of the ring. For the change feed of a bucket: "
              + Program.NAME
              + " feed BUCKET");
    if (command.equals(Program.NAME) && words.indexOf("watch") == 0)
      return Optional.of(
          "To watch a key: %1$s get --watch BUCKET/KEY%nTo follow a bucket: %1$s feed BUCKET --follow"
              .formatted(Program.NAME));
    if (command.equals(Program.NAME) && (words.indexOf("keys") == 0 || words.indexOf("list") == 0))
      return Optional.of(
          "To list the buckets: %1$s ls%nTo list the keys of a bucket: %1$s ls BUCKET"
              .formatted(Program.NAME));
    if (command.equals(Program.NAME) && words.indexOf("restart") == 0)
      return Optional.of("To restart the node: %1$s stop && %1$s start".formatted(Program.NAME));
    return Optional.empty();
  }
}
