package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.Action;
import io.gramme.cli.session.NodeSession;
import java.util.ArrayList;
import java.util.List;

/** The command {@code reload}: a running node reads its configuration again. */
public final class ReloadCommand {

  private ReloadCommand() {}

  public static Action action() {
    return Action.of(
        "reload",
        "Applies changes of application.conf to the running node, and lists those that need a"
            + " restart.",
        "reload",
        List.of(),
        (session, parsed) -> session.post("/admin/reload", NodeSession.document()),
        ReloadCommand::lines);
  }

  private static List<String> lines(JsonNode tree) {
    List<String> lines = new ArrayList<>();
    tree.path("applied").forEach(name -> lines.add("applied        " + name.asText()));
    tree.path("after_restart").forEach(name -> lines.add("needs restart  " + name.asText()));
    return lines.isEmpty() ? List.of("No setting has changed.") : lines;
  }
}
