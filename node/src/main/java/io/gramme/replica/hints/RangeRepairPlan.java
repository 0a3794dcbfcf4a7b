package io.gramme.replica.hints;

import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The range repairs of all targets: which are recorded on disk, which the target was asked for, and
 * which are complete.
 *
 * <p>A repair is complete only if the comparison began after the last missed write. Each request
 * therefore has a number, and another missed write invalidates the current number.
 *
 * @param repairs the pending repairs
 * @param lastNumber the last number of a write or a request
 */
public record RangeRepairPlan(SortedMap<Range, Repair> repairs, long lastNumber) {

  static final RangeRepairPlan NONE = new RangeRepairPlan(new TreeMap<>(), 0);

  /** The maximum number of comparisons that this node waits for at the same time. */
  static final int MAX_REQUESTS = 64;

  /** The number of scans after which an unanswered request makes room for another range. */
  static final int MAX_SCANS_PER_REQUEST = 60;

  /** The replica of one partition on one target. */
  public record Range(NodeId target, int partition) implements Comparable<Range> {

    private static final Comparator<Range> ORDER =
        Comparator.comparing(Range::target).thenComparing(Range::partition);

    @Override
    public int compareTo(Range other) {
      return ORDER.compare(this, other);
    }
  }

  /**
   * The progress of one repair.
   *
   * @param writeId the number of the current write, {@link #WRITTEN} if the repair is on disk
   * @param requestId the number of the current request, 0 if there is none
   * @param scans the number of scans since the request was first sent
   * @param turn the position in the queue for requests; the lowest goes first
   */
  record Repair(long writeId, long requestId, int scans, long turn) {

    static final long WRITTEN = 0;

    boolean isWritten() {
      return writeId == WRITTEN;
    }

    boolean isRequested() {
      return requestId != 0;
    }

    Repair withWrite(long number) {
      return new Repair(number, requestId, scans, turn);
    }

    Repair withRequest(long number) {
      return new Repair(writeId, number, 0, turn);
    }

    Repair requestedAgain() {
      return new Repair(writeId, requestId, scans + 1, turn);
    }

    Repair withoutRequest(long nextTurn) {
      return new Repair(writeId, 0, 0, nextTurn);
    }
  }

  public sealed interface Effect {
    void performOn(Shell shell);
  }

