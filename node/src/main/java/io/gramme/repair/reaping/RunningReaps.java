package io.gramme.repair.reaping;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.platform.stats.Backlogs;
import io.gramme.repair.Host;
import io.gramme.repair.Worker;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.reaping.ReapSchedule.Page;
import io.gramme.replica.hints.HintBuffers;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The reaping rounds of one node. It begins a {@link ReapRunner} for each page that the {@link
 * ReapSchedule} selects, and passes each reply to the round with its number. Not thread-safe.
 */
public final class RunningReaps implements Worker {

  /**
   * The collaborators of the rounds.
   *
   * @param antiEntropy compares partitions on request
   * @param members returns the members while this node has these peers
   * @param timeout for replies of other nodes
   * @param failed receives the exception of a round, which then stops; the other rounds continue
   * @param view receives the view at each tick
   */
  public record Dependencies(
      ActorRef<AntiEntropy.Command> antiEntropy,
      Function<Peers, Members> members,
      TombstoneSettings settings,
      ReapSchedule.Capacity capacity,
      Duration timeout,
      Consumer<RuntimeException> failed,
      Consumer<TombstonesView> view) {}

  /**
   * The members at one moment, and the ways to their actors. A round keeps those of its beginning,
   * so it sends nothing to a process that has started at another address since.
   *
   * @param reachable the reachable nodes, including this one
   */
  public record Members(
      Set<NodeId> reachable,
      BiConsumer<NodeId, VnodeProtocol.Command> vnodes,
      BiConsumer<NodeId, HintProtocol.CountHints> hints,
      BiConsumer<NodeId, ReapMarks.StoreMark> marks) {

    /** Finds the members in an actor system. The refs are those of the node {@code self}. */
    public static Function<Peers, Members> in(
        ActorSystem<?> system,
        NodeId self,
        ActorRef<VnodeProtocol.Command> ownVnodes,
        ActorRef<HintProtocol.Command> ownHints,
        ActorRef<ReapMarks.Command> ownMarks) {
      var vnodes = NodeRefs.of(Vnodes.PATH, system, self, ownVnodes);
      var hints = NodeRefs.of(HintBuffers.PATH, system, self, ownHints);
      var marks = NodeRefs.of(ReapMarks.PATH, system, self, ownMarks);
      return peers -> {
        Set<NodeId> reachable = new HashSet<>(peers.reachable());
        reachable.add(self);
        return new Members(
            reachable,
            (node, command) -> vnodes.on(node, peers).tell(command),
            (node, command) -> hints.on(node, peers).tell(command),
            (node, command) -> marks.on(node, peers).tell(command));
      };
    }
  }

  private record Count(long total, long oldestMillis) {}

  private final Host host;
  private final Dependencies dependencies;
  private final ReapSchedule schedule;
  private final ReapRunner.Refs refs;
  private final SharedMarks marks;
  private final Progress progress = new Progress();
  private final Map<Long, ReapRunner> rounds = new LinkedHashMap<>();
  private final Map<Integer, Count> counts = new HashMap<>();
  private Members members;
  private Optional<Ring> ring = Optional.empty();
  private long blockedRounds;
  private String lastBlockReason = "";

  public RunningReaps(Host host, Dependencies dependencies) {
    this.host = host;
    this.dependencies = dependencies;
    this.members = dependencies.members().apply(Peers.NONE);
    this.schedule =
        new ReapSchedule(host.node().id(), dependencies.settings(), dependencies.capacity());
    this.refs =
        new ReapRunner.Refs(
            host.replyTo(Reply.class, this::onReply),
            host.replyTo(
                HintProtocol.HintsCounted.class,
                reply -> tell(reply.request(), it -> it.onHints(reply))),
            host.replyTo(
                AntiEntropy.Compared.class, reply -> tell(reply.number(), ReapRunner::onCompared)));
    this.marks =
        new SharedMarks(
            host,
            dependencies.timeout(),
            (number, isAgreed) -> tell(number, it -> it.onMarkEnded(isAgreed)));
  }

