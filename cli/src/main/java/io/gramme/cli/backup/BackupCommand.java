package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.AdminFields;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeCommand;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.NodeUrl;
import io.gramme.cli.terminal.CommandOutput;
import io.gramme.cli.terminal.Program;
import io.gramme.cli.terminal.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Backs up one node, or all members one after the other, and waits for the results. A member that
 * fails does not affect the backups of the others.
 */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description =
        "Backs up a running node, or all members one after the other. With --all, the exit code is"
            + " 0 only if every member has a backup.",
    subcommands = VerifyCommand.class,
    footer = {
      "",
      "Example: ${sys:gramme.launcher.program:-scripts/gramme} backup --all --keep 7",
      "Example: ${sys:gramme.launcher.program:-scripts/gramme} backup verify /var/backups/gramme"
    })
public final class BackupCommand implements NodeCommand {

  private static final int UNAVAILABLE = 503;

  /** A member with the result of its backup. */
  private record Outcome(MemberBackup member, NodeResponse response) {

    boolean isUnrepaired() {
      return AdminFields.read(response.tree(), "repair_pending").asBoolean();
    }
  }

  private final String defaultNode;
  private NodeClient client;

  @Spec private CommandSpec spec;

  @Option(names = "--node", paramLabel = "HOST:PORT", description = "The node to ask.")
  private String node = "";

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean json;

  @Option(names = "--all", description = "All members of the ring, one after the other.")
  private boolean all;

  @Option(
      names = "--keep",
      paramLabel = "N",
      description = "Remove all but the newest N backups of each node (default: keep all).")
  private int keep;

  /**
   * @param client the client for all nodes
   * @param defaultNode the node that is used without {@code --node}
   */
  public BackupCommand(NodeClient client, String defaultNode) {
    this.client = client;
    this.defaultNode = defaultNode;
  }

  @Override
  public void connect(NodeClient connected) {
    client = connected;
  }

  @Override
  public Integer call() {
    CommandOutput output = new CommandOutput(spec);
    NodeSession first =
        new NodeSession(client, NodeUrl.parse("--node", output.node(node, defaultNode)).address());
    ObjectNode result = NodeSession.document();
    result.putArray("nodes");
    NodeResponse.Exit exit;
    if (all) {
      exit = backUpAll(first, output, result);
    } else {
      MemberBackup alone = new MemberBackup("", first);
      exit = report(new Outcome(alone, alone.run(keep, output)), output, result).response().exit();
    }
    if (output.isJson(json)) output.document(result);
    return exit.code();
  }

  private NodeResponse.Exit backUpAll(NodeSession first, CommandOutput output, ObjectNode result) {
    NodeResponse members = members(first);
    if (!members.isDone()) {
      members.reasons().forEach(output.err()::println);
      result.put("error", String.join("; ", members.reasons()));
      return members.exit();
    }
    ArrayNode warnings = result.putArray("warnings");
    List<Outcome> outcomes = new ArrayList<>();
    warnOfTransfers(first, output, warnings);
    for (JsonNode each : members.tree()) {
      MemberBackup member = MemberBackup.of(each, first);
      NodeResponse response = backUp(member, output, warnings);
      outcomes.add(report(new Outcome(member, response), output, result));
    }
    reportCoverage(outcomes, output, result);
    return outcomes.stream()
        .map(each -> each.response().exit())
        .filter(exit -> exit != NodeResponse.Exit.DONE)
        .findFirst()
        .orElse(NodeResponse.Exit.DONE);
  }

  /** Reads first, because a paused member would begin the backup whenever it continues. */
  private NodeResponse backUp(MemberBackup member, CommandOutput output, ArrayNode warnings) {
    try {
      warnOfHints(member, member.read("/stats").tree(), output, warnings);
      return member.run(keep, output);
    } catch (NodeUnreachableException e) {
      return NodeResponse.failed(e);
    }
  }

  private static NodeResponse members(NodeSession first) {
    NodeResponse members = new MemberBackup("", first).ask("/admin/members");
    return members.isDone() && members.tree().isEmpty()
        ? NodeResponse.text(UNAVAILABLE, "The node at " + first.node() + " has no ring")
        : members;
  }

