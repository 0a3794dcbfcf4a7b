package io.gramme.repair.enrolment;

import io.gramme.cluster.liveness.Peers;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferProgress;
import io.gramme.repair.Host;
import io.gramme.repair.Worker;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.replica.vnode.Voters.Standing;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VoteProtocol;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which replicas of this node enrol, and runs an {@link EnrolmentRound} with its messages
 * for each.
 *
 * <p>A replica enrols if it has no voter entry. A replica that this node gains is the exception: it
 * enrols when its transfer requests that, behind the fences, and then also if it has an entry from
 * an earlier ring. Not thread-safe.
 */
public final class Enrolments implements Worker {

  private static final Logger LOG = LoggerFactory.getLogger(Enrolments.class);

  /** The interval of {@link #onTick}. */
  public static final Duration TICK = Duration.ofMillis(200);

  /** The maximum number of rounds. Further replicas wait for the end of one. */
  static final int MAX_ROUNDS = 2_048;

  /**
   * The maximum number of rounds that begin, of timers that expire, and of entries that are read,
   * in one tick. No queue overflows then.
   */
  static final int MAX_STEPS_PER_TICK = 256;

  /** The time after which a replica drops a request. */
  private static final Duration VALID_FOR = Duration.ofSeconds(5);

  /** The request number of responses that no enrolment awaits. */
  private static final long NO_ENROLMENT = 0;

  /** Enrols a replica that this node gains. Without a reply, its transfer repeats the request. */
  public record EnrolGained(int partition, RingId of, ActorRef<Enrolled> replyTo) {}

  /** The replica has enrolled since the first request. */
  public record Enrolled() {}

  /**
   * The collaborators of enrolments.
   *
   * @param elapsedMillis a monotonic clock
   * @param standing whether this node's replica of a partition has a voter entry
   * @param lossCount a number that grows whenever that replica loses records or promises
   * @param isNewRing whether the ring is known to be younger than this start of the node
   * @param antiEntropy compares partitions on request
   * @param withoutVote receives the partitions without a vote at the first tick with a ring, and
   *     each change
   */
  public record Dependencies(
      LongSupplier elapsedMillis,
      IntFunction<Standing> standing,
      IntToLongFunction lossCount,
      BooleanSupplier isNewRing,
      ActorRef<AntiEntropy.Command> antiEntropy,
      Consumer<SortedSet<Integer>> withoutVote) {}

  /** A replica had this count of losses at this time, so it has forgotten no later response. */
  private record Loss(long count, long seenMillis) {}

  private final NodeId self;
  private final Host host;
  private final Dependencies dependencies;
  private final ActorRef<Reply> replies;
  private final ActorRef<AntiEntropy.Compared> comparisons;
  private final Map<Integer, Running> byPartition = new LinkedHashMap<>();
  private final Map<Long, Running> byNumber = new HashMap<>();

  /** For each partition whose transfer waits for the enrolment, the ref for the reply. */
  private final Map<Integer, ActorRef<Enrolled>> requests = new HashMap<>();

  /** The latest loss of each replica that has had one since the start. */
  private final Map<Integer, Loss> losses = new HashMap<>();

  private final long startMillis;

  /** The partitions in whose quorum groups this node is, ascending. */
  private List<Integer> counted = List.of();

  private Optional<Ring> ring = Optional.empty();
  private Set<NodeId> reachable = Set.of();
  private Optional<SortedSet<Integer>> published = Optional.empty();
  private long lastNumber;

  /**
   * @param lastNumber the number after which those of the enrolments begin; no response to an
   *     earlier start of the node may have one of them
   */
  public Enrolments(Host host, Dependencies dependencies, long lastNumber) {
    this.self = host.node().id();
    this.host = host;
    this.dependencies = dependencies;
    this.lastNumber = lastNumber;
    this.startMillis = dependencies.elapsedMillis().getAsLong();
    this.replies = host.replyTo(Reply.class, this::onReply);
    this.comparisons =
        host.replyTo(
            AntiEntropy.Compared.class,
            done -> onResponse(done.number(), EnrolmentRound::onCompared));
  }

