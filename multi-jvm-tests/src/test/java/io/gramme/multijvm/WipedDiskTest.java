package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Network.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node with a wiped disk rejoins, and its missing data does not count as "not found". */
@Tag("long")
class WipedDiskTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  @Test
  void wipedNodeReusesNoDot() {
    NodeProcess wiped = JVMS.node(2);
    List<ObjectPath> paths = new ArrayList<>();
    for (int i = 0; i < 20; i++) paths.add(ObjectPath.siblings("carts", "cart-" + i));
    for (ObjectPath path : paths) put(wiped, path, "before");

    wiped.kill();
    wiped.disk().wipe();
    JVMS.startAll();

    for (ObjectPath path : paths) {
      put(wiped, path.with("w", 1), "after");
      for (NodeProcess node : JVMS.all())
        assertThat(StoreClient.retrying(() -> node.client().get(path.with("r", 3))).values())
            .as("%s read at %s", path.key(), node)
            .containsExactlyInAnyOrder("before", "after");
    }
  }

  @Test
  void wipedNodeWithManyStartsRejoins() {
    NodeProcess wiped = JVMS.node(3);
    for (int i = 0; i < 2; i++) {
      wiped.stop();
      JVMS.startAll();
    }
    ObjectPath path = ObjectPath.plain("pages", "before the wipe");
    putOnAll(wiped, path, "still there");

    wiped.kill();
    wiped.disk().wipe();
    JVMS.startAll();

    assertThat(wiped.client().get(path).values()).containsExactly("still there");
    putOnAll(wiped, ObjectPath.plain("pages", "after the wipe"), "on all three");
  }

  @Test
  void wipedNodeDoesNotCountItsNotFound() {
    NodeProcess keeper = JVMS.node(1);
    NodeProcess wiped = JVMS.node(2);
    NodeProcess absent = JVMS.node(3);
    ObjectPath path = ObjectPath.plain("pages", "of two");
    JVMS.network().split(Delivery.LOST, Set.of(1, 2), Set.of(3));
    JVMS.awaitNoticed(keeper, 2);
    assertThat(keeper.client().put(path.with("w", 2), "kept").isAcknowledged()).isTrue();

    JVMS.network().split(Delivery.LOST, Set.of(1), Set.of(2));
    wiped.kill();
    wiped.disk().wipe();
    JVMS.network().join(2, 3);
    wiped.start();
    wiped.awaitServing();
    Waiting.that(wiped + " and " + absent + " reach each other")
        .until(() -> wiped.reaches(absent) && absent.reaches(wiped));
    for (NodeProcess node : List.of(wiped, absent))
      assertThat(node.client().get(path.with("r", 2).with("timeout", 2_000)).status())
          .as("%s asks one that has lost its disk and one that was away", node)
          .isEqualTo(503);

    JVMS.network().heal();
    JVMS.awaitSettled();
    new Replicas(JVMS.all()).awaitEqual(Set.of(path));
    assertThat(wiped.client().get(path.with("r", 1)).values()).containsExactly("kept");
  }

  private static void putOnAll(NodeProcess node, ObjectPath path, String value) {
    NodeResponse response = StoreClient.retrying(() -> node.client().put(path.with("w", 3), value));
    assertThat(response.isAcknowledged()).as("%s at %s", response, node).isTrue();
  }

  private static void put(NodeProcess node, ObjectPath path, String value) {
    NodeResponse response = node.client().put(path, value);
    assertThat(response.isAcknowledged()).as("%s at %s", response, node).isTrue();
  }
}
