package io.gramme.cli.terminal;

import io.gramme.core.model.PrintableText;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Arrays;

/**
 * A writer for terminals. It escapes the text of {@code println} and the arguments of {@code
 * printf}, so that a stored name or value cannot move the cursor, change colours or imitate another
 * line. It does not escape the text of {@code print}, which holds the program's control sequences.
 */
public final class TerminalWriter extends PrintWriter {

  public TerminalWriter(Writer terminal) {
    super(terminal, true);
  }

  @Override
  public void println(String line) {
    super.println(PrintableText.of(line));
  }

  @Override
  public PrintWriter format(String format, Object... arguments) {
    return super.format(format, Arrays.stream(arguments).map(TerminalWriter::printable).toArray());
  }

  private static Object printable(Object argument) {
    return argument instanceof Number ? argument : PrintableText.of(String.valueOf(argument));
  }
}
