package io.gramme.cli.security;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Argument;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.terminal.LocalFile;
import io.gramme.cli.terminal.Program;
import io.gramme.cluster.access.ChangeId;
import io.gramme.cluster.access.Secret;
import io.gramme.documents.Documents;
import io.gramme.documents.SecurityStatus;
import io.gramme.documents.UserList;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The commands for the security levels of a ring, and for its users and their permissions. */
public final class AccessCommands {

  private static final String SECURITY = "/admin/security";
  private static final String USERS = "/admin/users";
  private static final String SECRETS = USERS + "/secrets";
  private static final String GRANTS = "/admin/grants";
  private static final List<String> CHANGEABLE = List.of("nodes", "clients", "access");
  private static final String FINGERPRINTS = "fingerprints";
  private static final String ON = "on";
  private static final int MAX_ATTEMPTS = 5;
  private static final Duration PAUSE = Duration.ofMillis(200);

  private static final Option FORCE =
      Option.flag(
          "--force",
          "access enforce: ignore that watch has logged requests that enforce would reject.");
  private static final Option CONFIRM =
      new Option("--confirm", "CODE", "access enforce: keep the users that it has listed.");
  private static final Option OUT =
      new Option("--out", "FOLDER", "add: write ca.pem, the secret and a file for source there.");
  private static final Option FROM =
      Option.list("--from", "NETWORK", "add: accept the user only from here, as 10.1.0.0/16.");
  private static final Option PASSWORD_FILE =
      new Option(
          "--password-file",
          "FILE",
          "add: file with a password, or - for the standard input (default: a new secret).");
  private static final Option REMOVE_OLDER =
      Option.flag("--remove-older", "secret: remove the older one of two secrets.");

  private AccessCommands() {}

  public static List<Action> all() {
    return List.of(
        secure(),
        user(),
        grant("grant", "Allows a user to do something in a part of the store.", GRANTS),
        grant(
            "revoke",
            "Removes permissions that were granted on the same scope.",
            GRANTS + "/revoke"));
  }

  private static Action secure() {
    return Action.of(
            "secure",
            "Shows the security levels of the ring, or changes one of them by one step. Lower"
                + " levels on a network need gramme.open.",
            "secure",
            List.of(
                Argument.any(
                    "nodes|clients|access LEVEL",
                    "nodes: accept, speak, require. clients: accept, require. access: off, watch,"
                        + " enforce.")),
            AccessCommands::showOrSetLevel,
            AccessCommands::levelLines)
        .withExample("secure access watch")
        .with(FORCE, CONFIRM)
        .withSubcommands(RingKeyCommands.key(), RingKeyCommands.rotate());
  }

  private static Action user() {
    return Action.of(
            "user",
            "Lists, adds and removes users, and replaces their secrets.",
            "user list",
            List.of(
                Argument.one("list|add|remove|secret", "secret adds a second secret."),
                Argument.optional("NAME", "Name of the user.")),
            AccessCommands::changeUser,
            AccessCommands::userLines)
        .withExample("user add shop --out shop --from 10.1.0.0/16")
        .withExample("user secret shop")
        .withExample("user secret shop --remove-older")
        .with(OUT, FROM, PASSWORD_FILE, REMOVE_OLDER);
  }

  private static Action grant(String name, String summary, String path) {
    return Action.of(
            name,
            summary,
            name + " shop get,put on siblings/carts",
            List.of(
                Argument.one("USER", "Name of the user."),
                Argument.one("PERMISSIONS", "Separated by commas: get,put,delete,list_keys."),
                Argument.one(ON, "The word on."),
                Argument.one("SCOPE", "any, TYPE, TYPE/BUCKET, or 'TYPE/PREFIX*' in quotes.")),
            (session, parsed) -> changeGrant(session, parsed, path),
            Action::confirmation)
        .withExample(name + " ops observe,operate,secure on any");
  }

