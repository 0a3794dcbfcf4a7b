package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.ClientGroup.RequestOptions;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** All acknowledged writes survive a restart of all nodes. */
@Tag("outages")
class WholeClusterRestartTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final int SOME = 150;
  private static final RequestOptions TWO = new RequestOptions(2, 2, 3_000);

  @Test
  void keepsAcknowledgedWritesWhenAllNodesAreKilled() {
    Object ring = ringOf(JVMS.node(1));
    for (NodeProcess node : JVMS.all()) assertThat(ringOf(node)).as("%s", node).isEqualTo(ring);
    NodeResponse changed =
        JVMS.node(3).client().putProperties("survivors", "{\"allow_mult\":true}");
    assertThat(changed.status()).as("%s", changed).isEqualTo(204);
    Map<NodeProcess, Opening> openings = openings();
    try (Workload workload = new Workload("all-killed", JVMS)) {
      ClientGroup all = workload.addClients("W=2", TWO, JVMS.node(1), JVMS.node(2), JVMS.node(3));
      workload.awaitServed(SOME, all);

      JVMS.all().forEach(NodeProcess::end);
      JVMS.all().forEach(node -> node.jvm().exitCode());
      for (NodeProcess node : JVMS.all())
        assertThat(node.disk().isClean()).as("%s", node).isFalse();
      workload.begin("all nodes are running again");
      JVMS.startAll();
      workload.awaitServed(SOME, all);
      workload.closeAndCheck();
    }
    for (NodeProcess node : JVMS.all()) {
      assertThat(ringOf(node)).as("%s", node).isEqualTo(ring);
      assertThat(node.client().properties("survivors").get("allow_mult"))
          .as("%s", node)
          .isEqualTo(true);
      assertReopened(node, openings.get(node), false);
    }
  }

  @Test
  void stoppedClusterRestartsWithoutItsFirstNode() {
    AcknowledgedWrites history;
    try (Writer writer = Writer.begin("stopped", 2, JVMS.clients())) {
      writer.awaitMore(SOME);
      history = writer.history();
    }
    Map<NodeProcess, Opening> openings = openings();
    JVMS.all().forEach(node -> node.jvm().askToStop());
    for (NodeProcess node : JVMS.all()) {
      assertThat(node.jvm().exitCode()).as("%s", node).isZero();
      assertThat(node.disk().isClean()).as("%s", node).isTrue();
    }
    NodeProcess late = JVMS.node(1);
    NodeProcess second = JVMS.node(2);
    NodeProcess third = JVMS.node(3);
    second.start();
    third.start();
    JVMS.awaitSettled();

    assertThat(history.missingFor(second.client(), 2)).as("read at %s", second).isEmpty();
    ObjectPath path = ObjectPath.plain("pages", "written by two");
    assertThat(third.client().put(path.with("w", 2), "it works").isAcknowledged()).isTrue();
    Object clusterId = second.self().get("cluster_id");

    late.start();
    JVMS.awaitSettled();
    assertThat(late.self()).containsEntry("cluster_id", clusterId).containsEntry("cluster_size", 3);
    assertThat(late.client().get(path.with("r", 2)).values()).containsExactly("it works");
    assertThat(history.missingFor(late.client(), 2)).as("read at %s", late).isEmpty();
    for (NodeProcess node : JVMS.all()) assertReopened(node, openings.get(node), true);
  }

  /** How often a node has opened its disk, and the incarnation of its store. */
  private record Opening(int starts, String incarnation) {}

  private static Map<NodeProcess, Opening> openings() {
    Map<NodeProcess, Opening> openings = new HashMap<>();
    for (NodeProcess node : JVMS.all()) {
      assertThat(node.disk().isClean()).as("%s is at work", node).isFalse();
      openings.put(node, new Opening(node.disk().starts(), node.disk().incarnation()));
    }
    return openings;
  }

  /**
   * Asserts that the store has a new incarnation after a crash, and the same one after a clean
   * stop.
   */
  private static void assertReopened(NodeProcess node, Opening before, boolean isSameStore) {
    assertThat(node.disk().starts()).as("starts of %s", node).isGreaterThan(before.starts());
    assertThat(node.disk().incarnation().equals(before.incarnation()))
        .as("%s has kept its incarnation", node)
        .isEqualTo(isSameStore);
  }

  private static Object ringOf(NodeProcess node) {
    return node.client().object("/admin/ring").get("id");
  }
}
