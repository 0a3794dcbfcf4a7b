package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.Patience;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.LocalFile;
import io.gramme.cluster.tls.JoinToken;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Endpoint;
import io.gramme.documents.Documents;
import io.gramme.documents.Plan;
import io.gramme.documents.StagedList;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The commands that change a ring, in the order of their use. */
public final class RingCommands {

  private static final String CREATE = "/admin/ring/create";
  static final String JOIN = "/admin/ring/join";
  static final String STAGED = "/admin/ring/changes";
  static final String PLAN = "/admin/plan";
  private static final String COMMIT = "/admin/ring/commit";

  private static final Argument NODE = Argument.one("NODE", "Id of a member, for example n2.");
  private static final Argument NEW_NODE =
      Argument.one("HOST:PORT", "HTTP address of a running node without a ring.");

  private static final Option TOKEN_FILE =
      new Option(
          "--token-file", "FILE", "File with the token, which the list of processes then lacks.");

  private RingCommands() {}

  public static List<Action> all() {
    return List.of(
        create(),
        Resize.action(),
        join(),
        leave(),
        replace(),
        forceRemove(),
        capacity(),
        zone(),
        changes(),
        clear(),
        plan(),
        commit());
  }

  private static Action create() {
    return Action.of(
            "create",
            "Creates the first ring, of running nodes without one. Once in the life of a cluster.",
            "create",
            List.of(
                Argument.any(
                    "HOST:PORT",
                    "HTTP address of each node (default: this node, and those that have used its token).")),
            (session, parsed) -> {
              if (parsed.arguments().isEmpty()) return new EnrolledRing(session).create();
              // Only a node of the new ring can create it, so --node is not necessary.
              boolean isMember = parsed.arguments().contains(session.node());
              NodeSession first =
                  isMember
                      ? session
                      : new NodeSession(session.client(), parsed.first(), session.console());
              return create(first, parsed.arguments());
            },
            Action::confirmation)
        .withExample("create h1:8098 h2:8098 h3:8098");
  }

  static NodeResponse create(NodeSession first, List<String> members)
      throws NodeUnreachableException {
    ObjectNode document = NodeSession.document();
    members.forEach(document.putArray("members")::add);
    return first.post(CREATE, document);
  }

  private static Action join() {
    return Action.of(
            "join",
            "Stages the join of the node at --node, which has no ring, to the ring of a seed. With a token, the node first receives the ring key. A node that has left this ring sets its data aside first; then repeat the command.",
            "--node h4:8098 join h1:8098",
            List.of(
                Argument.optional(
                    "TOKEN|SEED",
                    "From the command token, or - for the standard input. If the node needs none, the HTTP address of any member.")),
            RingCommands::join,
            Action::confirmation)
        .withExample("join --token-file token")
        .with(TOKEN_FILE);
  }

  private static NodeResponse join(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    Optional<Path> file = parsed.path(TOKEN_FILE);
    if (file.isPresent() == !parsed.arguments().isEmpty())
      throw new IllegalArgumentException("join needs one of TOKEN, SEED and --token-file FILE");
    String given = file.isPresent() ? new LocalFile(file.get()).text() : parsed.first();
    if (file.isEmpty() && Endpoint.isValid(given))
      return session.post(JOIN, NodeSession.document("seed", given));
    if (file.isEmpty() && !given.equals("-") && !given.contains(JoinToken.PREFIX))
      throw new IllegalArgumentException(
          "join needs a whole token, which begins with " + JoinToken.PREFIX + ", or HOST:PORT");
    String text =
        given.equals("-") ? Blob.wrap(LocalFile.valueOf(given, session.console())).text() : given;
    ObjectNode document = NodeSession.document("token", JoinToken.parse(text).text());
    return Patience.untilAnswered(session, () -> session.post("/admin/security/join", document));
  }

  private static Action leave() {
    return staging(
        "leave",
        "Stages that a member transfers its data and leaves.",
        "leave n2",
        List.of(NODE),
        parsed -> NodeSession.document("change", "leave", "node", parsed.first()));
  }

