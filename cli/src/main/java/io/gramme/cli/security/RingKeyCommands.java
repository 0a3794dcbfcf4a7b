package io.gramme.cli.security;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.Action.Option;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.Patience;
import io.gramme.cli.terminal.Program;
import io.gramme.documents.Documents;
import io.gramme.documents.NewToken;
import io.gramme.documents.SecretKeys;
import io.gramme.documents.TrustedAuthorities;
import java.util.List;

/** The commands for the ring key: its tokens, its CA and its rotation. */
public final class RingKeyCommands {

  static final String CA = "/admin/security/ca";

  private static final Option FINISH =
      Option.flag("--finish", "Drop the old key. All clients must have the new ca.pem.");

  private RingKeyCommands() {}

  public static List<Action> all() {
    return List.of(
        Action.of(
            "token",
            "Prints a command that enrols another node. For 24 hours, its token gives full control"
                + " of the ring.",
            "token",
            List.of(),
            (session, parsed) -> post(session, "token", NodeSession.document()),
            tree -> lines(Documents.read(tree, NewToken.class))),
        Action.of(
            "ca",
            "Prints the certificate of the ring's CA, which clients need as ca.pem.",
            "ca",
            List.of(),
            (session, parsed) -> session.get(CA),
            tree -> Documents.read(tree, TrustedAuthorities.class).pem().lines().toList()));
  }

  /** The command {@code secure key}. */
  static Action key() {
    return Action.of(
        "key",
        "Prints the ring key, which gives full control. With it, a restored ring keeps its CA.",
        "secure key",
        List.of(),
        (session, parsed) -> post(session, "key", NodeSession.document()),
        tree -> Documents.read(tree, SecretKeys.class).keys());
  }

  /** The command {@code secure rotate}. */
  static Action rotate() {
    return Action.of(
            "rotate",
            "Replaces the ring key in two steps, while the ring serves.",
            "secure rotate",
            List.of(),
            (session, parsed) ->
                post(
                    session,
                    "rotate",
                    NodeSession.document().put("finish", parsed.has(FINISH.name()))),
            Action::confirmation)
        .withExample("secure rotate --finish")
        .with(FINISH);
  }

  private static NodeResponse post(NodeSession session, String name, ObjectNode document)
      throws NodeUnreachableException {
    return Patience.untilAnswered(session, () -> session.post("/admin/security/" + name, document));
  }

  private static List<String> lines(NewToken token) {
    // The brackets of an IPv6 address are a pattern in a shell.
    String word = token.token().contains("[") ? "'" + token.token() + "'" : token.token();
    String start = "  " + Program.NAME + " start --join " + word;
    String running = "If the node there runs already: " + Program.NAME + " join TOKEN";
    String fetch =
        "run " + Program.NAME + " token there, and here: " + Program.NAME + " join TOKEN";
    if (token.members() == 0)
      return List.of(
          "For a new ring, run this on each other host within 24 hours, with its own --conf:",
          start,
          running,
          "Then, here: " + Program.NAME + " create",
          "To join a ring on other hosts instead, " + fetch);
    if (!token.isNewKey() || token.members() == 1)
      return List.of(
          "Run this on the new host within 24 hours, with its own --conf:", start, running);
    return List.of(
        "This member has a new ring key, because its directory had none.",
        "If other members run, " + fetch,
        "If it is the first of a restored ring, start each other one within 24 hours with:",
        start,
        "Clients then need the new ca.pem: " + Program.NAME + " ca");
  }
}
