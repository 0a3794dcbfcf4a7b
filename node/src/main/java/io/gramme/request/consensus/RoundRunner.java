package io.gramme.request.consensus;

import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.Proposals;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VoteProtocol;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.request.consensus.ConsensusRound.Attempt;
import io.gramme.request.consensus.ConsensusRound.Now;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.running.Coordinator;
import io.gramme.request.coordination.running.RequestEvent;
import io.gramme.request.coordination.running.RequestHost;
import io.gramme.request.coordination.running.RequestScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Runs the {@link ConsensusRound} of one request on this node: it waits for the key, begins the
 * attempts and chooses their ballots. Not thread-safe.
 */
final class RoundRunner implements ConsensusEffect.Shell {

  /** The refusal of a node without a ring. */
  static final Refusal NOT_SERVING = new Refusal.NotReady("the node does not serve requests");

  /** The ballots that a rival may use until the next {@code Prepare} of the loser arrives. */
  private static final long LEAD_IN_DUEL = 256;

  /** What the runner waits for, besides the responses to a phase. */
  private enum Wait {
    NOTHING,
    TURN,
    RIVAL,
    PAUSE,
    CONFIRMATION
  }

  private final ConsensusNode node;
  private final RequestHost host;
  private final RequestScope request;
  private final ConsensusPlan plan;
  private final long endNanos;
  private final boolean isForwarded;
  private final Runnable onNeedsTurn;
  private final Consumer<Decision> onDecided;
  private final PhaseMessages messages;
  private final ConsensusExplanation explanation;
  private final KeyQueues.Place place;

  private ConsensusRound round;
  private Wait wait = Wait.NOTHING;
  private boolean isInQueue;
  private int lostDuels;

  /** Whether the next attempt takes no ballot, and only tries to return the write to its origin. */
  private boolean givesUp;

  private boolean isConfirmed;
  private boolean isAccepted;

  /** The outcome of a write that waits behind its rivals, see {@link #reply}. */
  private Optional<Decision> withheld = Optional.empty();

  /** The changes of other requests that this round runs after its own. */
  private List<KeyQueues.Place> taken = List.of();

  /**
   * @param isConfirmed false for a forwarded request, until {@link #onConfirmed}
   * @param onNeedsTurn runs when a read without a ballot has found no chosen version
   * @param onDecided receives the outcome at most once
   */
  RoundRunner(
      ConsensusNode node,
      RequestHost host,
      RequestScope request,
      ConsensusPlan plan,
      boolean isConfirmed,
      Runnable onNeedsTurn,
      Consumer<Decision> onDecided) {
    this.node = node;
    this.host = host;
    this.request = request;
    this.plan = plan;
    this.isConfirmed = isConfirmed;
    isForwarded = !isConfirmed;
    this.onNeedsTurn = onNeedsTurn;
    this.onDecided = onDecided;
    endNanos = host.nanoTime() + request.timeout().toNanos();
    round = ConsensusRound.begin(node.limits(), endNanos, isConfirmed);
    messages = new PhaseMessages(node.self(), host, request, plan);
    explanation = new ConsensusExplanation(request.trace(), node.self(), plan);
    place =
        new KeyQueues.Place(
            plan.key(),
            plan.operation(),
            endNanos,
            () -> host.enqueue(new ConsensusCoordinator.TurnCame()));
    if (isConfirmed) place.confirm();
  }

  /** Begins a read without a ballot. It disturbs no other round, so it needs no turn. */
  void read() {
    attempt();
  }

  /** Runs the round with ballots as soon as no other round of this node has the key. */
  void enterQueue() {
    Optional<Refusal> full = node.queues().enter(place);
    if (full.isPresent()) {
      node.stats().count(Metric.REQUESTS_OVERLOADED);
      apply(round.onRefusal(full.get()));
      return;
    }
    isInQueue = true;
    if (node.queues().hasTurn(place)) {
      if (!givesWay()) attempt();
      return;
    }
    wait = Wait.TURN;
    explanation.queued();
    startTimer(timeLeft());
  }

  /** Leaves the key to the next round. It may be called at any time. */
  void leaveQueue() {
    if (isInQueue) node.queues().leave(place);
    isInQueue = false;
  }

  /** An origin that has not confirmed during the wait may be paused, and must delay no other. */
  void onTurn() {
    if (wait != Wait.TURN) return;
    if (place.outcome().isPresent()) {
      endWithoutTurn();
    } else if (withheld.isPresent()) {
      if (!node.queues().isHeld(place)) respond(withheld.get());
    } else if (node.queues().hasTurn(place) && (!isConfirmed || !givesWay())) {
      beginBatch();
    }
  }

  /** Leaves the queue if the request has just got its key, and has proposed nothing. */
  boolean giveUpTurn() {
    if (wait != Wait.TURN || withheld.isPresent() || !node.queues().hasTurn(place)) return false;
    wait = Wait.NOTHING;
    leaveQueue();
    return true;
  }

