package io.gramme.process;

import static io.gramme.process.LocalNodes.self;
import static io.gramme.process.LocalNodes.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.AddressBook;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingSnapshot;
import io.gramme.core.model.Member;
import io.gramme.core.ring.RingVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two rings from version 0.4.0 have equal names and addresses, and one node of each runs. The drill
 * has the same case with rings that this version creates.
 */
@Tag("long")
class TwoRingsTest {

  @TempDir private Path folder;

  private final LocalNodes nodes = new LocalNodes();

  @AfterEach
  void stopAll() throws Exception {
    nodes.stopAll();
  }

  @Test
  void rejectsNodeOfOtherRingButAcceptsWipedMember() throws Exception {
    createRing("red");
    createRing("blue");
    WholeNode red = nodes.start(folder.resolve("red"), "ann");
    WholeNode blue = nodes.start(folder.resolve("blue"), "bob");
    nodes.awaitReady();

    assertApart(red, "blue");
    assertApart(blue, "red");
    assertThat(self(red).ringId()).isNotEqualTo(self(blue).ringId());
    assertThat(red.post("/admin/ring/join", "{\"seed\":\"" + blue.address() + "\"}").body())
        .contains("belongs to another ring");

    nodes.stop(blue);
    waiting().until(() -> !red.get("/admin/members").body().contains("another ring"));
    WholeNode wiped = nodes.start(folder.resolve("empty"), "bob");
    waiting().until(() -> wiped.get(key("red") + "?r=all").statusCode() == 200);
    assertThat(self(wiped).ringId()).isEqualTo(self(red).ringId());
  }

  private static void assertApart(WholeNode node, String other) throws Exception {
    assertThat(node.get("/types/" + other + "/props").statusCode())
        .as("the type %s", other)
        .isEqualTo(404);
    assertThat(node.get(key(other) + "?r=1").statusCode()).isIn(404, 503);
    assertThat(node.put(key("both") + "?w=2", "value").statusCode()).isEqualTo(503);
    waiting()
        .untilAsserted(() ->
            assertThat(node.get("/admin/overview").body())
                .containsPattern("is unreachable: a node ... of another ring"));
  }

  private void createRing(String name) throws Exception {
    WholeNode ann = nodes.start(folder.resolve(name), "ann");
    WholeNode bob = nodes.start(folder.resolve(name), "bob");
    sendReleasedRing(ann, bob);
    waiting().until(() -> ann.post("/types/" + name, "{\"props\":{}}").statusCode() < 300);
    waiting().until(() -> bob.get("/types/" + name + "/props").statusCode() == 200);
    waiting().until(() -> ann.put(key(name) + "?w=2", name).statusCode() == 204);
    waiting()
        .until(
            () -> self(ann).ringId().isPresent() && self(ann).ringId().equals(self(bob).ringId()));
    nodes.stopAll();
  }

  /** Up to version 0.4.0, the root is the id of the first version. */
  private static void sendReleasedRing(WholeNode... all) throws Exception {
    List<Member> members = new ArrayList<>();
    AddressBook book = AddressBook.EMPTY;
    for (WholeNode node : all) {
      NodeDescriptor descriptor = NodeDescriptor.of(self(node).identity()).orElseThrow();
      members.add(descriptor.member());
      book = book.with(descriptor.id(), descriptor.address());
    }
    RingVersion first = RingVersion.first(members, 8, 3);
    byte[] ring = new RingSnapshot(RingDelta.about(first.id()).with(first).with(book)).toBytes();
    String charter = "{\"charter\":\"" + Base64.getEncoder().encodeToString(ring) + "\"}";
    for (WholeNode node : all)
      assertThat(node.post("/internal/ring", charter).statusCode()).isEqualTo(200);
  }

  private static String key(String name) {
    return "/buckets/b/keys/" + name;
  }
}
