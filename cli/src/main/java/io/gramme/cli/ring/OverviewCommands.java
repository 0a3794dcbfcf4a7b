package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Formatter;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeResponse.Exit;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.WatchLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands that use the state of all members. */
public final class OverviewCommands {

  private static final Option CLUSTER =
      Option.flag("--cluster", "Show all members, the problems of the cluster, and their repair.");

  private static final Option ACCEPT_FAILURES =
      Option.flag(
          "--accept-failures",
          "Accept failed requests in buckets whose quorums always need this node.");

  private static final String OVERVIEW = "/admin/overview";
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;

  private OverviewCommands() {}

  public static List<Action> all() {
    return List.of(
        Action.of(
                "status",
                "Shows one node: id, address, and whether it is ready, or the reasons why not.",
                "--node h1:8098 status",
                List.of(),
                OverviewCommands::status,
                new StatusFormatter())
            .withExample("status --cluster")
            .with(CLUSTER)
            .withLoop(WatchLoop.endless()),
        Action.of(
                "upgrade-check",
                "Checks whether you can stop the node at --node now. Otherwise the exit code is 1.",
                "--node h2:8098 upgrade-check",
                List.of(),
                (session, parsed) ->
                    upgradeCheck(session.brief(), parsed.has(ACCEPT_FAILURES.name())),
                new StopFormatter())
            .with(ACCEPT_FAILURES));
  }

  private static NodeResponse status(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    if (parsed.has(CLUSTER.name())) return overview(session.brief());
    if (parsed.isWatching()) throw new IllegalArgumentException("--watch needs --cluster");
    NodeResponse response = StatusCommands.status(session.brief());
    if (!response.isDone()) return response;
    ObjectNode tree = response.tree().deepCopy();
    summary(session.brief()).ifPresent(summary -> tree.set("cluster", summary));
    return NodeResponse.of(tree);
  }

  /** The headline and the problems; empty if the node or the user has no overview. */
  private static Optional<JsonNode> summary(NodeSession session) {
    try {
      NodeResponse response = session.get(OVERVIEW);
      if (!response.isDone()) return Optional.empty();
      return Optional.of(response.tree().<ObjectNode>deepCopy().retain("headline", "problems"));
    } catch (NodeUnreachableException e) {
      return Optional.empty();
    }
  }

  private static NodeResponse overview(NodeSession session) throws NodeUnreachableException {
    NodeResponse response = session.get(OVERVIEW);
    return response.status() == NOT_FOUND
        ? NodeResponse.text(
            CONFLICT,
            "The node at "
                + session.node()
                + " has an earlier version, which does not know the other members. Use --node with"
                + " an upgraded member.")
        : response;
  }

  /** Members of an earlier version send no report, so this command asks them for their hints. */
  private static NodeResponse upgradeCheck(NodeSession session, boolean acceptsFailures)
      throws NodeUnreachableException {
    NodeResponse response = overview(session);
    if (!response.isDone()) return response;
    ObjectNode check = response.tree().path("stop_check").deepCopy();
    check.set("node", response.tree().path("asked"));
    if (acceptsFailures && check.path("can_stop_with_failures").asBoolean()) {
      check.put("can_stop", true);
      check.set("warnings", check.replace("reasons", check.arrayNode()));
    }
    for (JsonNode member : response.tree().path("members")) {
      boolean isEarlier =
          member.path("state").asText().equals("up") && !member.path("answered").asBoolean();
      if (!isEarlier) continue;
      if (hasNoHints(new NodeSession(session.client(), member.path("http").asText()))) continue;
      check.put("can_stop", false);
      ((ArrayNode) check.path("reasons"))
          .add(member.path("id").asText() + " stores hints, or does not show them.");
    }
    return NodeResponse.of(check);
  }

  private static boolean hasNoHints(NodeSession member) {
    try {
      NodeResponse hints = member.get("/admin/hints");
      return hints.isDone() && hints.tree().path("hints").asLong() == 0;
    } catch (NodeUnreachableException e) {
      return false;
    }
  }

  /** Formats one node, or all members. */
  private record StatusFormatter() implements Formatter {

    @Override
    public List<String> lines(JsonNode tree) {
      if (tree.has("headline")) return new OverviewView(tree).lines();
      List<String> lines = new ArrayList<>(new AdminView(tree).status());
      if (tree.has("cluster")) lines.addAll(new OverviewView(tree.path("cluster")).summary());
      return lines;
    }

    @Override
    public Exit exit(JsonNode tree) {
      return new OverviewView(tree).hasProblem() ? Exit.REFUSED : Exit.DONE;
    }
  }

  /** Formats the result of an upgrade check. */
  private record StopFormatter() implements Formatter {

    @Override
    public List<String> lines(JsonNode tree) {
      List<String> lines = new ArrayList<>();
      String node = tree.path("node").asText();
      lines.add(
          tree.path("can_stop").asBoolean()
              ? "You can stop " + node + " now."
              : "Do not stop " + node + " now:");
      tree.path("reasons").forEach(reason -> lines.add("  " + reason.asText()));
      tree.path("warnings").forEach(warning -> lines.add("Warning: " + warning.asText()));
      return lines;
    }

    @Override
    public Exit exit(JsonNode tree) {
      return tree.path("can_stop").asBoolean() ? Exit.DONE : Exit.REFUSED;
    }
  }
}
