package io.gramme.simulation.repeats;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.simulation.ViolationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * All records and hints of one key that a disk has ever synced. An operation that is reported as
 * done must be in those of a write quorum, so that it survives a loss of power and of one disk.
 */
final class SyncedCopies {

  private static final int WRITE_QUORUM = 2;

  private final Key key;
  private final Map<NodeId, List<Siblings>> byNode = new HashMap<>();

  SyncedCopies(Key key) {
    this.key = key;
  }

  void add(NodeId node, Siblings copy) {
    byNode.computeIfAbsent(node, any -> new ArrayList<>()).add(copy);
  }

  void checkDone(String operation, Predicate<Siblings> hasEffect) {
    if (nodesWith(hasEffect) < WRITE_QUORUM)
      throw new ViolationException(
          key,
          "%s of %s is reported as done, and %d disks have synced it"
              .formatted(operation, key.name().text(), nodesWith(hasEffect)));
  }

  private long nodesWith(Predicate<Siblings> hasEffect) {
    return byNode.values().stream().filter(it -> it.stream().anyMatch(hasEffect)).count();
  }
}
