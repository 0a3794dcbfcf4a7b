package io.gramme.service.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.liveness.FormatVersions;
import io.gramme.liveness.NodeDescriptor;
import io.gramme.model.Endpoint;
import io.gramme.model.NodeId;
import io.gramme.service.Introduction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RingCreationCheckTest {

  private static final NodeId ANN = new NodeId("ann");

  private static Introduction node(String id, long epoch, int wire) {
    NodeDescriptor descriptor =
        new NodeDescriptor(new NodeId(id), 100, "", id + ":8098", "d-" + id, 7);
    return new Introduction(descriptor, epoch, new FormatVersions(wire, 1));
  }

  private static RingCreationCheck.Contact contact(String host, Introduction node) {
    return new RingCreationCheck.Contact(
        new Endpoint(host + ":1"), Optional.of(node), Optional.empty());
  }

  private static Introduction node(String id) {
    return node(id, 0, FormatVersions.OURS.wire());
  }

  @Test
  void acceptsNodesWithoutRing() {
    RingCreationCheck check =
        RingCreationCheck.of(ANN, List.of(contact("h1", node("ann")), contact("h2", node("bob"))));
    assertThat(check.problems()).isEmpty();
    assertThat(check.descriptors())
        .extracting(NodeDescriptor::http)
        .containsExactly("ann:8098", "bob:8098");
  }

  @Test
  void reportsAddressWithoutNode() {
    RingCreationCheck check =
        RingCreationCheck.of(
            ANN,
            List.of(
                contact("h1", node("ann")),
                new RingCreationCheck.Contact(
                    new Endpoint("h2:1"), Optional.empty(), Optional.empty())));
    assertThat(check.problems()).containsExactly("no node answers at h2:1");
  }

  @Test
  void reportsProblemWithCertificates() {
    RingCreationCheck.Contact contact =
        new RingCreationCheck.Contact(
            new Endpoint("h2:1"), Optional.of(node("bob")), Optional.of("it has a certificate"));
    assertThat(RingCreationCheck.of(ANN, List.of(contact("h1", node("ann")), contact)).problems())
        .containsExactly("the node at h2:1 cannot join: it has a certificate");
  }

  @Test
  void rejectsNodeInRing() {
    RingCreationCheck check =
        RingCreationCheck.of(
            ANN, List.of(contact("h1", node("ann")), contact("h2", node("bob", 3, 1))));
    assertThat(check.problems())
        .containsExactly("node bob at h2:1 is in a ring already, of epoch 3");
  }

  @Test
  void rejectsTwoNodesWithSameId() {
    RingCreationCheck check =
        RingCreationCheck.of(ANN, List.of(contact("h1", node("ann")), contact("h2", node("ann"))));
    assertThat(check.problems())
        .containsExactly(
            "h1:1 and h2:1 are both node ann: set a different gramme.node.id for each");
  }

  @Test
  void rejectsNodeWithOtherFormat() {
    RingCreationCheck check =
        RingCreationCheck.of(
            ANN, List.of(contact("h1", node("ann")), contact("h2", node("bob", 0, 99))));
    assertThat(check.problems()).singleElement().asString().contains("bob", "99");
  }

  @Test
  void rejectsListWithoutThisNode() {
    RingCreationCheck check = RingCreationCheck.of(ANN, List.of(contact("h2", node("bob"))));
    assertThat(check.problems())
        .containsExactly(
            "node ann is not in the list of members: send the command to a listed node");
  }

  @Test
  void parsesOwnTree() {
    Introduction bob = node("bob", 3, 2);
    assertThat(Introduction.read(bob.tree())).contains(bob);
    assertThat(Introduction.read(Map.of("id", "bob"))).isEmpty();
    assertThat(Introduction.readDescriptor(Introduction.treeOf(bob.descriptor())))
        .contains(bob.descriptor());
  }

  @Test
  void rejectsInvalidTree() {
    Map<String, Object> tree = node("bob").tree();
    for (var wrong :
        Map.<String, Object>of("id", "a b", "capacity", 0, "zone", "a b", "start_count", "x")
            .entrySet()) {
      Map<String, Object> damaged = new java.util.HashMap<>(tree);
      damaged.put(wrong.getKey(), wrong.getValue());
      assertThat(Introduction.read(damaged)).as(wrong.getKey()).isEmpty();
    }
  }

  @Test
  void returnsNoFormatWhenItIsMissing() {
    Map<String, Object> tree = new java.util.HashMap<>(node("bob").tree());
    tree.remove("formats");
    Introduction silent = Introduction.read(tree).orElseThrow();
    assertThat(RingCreationCheck.problem(contact("h2", silent), FormatVersions.OURS)).isPresent();
  }
}
