package io.gramme.cli.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.terminal.Console;
import io.gramme.documents.Documents;
import io.gramme.documents.ErrorReason;
import io.gramme.documents.MemberStatus;
import java.time.Duration;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The node that a command uses, and the console of the command.
 *
 * @param client the client for all nodes
 * @param node the address of the node, {@code host:port}
 * @param console the console for progress, explanations and input
 */
public record NodeSession(NodeClient client, String node, Console console) {

  /** The timeout of a request that a node answers from memory. A paused node never does. */
  private static final Duration BRIEF = Duration.ofSeconds(10);

  /** The timeout for a member that the ring does not reach. The operator may still reach it. */
  private static final Duration UNREACHABLE = Duration.ofSeconds(2);

  /** A session without output. */
  public NodeSession(NodeClient client, String node) {
    this(client, node, Console.silent());
  }

  /** This session for requests that a node answers at once. */
  public NodeSession brief() {
    return new NodeSession(client.within(BRIEF), node, console);
  }

  /** The session with a member that this node has listed. */
  public NodeSession with(MemberStatus member, RingBoundary ring) {
    // The node can have another address on this host.
    return member.isSelf() ? this : new NodeSession(ring, member.http(), console);
  }

  public NodeResponse get(String path) throws NodeUnreachableException {
    return client.send(node, "GET", path, MissingNode.getInstance());
  }

  public NodeResponse post(String path, ObjectNode body) throws NodeUnreachableException {
    return client.send(node, "POST", path, body);
  }

  public NodeResponse put(String path, ObjectNode body) throws NodeUnreachableException {
    return client.send(node, "PUT", path, body);
  }

  /** Reads, writes or deletes a key. */
  public ObjectResponse exchange(ObjectRequest request) throws NodeUnreachableException {
    return client.exchange(node, request);
  }

  public NodeResponse delete(String path) throws NodeUnreachableException {
    return client.send(node, "DELETE", path, MissingNode.getInstance());
  }

  /** Returns an empty document. */
  public static ObjectNode document() {
    return JsonNodeFactory.instance.objectNode();
  }

  /** Returns a document of texts. The arguments are names and values in turn. */
  public static ObjectNode document(String... namesAndTexts) {
    ObjectNode document = document();
    for (int i = 0; i < namesAndTexts.length; i += 2)
      document.put(namesAndTexts[i], namesAndTexts[i + 1]);
    return document;
  }

  /**
   * Sends the same request to all members of the ring. The result has a list {@code nodes}, with
   * the {@code id} of each member, and its {@code answer} or an {@code error}. Its status is 503 if
   * any member fails, and 401 if one needs a user: only its own node accepts an operator without.
   */
  public NodeResponse sendToAll(String method, String path) throws NodeUnreachableException {
    NodeResponse members = brief().get("/admin/members");
    if (!members.isDone()) return members;
    RingBoundary ring = RingBoundary.of(this, members.tree());
    ObjectNode all = document();
    var nodes = all.putArray("nodes");
    boolean isComplete = true;
    boolean isUserMissing = false;
    for (MemberStatus member : Documents.readList(members.tree(), MemberStatus.class)) {
      ObjectNode entry = nodes.addObject().put("id", member.id());
      try {
        JsonNode body = method.equals("POST") ? document() : MissingNode.getInstance();
        NodeSession other = with(member, ring);
        Duration timeout = member.isSelf() || member.isReachable() ? BRIEF : UNREACHABLE;
        NodeResponse one = other.client().within(timeout).send(other.node(), method, path, body);
        if (one.isDone()) entry.set("answer", one.tree());
        else
          entry.put(
              "error", one.status() == HttpStatus.SC_UNAUTHORIZED ? "needs a user" : reasons(one));
        if (one.reason() != ErrorReason.OTHER) entry.put("reason", one.reason().text());
        isComplete &= one.isDone();
        isUserMissing |= one.status() == HttpStatus.SC_UNAUTHORIZED;
      } catch (NodeUnreachableException e) {
        entry.put("error", e.getMessage());
        isComplete = false;
      }
    }
    if (isComplete) return NodeResponse.of(all);
    return isUserMissing
        ? new NodeResponse(
            HttpStatus.SC_UNAUTHORIZED, all, "Other members do not know the operator of this node.")
        : new NodeResponse(HttpStatus.SC_SERVICE_UNAVAILABLE, all, "not every member answered");
  }

  private static String reasons(NodeResponse response) {
    return String.join("; ", response.reasons());
  }
}
