package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.RawPage;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.StandardOutput;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Prints the results of keys as JSON Lines, to the output or to the file of {@code -o}. */
final class ResultLines implements AutoCloseable {

  private final Console console;
  private final boolean isEncoded;
  private final Optional<PrintWriter> file;
  private long count;

  ResultLines(Console console, ParsedArguments parsed) {
    this.console = console;
    this.isEncoded = parsed.has(KeyCommands.ENCODED.name());
    this.file = parsed.path(Listing.OUTPUT_FILE).map(ResultLines::open);
  }

  private static PrintWriter open(Path path) {
    try {
      return new PrintWriter(Files.newOutputStream(path), false, StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalArgumentException(path + " cannot be written: " + e.getMessage(), e);
    }
  }

  /**
   * @throws StoppedException if the output is closed
   */
  void print(List<ObjectNode> results) {
    PrintWriter out = file.orElse(console.out());
    for (ObjectNode result : results) out.println(RawPage.shown(result, isEncoded).toString());
    count += results.size();
    if (!out.checkError()) return;
    throw file.isEmpty() && StandardOutput.isPipe()
        ? new StoppedException(Exit.DONE, "")
        : new StoppedException(Exit.REFUSED, "The results cannot be written completely.");
  }

  long count() {
    return count;
  }

  @Override
  public void close() {
    file.ifPresent(PrintWriter::close);
  }
}
