package io.gramme.core.causality;

import io.gramme.core.model.Blob;
import io.gramme.core.model.DataTypeState;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Deletes pending removes from stored states, which is an error that tests must detect. */
public final class PendingRemoves {

  private PendingRemoves() {}

  /**
   * The record without the pending removes of some nodes.
   *
   * @param isDropped selects nodes by their path
   */
  public static LocalRecord drop(LocalRecord record, Predicate<List<String>> isDropped) {
    List<Version> versions =
        record.siblings().versions().stream().map(version -> drop(version, isDropped)).toList();
    return new LocalRecord(new Siblings(versions), record.dots(), record.policy());
  }

  private static Version drop(Version version, Predicate<List<String>> isDropped) {
    if (!(version.payload() instanceof DataTypeState content)) return version;
    StateNode root = drop(version.state().root(), List.of(), isDropped);
    Blob state = Blob.wrap(new State(version.seen(), root, version.state().floors()).encoded());
    return new Version(
        version.dot(),
        version.time(),
        version.past(),
        new DataTypeState(content.type(), content.exists(), state));
  }

  private static StateNode drop(
      StateNode node, List<String> path, Predicate<List<String>> isDropped) {
    SortedMap<Blob, StateNode> below = new TreeMap<>();
    node.below()
        .forEach((name, child) -> {
          List<String> place = new ArrayList<>(path);
          place.add(name.text());
          StateNode without = drop(child, place, isDropped);
          if (!without.isEmpty()) below.put(name, without);
        });
    VersionVector pending = isDropped.test(path) ? VersionVector.EMPTY : node.pending();
    return new StateNode(node.dots(), pending, SortedEntries.copyOf(below));
  }
}