  /** Waits for the round of another node, as long as a prompt one needs. */
  private boolean givesWay() {
    Optional<ContendedKeys.Rival> rival = node.contended().rivalOf(plan.key());
    if (rival.isEmpty()) return false;
    Duration needed = node.host().lateness().overdueAfter(Work.WRITE, List.of(rival.get().node()));
    Duration left =
        Collections.min(List.of(needed, request.replicaTimeout()))
            .minusNanos(host.nanoTime() - rival.get().sinceNanos());
    if (left.isNegative() || left.compareTo(timeLeft()) >= 0) return false;
    wait = Wait.RIVAL;
    startTimer(left);
    return true;
  }

  /** A round that gets the key without a wait has no request behind it, and takes none. */
  private void beginBatch() {
    if (!isConfirmed) {
      awaitConfirmation();
      return;
    }
    taken = node.queues().takeChanges(place, host.nanoTime());
    attempt();
  }

  /** After the place has left its queue, no round can take it, so a refusal is true. */
  private void endWithoutTurn() {
    leaveQueue();
    if (place.isTaken()) {
      explanation.shared();
      apply(ConsensusRound.Finished.with(place.outcome().orElse(Decision.Refused.UNKNOWN)));
    } else {
      explanation.timedOut();
      apply(round.onTimeout(now()));
    }
  }

  boolean isConfirmed() {
    return isConfirmed;
  }

  void onConfirmed() {
    isConfirmed = true;
    place.confirm();
    boolean wasWaiting = wait == Wait.CONFIRMATION;
    apply(round.onConfirmed(now()));
    if (wasWaiting) enterQueue();
  }

  /** A late rejection counts for no phase, but the next ballot must exceed it. */
  void onReplied(VnodeProtocol.Reply reply) {
    if (reply instanceof VoteProtocol.Outbid outbid) {
      node.ballots()
          .observe(plan.partition(), outbid.floor().ballot() + (lostDuels > 0 ? LEAD_IN_DUEL : 0));
      node.ballots().horizon(plan.partition(), outbid.floor().horizon());
    }
    if (reply instanceof VoteProtocol.Promised promised && plan.isRead())
      node.ballots().observe(plan.partition(), Ballots.ballotOf(promised.siblings()));
    if (reply instanceof VoteProtocol.Promised promised && plan.isConditional())
      node.ballots().observe(plan.partition(), Proposals.ballotOf(promised.siblings()));
    Vote vote = messages.onReplied(reply);
    explanation.responded(reply.from(), vote);
    apply(round.onVote(RequestScope.phaseOf(reply.request()), reply.from(), vote, now()));
  }

  void onUnreachable(NodeId peer, boolean isDown) {
    explanation.lost(peer, isDown);
    Vote vote = isDown ? Vote.Denied.DOWN : Vote.Awaited.SUSPECTED;
    apply(round.onVote(messages.phase(), peer, vote, now()));
  }

  void onTimeout() {
    if (wait == Wait.PAUSE) {
      attempt();
    } else if (wait == Wait.RIVAL) {
      beginBatch();
    } else if (withheld.isPresent()) {
      respond(withheld.get());
    } else if (wait == Wait.TURN) {
      endWithoutTurn();
    } else if (round instanceof ConsensusRound.Finished) {
      messages.stopListening();
    } else {
      explanation.timedOut();
      apply(round.onTimeout(now()));
    }
  }

  /** Whether the round has its outcome, and still listens for a replica. */
  boolean isListening() {
    return round instanceof ConsensusRound.Finished && messages.isListening();
  }

  /** The request ends. Plain reads of few replicas must find a conditional write too. */
  void end() {
    if (isAccepted) messages.repairMissing();
  }

  Duration timeLeft() {
    return Duration.ofNanos(Math.max(0, endNanos - host.nanoTime()));
  }

  private void attempt() {
    wait = Wait.NOTHING;
    ConsensusHost local = node.host();
    Optional<ReplicaSet> voters = local.replicas(plan.partition(), plan.replicas());
    Optional<ReplicaSet> replicas = voters.flatMap(it -> node.replicasOf(plan, it));
    if (replicas.isEmpty()) {
      apply(round.onRefusal(NOT_SERVING));
      return;
    }
    Floor own = local.highestPromise(plan.partition());
    long ballot =
        isInQueue && !givesUp
            ? node.ballots().next(plan.partition(), own.ballot(), local.wallMillis())
            : 0;
    explanation.planned(replicas.get());
    HybridClock clock = local.clock();
    var attempt =
        new Attempt(
            replicas.get(),
            request.reach(),
            ballot,
            node.writerId(),
            expiring(clock),
            clock.now(),
            batch(clock),
            terms(own));
    messages.begin(voters.get(), attempt);
    apply(round.onAttempt(attempt, now()));
  }

  private CheckTerms terms(Floor own) {
    if (!(plan.operation() instanceof KeyOperation.Conditional it)) return CheckTerms.NONE;
    return new CheckTerms(
        node.ballots().horizon(plan.partition(), own.horizon()),
        request.vectorLimit(),
        versions -> node.stored().contains(plan.key(), versions, it.majorities().required()));
  }

