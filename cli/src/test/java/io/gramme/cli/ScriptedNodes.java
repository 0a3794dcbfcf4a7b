package io.gramme.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/**
 * A ring of {@code h1:8098} and {@code h2:1} for commands without an end. It returns prepared
 * responses in their order, and then 403.
 */
public final class ScriptedNodes implements NodeClient {

  /** The node does not answer. */
  public static final ObjectResponse DOWN = CommandRunner.response(0, "");

  /** The address, path and condition of each request, without those for the ring. */
  public final List<String> requests = new ArrayList<>();

  private final Deque<ObjectResponse> responses = new ArrayDeque<>();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final StringWriter err = new StringWriter();

  public void respond(ObjectResponse... next) {
    responses.addAll(List.of(next));
  }

  /** Runs a command and returns its exit code. */
  public int run(String... arguments) {
    out.reset();
    return run(out, arguments);
  }

  /** The same with another standard output. */
  public int run(OutputStream target, String... arguments) {
    PrintStream stream = new PrintStream(target);
    var streams = new Gramme.Streams(InputStream.nullInputStream(), stream, Console.Screen.NONE);
    CommandLine line = new Gramme(this, "h1:8098", Map.of(), streams).commandLine();
    line.setOut(new PrintWriter(stream, true, StandardCharsets.UTF_8));
    line.setErr(new PrintWriter(err, true));
    return line.execute(arguments);
  }

  /** Returns the standard output of the last command. */
  public String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  public String err() {
    return err.toString();
  }

  @Override
  public NodeClient with(ConnectionOptions options) {
    return this;
  }

  @Override
  public NodeResponse send(String node, String method, String path, JsonNode body)
      throws NodeUnreachableException {
    return NodeResponse.of(exchange(node, ObjectRequest.of(method, path)));
  }

  @Override
  public synchronized ObjectResponse exchange(String node, ObjectRequest request)
      throws NodeUnreachableException {
    if (request.path().equals("/ping")) return CommandRunner.CONFIRMED;
    if (request.path().equals("/admin/ring"))
      return CommandRunner.response(
          200, "{\"nodes\":[{\"http\":\"h1:8098\"},{\"http\":\"h2:1\"}]}");
    requests.add(node + request.path() + request.headers().getOrDefault("If-None-Match", ""));
    if (responses.isEmpty()) return CommandRunner.response(403, "the script has ended");
    ObjectResponse response = responses.remove();
    if (response.status() == 0) throw new NodeUnreachableException(node + " does not answer");
    return response;
  }
}