  /** Records the repair on disk. The result arrives with the same number. */
  record Write(Range range, long number) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.write(range, number);
    }
  }

  /** Sends a request to the target, possibly again under the same number. */
  record Ask(Range range, long number) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.ask(range, number);
    }
  }

  /** Ignores the response to a request from now on. */
  record StopWaiting(long number) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.stopWaiting(number);
    }
  }

  /** Deletes the record of the repair from disk. */
  record Complete(Range range) implements Effect {
    @Override
    public void performOn(Shell shell) {
      shell.completeRepair(range);
    }
  }

  /**
   * The component that performs the effects. It has one method per effect, so a new effect does not
   * compile until every shell performs it.
   */
  public interface Shell {
    void write(Range range, long number);

    void ask(Range range, long number);

    void stopWaiting(long number);

    void completeRepair(Range range);
  }

  /** The plan after a start, with the repairs that are on disk. */
  public static RangeRepairPlan of(Map<NodeId, ? extends SortedSet<Integer>> stored) {
    SortedMap<Range, Repair> repairs = new TreeMap<>();
    stored.forEach((target, partitions) ->
        partitions.forEach(
            p -> repairs.put(new Range(target, p), new Repair(Repair.WRITTEN, 0, 0, 0))));
    return new RangeRepairPlan(repairs, 0);
  }

  /** A target missed a write without a hint. */
  public Step<RangeRepairPlan, Effect> onMissed(Range range) {
    Repair known = repairs.get(range);
    if (known == null) {
      long number = lastNumber + 1;
      return Step.to(with(range, new Repair(number, 0, 0, 0), number), new Write(range, number));
    }
    if (!known.isRequested()) return Step.to(this);
    return Step.to(
        with(range, known.withoutRequest(known.turn()), lastNumber),
        new StopWaiting(known.requestId()));
  }

  /** A write ended. If it failed, the next scan repeats it. */
  public RangeRepairPlan onWritten(Range range, long number, boolean isWritten) {
    Repair repair = repairs.get(range);
    if (repair == null || repair.writeId() != number || !isWritten) return this;
    return with(range, repair.withWrite(Repair.WRITTEN), lastNumber);
  }

  /** The target has compared the partition with all others. */
  public Step<RangeRepairPlan, Effect> onRepaired(Range range, long number) {
    Repair repair = repairs.get(range);
    if (repair == null || repair.requestId() != number) return Step.to(this);
    SortedMap<Range, Repair> others = new TreeMap<>(repairs);
    others.remove(range);
    return Step.to(
        new RangeRepairPlan(others, lastNumber),
        List.of(new StopWaiting(number), new Complete(range)));
  }

  /**
   * Sends requests to the reachable targets, and drops the repairs of nodes that have left the
   * ring.
   */
  public Step<RangeRepairPlan, Effect> onScan(Predicate<NodeId> isMember, Set<NodeId> reachable) {
    SortedMap<Range, Repair> next = new TreeMap<>();
    List<Effect> effects = new ArrayList<>();
    long number = lastNumber;
    for (Map.Entry<Range, Repair> each : repairs.entrySet()) {
      Range range = each.getKey();
      Repair repair = each.getValue();
      if (repair.isRequested() && isRequestObsolete(range, repair, isMember, reachable)) {
        effects.add(new StopWaiting(repair.requestId()));
        repair = repair.withoutRequest(++number);
      }
      if (!isMember.test(range.target())) {
        effects.add(new Complete(range));
        continue;
      }
      if (!repair.isWritten()) {
        repair = repair.withWrite(++number);
        effects.add(new Write(range, number));
      }
      if (repair.isRequested()) {
        repair = repair.requestedAgain();
        effects.add(new Ask(range, repair.requestId()));
      }
      next.put(range, repair);
    }
    return new RangeRepairPlan(next, number).requestMore(reachable, effects);
  }

  private static boolean isRequestObsolete(
      Range range, Repair repair, Predicate<NodeId> isMember, Set<NodeId> reachable) {
    return repair.scans() >= MAX_SCANS_PER_REQUEST
        || !isMember.test(range.target())
        || !reachable.contains(range.target());
  }

  /** Sends requests up to the limit. The ranges that waited longest go first. */
  private Step<RangeRepairPlan, Effect> requestMore(Set<NodeId> reachable, List<Effect> effects) {
    long active = repairs.values().stream().filter(Repair::isRequested).count();
    List<Map.Entry<Range, Repair>> chosen =
        repairs.entrySet().stream()
            .filter(each -> !each.getValue().isRequested())
            .filter(each -> reachable.contains(each.getKey().target()))
            .sorted(Comparator.comparingLong(each -> each.getValue().turn()))
            .limit(Math.max(0, MAX_REQUESTS - active))
            .toList();
    SortedMap<Range, Repair> all = new TreeMap<>(repairs);
    long number = lastNumber;
    for (Map.Entry<Range, Repair> each : chosen) {
      all.put(each.getKey(), each.getValue().withRequest(++number));
      effects.add(new Ask(each.getKey(), number));
    }
    return Step.to(new RangeRepairPlan(all, number), effects);
  }

  /** Whether a repair is on disk. */
  public boolean isWritten(Range range) {
    Repair repair = repairs.get(range);
    return repair != null && repair.isWritten();
  }

  /** The partitions with pending repairs, by target. */
  public SortedMap<NodeId, SortedSet<Integer>> byTarget() {
    SortedMap<NodeId, SortedSet<Integer>> all = new TreeMap<>();
    for (Range each : repairs.keySet()) {
      all.computeIfAbsent(each.target(), target -> new TreeSet<>()).add(each.partition());
    }
    return all;
  }

  private RangeRepairPlan with(Range range, Repair repair, long number) {
    SortedMap<Range, Repair> all = new TreeMap<>(repairs);
    all.put(range, repair);
    return new RangeRepairPlan(all, number);
  }
}
