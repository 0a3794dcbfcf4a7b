package io.gramme.service.query;

import io.gramme.core.model.NodeId;
import io.gramme.service.query.Queries.Insufficient;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The partitions of a page that have too few replicas, with the obstacles of the others. */
final class Shortage {

  /** The error lists this number of partitions, and as many nodes for each cause. */
  private static final int MAX_LISTED = 16;

  private final Map<Integer, Map<NodeId, Obstacle>> partitions = new TreeMap<>();

  void add(List<Integer> group, Map<NodeId, Obstacle> obstacles) {
    for (int partition : group) partitions.put(partition, obstacles);
  }

  void remove(List<Integer> group) {
    if (!partitions.isEmpty()) group.forEach(partitions::remove);
  }

  boolean isEmpty() {
    return partitions.isEmpty();
  }

  Insufficient outcome(int required) {
    SortedMap<Obstacle, SortedSet<NodeId>> nodes = new TreeMap<>();
    for (Map<NodeId, Obstacle> obstacles : partitions.values())
      obstacles.forEach((node, why) -> nodes.computeIfAbsent(why, it -> new TreeSet<>()).add(node));
    return new Insufficient(new TreeSet<>(partitions.keySet()), required, nodes);
  }

  static String text(Insufficient outcome) {
    String causes =
        outcome.obstacles().entrySet().stream()
            .map(each -> list("node", each.getValue()) + ": " + each.getKey().text())
            .collect(Collectors.joining("; "));
    return "insufficient_vnodes_available: too few replicas for r=%d in %s (%s)"
        .formatted(
            outcome.required(),
            list("partition", outcome.partitions()),
            causes.isEmpty() ? "the ring has fewer members: use a lower r" : causes);
  }

  private static String list(String noun, Collection<?> all) {
    List<String> first = all.stream().limit(MAX_LISTED).map(Object::toString).toList();
    String rest = all.size() > MAX_LISTED ? " and " + (all.size() - MAX_LISTED) + " more" : "";
    return noun + (all.size() == 1 ? " " : "s ") + String.join(", ", first) + rest;
  }
}
