package io.gramme.cli;

import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.terminal.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine;

/** Runs commands and records their output. */
public final class CommandRunner {

  /** The response of a member to a ping that names it. */
  public static final ObjectResponse CONFIRMED = response(200, "OK", "x-gramme-recipient", "/");

  /** The response for a key without a value. */
  public static final ObjectResponse ABSENT =
      response(404, "not found\n", "x-gramme-reason", "not_found");

  public final RecordedNodes nodes = new RecordedNodes();
  public final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  final StringWriter err = new StringWriter();

  private byte[] input = {};
  private Consumer<Duration> pauses = Console::sleep;

  /** Returns a runner for a ring of two members, see {@link RecordedNodes#setTwoMembers}. */
  public static CommandRunner withTwoMembers() {
    CommandRunner runner = new CommandRunner();
    runner.nodes.setTwoMembers();
    return runner;
  }

  /** Sets the standard input. */
  public CommandRunner withInput(String text) {
    input = text.getBytes(StandardCharsets.UTF_8);
    return this;
  }

  /** Passes each pause of a command to a consumer, and does not wait. */
  public CommandRunner withPauses(Consumer<Duration> consumer) {
    pauses = consumer;
    return this;
  }

  /** Runs a command and returns its exit code. */
  public int run(String... arguments) {
    Gramme.Streams streams =
        new Gramme.Streams(new ByteArrayInputStream(input), bytes, Console.Screen.NONE, pauses);
    CommandLine line = new Gramme(nodes, "h1:8098", Map.of(), streams).commandLine();
    line.setOut(new PrintWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8), true));
    line.setErr(new PrintWriter(err, true));
    return line.execute(arguments);
  }

  /** Returns the standard output. */
  public String out() {
    return bytes.toString(StandardCharsets.UTF_8);
  }

  public String err() {
    return err.toString();
  }

  /** Returns a response with a text body. */
  public static ObjectResponse response(int status, String body, String... namesAndTexts) {
    Map<String, String> headers = new HashMap<>();
    for (int i = 0; i < namesAndTexts.length; i += 2)
      headers.put(namesAndTexts[i], namesAndTexts[i + 1]);
    return new ObjectResponse(status, headers, body.getBytes(StandardCharsets.UTF_8));
  }
}
