package io.gramme.replica.hints;

import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.stats.FailingKeys;
import io.gramme.platform.stats.FailingKeys.Failure;
import io.gramme.platform.stats.FailingKeys.Work;
import io.gramme.replica.hints.DeliveryRound.Ending;
import io.gramme.replica.hints.DeliveryRound.Finished;
import io.gramme.replica.hints.DeliveryRound.StopReason;
import io.gramme.replica.hints.DeliveryWindow.Bounds;
import io.gramme.replica.hints.DeliveryWindow.Progress;
import io.gramme.replica.hints.HintRules.ClusterView;
import io.gramme.replica.vnode.KeyAttempts;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.HintStore.Hint;
import io.gramme.storage.records.HintStore.HintVisitor;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Delivers the hints of one target in repeated passes of {@link DeliveryRound}. It acts only
 * through its ports, so {@link HintBuffer} and the cluster simulation run the same code. Not
 * thread-safe.
 */
public final class HintDelivery implements DeliveryEffect.Shell {

  /**
   * The node deletes a hint after delivery, so the delivered record must survive a loss of power.
   */
  private static final Durability DURABILITY = Durability.SYNC;

  /** The hints of the target, the other nodes and the clocks. */
  public interface Ports {

    /** Requests a slice. The response arrives at {@link #onAdmission}. */
    void askSlice();

    /** Visits the readable hints after a position, in order. It throws the store's exceptions. */
    void scan(HintCursor from, HintVisitor visitor);

    Optional<Hint> current(HintPosition position);

    /** Removes a hint that {@link #current} has just returned. */
    void remove(HintPosition position);

    void send(NodeId to, VnodeProtocol.Merge merge);

    /** Receives the responses of replicas, for {@link #onReply}. */
    ActorRef<VnodeProtocol.Reply> replies();

    /** Records a range repair on disk. The result arrives at {@link #onRepairRecorded}. */
    void requireRepair(long request, int partition);

    /** The wall clock, in milliseconds since 1970. */
    long wallMillis();

    /** A clock that never goes back. */
    long steadyMillis();

    /** A random number from 0 to 1. */
    double chance();
  }

  private final HintRules rules;
  private final NodeId target;
  private final Ports ports;
  private final FailingKeys failingKeys;
  private final KeyAttempts attempts = new KeyAttempts();
  private Optional<ClusterView> view = Optional.empty();
  private DeliveryPlan plan;
  private DeliveryRound round =
      new Finished(new StopReason(Ending.COMPLETE, ""), new Progress(0, 0, 0));
  private long nextAttemptMillis;
  private long oldestMillis;
  private long oldestOfPass;
  private RefusedHints refused = RefusedHints.NONE;
  private RefusedHints refusedOfPass = RefusedHints.NONE;

  /**
   * @param oldestMillis the earliest time at which a hint may have been stored
   */
  public HintDelivery(
      HintRules rules, NodeId target, Ports ports, FailingKeys failingKeys, long oldestMillis) {
    this.rules = rules;
    this.target = target;
    this.ports = ports;
    this.failingKeys = failingKeys;
    this.oldestMillis = oldestMillis;
    this.oldestOfPass = oldestMillis;
    this.plan =
        DeliveryPlan.begin(
            rules.settings().scanEvery().toMillis(), ports.steadyMillis(), ports.chance());
    updateNextAttempt();
  }

  /**
   * The buffer stored a hint.
   *
   * @param sinceMillis the time of the oldest version in the hint
   */
  public void onHintStored(long sinceMillis) {
    oldestMillis = Math.min(oldestMillis, sinceMillis);
    oldestOfPass = Math.min(oldestOfPass, sinceMillis);
  }

  /** The reachable nodes or the ring may have changed. */
  public void onView(ClusterView currentView) {
    boolean hasOpportunity =
        view.isEmpty()
            || currentView.reaches(target) && !view.get().reaches(target)
            || currentView.isDeparting() != view.get().isDeparting()
            || currentView.ring().participantsStamp() != view.get().ring().participantsStamp()
            || !currentView.ring().id().equals(view.get().ring().id());
    view = Optional.of(currentView);
    if (hasOpportunity) {
      plan = plan.onOpportunity(ports.steadyMillis(), ports.chance());
      updateNextAttempt();
    }
    apply(round.onReachable(currentView.reachable()));
  }

  /**
   * A periodic tick, which starts a pass if one is due.
   *
   * @param hints the number of hints of the target
   */
  public void onTick(long hints) {
    apply(round.onTime(ports.steadyMillis()));
    if (isDelivering()) return;
    if (hints == 0) oldestMillis = ports.wallMillis();
    boolean isDue =
        hints > 0
            && plan.isDue(ports.steadyMillis())
            && view.isPresent()
            && rules.mayDeliver(target, oldestMillis, view.get(), ports.wallMillis());
    if (!isDue) return;
    oldestOfPass = ports.wallMillis();
    refusedOfPass = RefusedHints.NONE;
    var settings = rules.settings();
    Bounds bounds =
        new Bounds(settings.window(), settings.windowBytes(), settings.timeout().toMillis());
    apply(
        DeliveryRound.begin(
            bounds, ((Finished) round).progress().lastRequest(), ports.steadyMillis()));
  }

