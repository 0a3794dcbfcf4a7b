package io.gramme.simulation.consensus;

import io.gramme.simulation.consensus.Operation.Kind;
import io.gramme.simulation.consensus.Operation.Result;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether the operations of one key are linearizable (Herlihy and Wing 1990). It searches
 * for an order in which each takes effect at one moment between its request and its response (Wing
 * and Gong 1993, with the cache of Lowe 2017).
 *
 * <p>The specification is a register with conditions. Revisions grow from change to change. A lease
 * ends once, at its time, give or take the difference of the clocks. A refused write never takes
 * effect, and one with an unknown result at most once.
 */
final class Linearizability {

  /** The state of a key without a value. Any other state is the index of the put. */
  private static final int ABSENT = -1;

  /**
   * Unseen writes only explain the state that the next operation meets. The longest useful chain
   * deletes a value, creates another, and replaces that by a lease.
   */
  private static final int MAX_CHAIN = 3;

  private record Place(BitSet requiredDone, int state, int chain) {}

  private final long clockDifferenceMillis;

  /**
   * The first {@link #required} ones have certainly taken effect, and are in the order of their
   * ends. The others are unseen: writes with an unknown result whose value no read has returned.
   */
  private final List<Operation> operations = new ArrayList<>();

  private final int required;

  /** The revision of each change, from its response or from a read; 0 if no client has seen it. */
  private final long[] revisions;

  /**
   * For each place without a way on, the sets of unseen writes that the search used to reach it.
   */
  private final Map<Place, List<BitSet>> visited = new HashMap<>();

  /** The first operation that no order has included. */
  private int furthest;

  /**
   * The first violation in a history; empty if it is linearizable.
   *
   * @param clockDifferenceMillis the largest difference between two readings of wall clocks at one
   *     true time, also across their jumps
   */
  static Optional<String> violation(List<Operation> history, long clockDifferenceMillis) {
    Map<String, Operation> puts = new HashMap<>();
    for (Operation each : history) if (each.kind() == Kind.PUT) puts.put(each.value(), each);
    Map<String, Long> revisions = new HashMap<>();
    for (Operation each : history) {
      if (each.result() != Result.DONE || !each.hasValue()) continue;
      Operation put = puts.get(each.value());
      if (put == null) return Optional.of("no client wrote the result of " + each);
      if (!put.isChange()) return Optional.of("a failed write took effect: " + put + "; " + each);
      if (each.revision() < 1) return Optional.of("a value has no revision: " + each);
      if (revisions.computeIfAbsent(each.value(), first -> each.revision()) != each.revision())
        return Optional.of("a value has two revisions: " + each);
    }
    return new Linearizability(history, revisions, clockDifferenceMillis).violation();
  }

  private Linearizability(List<Operation> history, Map<String, Long> seen, long difference) {
    this.clockDifferenceMillis = difference;
    List<Operation> unseen = new ArrayList<>();
    for (Operation each : history) {
      if (each.result() == Result.REFUSED) continue;
      if (each.result() != Result.UNKNOWN) operations.add(each);
      else if (each.isChange()) (seen.containsKey(each.value()) ? operations : unseen).add(each);
    }
    operations.sort(Comparator.comparingLong(Operation::latestMillis));
    this.required = operations.size();
    unseen.sort(Comparator.comparingLong(Operation::beginMillis));
    operations.addAll(unseen);
    this.revisions =
        operations.stream()
            .mapToLong(
                each -> each.isChange() ? seen.getOrDefault(each.value(), each.revision()) : 0)
            .toArray();
  }

  private Optional<String> violation() {
    return canFinish(new BitSet(), ABSENT, 0, 0)
        ? Optional.empty()
        : Optional.of("not linearizable: no order explains " + operations.get(furthest));
  }

