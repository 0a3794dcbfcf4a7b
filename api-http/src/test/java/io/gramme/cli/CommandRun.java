package io.gramme.cli;

import io.gramme.cli.session.NodeClient;
import io.gramme.cli.terminal.Console;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The result of a command that has run in this process. */
public record CommandRun(int exit, String out, String err) {

  public static CommandRun at(String node, String input, String... arguments) {
    return with(LocalRing.CLIENT, node, input, arguments);
  }

  static CommandRun with(NodeClient client, String node, String input, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    var streams =
        new Gramme.Streams(
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            OutputStream.nullOutputStream(),
            Console.Screen.NONE);
    int exit =
        new Gramme(client, node, Map.of(), streams)
            .commandLine()
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(arguments);
    return new CommandRun(exit, out.toString(), err.toString());
  }
}
