package io.gramme.cli.ring;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.documents.MemberStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides whether an update may begin that restarts the listed nodes in turn, the last one first.
 *
 * @param participants the members, as one of them sees them
 * @param nodes the session with the node at an address
 */
record UpdateCheck(
    List<ListedNode> listed, List<MemberStatus> participants, Function<String, NodeSession> nodes) {

  /** The first reason against the update; empty if there is none. */
  Optional<String> obstacle() {
    List<ListedNode> members =
        listed.stream().filter(node -> participants.stream().anyMatch(node::is)).toList();
    List<ListedNode> down = members.stream().filter(this::isDown).toList();
    if (down.isEmpty())
      return members.stream().map(this::reasonAgainstStop).flatMap(Optional::stream).findFirst();
    // The update begins there, and can be the repair of a wrong setting.
    if (down.equals(members.subList(members.size() - 1, members.size()))) return Optional.empty();
    return Optional.of("the member at " + down.get(0).address() + " is down");
  }

  private boolean isDown(ListedNode node) {
    return !node.participates()
        || participants.stream().anyMatch(member -> node.is(member) && !member.isReachable());
  }

  private Optional<String> reasonAgainstStop(ListedNode member) {
    NodeSession node = nodes.apply(member.address());
    try {
      NodeResponse response = node.get("/health/may-stop");
      if (response.isDone()) return Optional.empty();
      List<String> reasons =
          response.tree().path("reasons").valueStream().map(JsonNode::asText).toList();
      return Optional.of(
          "the member at "
              + member.address()
              + " must not stop: "
              + String.join(" ", reasons.isEmpty() ? response.reasons() : reasons));
    } catch (NodeUnreachableException e) {
      return Optional.of(e.getMessage());
    }
  }
}