  private static NodeResponse showOrSetLevel(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    List<String> arguments = parsed.arguments();
    if (arguments.isEmpty() && !parsed.force() && !parsed.has(CONFIRM.name()))
      return withFingerprints(session, warned(session, session.get(SECURITY)));
    if (arguments.size() != 2 || !CHANGEABLE.contains(parsed.first()))
      throw new IllegalArgumentException(
          "secure nodes LEVEL, secure clients LEVEL, or secure access LEVEL");
    ObjectNode document = NodeSession.document(parsed.first(), parsed.second());
    if (parsed.force()) document.put("force", true);
    parsed.option(CONFIRM.name()).ifPresent(code -> document.put("confirm", code));
    return warned(session, session.post(SECURITY, document));
  }

  /** A node of 0.6.0, or without a certificate, has none to show. */
  private static NodeResponse withFingerprints(NodeSession session, NodeResponse levels)
      throws NodeUnreachableException {
    if (!levels.isDone()) return levels;
    JsonNode all = session.get(RingKeyCommands.CA).tree().path(FINGERPRINTS);
    return all.isArray()
        ? NodeResponse.of(levels.tree().<ObjectNode>deepCopy().set(FINGERPRINTS, all))
        : levels;
  }

  private static List<String> levelLines(JsonNode tree) {
    List<String> fingerprints =
        tree.path(FINGERPRINTS).valueStream().map(JsonNode::asText).toList();
    return new SecurityView(Documents.read(tree, SecurityStatus.class), fingerprints).lines();
  }

  private static NodeResponse changeUser(NodeSession session, ParsedArguments parsed)
      throws NodeUnreachableException {
    String change = parsed.first();
    rejectOthers(parsed, change.equals("add"), OUT, FROM, PASSWORD_FILE);
    rejectOthers(parsed, change.equals("secret"), REMOVE_OLDER);
    if (change.equals("list") && parsed.arguments().size() == 1)
      return warned(session, session.get(USERS));
    if (parsed.arguments().size() != 2)
      throw new IllegalArgumentException(
          "user list, user add NAME, user remove NAME, or user secret NAME");
    String name = parsed.second();
    ObjectNode document = NodeSession.document("name", name);
    return switch (change) {
      case "add" -> add(session, parsed, document);
      case "remove" ->
          confirmed(session, post(session, USERS + "/remove", document), "Removed " + name + ".");
      case "secret" -> changeSecret(session, parsed, document);
      default -> throw new IllegalArgumentException("there is no command user " + change);
    };
  }

  private static void rejectOthers(ParsedArguments parsed, boolean isAllowed, Option... options) {
    for (Option each : options)
      if (!isAllowed && parsed.has(each.name()))
        throw new IllegalArgumentException(
            each.name() + " does not belong to user " + parsed.first());
  }

  private static NodeResponse add(NodeSession session, ParsedArguments parsed, ObjectNode document)
      throws NodeUnreachableException {
    parsed.list(FROM).forEach(document.putArray("from")::add);
    String name = parsed.second();
    String done =
        "Added " + name + ". Next: " + Program.NAME + " grant " + name + " PERMISSIONS on SCOPE";
    Optional<String> file = parsed.option(PASSWORD_FILE.name());
    Optional<ClientFolder> out = parsed.path(OUT).map(ClientFolder::new);
    if (out.isPresent() && file.isPresent())
      throw new IllegalArgumentException("--out writes a new secret, so omit --password-file");
    if (out.isPresent()) return addWithFolder(session, out.get(), document, done);
    if (file.isEmpty()) return withNewSecret(session, parsed, USERS, document, done);
    document.put("password", LocalFile.secretIn(file.get(), session.console()));
    return confirmed(session, post(session, USERS, document), done);
  }

  private static NodeResponse addWithFolder(
      NodeSession session, ClientFolder out, ObjectNode document, String done)
      throws NodeUnreachableException {
    String secret = Secret.create(new SecureRandom());
    NodeResponse written = out.write(session, document.get("name").asText(), secret);
    if (!written.isDone()) return written;
    NodeResponse response = post(session, USERS, document.put("secret", secret));
    if (!response.isDone() && response.exit() != NodeResponse.Exit.UNREACHABLE) out.discardSecret();
    return confirmed(
        session, response, "Wrote ca.pem, secret and env to " + out.folder() + ". " + done);
  }

