package io.gramme.cli.golden;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.CommandRunner;
import io.gramme.cli.Gramme;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;

/**
 * A ring that returns the {@link GoldenFile}s of one folder. All members return the same files,
 * except those that {@code admin-members.json} lists as unreachable.
 */
record GoldenRing(Path folder) implements NodeClient {

  private static final Pattern NAME = Pattern.compile("([a-z-]+)(?:\\.(\\d{3}))?\\.json");

  /** Runs a command, and returns its output, its errors and its exit code. */
  String run(String command) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = new Gramme(this, "h1:8098").commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    int code = line.execute(command.split(" "));
    return out.toString() + err + "exit " + code + "\n";
  }

  @Override
  public NodeClient with(ConnectionOptions options) {
    return this;
  }

  @Override
  public NodeResponse send(String node, String method, String path, JsonNode body)
      throws NodeUnreachableException {
    for (JsonNode member : response("GET", "/admin/members").tree())
      if (member.path("http").asText().equals(node) && !member.path("reachable").asBoolean())
        throw new NodeUnreachableException("The node at " + node + " does not answer");
    return response(method, path);
  }

  @Override
  public ObjectResponse exchange(String node, ObjectRequest request) {
    if (request.path().equals("/ping")) return CommandRunner.CONFIRMED;
    throw new UnsupportedOperationException("golden files contain no keys");
  }

  private NodeResponse response(String method, String path) {
    String prefix = method.equals("GET") ? "" : method.toLowerCase(Locale.ROOT) + "-";
    String name = prefix + path.substring(1).replaceFirst("\\?.*", "").replace('/', '-');
    for (String each : folder.toFile().list()) {
      Matcher file = NAME.matcher(each);
      if (!file.matches() || !file.group(1).equals(name)) continue;
      JsonNode tree = new GoldenFile(folder.resolve(each)).tree();
      int status = file.group(2) == null ? 200 : Integer.parseInt(file.group(2));
      return new NodeResponse(status, tree, tree.toString());
    }
    return NodeResponse.text(404, "no such resource");
  }
}
