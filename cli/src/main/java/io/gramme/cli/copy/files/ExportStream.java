package io.gramme.cli.copy.files;

import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.StoppedException;
import io.gramme.cli.terminal.Console;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The standard output as the target of an export. No other run can continue it. */
record ExportStream(Console console) implements ExportTarget {

  @Override
  public Optional<Position> start() {
    return Optional.empty();
  }

  @Override
  public void write(byte[] lines, Position position) {
    print(lines);
  }

  @Override
  public void finish(byte[] lines) {
    print(lines);
  }

  /** A terminal receives control characters escaped. */
  private void print(byte[] lines) {
    if (console.screen().ofOut()) {
      console.endProgress();
      new String(lines, StandardCharsets.UTF_8).lines().forEach(console::line);
    } else {
      console.value(lines);
    }
    if (console.out().checkError())
      throw new StoppedException(Exit.REFUSED, "The output is closed, or its disk is full.");
  }

  @Override
  public String advice() {
    return "The export is not complete. With -o FILE, an export can continue after an"
        + " interruption.";
  }

  @Override
  public void close() {}
}
