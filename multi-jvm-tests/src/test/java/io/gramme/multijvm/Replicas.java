package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Reads the replica of each node directly, without a quorum.
 *
 * @param nodes all nodes of the ring
 */
record Replicas(List<NodeProcess> nodes) {

  private static final int PRIMARIES = 3;

  Replicas {
    nodes = List.copyOf(nodes);
  }

  /** Waits until all primaries of each key store the same bytes. It causes no read repair. */
  void awaitEqual(Collection<ObjectPath> paths) {
    Set<ObjectPath> unequal = new HashSet<>(paths);
    try {
      Waiting.that("the replicas of " + paths.size() + " keys are equal")
          .until(() -> {
            unequal.removeAll(equal(unequal));
            return unequal.isEmpty();
          });
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(
          unequal.size()
              + " of "
              + paths.size()
              + " keys differ, for example "
              + unequal.stream().limit(2).map(this::described).toList(),
          e);
    }
  }

  /** Waits until no node stores a key. */
  void awaitReaped(ObjectPath path) {
    for (NodeProcess node : nodes)
      Waiting.that(node + " has reaped the tombstone of " + path)
          .until(() -> Boolean.FALSE.equals(of(node, path).get("held")));
  }

  /** Waits until only primaries store these keys. */
  void awaitOnlyOnPrimaries(Collection<ObjectPath> paths) {
    Set<ObjectPath> scattered = new HashSet<>(paths);
    Waiting.that("only primaries store " + paths.size() + " keys")
        .untilAsserted(() -> {
          scattered.removeAll(pathsOnExtraReplicas(scattered));
          assertThat(scattered.stream().limit(2).map(this::extraReplicas)).isEmpty();
        });
  }

  private Set<ObjectPath> pathsOnExtraReplicas(Set<ObjectPath> paths) {
    if (nodes.size() <= PRIMARIES) return Set.copyOf(paths);
    return paths.parallelStream()
        .filter(path -> extraReplicas(path).isEmpty())
        .collect(Collectors.toSet());
  }

  /** The nodes that store a key and are not its primaries. */
  private List<String> extraReplicas(ObjectPath path) {
    List<NodeProcess> inOrder = inOrder(path);
    return inOrder.subList(PRIMARIES, inOrder.size()).stream()
        .filter(node -> !Boolean.FALSE.equals(of(node, path).get("held")))
        .map(node -> path.key() + " at " + node + ": " + of(node, path))
        .toList();
  }

  private Set<ObjectPath> equal(Set<ObjectPath> paths) {
    return paths.parallelStream()
        .filter(path -> digests(path).size() == 1)
        .collect(Collectors.toSet());
  }

  /** The different contents of a key's primaries; one if they are equal. */
  Set<Object> digests(ObjectPath path) {
    Set<Object> digests = new HashSet<>();
    for (NodeProcess node : nodes.size() == PRIMARIES ? nodes : primaries(path)) {
      Map<String, Object> replica = of(node, path);
      digests.add(replica.getOrDefault("digest", node + " refused: " + replica));
    }
    return digests;
  }

  /** The replica of one node. */
  Map<String, Object> of(NodeProcess node, ObjectPath path) {
    return node.client().object(path.replicaPath());
  }

  /** The primaries of a key. */
  List<NodeProcess> primaries(ObjectPath path) {
    return inOrder(path).subList(0, PRIMARIES);
  }

  /** All nodes in the order of the key's preference list. */
  List<NodeProcess> inOrder(ObjectPath path) {
    NodeProcess any = nodes.stream().filter(NodeProcess::isServing).findFirst().orElseThrow();
    List<?> preference = (List<?>) of(any, path).get("preference");
    return preference.stream().map(this::named).toList();
  }

  private NodeProcess named(Object id) {
    return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
  }

  private String described(ObjectPath path) {
    StringBuilder all = new StringBuilder(path.path());
    for (NodeProcess node : primaries(path))
      all.append(' ').append(node.id()).append('=').append(of(node, path));
    return all.toString();
  }
}
