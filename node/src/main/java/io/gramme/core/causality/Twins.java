package io.gramme.core.causality;

import io.gramme.core.causality.SortedEntries.Builder;
import io.gramme.core.causality.VersionVector.Entry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The dots of a key that copies of one request have created. These rules make them count as one
 * write. They apply after replicas have merged, so a merge stays a function of dots alone.
 *
 * <p>The dot of a HyperLogLog sketch also stands for all earlier elements. A single dot of it can
 * therefore never be surplus, only a whole state.
 *
 * @param copies for each twin, all dots of its request
 */
record Twins(Map<Dot, Set<Dot>> copies) {

  static Twins of(RequestEntries requests) {
    Map<Dot, Set<Dot>> copies = new HashMap<>();
    for (Set<Dot> dots : requests.twins()) for (Dot dot : dots) copies.put(dot, dots);
    return new Twins(copies);
  }

  /** The twins of the writes that a state reflects, and of those for which its removes wait. */
  static Twins of(State state) {
    return state.seen().hasRequests()
        ? of(state.seen().join(state.root().allPending()).requests())
        : new Twins(Map.of());
  }

  /** The merged state of several siblings, in which twins count as one write. */
  static State merged(Siblings siblings) {
    List<Version> versions = siblings.versions();
    if (siblings.dataType().filter(Twins::isSketch).isEmpty()) {
      State merged = merged(versions);
      return of(merged).withoutRemoved(merged);
    }
    VersionVector seen = siblings.seen();
    Twins twins = of(seen.requests());
    State all = merged(versions);
    // An addition with its own dot must stay until it is deleted: two replicas could otherwise
    // keep different twins, and their merge would have none.
    boolean hasOwnDots =
        all.root().child(StateNode.CONTENT).dots().values().stream()
            .anyMatch(SketchPart::isOfFormat6);
    VersionVector surplus = hasOwnDots ? all.floors().deleted() : seen;
    List<Version> current = new ArrayList<>(versions);
    current.removeIf(it ->
        versions.stream().anyMatch(other -> twins.isBehind(it.seen(), other.seen(), surplus)));
    if (current.isEmpty() || current.size() == versions.size()) return all;
    return new State(seen, merged(current).root(), all.floors());
  }

  /**
   * Whether the roots alone prove that the {@linkplain #merged(Siblings) merged} state exists. The
   * nodes below can only keep more dots of the root.
   */
  static boolean existsByRoots(Siblings siblings) {
    State merged = State.EMPTY;
    for (Version version : siblings.versions()) {
      if (version.isTombstone()) {
        merged = merged.merge(version.state());
        continue;
      }
      if (!(version.payload() instanceof DataTypeState content) || isSketch(content.type()))
        return false;
      Optional<State> root = State.decodeRoot(content.state().bytes(), version.seen());
      if (root.isEmpty()) return false;
      merged = merged.merge(root.get());
    }
    return of(merged).withoutRemoved(merged).exists();
  }

  private static State merged(List<Version> versions) {
    State merged = versions.get(0).state();
    for (Version version : versions.subList(1, versions.size()))
      merged = merged.merge(version.state());
    return merged;
  }

  /**
   * The dots that a client has read, without request entries. It has read all of a sketch if that
   * adds only twins to its context.
   */
  static VersionVector readBy(VersionVector context, DataType type, VersionVector stored) {
    VersionVector read = context.withoutRequests();
    boolean hasReadAll =
        isSketch(type) && of(stored.join(context).requests()).addsOnlyTwins(stored, read);
    return hasReadAll ? read.join(stored.withoutRequests()) : read;
  }

  private static boolean isSketch(DataType type) {
    return type == DataType.HLL;
  }

  boolean isEmpty() {
    return copies.isEmpty();
  }

  /**
   * The siblings that are values or tombstones, with one version per request. A version is omitted
   * if a write has replaced its twin. Of twins that are all siblings, the lowest dot stays.
   */
  List<Version> distinct(List<Version> versions) {
    List<Version> distinct = new ArrayList<>(versions.size());
    for (Version version : versions) if (!isSurplus(version.dot(), versions)) distinct.add(version);
    // Only forged contexts can name each other in a circle.
    return distinct.isEmpty() ? versions : distinct;
  }

  private boolean isSurplus(Dot dot, List<Version> versions) {
    for (Dot twin : twinsOf(dot)) {
      if (twin.compareTo(dot) < 0) return true;
      if (versions.stream().noneMatch(version -> version.dot().equals(twin))) return true;
    }
    return false;
  }

  /** The state after an update, in which a remove of one twin has removed all. */
  State afterUpdate(DataType type, State state) {
    return isSketch(type) ? state : withoutRemoved(state);
  }

  private State withoutRemoved(State state) {
    if (isEmpty()) return state;
    return new State(
        state.seen(),
        withoutRemoved(state.root(), state.seen(), VersionVector.EMPTY),
        state.floors());
  }

  /**
   * A node of a state, and all below it, without the dots whose twins were removed or replaced. All
   * copies of an update put their dots on the same nodes, so a missing one was there before.
   *
   * @param seen writes that the state reflects
   * @param pendingAbove removed writes for which the nodes above wait
   */
  private StateNode withoutRemoved(StateNode node, VersionVector seen, VersionVector pendingAbove) {
    VersionVector pending = pendingAbove.join(node.pending());
    Predicate<Dot> isGone =
        twin -> seen.covers(twin) ? !node.dots().containsKey(twin) : pending.covers(twin);
    Builder<Blob, StateNode> below = new Builder<>(node.below().size());
    node.below()
        .forEach((name, child) -> {
          StateNode rest = withoutRemoved(child, seen, pending);
          if (!rest.isEmpty()) below.add(name, rest);
        });
    SortedEntries<Blob, StateNode> children = below.build();
    SortedEntries<Dot, Blob> dots =
        node.dots()
            .only(dot -> !copies.containsKey(dot) || twinsOf(dot).stream().noneMatch(isGone));
    // The dot also stands for the updates that have created the nodes below.
    boolean isNeeded = dots.isEmpty() && children.values().stream().anyMatch(StateNode::exists);
    return new StateNode(isNeeded ? node.dots() : dots, node.pending(), children);
  }

  private Set<Dot> twinsOf(Dot dot) {
    return copies.getOrDefault(dot, Set.of());
  }

  /**
   * Whether {@code other} has seen each write of {@code one}, or a twin of it, and more.
   *
   * @param surplus the only twins that count
   */
  private boolean isBehind(VersionVector one, VersionVector other, VersionVector surplus) {
    return addsOnlyTwins(one, other, twin -> other.covers(twin) && surplus.covers(twin))
        && !addsOnlyTwins(other, one);
  }

  /** Whether {@code other} has seen each write of {@code one}, or a twin of it. */
  private boolean addsOnlyTwins(VersionVector one, VersionVector other) {
    return addsOnlyTwins(one, other, other::covers);
  }

  private boolean addsOnlyTwins(VersionVector one, VersionVector other, Predicate<Dot> counts) {
    for (Entry entry : one.withoutRequests().beyond(other).entries()) {
      for (long n = other.counterOf(entry.writerId()) + 1; n <= entry.counter(); n++) {
        Set<Dot> twins = twinsOf(new Dot(entry.writerId(), n));
        if (twins.stream().noneMatch(counts)) return false;
      }
    }
    return true;
  }
}