  private static Action replace() {
    return staging(
        "replace",
        "Stages that a new node replaces a member, which can be down.",
        "replace n2 h4:8098",
        List.of(NODE, NEW_NODE),
        parsed ->
            NodeSession.document(
                "change", "replace", "node", parsed.first(), "by", parsed.second()));
  }

  private static Action forceRemove() {
    return staging(
        "force-remove",
        "Stages the removal of a dead member. The other replicas restore its data. Writes that only it has are lost.",
        "force-remove n2",
        List.of(NODE),
        parsed -> NodeSession.document("change", "force-remove", "node", parsed.first()));
  }

  private static Action capacity() {
    return staging(
        "capacity",
        "Stages a larger or smaller share of the data for a member.",
        "capacity n2 200",
        List.of(NODE, Argument.one("PERCENT", "Share in percent of a normal member: 1 to 1000.")),
        parsed -> {
          ObjectNode document = NodeSession.document("change", "capacity", "node", parsed.first());
          return parsed.second().matches("[0-9]{1,9}")
              ? document.put("capacity", Integer.parseInt(parsed.second()))
              : document.put("capacity", parsed.second());
        });
  }

  private static Action zone() {
    return staging(
        "zone",
        "Stages another zone for a member. Replicas are spread across zones.",
        "zone n2 rack-b",
        List.of(NODE, Argument.one("ZONE", "Rack, room or data centre; \"\" for none.")),
        parsed ->
            NodeSession.document(
                "change", "zone", "node", parsed.first(), "zone", parsed.second()));
  }

  private static Action changes() {
    return Action.of(
        "changes",
        "Shows the staged changes of the ring. feed shows those of a bucket.",
        "changes",
        List.of(),
        (session, parsed) -> session.get(STAGED),
        tree -> AdminView.changes(Documents.read(tree, StagedList.class)));
  }

  private static Action clear() {
    return Action.of(
        "clear",
        "Discards the staged changes.",
        "clear",
        List.of(),
        (session, parsed) -> session.delete(STAGED),
        Action::confirmation);
  }

  private static Action plan() {
    return Action.of(
        "plan",
        "Shows the result of the staged changes: moves, bytes, time, balance, problems.",
        "plan",
        List.of(),
        (session, parsed) -> session.get(PLAN),
        tree -> AdminView.plan(Documents.read(tree, Plan.class)));
  }

  private static Action commit() {
    return Action.of(
            "commit",
            "Applies the staged changes. --force ignores the risks that plan lists.",
            "commit",
            List.of(new Argument("PLAN", "Id from plan (default: the current plan).", 0, 1)),
            RingCommands::commit,
            Action::confirmation)
        .forcible();
  }

  private static NodeResponse commit(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    // An operator with an id has read the risks in the output of plan.
    if (!parsed.arguments().isEmpty()) return commit(session, parsed.first(), parsed.force());
    NodeResponse response = session.get(PLAN);
    if (!response.isDone()) return response;
    Plan plan = Documents.read(response.tree(), Plan.class);
    if (parsed.force()) warnOfRisks(plan, session.console());
    return commit(session, plan.plan(), parsed.force());
  }

  static NodeResponse commit(NodeSession session, String id, boolean force)
      throws NodeUnreachableException {
    return session.post(COMMIT, NodeSession.document("plan", id).put("force", force));
  }

  private static void warnOfRisks(Plan plan, Console console) {
    plan.risks().forEach(sentence -> console.errorLine("Warning: " + sentence + "."));
    console.err().flush();
  }

  /** Creates the JSON of a staged change. */
  private interface ChangeDocument {
    ObjectNode of(ParsedArguments parsed);
  }

  private static Action staging(
      String name,
      String summary,
      String example,
      List<Argument> arguments,
      ChangeDocument change) {
    return Action.of(
        name,
        summary,
        example,
        arguments,
        (session, parsed) -> session.post(STAGED, change.of(parsed)),
        Action::confirmation);
  }
}
