package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** All nodes return the same results. */
@Tag("outages")
class AnyNodeServesEveryKeyTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  @Test
  void returnsValueUnchangedAtEveryNode() {
    ObjectPath page = ObjectPath.plain("pages", "a key/with everything+else: é");
    StoreClient writer = JVMS.node(1).client();
    NodeResponse written =
        writer.send(
            writer
                .request(page.path())
                .header("Content-Type", "text/html; charset=utf-8")
                .header("X-Riak-Meta-Colour", "green, and a comma")
                .PUT(BodyPublishers.ofString("<p>käse</p>")));
    assertThat(written.isAcknowledged()).as("%s", written).isTrue();
    for (NodeProcess node : JVMS.all()) {
      NodeResponse read = node.client().get(page);
      assertThat(read.values()).as("%s answers %s", node, read).containsExactly("<p>käse</p>");
      assertThat(read.header("Content-Type")).isEqualTo("text/html; charset=utf-8");
      assertThat(read.header("X-Riak-Meta-Colour")).isEqualTo("green, and a comma");
    }
  }

  @Test
  void returnsAndResolvesSiblingsAtThirdNode() {
    ObjectPath cart = ObjectPath.siblings("carts", "ann");
    put(1, cart, "milk");
    put(2, cart, "bread");

    NodeResponse conflict = JVMS.node(3).client().get(cart);
    assertThat(conflict.values()).containsExactlyInAnyOrder("milk", "bread");
    NodeResponse resolved = JVMS.node(3).client().put(cart, "milk and bread", conflict.context());
    assertThat(resolved.isAcknowledged()).as("%s", resolved).isTrue();

    for (NodeProcess node : JVMS.all())
      assertThat(node.client().get(cart).values()).as("%s", node).containsExactly("milk and bread");
  }

  @Test
  void keepsSiblingWhenWriteHasStaleContext() {
    ObjectPath cart = ObjectPath.siblings("carts", "bob");
    put(1, cart, "milk");
    NodeResponse seen = JVMS.node(2).client().get(cart);
    JVMS.node(2).client().put(cart, "milk, eggs", seen.context());
    JVMS.node(3).client().put(cart, "milk, flour", seen.context());
    assertThat(JVMS.node(1).client().get(cart).values())
        .containsExactlyInAnyOrder("milk, eggs", "milk, flour");
  }

  @Test
  void returns404ForDeletedKeyAtEveryNode() {
    ObjectPath cart = ObjectPath.siblings("carts", "cat");
    put(1, cart, "milk");
    String context = JVMS.node(2).client().get(cart).context();
    assertThat(JVMS.node(2).client().delete(cart, context).status()).isEqualTo(204);
    for (NodeProcess node : JVMS.all()) {
      NodeResponse read = node.client().get(cart);
      assertThat(read.status()).as("%s", node).isEqualTo(404);
      assertThat(read.header("X-Riak-Deleted")).isEqualTo("true");
    }
  }

  @Test
  void appliesBucketPropertiesAtEveryNode() {
    NodeResponse changed = JVMS.node(2).client().putProperties("shared", "{\"allow_mult\":true}");
    assertThat(changed.status()).as("%s", changed).isEqualTo(204);

    for (NodeProcess node : JVMS.all()) {
      assertThat(node.client().properties("shared").get("allow_mult"))
          .as("%s", node)
          .isEqualTo(true);
      ObjectPath cart = ObjectPath.plain("shared", "written at " + node.id());
      node.client().put(cart, "one");
      node.client().put(cart, "another");
      assertThat(node.client().get(cart).values()).containsExactlyInAnyOrder("one", "another");
    }
  }

  @Test
  void rejectsSecondProcessOnSameDataDirectory() {
    NodeProcess node = JVMS.node(3);
    ObjectPath cart = ObjectPath.plain("carts", "before the intruder");
    put(3, cart, "milk");

    Jvm secondProcess = node.startSecondProcess();
    try {
      assertThat(secondProcess.exitCode()).as("%s", secondProcess).isEqualTo(1);
    } finally {
      secondProcess.kill();
    }
    assertThat(secondProcess.output())
        .contains("is in use by process " + node.jvm().process().pid())
        .contains("give this node a data directory of its own");

    assertThat(node.isRunning()).isTrue();
    assertThat(node.client().get(cart).values()).containsExactly("milk");
    put(3, ObjectPath.plain("carts", "after the intruder"), "bread");
  }

  private static void put(int node, ObjectPath path, String value) {
    NodeResponse response = JVMS.node(node).client().put(path, value);
    assertThat(response.isAcknowledged()).as("%s at %s", response, JVMS.node(node)).isTrue();
  }
}