  private static void warnOfTransfers(NodeSession first, CommandOutput output, ArrayNode warnings) {
    if (!new MemberBackup("", first).ask("/admin/ring").tree().path("settled").asBoolean(true))
      warn("partitions are in transfer", output, warnings);
  }

  private static void warnOfHints(
      MemberBackup member, JsonNode stats, CommandOutput output, ArrayNode warnings) {
    long hints = stats.path("gramme_hints").asLong();
    if (hints == 0) return;
    String text = " stores " + hints + " hints that can be delivered during the backup";
    warn(member.session().node() + text, output, warnings);
  }

  /** Records that move can be in no backup, because each backup has another time. */
  private static void warn(String warning, CommandOutput output, ArrayNode warnings) {
    warnings.add(warning);
    output
        .err()
        .println(
            "Warning: "
                + warning
                + "; records that move between nodes during the backups can be missing in all of"
                + " them. Back up again afterwards.");
  }

  private Outcome report(Outcome outcome, CommandOutput output, ObjectNode result) {
    output.endProgress();
    String address = outcome.member().session().node();
    NodeResponse response = outcome.response();
    ObjectNode entry = result.withArray("nodes").addObject().put("node", address);
    if (!outcome.member().id().isEmpty()) entry.put("id", outcome.member().id());
    if (response.isDone()) {
      entry.set("answer", response.tree());
      if (!output.isJson(json)) print(outcome, output);
      return outcome;
    }
    String reasons = String.join("; ", response.reasons());
    entry.put("error", reasons);
    if (!result.has("error")) result.put("error", address + ": " + reasons);
    response.reasons().forEach(reason -> output.err().println(outcome.member() + ": " + reason));
    return outcome;
  }

  private static void print(Outcome outcome, CommandOutput output) {
    String address = outcome.member().session().node();
    JsonNode tree = outcome.response().tree();
    output
        .out()
        .printf(
            "%s: %s/%s.backup, %s, of it %s new; writes were held up for %d ms%n",
            address,
            tree.path("folder").asText(),
            tree.path("backup").asText(),
            new Quantity(tree.path("bytes_kept").asLong()).bytes(),
            new Quantity(tree.path("bytes_written").asLong()).bytes(),
            AdminFields.read(tree, "writes_paused_micros").asLong() / 1_000);
    if (outcome.isUnrepaired())
      output
          .err()
          .println(
              "Warning: "
                  + address
                  + " has lost data and is not repaired yet. Its backup lacks the same data.");
  }

  private void reportCoverage(List<Outcome> outcomes, CommandOutput output, ObjectNode result) {
    List<Outcome> done = outcomes.stream().filter(each -> each.response().isDone()).toList();
    Optional<JsonNode> coverage = coverage(done);
    coverage.ifPresent(tree -> result.set("coverage", tree));
    if (output.isJson(json)) return;
    output.out().printf("%d of %d members have a backup.%n", done.size(), outcomes.size());
    if (coverage.isPresent())
      coverage.get().path("sentences").forEach(each -> output.out().println(each.asText()));
    else if (done.isEmpty()) output.out().println("No partition is covered.");
    else
      output
          .out()
          .printf(
              "No member reports which partitions these backups cover. Check them: %s backup"
                  + " verify FOLDER%n",
              Program.NAME);
  }

  /** Asks one member after the other, because earlier versions do not compute the coverage. */
  private static Optional<JsonNode> coverage(List<Outcome> done) {
    String path =
        MemberBackup.PATH
            + "?of="
            + ids(done.stream())
            + "&unrepaired="
            + ids(done.stream().filter(Outcome::isUnrepaired));
    return done.stream()
        .map(each -> each.member().ask(path).tree().path("coverage"))
        .filter(JsonNode::isObject)
        .findFirst();
  }

  private static String ids(Stream<Outcome> outcomes) {
    return outcomes.map(each -> each.member().id()).collect(Collectors.joining(","));
  }
}