  /**
   * Sends a change with a new secret. It prints the secret first: the node can have stored it even
   * if the command is interrupted or receives no response.
   */
  private static NodeResponse withNewSecret(
      NodeSession session, ParsedArguments parsed, String path, ObjectNode document, String done)
      throws NodeUnreachableException {
    String secret = Secret.create(new SecureRandom());
    boolean isJson = parsed.has(Program.JSON);
    if (!isJson) {
      session.console().line("New secret of " + parsed.second() + ", shown only once:");
      // Alone in its line, a secret is easy to copy.
      session.console().line(secret);
    }
    NodeResponse response;
    try {
      response = confirmed(session, post(session, path, document.put("secret", secret)), done);
    } catch (NodeUnreachableException e) {
      response = NodeResponse.failed(e);
    }
    boolean isUnused = !response.isDone() && response.exit() != NodeResponse.Exit.UNREACHABLE;
    if (isJson) return isUnused ? response : response.with("secret", secret);
    if (isUnused)
      session.console().errorLine("This secret is not valid, because the node refused:");
    return response;
  }

  private static NodeResponse changeSecret(
      NodeSession session, ParsedArguments parsed, ObjectNode document)
      throws NodeUnreachableException {
    String name = parsed.second();
    return parsed.has(REMOVE_OLDER.name())
        ? confirmed(
            session,
            session.post(SECRETS + "/remove", document),
            "Removed the older secret of " + name + ".")
        : withNewSecret(
            session,
            parsed,
            SECRETS,
            document,
            "The older secret stays valid. When no client uses it: "
                + Program.NAME
                + " user secret "
                + name
                + " "
                + REMOVE_OLDER.name());
  }

  private static List<String> userLines(JsonNode tree) {
    return tree.has("users")
        ? new UserView(Documents.read(tree, UserList.class)).lines()
        : Action.confirmation(tree);
  }

  private static NodeResponse changeGrant(NodeSession session, ParsedArguments parsed, String path)
      throws NodeUnreachableException {
    List<String> arguments = parsed.arguments();
    if (!arguments.get(2).equals(ON))
      throw new IllegalArgumentException("USER PERMISSIONS on SCOPE, not " + arguments.get(2));
    ObjectNode document = NodeSession.document("user", parsed.first(), ON, arguments.get(3));
    List.of(parsed.second().split(",")).forEach(document.putArray("permissions")::add);
    return confirmed(session, post(session, path, document), "Done.");
  }

  /**
   * Repeats a change that a member has not confirmed, or after a lost connection. All copies have
   * one id, so that none undoes a change that has followed the first.
   */
  private static NodeResponse post(NodeSession session, String path, ObjectNode document)
      throws NodeUnreachableException {
    document.put(ChangeId.FIELD, ChangeId.create(new SecureRandom()).toString());
    for (int i = 1; i < MAX_ATTEMPTS; i++) {
      try {
        NodeResponse response = session.post(path, document);
        if (response.exit() != NodeResponse.Exit.UNREACHABLE) return response;
      } catch (NodeUnreachableException e) {
        session.console().progress(e.getMessage());
      }
      session.console().pause(PAUSE);
    }
    return session.post(path, document);
  }

  /** Prints the warning and the note in the document of a node. */
  private static NodeResponse warned(NodeSession session, NodeResponse response) {
    response
        .tree()
        .optional("warning")
        .map(JsonNode::asText)
        .ifPresent(
            it -> session.console().errorLine("Warning: " + it + (it.endsWith("?") ? "" : ".")));
    response.tree().optional("note").ifPresent(it -> session.console().errorLine(it.asText()));
    return response;
  }

  /** Adds a sentence to the document of a node, and prints its warning. */
  private static NodeResponse confirmed(
      NodeSession session, NodeResponse response, String sentence) {
    if (!response.isDone()) return response;
    warned(session, response);
    ObjectNode document =
        response.tree().isObject() ? response.tree().deepCopy() : NodeSession.document();
    return NodeResponse.of(document.put("done", sentence));
  }
}
