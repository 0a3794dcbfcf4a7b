package io.gramme.service.ring;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.NodeId;
import io.gramme.service.Introduction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether nodes can create a ring.
 *
 * @param descriptors the members of the ring; incomplete if there are problems
 * @param problems messages for the operator; empty if the ring can be created
 */
record RingCreationCheck(List<NodeDescriptor> descriptors, List<String> problems) {

  /**
   * The response of the node at an address.
   *
   * @param node its introduction; empty if no node answers
   * @param certificateProblem the reason why it and this node cannot be in one ring; empty if there
   *     is none
   */
  record Contact(Endpoint at, Optional<Introduction> node, Optional<String> certificateProblem) {}

  RingCreationCheck {
    descriptors = List.copyOf(descriptors);
    problems = List.copyOf(problems);
  }

  /**
   * Checks all nodes.
   *
   * @param self the node that creates the ring
   */
  static RingCreationCheck of(NodeId self, List<Contact> contacts) {
    List<String> problems = new ArrayList<>();
    Map<NodeId, Endpoint> known = new HashMap<>();
    List<NodeDescriptor> descriptors = new ArrayList<>();
    for (Contact each : contacts) {
      Optional<String> problem = problem(each, known, false);
      if (problem.isPresent()) {
        problems.add(problem.get());
      } else {
        each.node().map(Introduction::descriptor).ifPresent(descriptors::add);
      }
      each.node().ifPresent(node -> known.put(node.descriptor().id(), each.at()));
    }
    if (!known.containsKey(self) && problems.isEmpty())
      problems.add(
          "node " + self + " is not in the list of members: send the command to a listed node");
    return new RingCreationCheck(descriptors, problems);
  }

  /** The reason why a node cannot become a member; empty if it can. */
  static Optional<String> problem(Contact contact, boolean writesFormat6) {
    return problem(contact, Map.of(), writesFormat6);
  }

  private static Optional<String> problem(
      Contact contact, Map<NodeId, Endpoint> known, boolean writesFormat6) {
    if (contact.certificateProblem().isPresent())
      return contact
          .certificateProblem()
          .map(it -> "the node at " + contact.at() + " cannot join: " + it);
    if (contact.node().isEmpty()) return Optional.of("no node answers at " + contact.at());
    Introduction node = contact.node().get();
    NodeId id = node.descriptor().id();
    if (known.containsKey(id))
      return Optional.of(
          known.get(id)
              + " and "
              + contact.at()
              + " are both node "
              + id
              + ": set a different gramme.node.id for each");
    if (node.ringEpoch() > 0)
      return Optional.of(
          "node "
              + id
              + " at "
              + contact.at()
              + " is in a ring already, of epoch "
              + node.ringEpoch());
    return node.formats().refusal(id, node.version(), writesFormat6);
  }
}
