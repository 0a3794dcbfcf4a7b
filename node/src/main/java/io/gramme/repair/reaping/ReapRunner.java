package io.gramme.repair.reaping;

import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.machine.Step;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.repair.Host;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.reaping.ReapSchedule.Page;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.FindTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetRoots;
import io.gramme.replica.vnode.protocol.TreeProtocol.Roots;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Finds a page of old tombstones of one partition, waits for a slice, and runs a {@link ReapRound}
 * with its messages and its timer. Not thread-safe.
 */
final class ReapRunner {

  /** Receives the progress of a round. */
  interface Listener {

    /** Passes a later input to the round, unless it has stopped. */
    void tell(Page page, Consumer<ReapRunner> input);

    /** Reports, at most once, that the primaries have confirmed tombstones of the page. */
    void proven(Page page, ReapSchedule.Proof proof);

    /** Asks for a new reap mark. {@link ReapRunner#onMarkEnded} follows. */
    void awaitsMark(Request request);

    /** Reports that the round only waits for {@code reap-delay} from now on. */
    void draining(Page page, Blob next);

    /** Reports the end of a round that has begun, and that of its page. */
    void ended(Page page, Blob next, ReapEnding ending, int reapedCount);
  }

  /** The refs at which all rounds of a node receive their replies. */
  record Refs(
      ActorRef<Reply> replies,
      ActorRef<HintProtocol.HintsCounted> counts,
      ActorRef<AntiEntropy.Compared> comparisons) {}

  /**
   * The parameters of a round.
   *
   * @param page the tombstones, and the number that replies repeat
   * @param ring the ring at the beginning
   * @param plan the nodes that take part, without tombstones
   * @param members at their addresses of the round's beginning
   */
  record Request(Page page, Ring ring, ReapPlan plan, RunningReaps.Members members, Refs refs) {}

  private enum Phase {
    FINDING,
    WAITING_FOR_SLICE,
    RUNNING,
    FINISHED
  }

  private final Host host;
  private final RunningReaps.Dependencies dependencies;
  private final Request request;
  private final Page page;
  private final Listener listener;
  private final Effects effects = new Effects();
  private List<DeletedKey> found = List.of();
  private Blob next = Blob.EMPTY;
  private Set<NodeId> reachable;
  private Phase phase = Phase.FINDING;
  private ReapRound round = new ReapRound.Finished();

  ReapRunner(
      Host host, RunningReaps.Dependencies dependencies, Request request, Listener listener) {
    this.host = host;
    this.dependencies = dependencies;
    this.request = request;
    this.page = request.page();
    this.listener = listener;
    this.reachable = request.members().reachable();
  }

  Page page() {
    return page;
  }

  void begin() {
    findTombstones();
    startTimer(dependencies.timeout());
  }

  /** A replica replied. */
  void onReply(Reply reply) {
    if (reply instanceof TombstonesFound it) onFound(it);
    else if (phase != Phase.RUNNING) phase = Phase.FINISHED;
    else if (reply instanceof Roots roots)
      apply(round.onRoots(roots.from(), roots.roots().keySet()));
    else if (reply instanceof MatchingSynced synced)
      apply(round.onConfirmed(synced.from(), synced.entries()));
    else if (reply instanceof TombstonesReaped) apply(round.onReaped(reply.from()));
    else apply(round.onFailure(reply.from()));
  }

  private void onFound(TombstonesFound reply) {
    if (phase == Phase.RUNNING) apply(round.onCompared(reply.tombstones()));
    if (phase != Phase.FINDING) return;
    found = reply.tombstones();
    next = reply.next();
    phase = found.isEmpty() ? Phase.FINISHED : Phase.WAITING_FOR_SLICE;
    if (isFinished()) return;
    host.askForSlice(
        WorkKind.REAPING,
        answer ->
            listener.tell(page, it -> it.onSliceAnswered(answer instanceof Admission.Granted)));
  }

