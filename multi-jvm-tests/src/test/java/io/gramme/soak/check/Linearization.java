package io.gramme.soak.check;

import io.gramme.soak.check.Step.State;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * The search for an order of the steps of one register that respects their times, their guards and
 * the order of revisions (Wing and Gong 1993, with the cache of Lowe 2017).
 *
 * <p>Few orders are left to try. The revisions order all puts whose values a client has seen, and a
 * step that changes nothing happens as early as possible. Of two ways to one position, the search
 * continues only that which leaves more optional steps unused.
 */
final class Linearization {

  /** Bounds the time and the memory of one search. */
  private static final int MAX_PATHS = 100_000;

  /** The result of a search. */
  sealed interface Result {}

  /** An order exists. */
  record Found() implements Result {}

  /**
   * No order exists.
   *
   * @param step the first step that the longest order lacks
   * @param state the state at the end of that order
   */
  record Stuck(Step step, State state) implements Result {}

  /** The search reached its limit. */
  record Undecided() implements Result {}

  /**
   * The end of a partial order.
   *
   * @param done the indexes of its required steps
   */
  private record Position(BitSet done, State state) {}

  /**
   * A way to a position.
   *
   * @param used the indexes of its optional steps
   */
  private record Path(Position position, BitSet used) {

    int length() {
      return position.done().cardinality();
    }
  }

  private final List<Step> required;
  private final List<Step> optional = new ArrayList<>();
  private final BitSet firstOfKind = new BitSet();
  private final Map<Position, List<BitSet>> visited = new HashMap<>();
  private final Queue<Path> open =
      new PriorityQueue<>(
          Comparator.<Path>comparingInt(path -> path.used().cardinality())
              .thenComparingInt(path -> -path.length()));

  private Linearization(List<Step> required, Collection<List<Step>> kinds) {
    this.required = sorted(required, Comparator.comparingLong(step -> step.span().endMicros()));
    for (List<Step> kind : kinds) {
      firstOfKind.set(optional.size());
      optional.addAll(sorted(kind, Comparator.comparingLong(step -> step.span().beginMicros())));
    }
  }

  /**
   * Searches for an order that begins with an empty register.
   *
   * @param required steps that have taken effect
   * @param optional steps that may have taken effect, in groups that differ only in their begin
   */
  static Result search(List<Step> required, Collection<List<Step>> optional) {
    return new Linearization(required, optional).search();
  }

  private Result search() {
    add(new BitSet(), State.EMPTY, new BitSet());
    Path longest = open.element();
    for (int paths = 0; !open.isEmpty(); paths++) {
      if (paths + open.size() > MAX_PATHS) return new Undecided();
      Path path = open.remove();
      if (path.length() == required.size()) return new Found();
      if (path.length() > longest.length()) longest = path;
      if (isNew(path)) extend(path.position().done(), path.position().state(), path.used());
    }
    Position end = longest.position();
    return new Stuck(required.get(end.done().nextClearBit(0)), end.state());
  }

  /** Notes a path, unless an earlier one has reached its position with a subset of its steps. */
  private boolean isNew(Path path) {
    List<BitSet> earlier = visited.computeIfAbsent(path.position(), any -> new ArrayList<>());
    if (earlier.stream().anyMatch(used -> used.stream().allMatch(path.used()::get))) return false;
    return earlier.add(path.used());
  }

  private void extend(BitSet done, State state, BitSet used) {
    long horizon = horizon(done);
    long nextRevision = nextRevision(done);
    if (state.earliestEndMicros() != Step.NEVER && state.earliestEndMicros() <= horizon)
      add(done, State.EMPTY, used);
    for (int i = done.nextClearBit(0); i < required.size(); i = done.nextClearBit(i + 1)) {
      Step step = required.get(i);
      boolean isDue = step.effect().isPresent() && step.revision() <= nextRevision;
      if (isDue && step.canFollow(state, horizon)) add(with(done, i), step.after(state), used);
    }
    for (int i = used.nextClearBit(0); i < optional.size(); i = used.nextClearBit(i + 1)) {
      Step step = optional.get(i);
      if ((firstOfKind.get(i) || used.get(i - 1)) && step.canFollow(state, horizon))
        add(done, step.after(state), with(used, i));
    }
  }

  /** Adds a path, with all steps that change nothing and can follow it. */
  private void add(BitSet before, State state, BitSet used) {
    BitSet done = (BitSet) before.clone();
    // One pass suffices: only a step that ends earlier can keep another one waiting.
    for (int i = done.nextClearBit(0); i < required.size(); i = done.nextClearBit(i + 1)) {
      Step step = required.get(i);
      if (step.effect().isEmpty() && step.canFollow(state, horizon(done))) done.set(i);
    }
    open.add(new Path(new Position(done, state), used));
  }

  /** The earliest end of an unfinished step. The next step must begin before it. */
  private long horizon(BitSet done) {
    int first = done.nextClearBit(0);
    return first < required.size() ? required.get(first).span().endMicros() : Step.NEVER;
  }

  private long nextRevision(BitSet done) {
    long next = Long.MAX_VALUE;
    for (int i = done.nextClearBit(0); i < required.size(); i = done.nextClearBit(i + 1))
      if (required.get(i).revision() > 0) next = Math.min(next, required.get(i).revision());
    return next;
  }

  private static BitSet with(BitSet indexes, int index) {
    BitSet more = (BitSet) indexes.clone();
    more.set(index);
    return more;
  }

  private static List<Step> sorted(List<Step> steps, Comparator<Step> order) {
    return steps.stream().sorted(order).toList();
  }
}
