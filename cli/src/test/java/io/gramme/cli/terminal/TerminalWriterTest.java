package io.gramme.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class TerminalWriterTest {

  private static final String NAME = "red\u001b[31m\nforged\u202e";
  private static final String ESCAPED = "red\\u001b[31m\\nforged\\u202e";

  private final StringWriter terminal = new StringWriter();
  private final TerminalWriter writer = new TerminalWriter(terminal);
  private final ByteArrayOutputStream raw = new ByteArrayOutputStream();

  @Test
  void escapesLinesAndArgumentsButNotControlSequences() {
    writer.print("\r");
    writer.println(NAME);
    writer.printf("%d %s\r", 7, NAME);
    assertThat(terminal)
        .hasToString("\r" + ESCAPED + System.lineSeparator() + "7 " + ESCAPED + "\r");
  }

  @Test
  void printsJsonOnSeveralLines() {
    console(true).document(JsonNodeFactory.instance.objectNode().put("a", "\u009b\u202e"));
    assertThat(terminal.toString().lines())
        .containsExactly("{", "  \"a\" : \"\\u009b\\u202e\"", "}");
  }

  @Test
  void escapesValueOnlyForTerminal() {
    byte[] value = (NAME + "\n").getBytes(StandardCharsets.UTF_8);
    console(true).value(value);
    assertThat(terminal).hasToString(ESCAPED + System.lineSeparator());
    console(false).value(value);
    assertThat(raw.toByteArray()).isEqualTo(value);
  }

  private Console console(boolean isTerminal) {
    return new Console(
        writer, writer, raw, InputStream.nullInputStream(), new Console.Screen(isTerminal, false));
  }
}