  private void onSliceAnswered(boolean isGranted) {
    if (phase != Phase.WAITING_FOR_SLICE) return;
    phase = isGranted ? Phase.RUNNING : Phase.FINISHED;
    if (isGranted) apply(ReapRound.begin(request.plan().with(found), reachable));
    found = List.of();
  }

  void onHints(HintProtocol.HintsCounted reply) {
    apply(round.onHints(reply.from(), reply.count()));
  }

  /** Reads the tombstones again, because the comparison can have changed them. */
  void onCompared() {
    if (phase == Phase.RUNNING) findTombstones();
  }

  void onMarkEnded(boolean isAgreed) {
    apply(isAgreed ? round.onMarked() : round.onDeadline());
  }

  /** The reachable nodes have changed. The set includes this one. */
  void onReachable(Set<NodeId> now) {
    Set<NodeId> lost = new TreeSet<>(reachable);
    lost.removeAll(now);
    reachable = now;
    for (NodeId node : lost) apply(round.onFailure(node));
  }

  /** The wait for a slice has no deadline, because admission control always responds. */
  private void onDeadline() {
    if (phase == Phase.FINDING) phase = Phase.FINISHED;
    else apply(round.onDeadline());
  }

  boolean isFinished() {
    return phase == Phase.FINISHED;
  }

  private void findTombstones() {
    TombstoneSettings settings = dependencies.settings();
    long before = host.node().nowMillis() - settings.grace().toMillis();
    host.send(
        host.node().id(),
        new FindTombstones(
            page.number(),
            page.partition(),
            page.after(),
            before,
            settings.sliceLimit(),
            deadline(),
            request.refs().replies()));
  }

  /** The page is the key of the round's only timer. */
  private void startTimer(Duration delay) {
    host.startTimer(page, delay, () -> listener.tell(page, ReapRunner::onDeadline));
  }

  private long deadline() {
    return host.deadline(dependencies.timeout());
  }

  private void apply(Step<ReapRound, ReapEffect> step) {
    round = step.next();
    for (ReapEffect effect : step.effects()) effect.performOn(effects);
  }

  private final class Effects implements ReapEffect.Shell {

    @Override
    public void countHints(NodeId member) {
      var count =
          new HintProtocol.CountHints(
              page.number(),
              page.partition(),
              request.ring().participantsStamp(),
              deadline(),
              request.refs().counts());
      request.members().hints().accept(member, count);
    }

    @Override
    public void readRoots(NodeId member) {
      send(member, new GetRoots(page.number(), page.partition(), deadline(), replies()));
    }

    @Override
    public void compare() {
      var compare =
          new AntiEntropy.Compare(
              page.partition(), request.ring().id(), page.number(), request.refs().comparisons());
      dependencies.antiEntropy().tell(compare);
    }

    @Override
    public void confirm(NodeId member, List<LeafEntry> entries) {
      send(
          member,
          new SyncMatching(page.number(), page.partition(), entries, deadline(), replies()));
    }

    /** The mark has deadlines of its own. */
    @Override
    public void awaitMark() {
      host.cancelTimer(page);
      listener.awaitsMark(request);
      if (round instanceof ReapRound.Marking marking)
        listener.proven(page, new ReapSchedule.Proof(next, marking.packed().bytes().size()));
    }

    @Override
    public void reap(NodeId primary, List<LeafEntry> entries) {
      send(
          primary,
          new ReapTombstones(page.number(), page.partition(), entries, deadline(), replies()));
    }

    @Override
    public void awaitAnswers() {
      startTimer(dependencies.timeout());
    }

    @Override
    public void awaitDrained() {
      startTimer(dependencies.settings().reapDelay());
      listener.draining(page, next);
    }

    @Override
    public void report(ReapEnding ending, int reapedCount) {
      phase = Phase.FINISHED;
      listener.ended(page, next, ending, reapedCount);
    }

    private void send(NodeId member, VnodeProtocol.Command command) {
      request.members().vnodes().accept(member, command);
    }

    private ActorRef<Reply> replies() {
      return request.refs().replies();
    }
  }
}
