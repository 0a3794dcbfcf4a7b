package io.gramme.replica.hints;

import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.hints.HintRules.ClusterView;
import io.gramme.replica.hints.RangeRepairPlan.Range;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The pending range repairs of a node, and the callers that wait until they are on disk. It acts
 * only through its ports, so {@link HintBuffers} and the cluster simulation run the same code. Not
 * thread-safe.
 */
public final class RangeRepairs {

  /** The disk, and the anti-entropy of the targets. */
  public interface Ports {

    /** Records a repair on disk. The result arrives at {@link RangeRepairs#onWritten}. */
    void write(Range range, long number);

    /** Deletes a repair from the disk. */
    void completeRepair(Range range);

    /** Sends to the anti-entropy of a target, which may be this node. */
    void send(NodeId target, HintProtocol.RepairRange request);

    /**
     * The ref of one request, because a response contains no request number. It stays the same
     * until {@link #stopWaiting}. Its responses arrive at {@link RangeRepairs#onRepaired}.
     */
    ActorRef<HintProtocol.RangeRepaired> replyTo(Range range, long number);

    void stopWaiting(long number);
  }

  private final Ports ports;
  private final Effects effects = new Effects();
  private final Duration scanEvery;
  private final NodeStats stats;
  private final Map<Range, List<Consumer<Boolean>>> listeners = new HashMap<>();
  private RangeRepairPlan plan;
  private long nextScanMillis = Long.MIN_VALUE;

  /**
   * @param stored the repairs that are on disk
   */
  public RangeRepairs(RangeRepairPlan stored, Ports ports, Duration scanEvery, NodeStats stats) {
    this.plan = stored;
    this.ports = ports;
    this.scanEvery = scanEvery;
    this.stats = stats;
  }

  /** A target missed a write without a hint. */
  public void onMissed(Range range) {
    if (!plan.repairs().containsKey(range)) stats.count(Metric.RANGE_REPAIRS_REQUIRED);
    apply(plan.onMissed(range));
  }

  /**
   * As {@link #onMissed(Range)}, with a listener.
   *
   * @param listener receives once whether the repair is recorded on disk
   */
  public void onMissed(Range range, Consumer<Boolean> listener) {
    if (!plan.isWritten(range))
      listeners.computeIfAbsent(range, any -> new ArrayList<>()).add(listener);
    onMissed(range);
    if (plan.isWritten(range) && !listeners.containsKey(range)) listener.accept(true);
  }

  /**
   * As {@link #onMissed(Range, Consumer)}, for several ranges.
   *
   * @param ranges at least one range
   * @param listener receives once whether all repairs are recorded on disk
   */
  void onMissed(Collection<Range> ranges, Consumer<Boolean> listener) {
    AllWritten allWritten = new AllWritten(ranges.size(), listener);
    ranges.forEach(range -> onMissed(range, allWritten::add));
  }

  /** Combines several results into one. */
  private static final class AllWritten {

    private final Consumer<Boolean> listener;
    private int missing;
    private boolean isAll = true;

    AllWritten(int missing, Consumer<Boolean> listener) {
      this.missing = missing;
      this.listener = listener;
    }

    void add(boolean answer) {
      isAll &= answer;
      if (--missing == 0) listener.accept(isAll);
    }
  }

  /** A write ended. */
  public void onWritten(Range range, long number, boolean isWritten) {
    plan = plan.onWritten(range, number, isWritten);
    boolean isRecorded = plan.isWritten(range);
    List<Consumer<Boolean>> waiting = listeners.remove(range);
    if (waiting != null) waiting.forEach(each -> each.accept(isRecorded));
  }

  /** A target has completed a request. */
  public void onRepaired(Range range, long number) {
    boolean wasPending = plan.repairs().containsKey(range);
    apply(plan.onRepaired(range, number));
    if (wasPending && !plan.repairs().containsKey(range)) stats.count(Metric.RANGES_REPAIRED);
  }

  /**
   * A periodic tick, which scans the pending repairs at the configured interval.
   *
   * @param nowMillis time of a clock that never goes back
   */
  public void onTick(ClusterView view, long nowMillis) {
    if (nowMillis < nextScanMillis) return;
    nextScanMillis = nowMillis + scanEvery.toMillis();
    apply(plan.onScan(view.ring().participants()::contains, view.reachable()));
  }

  /** The partitions with pending repairs, by target. */
  public SortedMap<NodeId, SortedSet<Integer>> byTarget() {
    return plan.byTarget();
  }

  private void apply(Step<RangeRepairPlan, RangeRepairPlan.Effect> step) {
    plan = step.next();
    step.effects().forEach(effect -> effect.performOn(effects));
  }

  private final class Effects implements RangeRepairPlan.Shell {

    @Override
    public void write(Range range, long number) {
      ports.write(range, number);
    }

    @Override
    public void ask(Range range, long number) {
      ports.send(
          range.target(),
          new HintProtocol.RepairRange(range.partition(), ports.replyTo(range, number)));
    }

    @Override
    public void stopWaiting(long number) {
      ports.stopWaiting(number);
    }

    @Override
    public void completeRepair(Range range) {
      ports.completeRepair(range);
    }
  }
}