  /**
   * Whether the remaining operations have an order.
   *
   * @param highest the highest revision of the operations that are done
   * @param chain the number of unseen writes since the last required operation
   */
  private boolean canFinish(BitSet done, int state, long highest, int chain) {
    int first = done.nextClearBit(0);
    if (first >= required) return true;
    furthest = Math.max(furthest, first);
    long until = operations.get(first).latestMillis();
    // An operation that changes nothing loses nothing by taking effect as early as it can.
    for (int i = first; i < required; i = done.nextClearBit(i + 1)) {
      Operation next = operations.get(i);
      if (!next.isChange() && next.beginMillis() <= until && fits(next, state))
        return canFinish(with(done, i), state, highest, 0);
    }
    if (!isNew(done, state, chain)) return false;
    if (mayExpire(state, until) && canFinish(done, ABSENT, highest, chain)) return true;
    for (int i = first; i < operations.size(); i = done.nextClearBit(i + 1)) {
      Operation next = operations.get(i);
      if (!next.isChange() || next.beginMillis() > until || !fits(next, state)) continue;
      if (revisions[i] > 0 && (revisions[i] <= highest || skipsRevision(done, i))) continue;
      if (i >= required && (chain == MAX_CHAIN || hasEarlierTwin(done, i))) continue;
      int after = next.kind() == Kind.PUT ? i : ABSENT;
      int longer = i < required ? 0 : chain + 1;
      if (canFinish(with(done, i), after, Math.max(highest, revisions[i]), longer)) return true;
    }
    return false;
  }

  /** A visit that has used only some of these unseen writes had all choices of this one. */
  private boolean isNew(BitSet done, int state, int chain) {
    BitSet used = done.get(required, operations.size());
    List<BitSet> earlier =
        visited.computeIfAbsent(
            new Place(done.get(0, required), state, chain), it -> new ArrayList<>());
    for (BitSet each : earlier) if (each.stream().allMatch(used::get)) return false;
    return earlier.add(used);
  }

  /** Of unseen writes that differ only in their values, the first can do all that another can. */
  private boolean hasEarlierTwin(BitSet done, int unseen) {
    Operation write = operations.get(unseen);
    for (int i = done.nextClearBit(required); i < unseen; i = done.nextClearBit(i + 1)) {
      Operation other = operations.get(i);
      if (other.kind() == write.kind()
          && other.condition().equals(write.condition())
          && other.leaseMillis() == write.leaseMillis()) return true;
    }
    return false;
  }

  /** Whether a change with a lower revision could never follow this one. */
  private boolean skipsRevision(BitSet done, int change) {
    for (int i = done.nextClearBit(0); i < required; i = done.nextClearBit(i + 1))
      if (revisions[i] > 0 && revisions[i] < revisions[change]) return true;
    return false;
  }

  /** Whether an operation has its result in this state. */
  private boolean fits(Operation operation, int state) {
    if (mustHaveExpired(state, operation.beginMillis())) return false;
    if (operation.kind() == Kind.GET)
      return operation
          .value()
          .equals(state == ABSENT ? Operation.NO_VALUE : operations.get(state).value());
    return holds(operation, state) == operation.isChange();
  }

  private boolean holds(Operation write, int state) {
    Operation.Condition condition = write.condition();
    if (state == ABSENT) return condition.allowsNoValue() && write.kind() == Kind.PUT;
    return condition.allowsValue()
        && (condition.revision() == 0 || condition.revision() == revisions[state]);
  }

  private boolean mayExpire(int state, long byMillis) {
    if (state == ABSENT) return false;
    Operation put = operations.get(state);
    return put.leaseMillis() > 0
        && byMillis >= put.beginMillis() + put.leaseMillis() - clockDifferenceMillis;
  }

  private boolean mustHaveExpired(int state, long atMillis) {
    if (state == ABSENT) return false;
    Operation put = operations.get(state);
    return put.leaseMillis() > 0
        && atMillis - put.leaseMillis() - clockDifferenceMillis > put.latestMillis();
  }

  private static BitSet with(BitSet done, int index) {
    BitSet more = (BitSet) done.clone();
    more.set(index);
    return more;
  }
}
