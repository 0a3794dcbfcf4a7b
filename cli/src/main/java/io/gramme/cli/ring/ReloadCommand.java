package io.gramme.cli.ring;

import io.gramme.cli.session.Action;
import io.gramme.cli.session.NodeSession;
import io.gramme.documents.Documents;
import io.gramme.documents.Reload;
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
        tree -> lines(Documents.read(tree, Reload.class)));
  }

  private static List<String> lines(Reload reload) {
    List<String> lines = new ArrayList<>();
    reload.applied().forEach(name -> lines.add("applied        " + name));
    reload.afterRestart().forEach(name -> lines.add("needs restart  " + name));
    return lines.isEmpty() ? List.of("No setting has changed.") : lines;
  }
}
