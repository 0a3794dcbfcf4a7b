package io.gramme.cli.ring;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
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
import io.gramme.documents.Documents;
import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.StopVerdict;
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

  private static final Option OPEN =
      Option.flag("--open", "The new version gets gramme.open, so that an open ring stays open.");
  private static final String OVERVIEW = "/admin/overview";

  /** The headline and the problems of an overview, which {@code status} adds for one node. */
  record Summary(String headline, List<Problem> problems) {

    List<String> lines() {
      List<String> lines = new ArrayList<>(List.of("cluster  " + headline));
      for (Problem problem : problems) lines.add("  " + problem.text() + " " + problem.effect());
      return lines;
    }
  }

  /** The part that {@code status} adds to the state of one node. */
  record Addition(Optional<Summary> cluster) {}

  /** The result of {@code upgrade-check}. */
  record UpgradeCheck(String node, @JsonUnwrapped StopVerdict verdict) {}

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
                    upgradeCheck(
                        session.brief(),
                        parsed.has(ACCEPT_FAILURES.name()),
                        parsed.has(OPEN.name())),
                new StopFormatter())
            .with(ACCEPT_FAILURES, OPEN));
  }

  private static NodeResponse status(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    if (parsed.has(CLUSTER.name())) return session.brief().get(OVERVIEW);
    if (parsed.isWatching()) throw new IllegalArgumentException("--watch needs --cluster");
    NodeResponse response = StatusCommands.status(session.brief());
    if (!response.isDone()) return response;
    ObjectNode tree = response.tree().deepCopy();
    tree.setAll((ObjectNode) Documents.tree(new Addition(summary(session.brief()))));
    return NodeResponse.of(tree);
  }

  /** The headline and the problems; empty if the node or the user has no overview. */
  private static Optional<Summary> summary(NodeSession session) {
    try {
      NodeResponse response = session.get(OVERVIEW);
      if (!response.isDone()) return Optional.empty();
      return Documents.tryRead(response.tree(), Summary.class);
    } catch (NodeUnreachableException e) {
      return Optional.empty();
    }
  }

  private static NodeResponse upgradeCheck(
      NodeSession session, boolean acceptsFailures, boolean staysOpen)
      throws NodeUnreachableException {
    NodeResponse response = session.get(OVERVIEW);
    if (!response.isDone()) return response;
    ClusterOverview overview = Documents.read(response.tree(), ClusterOverview.class);
    StopVerdict verdict = overview.stopCheck();
    if (acceptsFailures) verdict = verdict.acceptingFailures();
    if (!staysOpen)
      verdict =
          new OpenRingCheck(session, overview)
              .reasonAgainstStop()
              .map(verdict::withReason)
              .orElse(verdict);
    return NodeResponse.of(Documents.tree(verdict)).with("node", overview.asked());
  }

  /** Formats one node, or all members. */
  private record StatusFormatter() implements Formatter {

    @Override
    public List<String> lines(JsonNode tree) {
      ClusterOverview overview = Documents.read(tree, ClusterOverview.class);
      if (!overview.headline().isEmpty()) return new OverviewView(overview).lines();
      List<String> lines = new ArrayList<>(AdminView.status(tree));
      Documents.read(tree, Addition.class).cluster().map(Summary::lines).ifPresent(lines::addAll);
      return lines;
    }

    @Override
    public Exit exit(JsonNode tree) {
      return Documents.read(tree, ClusterOverview.class).needsAction() ? Exit.REFUSED : Exit.DONE;
    }
  }

  /** Formats the result of an upgrade check. */
  private record StopFormatter() implements Formatter {

    @Override
    public List<String> lines(JsonNode tree) {
      UpgradeCheck check = Documents.read(tree, UpgradeCheck.class);
      List<String> lines = new ArrayList<>();
      lines.add(
          check.verdict().canStop()
              ? "You can stop " + check.node() + " now."
              : "Do not stop " + check.node() + " now:");
      check.verdict().reasons().forEach(reason -> lines.add("  " + reason));
      check.verdict().warnings().forEach(warning -> lines.add("Warning: " + warning));
      return lines;
    }

    @Override
    public Exit exit(JsonNode tree) {
      return Documents.read(tree, StopVerdict.class).canStop() ? Exit.DONE : Exit.REFUSED;
    }
  }
}