  /** Another ring version stops all rounds, because other nodes may have to take part. */
  @Override
  public void onRing(Ring now) {
    ring = Optional.of(now);
    if (!schedule.onRing(now)) return;
    List.copyOf(rounds.values()).forEach(this::stop);
    marks.stop();
    counts.clear();
    host.node().stats().backlogs().clear(Backlogs.Work.REAPING);
  }

  @Override
  public void onPeers(Peers peers) {
    members = dependencies.members().apply(peers);
    for (long number : List.copyOf(rounds.keySet()))
      tell(number, it -> it.onReachable(members.reachable()));
  }

  @Override
  public void onTick() {
    marks.begin();
    // A fast clock would cut the grace period short.
    if (!host.node().clock().time().isDisputed())
      schedule.onTick(host.node().nowMillis()).forEach(this::begin);
    dependencies.view().accept(view());
  }

  @Override
  public Duration tickInterval() {
    return ReapSchedule.TICK;
  }

  TombstonesView view() {
    long count = counts.values().stream().mapToLong(Count::total).sum();
    long oldest =
        counts.values().stream().mapToLong(Count::oldestMillis).min().orElse(Long.MAX_VALUE);
    return new TombstonesView(count, oldest, blockedRounds, lastBlockReason);
  }

  private void onReply(Reply reply) {
    tell(
        reply.request(),
        round -> {
          if (reply instanceof TombstonesFound found) onFound(round.page(), found);
          round.onReply(reply);
        });
  }

  private void onFound(Page page, TombstonesFound found) {
    counts.put(page.partition(), new Count(found.total(), found.oldestMillis()));
    setBehind(page, !found.tombstones().isEmpty());
  }

  /** A partition has caught up when its scan has passed the last page. */
  private void setBehind(Page page, boolean isBehind) {
    host.node().stats().backlogs().report(Backlogs.Work.REAPING, page.partition(), isBehind);
  }

  private void begin(Page page) {
    Ring now = ring.orElseThrow();
    ReapPlan plan = ReapPlan.of(now, page.partition());
    var request = new ReapRunner.Request(page, now, plan, members, refs);
    rounds.put(page.number(), new ReapRunner(host, dependencies, request, progress));
    tell(page.number(), ReapRunner::begin);
  }

  /** A mark waits for the rounds that are about to need it, but at most until the next tick. */
  private void tell(long number, Consumer<ReapRunner> input) {
    ReapRunner round = rounds.get(number);
    if (round == null) return;
    try {
      input.accept(round);
      if (round.isFinished()) stop(round);
    } catch (RuntimeException e) {
      stop(round);
      dependencies.failed().accept(e);
    }
    if (!schedule.isProving()) marks.begin();
  }

  private void stop(ReapRunner round) {
    rounds.remove(round.page().number());
    host.cancelTimer(round.page());
    schedule.onStopped(round.page());
  }

  private final class Progress implements ReapRunner.Listener {

    @Override
    public void tell(Page page, Consumer<ReapRunner> input) {
      RunningReaps.this.tell(page.number(), input);
    }

    @Override
    public void proven(Page page, ReapSchedule.Proof proof) {
      schedule.onProven(page, proof, host.node().nowMillis()).forEach(RunningReaps.this::begin);
    }

    @Override
    public void awaitsMark(ReapRunner.Request request) {
      marks.add(request.page().number(), SharedMarks.Audience.of(request));
    }

    @Override
    public void draining(Page page, Blob next) {
      setBehind(page, next.size() > 0);
    }

    @Override
    public void ended(Page page, Blob next, ReapEnding ending, int reapedCount) {
      if (ending == ReapEnding.REAPED) {
        schedule.onReaped(page.partition(), reapedCount);
        return;
      }
      blockedRounds++;
      lastBlockReason = ending.name();
      if (ending == ReapEnding.NOT_HELD_BY_ALL) {
        setBehind(page, next.size() > 0);
        schedule.onSkipped(page, next);
      } else {
        schedule.onFailed(page);
      }
    }
  }
}
