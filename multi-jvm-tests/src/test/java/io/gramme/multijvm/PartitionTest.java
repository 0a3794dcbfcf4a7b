package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.ClientGroup.RequestOptions;
import io.gramme.multijvm.Network.Delivery;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** During any network partition, both sides accept requests. Afterwards all writes exist. */
@Tag("outages")
class PartitionTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final RequestOptions ONE = new RequestOptions(1, 1, 3_000);
  private static final RequestOptions TWO = new RequestOptions(2, 2, 3_000);

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess third = JVMS.node(3);

  @AfterEach
  void healNetwork() {
    JVMS.network().heal();
    for (NodeProcess node : JVMS.all()) cutInside(node, "");
  }

  @Test
  void losesNoWriteWhenOneNodeIsDisconnected() {
    Object clusterId = first.self().get("cluster_id");
    try (Workload workload = new Workload("two-and-one", JVMS)) {
      ClientGroup left = workload.addClients("two nodes, W=2", TWO, first, second);
      ClientGroup quick = workload.addClients("two nodes, W=1", ONE, first, second);
      ClientGroup right = workload.addClients("one node, W=1", ONE, third);
      workload.awaitServed(30, left, quick, right);

      workload.begin("split");
      JVMS.network().split(Delivery.LOST, Set.of(1, 2), Set.of(3));
      workload.assertServedAfterDetection(left, quick, right);
      assertThat(third.client().put(ObjectPath.plain("pages", "p").with("w", 2), "x").status())
          .as("W=2 at a single node")
          .isEqualTo(503);

      workload.begin("healed");
      JVMS.network().heal();
      JVMS.awaitSettled();
      workload.awaitServed(30, left, quick, right);
      workload.closeAndCheck();
    }
    assertThat(third.self().get("cluster_id")).as("no member was removed").isEqualTo(clusterId);
  }

  @Test
  void losesNoWriteWhenAllNodesAreDisconnected() {
    Object clusterId = first.self().get("cluster_id");
    try (Workload workload = new Workload("each-for-itself", JVMS)) {
      ClientGroup a = workload.addClients("n1, W=1", ONE, first);
      ClientGroup b = workload.addClients("n2, W=1", ONE, second);
      ClientGroup c = workload.addClients("n3, W=1", ONE, third);
      workload.begin("split");
      JVMS.network().split(Delivery.LATE, Set.of(1), Set.of(2), Set.of(3));
      workload.assertServedAfterDetection(a, b, c);

      workload.begin("healed");
      JVMS.network().heal();
      JVMS.awaitSettled();
      workload.awaitServed(30, a, b, c);
      workload.closeAndCheck();
    }
    for (NodeProcess node : JVMS.all())
      assertThat(node.self().get("cluster_id")).as("%s", node).isEqualTo(clusterId);
  }

  @Test
  void losesNoWriteWhenOneDirectionFails() {
    try (Workload workload = new Workload("one-way", JVMS)) {
      ClientGroup all = workload.addClients("all, W=2", TWO, first, second, third);
      ClientGroup quick = workload.addClients("all, W=1", ONE, first, second, third);
      workload.awaitServed(30, all, quick);

      workload.begin("n1 cannot send to n2");
      JVMS.network().cut(1, 2, Delivery.LOST);
      workload.assertServedAfterDetection(all, quick);

      workload.begin("healed");
      JVMS.network().heal();
      JVMS.awaitSettled();
      workload.awaitServed(30, all, quick);
      workload.closeAndCheck();
    }
  }

  @Test
  void keepsKeyDeletedWhenPartitionHeals() {
    ObjectPath cart = ObjectPath.siblings("carts", "kept on one side");
    NodeResponse written = first.client().put(cart.with("w", 3), "milk");
    assertThat(written.isAcknowledged()).as("%s", written).isTrue();
    JVMS.network().split(Delivery.LOST, Set.of(1, 2), Set.of(3));
    JVMS.awaitNoticed(first, 2);

    NodeResponse seen = first.client().get(cart);
    assertThat(first.client().delete(cart.with("w", 2), seen.context()).status()).isEqualTo(204);
    assertThat(third.client().get(cart.with("r", 1)).values()).containsExactly("milk");

    JVMS.network().heal();
    JVMS.awaitSettled();
    new Replicas(JVMS.all()).awaitEqual(Set.of(cart));
    for (NodeProcess node : JVMS.all()) {
      assertThat(node.client().get(cart).values()).as("%s", node).isEmpty();
      assertThat(new Replicas(JVMS.all()).of(node, cart).get("held"))
          .as("no tombstone is reaped during the partition")
          .isEqualTo(true);
    }
  }

  @Test
  void disconnectsNodeThroughItsOwnRoute() {
    ObjectPath cart = ObjectPath.siblings("carts", "split");
    cutInside(third, first.id() + "," + second.id());
    JVMS.awaitNoticed(first, 2);
    JVMS.awaitNoticed(third, 1);

    assertThat(first.client().put(cart, "milk").isAcknowledged()).as("two of three").isTrue();
    assertThat(third.client().put(cart.with("w", 1), "eggs").isAcknowledged()).isTrue();

    cutInside(third, "");
    JVMS.awaitSettled();
    assertThat(first.client().get(cart.with("r", 3)).values()).contains("milk", "eggs");
  }

  @Test
  void allowsUsersOnlyWhatBothSidesAllow() {
    String add = "{\"name\":\"%s\"}";
    String grant = "{\"user\":\"kept\",\"permissions\":[%s],\"on\":\"any\"}";
    change(first, "users", add.formatted("kept"));
    change(first, "users", add.formatted("removed"));
    change(first, "grants", grant.formatted("\"get\",\"put\",\"delete\""));
    JVMS.network().split(Delivery.LOST, Set.of(1, 2), Set.of(3));
    JVMS.awaitNoticed(first, 2);
    JVMS.awaitNoticed(third, 1);

    change(first, "grants/revoke", grant.formatted("\"put\""));
    change(third, "grants/revoke", grant.formatted("\"delete\""));
    change(first, "users/remove", add.formatted("removed"));
    change(third, "users/secrets", add.formatted("removed"));

    JVMS.network().heal();
    for (NodeProcess node : JVMS.all())
      Waiting.that(node + " has the changes of both sides")
          .untilAsserted(() ->
              assertThat(node.client().object("/admin/users").toString())
                  .contains("permissions=[get]}], name=kept")
                  .doesNotContain("name=removed"));
    change(first, "users/remove", add.formatted("kept"));
  }

  private static void change(NodeProcess node, String path, String json) {
    NodeResponse response = node.client().post("/admin/" + path, json);
    assertThat(response.status()).as("%s", response).isEqualTo(200);
  }

  private static void cutInside(NodeProcess node, String peers) {
    StoreClient client = node.client();
    NodeResponse response =
        client.send(client.request("/internal/cut?peers=" + peers).PUT(BodyPublishers.noBody()));
    assertThat(response.status()).isEqualTo(204);
  }
}
