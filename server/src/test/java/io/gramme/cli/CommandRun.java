package io.gramme.cli;

import io.gramme.cli.session.NodeClient;
import io.gramme.cli.terminal.Console;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** The result of a command that has run in this process. */
public record CommandRun(int exit, String out, String err) {

  public static CommandRun at(String node, String input, String... arguments) {
    return with(LocalRing.CLIENT, node, input, arguments);
  }

  static CommandRun with(NodeClient client, String node, String input, String... arguments) {
    return run(client, node, input, Console::sleep, arguments);
  }

  /**
   * Runs a command.
   *
   * @param node that of a command without {@code --node}
   * @param pauses the way to wait between two attempts
   */
  public static CommandRun pausing(
      NodeClient client, String node, Consumer<Duration> pauses, String... arguments) {
    return run(client, node, "", pauses, arguments);
  }

  private static CommandRun run(
      NodeClient client, String node, String input, Consumer<Duration> pauses, String[] arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    var streams =
        new Gramme.Streams(
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            OutputStream.nullOutputStream(),
            Console.Screen.NONE,
            pauses);
    int exit =
        new Gramme(client, node, Map.of(), streams)
            .commandLine()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(arguments);
    return new CommandRun(exit, out.toString(), err.toString());
  }
}
