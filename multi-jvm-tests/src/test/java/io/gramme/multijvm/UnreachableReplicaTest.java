package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A replica receives all writes that it missed, and no tombstone is reaped before. */
@Tag("disks")
class UnreachableReplicaTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.SHORT_TIMERS;

  private static final int SOME = 60;

  private final NodeProcess coordinator = JVMS.node(1);
  private final NodeProcess reachable = JVMS.node(2);
  private final NodeProcess unreachable = JVMS.node(3);
  private final Replicas replicas = new Replicas(JVMS.all());

  @Test
  void reapsTombstonesOnlyWhenAllReplicasStoreThem() {
    List<ObjectPath> paths = paths("reaped");
    Map<ObjectPath, String> contexts = new HashMap<>();
    for (ObjectPath path : paths) {
      put(coordinator, path.with("w", 3), "milk");
      contexts.put(path, coordinator.client().get(path).context());
    }
    unreachable.kill();
    JVMS.awaitSettled();
    List<NodeProcess> here = List.of(coordinator, reachable);
    for (ObjectPath path : paths)
      assertThat(coordinator.client().delete(path, contexts.get(path)).status()).isEqualTo(204);
    Map<NodeProcess, Long> reaped = new HashMap<>();
    for (NodeProcess node : here) reaped.put(node, node.metric("gramme_tombstones_reaped"));
    for (NodeProcess node : here) awaitReapBlocked(node);
    for (NodeProcess node : here) {
      assertThat(node.metric("gramme_tombstones_reaped")).isEqualTo(reaped.get(node));
      for (ObjectPath path : paths) assertThat(isStored(node, path)).as("%s", path).isTrue();
    }

    JVMS.startAll();
    for (NodeProcess node : JVMS.all())
      for (ObjectPath path : paths)
        Waiting.that(node + " has reaped " + path.key()).until(() -> !isStored(node, path));
    for (NodeProcess node : JVMS.all()) {
      Waiting.that(node + " has no tombstones").until(() -> node.metric("gramme_tombstones") == 0);
      for (ObjectPath path : paths) {
        NodeResponse read = node.client().get(path.with("r", 3));
        assertThat(read.status()).as("%s at %s", path, node).isEqualTo(404);
        assertThat(read.header("X-Riak-Deleted")).as("no tombstone remains").isEmpty();
      }
    }
    assertStaleContextRestoresNothing(paths, contexts);
  }

  /** Two of the former replicas are no longer primaries when the keys are deleted. */
  @Test
  void keepsKeysDeletedWhenReplicasDecreaseAndIncrease() {
    List<ObjectPath> paths = paths("fewer-replicas");
    for (ObjectPath path : paths) put(coordinator, path.with("w", 3), "milk");
    setReplicas("fewer-replicas", 1);
    for (ObjectPath path : paths)
      assertThat(
              coordinator.client().delete(path, coordinator.client().get(path).context()).status())
          .isEqualTo(204);
    for (NodeProcess node : JVMS.all())
      for (ObjectPath path : paths)
        Waiting.that(node + " has reaped " + path.key()).until(() -> !isStored(node, path));
    setReplicas("fewer-replicas", 3);
    replicas.awaitEqual(paths);
    for (NodeProcess node : JVMS.all())
      for (ObjectPath path : paths)
        assertThat(node.client().get(path).status()).as("%s at %s", path, node).isEqualTo(404);
  }

  @Test
  void returnsValuesWhileNewReplicasAreFilled() {
    setReplicas("more-replicas", 1);
    List<ObjectPath> paths = paths("more-replicas");
    for (ObjectPath path : paths) put(coordinator, path, "milk");
    setReplicas("more-replicas", 3);
    for (NodeProcess node : JVMS.all())
      for (ObjectPath path : paths)
        assertThat(node.client().get(path).values())
            .as("%s at %s", path, node)
            .containsExactly("milk");
  }

  private void setReplicas(String bucket, int number) {
    NodeResponse response =
        coordinator.client().putProperties(bucket, "{\"n_val\":" + number + "}");
    assertThat(response.status()).as("%s", response).isEqualTo(204);
    for (NodeProcess node : JVMS.all())
      Waiting.that(node + " has n_val " + number)
          .until(
              () -> Integer.valueOf(number).equals(node.client().properties(bucket).get("n_val")));
  }

  /** Writes with a context from before the delete. Only the new value must appear. */
  private void assertStaleContextRestoresNothing(
      List<ObjectPath> paths, Map<ObjectPath, String> contexts) {
    for (ObjectPath path : paths) {
      NodeResponse written = reachable.client().put(path, "late bread", contexts.get(path));
      assertThat(written.isAcknowledged()).as("%s", written).isTrue();
    }
    replicas.awaitEqual(paths);
    for (NodeProcess node : JVMS.all())
      for (ObjectPath path : paths)
        assertThat(node.client().get(path).values())
            .as("%s at %s", path, node)
            .containsExactly("late bread");
  }

  @Test
  void deliversHintsAfterRestartOfTheirNode() {
    List<ObjectPath> paths = paths("hinted");
    unreachable.kill();
    JVMS.awaitSettled();
    for (ObjectPath path : paths) put(coordinator, path.with("w", 2), "milk");
    Waiting.that(coordinator + " has a hint for each key").until(() -> hints(coordinator) == SOME);

    coordinator.kill();
    coordinator.start();
    JVMS.awaitSettled();
    Waiting.that(coordinator + " has its hints after the restart")
        .until(() -> hints(coordinator) == SOME);

    unreachable.start();
    Waiting.that(coordinator + " reaches the target").until(() -> coordinator.reaches(unreachable));
    unreachable.kill();
    JVMS.startAll();
    coordinator.awaitNoHints();
    assertThat(coordinator.metric("gramme_hints_delivered"))
        .as("confirmed")
        .isGreaterThanOrEqualTo(SOME);
    replicas.awaitEqual(paths);
    for (ObjectPath path : paths) assertThat(isStored(unreachable, path)).as("%s", path).isTrue();
  }

  @Test
  void repairsRangesWhenHintsExceedLimit() {
    List<ObjectPath> paths = paths("range-repair");
    unreachable.kill();
    JVMS.awaitSettled();
    String value = "x".repeat(4 * 1024);
    for (ObjectPath path : paths) put(coordinator, path.with("w", 2), value);
    Waiting.that(coordinator + " has some hints and pending range repairs")
        .until(
            () -> hints(coordinator) > 0 && coordinator.metric("gramme_ranges_pending_repair") > 0);
    assertThat(hints(coordinator)).as("hints within the limit").isLessThan(SOME);
    assertThat(coordinator.metric("gramme_hint_bytes")).isLessThanOrEqualTo(SharedRings.HINT_BYTES);

    JVMS.startAll();
    coordinator.awaitNoHints();
    Waiting.that(coordinator + " has no pending range repairs")
        .until(() -> coordinator.metric("gramme_ranges_pending_repair") == 0);
    replicas.awaitEqual(paths);
    for (ObjectPath path : paths) assertThat(isStored(unreachable, path)).as("%s", path).isTrue();
  }

  /** Waits until a node has rejected a number of reap rounds, because a member is unreachable. */
  private static void awaitReapBlocked(NodeProcess node) {
    Waiting.that(node + " rejects reap rounds")
        .until(() -> {
          Map<?, ?> seen =
              (Map<?, ?>) node.client().object("/admin/anti-entropy").get("tombstones");
          return ((Number) seen.get("rounds_blocked")).intValue() >= SOME / 3
              && "member_unreachable".equals(seen.get("last_block_reason"));
        });
  }

  private static List<ObjectPath> paths(String bucket) {
    return IntStream.range(0, SOME).mapToObj(i -> ObjectPath.siblings(bucket, "key-" + i)).toList();
  }

  private static long hints(NodeProcess node) {
    return node.metric("gramme_hints");
  }

  private boolean isStored(NodeProcess node, ObjectPath path) {
    return Boolean.TRUE.equals(replicas.of(node, path).get("held"));
  }

  private static void put(NodeProcess node, ObjectPath path, String value) {
    NodeResponse response = StoreClient.retrying(() -> node.client().put(path, value));
    assertThat(response.isAcknowledged()).as("%s at %s", response, node).isTrue();
  }
}