  @Override
  public void onRing(Ring now) {
    if (ring.filter(before -> before.id().equals(now.id())).isEmpty()) requests.clear();
    requests.keySet().removeIf(partition -> now.stage(partition) == Stage.SETTLED);
    ring = Optional.of(now);
    counted = now.votingPartitionsOf(self);
    endOutdatedRounds();
  }

  @Override
  public void onPeers(Peers peers) {
    reachable = peers.reachable();
  }

  /**
   * The transfer of a partition has fenced all old replicas. The reply follows after an enrolment
   * that began after the first such request. A request for another ring version has no effect.
   */
  public void onEnrolGained(EnrolGained request) {
    int partition = request.partition();
    if (ring.filter(known -> known.id().equals(request.of())).isEmpty()) return;
    if (requests.put(partition, request.replyTo()) == null && byPartition.containsKey(partition))
      end(byPartition.get(partition));
  }

  /** Begins and replaces rounds, and lets their timers expire, the earliest first. */
  @Override
  public void onTick() {
    if (ring.isEmpty()) return;
    SortedSet<Integer> withoutVote = withoutVote();
    publish(withoutVote);
    if (withoutVote.isEmpty() && requests.isEmpty() && byPartition.isEmpty()) return;
    withoutVote.stream()
        .filter(partition -> dependencies.standing().apply(partition) == Standing.UNKNOWN)
        .limit(MAX_STEPS_PER_TICK)
        .forEach(this::readVoterEntry);
    endOutdatedRounds();
    long now = dependencies.elapsedMillis().getAsLong();
    beginRounds(now);
    byPartition.values().stream()
        .filter(running -> running.dueMillis <= now)
        .sorted(Comparator.comparingLong(running -> running.dueMillis))
        .limit(MAX_STEPS_PER_TICK)
        .toList()
        .forEach(running -> running.apply(running.round.onTimer()));
  }

  @Override
  public Duration tickInterval() {
    return TICK;
  }

  /** The partitions in which a majority would count this node, but it is not known to vote. */
  SortedSet<Integer> withoutVote() {
    SortedSet<Integer> partitions = new TreeSet<>();
    for (int partition : counted)
      if (dependencies.standing().apply(partition) != Standing.VOTING) partitions.add(partition);
    return partitions;
  }

  private void publish(SortedSet<Integer> withoutVote) {
    if (published.filter(withoutVote::equals).isPresent()) return;
    if (withoutVote.isEmpty()) LOG.info("All replicas of this node vote");
    published = Optional.of(withoutVote);
    dependencies.withoutVote().accept(withoutVote);
  }

  /** After a refusal, the round repeats its request. */
  private void onReply(Reply reply) {
    if (reply instanceof VoteProtocol.HighestPromise promise)
      onResponse(reply.request(), round -> round.onPromise(promise.from(), promise.floor()));
    else if (reply instanceof VnodeProtocol.Stored)
      onResponse(reply.request(), EnrolmentRound::onWritten);
  }

  /** Makes the replica read its voter entry, so that its standing becomes known. */
  private void readVoterEntry(int partition) {
    host.send(self, getPromise(NO_ENROLMENT, partition, VnodeProtocol.UNFENCED));
  }

  private VnodeProtocol.Command getPromise(long request, int partition, long stamp) {
    return new VoteProtocol.GetPromise(
        request, partition, stamp, host.deadline(VALID_FOR), replies);
  }

  private void onResponse(
      long number, Function<EnrolmentRound, Step<EnrolmentRound, EnrolmentEffect>> input) {
    Running running = byNumber.get(number);
    if (running != null && holds(running.enrolment)) running.apply(input.apply(running.round));
  }

  private void endOutdatedRounds() {
    for (Running running : List.copyOf(byPartition.values()))
      if (!holds(running.enrolment)) end(running);
  }