  /**
   * Admission control responded. After a refusal the round requests a slice again when its timeout
   * has passed.
   */
  public void onAdmission(Admission.Answer answer) {
    if (answer instanceof Admission.Granted) apply(round.onGranted());
  }

  public void onReply(VnodeProtocol.Reply reply) {
    attempts.onReply(reply);
    if (reply instanceof VnodeProtocol.Stored) apply(round.onStored(reply.request()));
    if (reply instanceof VnodeProtocol.Refused it) onRefused(it);
  }

  private void onRefused(VnodeProtocol.Refused reply) {
    if (reply.why() == VnodeProtocol.Reason.RING_CHANGED
        && isOutside()
        && round instanceof DeliveryRound.Delivering pass)
      pass.window()
          .unstored(reply.request())
          // A hint without a stamp has only met the wrong recipient, and stays deliverable.
          .filter(it -> stampOf(it.hint()) != VnodeProtocol.UNFENCED)
          .ifPresent(it -> refusedOfPass = refusedOfPass.with(it.hint().position().key()));
    apply(round.onRefused(reply.request(), reply.why()));
  }

  private long stampOf(AddressedHint hint) {
    return rules.stamp(hint.hint(), view.orElseThrow(), ports.wallMillis());
  }

  private boolean isOutside() {
    return view.filter(ClusterView::isOutside).isPresent();
  }

  /** The write that records a range repair ended. */
  public void onRepairRecorded(long request, boolean isWritten) {
    apply(round.onRepairRecorded(request, isWritten));
  }

  /** Whether the target is reachable, and a pass runs or has ended early. */
  boolean isBehind() {
    boolean isComplete =
        round instanceof Finished it && it.stopReason().ending() == Ending.COMPLETE;
    return !isComplete && view.filter(now -> now.reaches(target)).isPresent();
  }

  boolean isDelivering() {
    return !(round instanceof Finished);
  }

  /** The hints that the ring has refused in the last complete pass, because this node has left. */
  RefusedHints refused() {
    return isOutside() ? refused : RefusedHints.NONE;
  }

  /** Why the last pass has left hints; empty if it had no error. */
  String lastError() {
    if (refused().count() > 0) return refused.text();
    return round instanceof Finished finished
        ? finished.stopReason().detail()
        : ((DeliveryRound.Delivering) round).stopReason().detail();
  }

  long nextAttemptMillis() {
    return nextAttemptMillis;
  }

  long oldestMillis() {
    return oldestMillis;
  }

  private void apply(Step<DeliveryRound, DeliveryEffect> step) {
    boolean hasEnded = isDelivering() && step.next() instanceof Finished;
    round = step.next();
    if (hasEnded) onEnded((Finished) round);
    step.effects().forEach(effect -> effect.performOn(this));
  }

  private void onEnded(Finished finished) {
    Ending ending = finished.stopReason().ending();
    plan =
        plan.onEnded(ending, finished.progress().confirmed(), ports.steadyMillis(), ports.chance());
    if (ending == Ending.COMPLETE) {
      oldestMillis = oldestOfPass;
      refused = refusedOfPass;
    }
    // A pass that ends early has met a fault of the recipient, and none of a key.
    List<Failure> failures = attempts.end();
    failingKeys.onPass(
        Work.HINTS, target, ending == Ending.COMPLETE ? failures : List.of(), ports.wallMillis());
    updateNextAttempt();
  }

  @Override
  public void askSlice() {
    ports.askSlice();
  }

  @Override
  public void read(HintCursor from, int maxHints, long bytes) {
    if (view.isEmpty()) return;
    HintPageReader reader =
        new HintPageReader(
            from,
            maxHints,
            bytes,
            (position, hint) ->
                rules.recipient(target, position, hint, view.get(), ports.wallMillis()));
    try {
      ports.scan(from, reader);
    } catch (StoreDamagedException | StorageFailedException | StorageClosedException e) {
      apply(round.onUnreadable(String.valueOf(e.getMessage())));
      return;
    }
    oldestOfPass = Math.min(oldestOfPass, reader.oldestMillis());
    apply(round.onPage(reader.page(), ports.steadyMillis()));
  }

  @Override
  public void send(long request, AddressedHint hint) {
    attempts.onSent(request, hint.position().key(), hint.to().node());
    ports.send(
        hint.to().node(),
        new VnodeProtocol.Merge(
            request,
            hint.position().partition(),
            stampOf(hint),
            hint.position().key(),
            hint.hint().record().siblings(),
            rules.policy(hint.position().key(), hint.hint()),
            MergeCause.HANDOFF,
            DURABILITY,
            ports.wallMillis() + rules.settings().timeout().toMillis(),
            ports.replies()));
  }

  @Override
  public void requireRepair(long request, int partition) {
    ports.requireRepair(request, partition);
  }

  @Override
  public void check(long request, AddressedHint hint) {
    boolean isUnchanged =
        ports
            .current(hint.position())
            .filter(stored -> HintRules.isUnchanged(hint.hint(), stored))
            .isPresent();
    apply(round.onChecked(request, isUnchanged));
  }

  @Override
  public void remove(AddressedHint hint) {
    ports.remove(hint.position());
  }

  private void updateNextAttempt() {
    nextAttemptMillis = ports.wallMillis() + Math.max(0, plan.nextMillis() - ports.steadyMillis());
  }
}
