package io.gramme.simulation.consensus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The requests for one key whose changes each add an element of their own. Every response shows the
 * elements, so the order of the changes needs no search: the states must form a chain that agrees
 * with real time. It uses no type of the store.
 */
final class ChangeHistory {

  /** The element of a request that adds none. */
  static final int NONE = -1;

  /**
   * What a response shows.
   *
   * @param elements one entry for each time that a change has taken effect
   * @param expiryMillis 0 if the key has no value yet
   * @param isDeleted whether the key has reached its last state, which follows all others
   */
  record State(List<Integer> elements, long expiryMillis, boolean isDeleted) {

    private boolean precedes(State other) {
      return other.isDeleted
          || !isDeleted
              && other.elements.containsAll(elements)
              && expiryMillis <= other.expiryMillis;
    }
  }

  private record Seen(int element, State state, long beginMillis, long endMillis) {}

  private final Map<Integer, Long> beginMillis = new HashMap<>();
  private final Set<Integer> refused = new HashSet<>();
  private final List<Seen> seen = new ArrayList<>();
  private long deleteMillis = Long.MAX_VALUE;

  /** Returns the element of a new change. */
  int begin(long nowMillis) {
    beginMillis.put(changes(), nowMillis);
    return changes() - 1;
  }

  int changes() {
    return beginMillis.size();
  }

  void beginDelete(long nowMillis) {
    deleteMillis = Math.min(deleteMillis, nowMillis);
  }

  /** The store has reported that a change has no effect. */
  void refused(int element) {
    refused.add(element);
  }

  void returned(int element, State state, long begin, long end) {
    seen.add(new Seen(element, state, begin, end));
    if (state.isDeleted()) refused(element);
  }

  Optional<String> violation() {
    for (Seen one : seen) {
      Optional<String> problem = problem(one);
      for (Seen other : seen) if (problem.isEmpty() && other != one) problem = problem(one, other);
      if (problem.isPresent()) return problem.map(it -> "not linearizable: " + it + ": " + one);
    }
    return Optional.empty();
  }

  private Optional<String> problem(Seen one) {
    List<Integer> elements = one.state().elements();
    if (one.state().isDeleted())
      return unless(deleteMillis <= one.endMillis(), "the value is gone without a delete");
    if (Set.copyOf(elements).size() < elements.size()) return Optional.of("a change counts twice");
    for (int element : elements)
      if (refused.contains(element)
          || beginMillis.getOrDefault(element, Long.MAX_VALUE) > one.endMillis())
        return Optional.of("a failed or later change has an effect");
    return unless(
        one.element() == NONE || elements.contains(one.element()), "a reply lacks its change");
  }

  private static Optional<String> problem(Seen one, Seen other) {
    State state = one.state();
    if (state.precedes(other.state())) {
      boolean isEarly = other.element() != NONE && state.elements().contains(other.element());
      return unless(
          !isEarly || state.equals(other.state()) && one.element() == NONE,
          "it has the change of " + other);
    }
    boolean isOrdered = other.state().precedes(state) && one.endMillis() >= other.beginMillis();
    return unless(isOrdered, "no order explains it beside " + other);
  }

  private static Optional<String> unless(boolean holds, String problem) {
    return holds ? Optional.empty() : Optional.of(problem);
  }
}
