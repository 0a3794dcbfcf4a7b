package io.gramme.repair.reaping;

import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.replica.vnode.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.TreeProtocol.Roots;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds a page of old tombstones of one partition, waits for a slice, and runs a {@link ReapRound}
 * with its timer. Not thread-safe.
 */
public final class ReapRunner {

  /** The messages and the timer of a round: an actor, or a simulation. */
  public interface Host extends ReapEffect.Messages {

    /**
     * Asks this node's replica. {@link ReapRunner#onReply} may follow.
     *
     * @param after the end of the previous page
     * @param minAge only tombstones that are older
     * @param limit maximum number of tombstones
     */
    void findTombstones(Blob after, Duration minAge, int limit);

    /** Asks admission control. {@link ReapRunner#onSliceAnswered} follows. */
    void askForSlice();

    /** Starts the only timer anew. {@link ReapRunner#onDeadline} follows. */
    void startTimer(Duration delay);

    /** Reports, at most once, that the round only waits for {@code reap-delay} from now on. */
    void reportProven(ReapSchedule.Proof proof);

    /** Reports the end of a round that has begun. */
    void report(ReapEnding ending, int reapedCount);
  }

  private enum Phase {
    FINDING,
    WAITING_FOR_SLICE,
    RUNNING,
    FINISHED
  }

  private final Host host;
  private final TombstoneSettings settings;
  private final Duration timeout;
  private final Effects effects = new Effects();
  private final ReapPlan plan;
  private final Blob after;
  private List<DeletedKey> found = List.of();
  private Blob next = Blob.EMPTY;
  private Set<NodeId> reachable;
  private Phase phase = Phase.FINDING;
  private ReapRound round = new ReapRound.Finished();

  /**
   * @param timeout for replies
   * @param plan the nodes that take part, without tombstones
   * @param after the end of the previous page; {@link Blob#EMPTY} for the first one
   * @param reachable the reachable nodes, including this one
   */
  public ReapRunner(
      Host host,
      TombstoneSettings settings,
      Duration timeout,
      ReapPlan plan,
      Blob after,
      Set<NodeId> reachable) {
    this.host = host;
    this.settings = settings;
    this.timeout = timeout;
    this.plan = plan;
    this.after = after;
    this.reachable = reachable;
  }

  public void begin() {
    findTombstones();
    host.startTimer(timeout);
  }

  /** A replica replied. */
  public void onReply(Reply reply) {
    if (reply instanceof TombstonesFound page) onFound(page);
    else if (phase != Phase.RUNNING) phase = Phase.FINISHED;
    else if (reply instanceof Roots roots)
      apply(round.onRoots(roots.from(), roots.roots().keySet()));
    else if (reply instanceof MatchingSynced synced)
      apply(round.onConfirmed(synced.from(), synced.entries()));
    else if (reply instanceof TombstonesReaped) apply(round.onReaped(reply.from()));
    else apply(round.onFailure(reply.from()));
  }

  private void onFound(TombstonesFound page) {
    if (phase == Phase.RUNNING) apply(round.onCompared(page.tombstones()));
    if (phase != Phase.FINDING) return;
    found = page.tombstones();
    next = page.next();
    phase = found.isEmpty() ? Phase.FINISHED : Phase.WAITING_FOR_SLICE;
    if (!isFinished()) host.askForSlice();
  }

  public void onSliceAnswered(boolean isGranted) {
    if (phase != Phase.WAITING_FOR_SLICE) return;
    phase = isGranted ? Phase.RUNNING : Phase.FINISHED;
    if (isGranted) apply(ReapRound.begin(plan.with(found), reachable));
    found = List.of();
  }

  public void onHints(NodeId from, long count) {
    apply(round.onHints(from, count));
  }

  /** Reads the tombstones again, because the comparison can have changed them. */
  public void onCompared() {
    if (phase == Phase.RUNNING) findTombstones();
  }

  public void onMarked(NodeId from, ReapMark mark) {
    apply(round.onMarked(from, mark));
  }

  /** The reachable nodes have changed. The set includes this one. */
  public void onReachable(Set<NodeId> now) {
    Set<NodeId> lost = new TreeSet<>(reachable);
    lost.removeAll(now);
    reachable = now;
    for (NodeId node : lost) apply(round.onFailure(node));
  }

  /** The wait for a slice has no deadline, because admission control always responds. */
  public void onDeadline() {
    if (phase == Phase.FINDING) phase = Phase.FINISHED;
    else apply(round.onDeadline());
  }

  public boolean isFinished() {
    return phase == Phase.FINISHED;
  }

  private void findTombstones() {
    host.findTombstones(after, settings.grace(), settings.sliceLimit());
  }

  private void apply(Step<ReapRound, ReapEffect> step) {
    round = step.next();
    for (ReapEffect effect : step.effects()) effect.performOn(effects);
  }

  private final class Effects implements ReapEffect.Shell {

    @Override
    public ReapEffect.Messages messages() {
      return host;
    }

    @Override
    public void awaitAnswers() {
      host.startTimer(timeout);
    }

    @Override
    public void awaitDrained() {
      host.startTimer(settings.reapDelay());
      if (round instanceof ReapRound.Draining draining)
        host.reportProven(new ReapSchedule.Proof(next, draining.packed().bytes().size()));
    }

    @Override
    public void report(ReapEnding ending, int reapedCount) {
      phase = Phase.FINISHED;
      host.report(ending, reapedCount);
    }
  }
}
