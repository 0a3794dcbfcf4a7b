package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.service.backup.run.NodeLink;
import java.util.List;

/** Sends the requests of a backup with the connections and the credentials of a command. */
record SessionLink(NodeSession session) implements NodeLink {

  /** The exit code of a command that ends with this response. */
  static NodeResponse.Exit exitOf(Response response) {
    return response.isSilent()
        ? NodeResponse.Exit.UNREACHABLE
        : NodeResponse.text(response.status(), "").exit();
  }

  @Override
  public String address() {
    return session.node();
  }

  @Override
  public Response read(String path) {
    return send(session.brief(), "GET", path, MissingNode.getInstance());
  }

  @Override
  public Response get(String path) {
    return send(session, "GET", path, MissingNode.getInstance());
  }

  @Override
  public Response post(String path, JsonNode body) {
    return send(session, "POST", path, body);
  }

  private static Response send(NodeSession to, String method, String path, JsonNode body) {
    try {
      NodeResponse response = to.client().send(to.node(), method, path, body);
      return new Response(
          response.status(), response.tree(), response.isDone() ? List.of() : response.reasons());
    } catch (NodeUnreachableException e) {
      return Response.silent(e.getMessage());
    }
  }
}
