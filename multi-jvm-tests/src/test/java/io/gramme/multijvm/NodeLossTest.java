package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.ClientGroup.RequestOptions;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** No acknowledged write is lost when a node is killed or paused, and the node recovers. */
@Tag("outages")
@Tag("long-form")
class NodeLossTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final int SOME = 60;
  private static final Duration PAUSE = Duration.ofSeconds(LongForm.IS_ON ? 60 : 8);
  private static final RequestOptions ONE = new RequestOptions(1, 1, 3_000);
  private static final RequestOptions TWO = new RequestOptions(2, 2, 3_000);

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess third = JVMS.node(3);

  @Test
  void losesNoWriteWhenOneNodeIsKilled() {
    try (Workload workload = new Workload("killed", JVMS)) {
      ClientGroup careful = workload.addClients("both other nodes, W=2", TWO, first, second);
      ClientGroup quick = workload.addClients("both other nodes, W=1", ONE, first, second);
      ClientGroup at = workload.addClients("clients of the killed node", TWO, third, first);
      workload.awaitServed(SOME, careful, quick, at);

      workload.begin("a node is killed");
      third.kill();
      workload.assertServedAfterDetection(careful, quick);
      AcknowledgedWrites before = workload.copyOfHistory();

      workload.begin("it is running again");
      JVMS.startAll();
      workload.awaitServed(SOME, careful, quick, at);
      assertThat(before.missingFor(third.client(), 2)).as("read at %s", third).isEmpty();
      workload.closeAndCheck();
    }
  }

  @Test
  void losesNoWriteWhenOneNodeIsPaused() {
    Object clusterId = first.self().get("cluster_id");
    try (Workload workload = new Workload("paused", JVMS)) {
      ClientGroup careful = workload.addClients("both other nodes, W=2", TWO, first, second);
      ClientGroup quick = workload.addClients("both other nodes, W=1", ONE, first, second);
      workload.awaitServed(SOME, careful, quick);

      workload.begin("a node is paused");
      third.pause();
      workload.assertServedAfterDetection(careful, quick);
      workload.awaitAge(PAUSE);

      workload.begin("it is resumed");
      third.resume();
      JVMS.awaitSettled();
      workload.awaitServed(SOME, careful, quick);
      workload.closeAndCheck();
    }
    assertThat(third.self().get("cluster_id")).as("no member was removed").isEqualTo(clusterId);
  }

  @Test
  void killedNodeRejoinsWhileAnotherIsDown() {
    NodeProcess restarted = JVMS.node(2);
    NodeProcess down = JVMS.node(3);
    Object clusterId = JVMS.node(1).self().get("cluster_id");
    Object formerAddress = restarted.self().get("address");

    down.kill();
    restarted.kill();
    restarted.start();
    JVMS.awaitSettled();
    assertThat(restarted.self().get("cluster_id")).isEqualTo(clusterId);
    assertThat(restarted.self().get("address")).as("a new member").isNotEqualTo(formerAddress);
    ObjectPath path = ObjectPath.plain("pages", "written while two are back");
    assertThat(restarted.client().put(path.with("w", 2), "it works").isAcknowledged()).isTrue();

    JVMS.startAll();
    assertThat(down.self().get("cluster_id")).isEqualTo(clusterId);
    assertThat(down.client().get(path).values()).containsExactly("it works");
  }

  /**
   * The Pekko cluster treats the node as its previous start, which it cannot remove while another
   * node is down.
   */
  @Test
  void nodeWithSameAddressRejoinsWhileAnotherIsDown() {
    // The port of the start after the next one must exist in the test network too.
    while (second.disk().portOffset() >= Ports.PER_NODE - 2) {
      second.kill();
      JVMS.startAll();
    }
    Map<String, Object> before = second.self();
    third.kill();
    second.kill();
    second.startAtThePortOf(before);
    JVMS.awaitSettled();
    assertThat(second.self().get("cluster_id")).isEqualTo(before.get("cluster_id"));
    assertThat(second.self().get("address")).isNotEqualTo(before.get("address"));
  }
}