  private ChangeBatch batch(HybridClock clock) {
    if (!(plan.operation() instanceof KeyOperation.Change own)) return ChangeBatch.NONE;
    List<KeyOperation.Change> changes = new ArrayList<>(List.of(own));
    for (KeyQueues.Place each : taken) changes.add((KeyOperation.Change) each.operation());
    var time = new ChangeTime(node.host().wallMillis(), clock);
    FieldIndexes indexes = node.host().limitingIndexes(plan.key().bucket());
    return new ChangeBatch(
        changes,
        node.host().changeKinds(),
        time,
        request.maxValueBytes(),
        data -> indexes.excessIn(plan.key(), data));
  }

  /** A lifetime counts from the attempt, so the wait for the key does not shorten a lease. */
  private KeyOperation expiring(HybridClock clock) {
    if (plan.operation() instanceof KeyOperation.Conditional it)
      return it.with(expiring(it.write().payload(), clock));
    return plan.operation() instanceof KeyOperation.Write it
        ? new KeyOperation.Write(it.condition(), expiring(it.payload(), clock))
        : plan.operation();
  }

  private static Payload expiring(Payload payload, HybridClock clock) {
    return payload instanceof Value value
        ? value.expiring(value.expiry().writtenAt(clock.expiryStartMillis(value)))
        : payload;
  }

  private Now now() {
    return new Now(host.nanoTime(), node.host().wallMillis());
  }

  private void apply(Step<ConsensusRound, ConsensusEffect> step) {
    round = step.next();
    for (ConsensusEffect effect : step.effects()) {
      explanation.performs(effect);
      effect.performOn(this);
    }
  }

  @Override
  public void prepare(ConsensusEffect.Prepare prepare) {
    if (prepare.phase() > 1) node.stats().count(Metric.CONSENSUS_RETRIES);
    if (lostDuels > 1) askRivalsToGiveWay();
    messages.send(prepare).ifPresent(why -> apply(round.onRefusal(why)));
  }

  /** No response names the rival. The order is fixed, so that a simulation repeats itself. */
  private void askRivalsToGiveWay() {
    for (NodeId peer : new TreeSet<>(request.reach().reachable()))
      if (!peer.equals(node.self()))
        node.host().send(peer, new ConsensusProtocol.GiveWay(node.self(), plan.key()));
  }

  @Override
  public void accept(ConsensusEffect.Accept accept) {
    messages.send(accept);
  }

  @Override
  public void startTimer(Duration delay) {
    host.startTimer(Coordinator.TIMER, new RequestEvent.TimeoutPassed(), delay);
  }

  @Override
  public void retry(ConsensusEffect.Retry retry) {
    if (retry.hasLostDuel()) {
      lostDuels++;
      node.contended().onContention(plan.key(), host.nanoTime());
    }
    // Behind a slow link, a round would lose each duel until its request ends.
    givesUp =
        retry.hasLostDuel()
            && isForwarded
            && !plan.isRead()
            && !plan.isConditional()
            && request.timeout().minus(timeLeft()).compareTo(node.limits().phase()) > 0;
    Duration maxPause = retry.maxPause();
    if (maxPause.isZero()) {
      attempt();
      return;
    }
    wait = Wait.PAUSE;
    startTimer(Duration.ofNanos(Math.floorMod(node.host().random(), maxPause.toNanos())));
  }

  @Override
  public void awaitTurn() {
    onNeedsTurn.run();
  }

  @Override
  public void awaitConfirmation() {
    leaveQueue();
    wait = Wait.CONFIRMATION;
    startTimer(timeLeft());
  }

  /**
   * The winner of a compare-and-set gets its response after its rivals; see {@link KeyQueues#hold}.
   * Otherwise it would be the first to read the new revision, and would win every time.
   */
  @Override
  public void reply(Decision ofRound) {
    for (int i = 0; i < taken.size(); i++) taken.get(i).complete(ofRound.ofChange(i + 1));
    Decision decision = ofRound.ofChange(0);
    if (plan.operation() instanceof KeyOperation.Conditional it
        && decision instanceof Decision.Chosen chosen
        && chosen.siblings().firstExpiryMillis().isPresent())
      node.stored().add(plan.key(), chosen.siblings(), it.majorities().required());
    isAccepted = !(decision instanceof Decision.Refused);
    boolean hasWon =
        (decision instanceof Decision.Chosen || decision instanceof Decision.Changed)
            && plan.operation().excludesRivals();
    if (!hasWon || !node.queues().hold(place)) {
      respond(decision);
      return;
    }
    withheld = Optional.of(decision);
    wait = Wait.TURN;
    startTimer(Collections.min(List.of(node.limits().grace(), timeLeft())));
  }

  private void respond(Decision decision) {
    withheld = Optional.empty();
    wait = Wait.NOTHING;
    leaveQueue();
    onDecided.accept(decision);
    if (!request.mayListen()) messages.stopListening();
    if (messages.isListening()) startTimer(request.replicaTimeout());
  }
}
