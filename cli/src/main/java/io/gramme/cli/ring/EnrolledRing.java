package io.gramme.cli.ring;

import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.Patience;
import io.gramme.cli.terminal.Program;
import io.gramme.documents.Documents;
import io.gramme.documents.EnrolledNodes;
import java.util.List;
import org.apache.hc.core5.http.HttpStatus;

/** The command {@code create} without addresses: a ring of the nodes that have used a token. */
record EnrolledRing(NodeSession session) {

  NodeResponse create() throws NodeUnreachableException {
    NodeResponse listed =
        Patience.untilAnswered(session, () -> session.get("/admin/security/enrolled"));
    if (!listed.isDone()) return listed;
    EnrolledNodes enrolled = Documents.read(listed.tree(), EnrolledNodes.class);
    List<String> ids = enrolled.nodes().stream().map(EnrolledNodes.Node::id).toList();
    List<String> addresses = enrolled.nodes().stream().map(EnrolledNodes.Node::http).toList();
    if (ids.size() < enrolled.replicas())
      return NodeResponse.text(
          HttpStatus.SC_CONFLICT,
          "A ring with %d replicas needs as many nodes, and this one knows only %s. Enrol the others with a token of this node: %s token. If it has restarted since they enrolled, or for a smaller ring, name the nodes: %s create %s"
              .formatted(
                  enrolled.replicas(),
                  inWords(ids),
                  Program.NAME,
                  Program.NAME,
                  String.join(" ", addresses)));
    NodeResponse created = RingCommands.create(session, addresses);
    if (!created.isDone()) return created;
    NodeResponse serving = Patience.untilAnswered(session, () -> readiness(addresses));
    return serving.isDone() ? created.with("done", sentences(ids)) : serving;
  }

  private NodeResponse readiness(List<String> addresses) {
    for (String address : addresses)
      if (!serves(address))
        return NodeResponse.text(
            HttpStatus.SC_SERVICE_UNAVAILABLE,
            "The ring is created, but the node at " + address + " does not serve yet.");
    return NodeResponse.printed();
  }

  private boolean serves(String address) {
    try {
      NodeResponse ready = new NodeSession(session.client(), address).brief().get("/health/ready");
      return ready.isDone() && ready.tree().path("warnings").isEmpty();
    } catch (NodeUnreachableException e) {
      return false;
    }
  }

  private String sentences(List<String> ids) throws NodeUnreachableException {
    boolean isClosed =
        session.get("/admin/security").tree().path("access").asText().equals("enforce");
    if (!isClosed) return "A ring of " + inWords(ids) + " serves, also clients without a user.";
    return """
    A ring of %s serves, with TLS and users.
    Backups lack its key. To keep its CA after the loss of all hosts, save: %s secure key
    Next: %s user add NAME --out FOLDER\
    """
        .formatted(inWords(ids), Program.NAME, Program.NAME);
  }

  private static String inWords(List<String> ids) {
    int last = ids.size() - 1;
    return last == 0
        ? ids.get(0)
        : String.join(", ", ids.subList(0, last)) + " and " + ids.get(last);
  }
}