  private void beginRounds(long now) {
    int limit = Math.min(MAX_ROUNDS, byPartition.size() + MAX_STEPS_PER_TICK);
    for (int partition : counted) {
      if (byPartition.containsKey(partition) || !mustEnrol(partition)) continue;
      long lossCount = dependencies.lossCount().applyAsLong(partition);
      if (haveForgottenPhasesEnded(partition, lossCount, now) && byPartition.size() < limit)
        begin(partition, lossCount);
    }
  }

  /** A replica forgets a response only by a loss, or before this start if the ring existed then. */
  private boolean haveForgottenPhasesEnded(int partition, long lossCount, long now) {
    long wait = EnrolmentRound.WAIT.toMillis();
    if (lossCount == 0) return now - startMillis >= wait || dependencies.isNewRing().getAsBoolean();
    Loss latest =
        losses.merge(
            partition,
            new Loss(lossCount, now),
            (known, seen) -> known.count() == seen.count() ? known : seen);
    return now - latest.seenMillis() >= wait;
  }

  private boolean holds(Enrolment enrolment) {
    Ring now = ring.orElseThrow();
    int partition = enrolment.partition();
    return enrolment.ring().equals(now.id())
        && enrolment.stamp() == now.stamp(partition)
        && enrolment.lossCount() == dependencies.lossCount().applyAsLong(partition);
  }

  /** A new replica that is COMPLETE has lost its entry, or version 0.6.0 ran its transfer. */
  private boolean mustEnrol(int partition) {
    if (requests.containsKey(partition)) return true;
    if (dependencies.standing().apply(partition) != Standing.NOT_VOTING) return false;
    Ring now = ring.orElseThrow();
    return now.groups(partition, now.version().replicas()).get(0).contains(self)
        || now.progress().has(partition, self, TransferProgress.COMPLETE);
  }

  /** A round that cannot end must not take the place of one that can. */
  private void begin(int partition, long lossCount) {
    Ring now = ring.orElseThrow();
    List<NodeId> others = now.voters(partition).stream().filter(it -> !it.equals(self)).toList();
    if (!reachable.containsAll(others)) return;
    Running running =
        new Running(
            new Enrolment(++lastNumber, partition, now.id(), now.stamp(partition), lossCount));
    byPartition.put(partition, running);
    byNumber.put(lastNumber, running);
    running.apply(EnrolmentRound.begin(others));
  }

  private void end(Running running) {
    byPartition.remove(running.enrolment.partition());
    byNumber.remove(running.enrolment.number());
  }

  /** A round with its timer. */
  private final class Running implements EnrolmentEffect.Shell {

    private final Enrolment enrolment;
    private EnrolmentRound round;
    private long dueMillis;

    Running(Enrolment enrolment) {
      this.enrolment = enrolment;
    }

    void apply(Step<EnrolmentRound, EnrolmentEffect> step) {
      round = step.next();
      for (EnrolmentEffect effect : step.effects()) effect.performOn(this);
      if (!(round instanceof EnrolmentRound.Enrolled)) return;
      end(this);
      Optional.ofNullable(requests.remove(enrolment.partition()))
          .ifPresent(transfer -> transfer.tell(new Enrolled()));
    }

    @Override
    public void askForPromise(NodeId replica) {
      if (reachable.contains(replica))
        host.send(
            replica, getPromise(enrolment.number(), enrolment.partition(), enrolment.stamp()));
    }

    @Override
    public void compare() {
      var compare =
          new AntiEntropy.Compare(
              enrolment.partition(), enrolment.ring(), enrolment.number(), comparisons);
      dependencies.antiEntropy().tell(compare);
    }

    @Override
    public void writeVoterEntry(VoteProtocol.Floor floor) {
      host.send(
          self,
          new VoteProtocol.Enrol(
              enrolment.number(),
              enrolment.partition(),
              enrolment.stamp(),
              floor,
              enrolment.lossCount(),
              host.deadline(VALID_FOR),
              replies));
    }

    @Override
    public void await(Duration time) {
      dueMillis = dependencies.elapsedMillis().getAsLong() + time.toMillis();
    }
  }
}
