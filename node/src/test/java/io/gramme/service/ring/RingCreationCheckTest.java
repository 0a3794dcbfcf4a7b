package io.gramme.service.ring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.NodeId;
import io.gramme.documents.Documents;
import io.gramme.documents.NodeSelf;
import io.gramme.service.Introduction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RingCreationCheckTest {

  private static final NodeId ANN = new NodeId("ann");

  private static Introduction node(String id, long epoch, int wire) {
    NodeDescriptor descriptor =
        new NodeDescriptor(new NodeId(id), 100, "", id + ":8098", "d-" + id, 7);
    return new Introduction(descriptor, epoch, new FormatVersions(wire, Set.of()), "0.6.0");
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

  private static ObjectNode self(Introduction node) {
    ObjectNode self = (ObjectNode) Documents.tree(node.descriptor().document());
    self.set("formats", Documents.tree(node.formats().document()));
    return self.put("version", node.version()).put("ring_epoch", node.ringEpoch());
  }

  private static Optional<Introduction> read(JsonNode self) {
    return Documents.tryRead(self, NodeSelf.class).flatMap(Introduction::of);
  }

  @Test
  void readsIntroductionOfNodeThatHasReadItsRing() {
    Introduction bob = node("bob", 3, 2);
    assertThat(read(self(bob))).contains(bob);
    assertThat(read(self(bob).without("ring_epoch"))).isEmpty();
    assertThat(read(self(bob).retain("id", "ring_epoch"))).isEmpty();
  }

  @Test
  void rejectsInvalidIntroduction() {
    Map.of(
            "id",
            "a b",
            "capacity",
            0,
            "zone",
            "a b",
            "start_count",
            "x",
            "http",
            "h\n:1",
            "directory",
            "a b")
        .forEach((name, wrong) ->
            assertThat(read(self(node("bob")).set(name, Documents.tree(wrong))))
                .as(name)
                .isEmpty());
  }

  @Test
  void returnsNoFormatWhenItIsMissing() {
    Introduction silent = read(self(node("bob")).without("formats")).orElseThrow();
    assertThat(RingCreationCheck.problem(contact("h2", silent), false)).isPresent();
  }
}
