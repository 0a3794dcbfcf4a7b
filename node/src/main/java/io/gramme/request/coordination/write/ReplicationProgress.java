package io.gramme.request.coordination.write;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.LaterWrite;
import io.gramme.core.causality.Siblings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Tally;
import io.gramme.core.quorum.Tally.PrimaryState;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.write.ReplicaWrite.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The replication of a new version (Dynamo §4.6, hinted handoff): one {@link ReplicaWrite} for each
 * primary.
 *
 * <pre>
 *   PRIMARY_SENT ──failure, timeout──► FALLBACK_SENT ⟲ next fallback ──none left──► HINT_QUEUED
 *     │     └──stored──► STORED ◄──stored──┘                                            │
 *     └──ring changed──► RING_CHANGED        STORED ◄──stored── HINT_SENT ◄─────────────┘
 *                                  REPAIR_REQUIRED ◄──rejected──┘
 * </pre>
 *
 * <p>While the client waits, a timeout alone leads to no local hint.
 *
 * <p>Each write ends as STORED, REPAIR_REQUIRED or RING_CHANGED. Late responses count. No fallback
 * replaces a primary that knows a later ring: reads by that ring may not ask the fallback, so its
 * response must not count toward the quorum.
 *
 * @param siblings all versions that the coordinating replica stores
 * @param writes one write per primary, in the order of the plan's primaries and of the tally's
 *     slots
 * @param reach nodes that this write may ask
 * @param fallbacksTried number of the plan's fallbacks that were asked or skipped
 * @param hintSlot slot whose local hint is being stored, {@link #NONE}, or {@link #TIMED_OUT} if
 *     the local hint buffer did not respond
 * @param holder the node that the client's token must name, because it may have the only copy: this
 *     one once it has stored the version, and until then the first fallback that has
 * @param later what primaries keep in place of the version; at most one for each
 */
record ReplicationProgress(
    WritePlan plan,
    NodeId self,
    Siblings siblings,
    Tally tally,
    List<ReplicaWrite> writes,
    Reach reach,
    int fallbacksTried,
    int hintSlot,
    Optional<NodeId> holder,
    List<LaterWrite> later) {

  private static final int NONE = -1;

  /**
   * The local hint buffer is not asked again: its late response could not be told apart from a
   * second one.
   */
  private static final int TIMED_OUT = -2;

  ReplicationProgress {
    writes = List.copyOf(writes);
  }

  /**
   * Sends a version that this node has created to the other primaries, and to fallbacks for
   * unreachable ones. This node counts only after {@link #onOwnWriteStored}.
   */
  static Step<ReplicationProgress, WriteEffect> begin(
      WritePlan plan, NodeId self, Siblings siblings, Reach reach) {
    List<NodeId> primaries = plan.primaries();
    boolean isPrimary = primaries.contains(self);
    int createdSlot = isPrimary ? primaries.indexOf(self) : 0;
    Tally tally = isPrimary ? plan.newTally() : plan.newTally().askFallback(createdSlot);
    ReplicationProgress empty =
        new ReplicationProgress(
            plan, self, siblings, tally, List.of(), reach, 0, NONE, Optional.empty(), List.of());
    Update update = empty.new Update();
    for (NodeId primary : primaries)
      update.writes.add(new ReplicaWrite(primary, State.PRIMARY_SENT, List.of()));
    if (!isPrimary)
      update.writes.set(createdSlot, update.writes.get(createdSlot).withFallback(self));
    for (int slot = 0; slot < primaries.size(); slot++)
      if (slot != createdSlot) update.sendToPrimary(slot);
    // This fallback created the version for the first primary. Send it to that primary too.
    if (!isPrimary) update.sendToPrimary(createdSlot);
    update.sendToLearners();
    return update.toStep();
  }

  /** Whether an acknowledgement counts toward DW: the version survives the process. */
  private static boolean isDurable(Durability durability) {
    return durability != Durability.BUFFERED;
  }

  /** Whether each primary has the version, a hint on some node, or a recorded range repair. */
  boolean isFinished() {
    for (ReplicaWrite write : writes) if (!write.isFinished()) return false;
    return true;
  }

  /** A primary, a fallback or this node's hint buffer stored the version. */
  Step<ReplicationProgress, WriteEffect> onStored(NodeId from) {
    Update update = new Update();
    if (from.equals(self)) update.localHintStored();
    else update.stored(from, plan.durabilityOfOthers());
    return update.toStep();
  }

  /** A primary keeps another write in place of the version. */
  ReplicationProgress with(NodeId from, LaterWrite write) {
    int slot = plan.primaries().indexOf(from);
    if (slot < 0 || tally.slots().get(slot).state() == PrimaryState.AGREED) return this;
    List<LaterWrite> more = new ArrayList<>(later);
    more.add(write);
    return new ReplicationProgress(
        plan, self, siblings, tally, writes, reach, fallbacksTried, hintSlot, holder, more);
  }

  /** The outcome once the quorum is reached. */
  WriteOutcome written() {
    return new WriteOutcome.Written(
        plan.policy().reconciliation().resolve(siblings).distinct(),
        new Context(siblings.context(), holder.orElse(self).value()),
        new Outranking(plan, siblings).requiredTime(later));
  }

  /** Whether primaries alone can soon reach the quorum, for which fallbacks have counted. */
  boolean awaitsPrimaries() {
    return tally.awaitsPrimaries(slot -> true, slot -> reach.isPrompt(plan.primaries().get(slot)));
  }

  /** This node has stored the version that it has created, as a primary or as a fallback. */
  Step<ReplicationProgress, WriteEffect> onOwnWriteStored() {
    Update update = new Update();
    update.stored(self, plan.durabilityOfCoordinator());
    update.holder = Optional.of(self);
    return update.toStep();
  }

  /** This node has failed to store the version that it has created. */
  Step<ReplicationProgress, WriteEffect> onOwnWriteFailed() {
    Update update = new Update();
    update.failed(self);
    return update.toStep();
  }

  /** A primary, a fallback or this node's hint buffer rejected the version. */
  Step<ReplicationProgress, WriteEffect> onRefused(NodeId from, Reason why) {
    Update update = new Update();
    if (from.equals(self)) update.localHintRefused();
    else if (why == Reason.RING_CHANGED) update.ringChanged(from);
    else update.failed(from);
    return update.toStep();
  }

  /** A node is down. */
  Step<ReplicationProgress, WriteEffect> onLost(NodeId node) {
    Update update = with(reach.without(node)).new Update();
    update.failed(node);
    return update.toStep();
  }

  /** A node has become unreachable, perhaps for a moment. */
  Step<ReplicationProgress, WriteEffect> onSuspected(NodeId node) {
    Update update = with(reach.suspecting(node)).new Update();
    update.failed(node);
    return update.toStep();
  }

  /**
   * Sends the version to all suspected primaries that have not stored it, or to none if the quorum
   * stays out of reach. Only a write that would otherwise fail does this, and once for each of
   * them.
   */
  Step<ReplicationProgress, WriteEffect> sendToSuspected() {
    Tally retried = tally;
    Reach left = reach;
    List<WriteEffect> effects = new ArrayList<>();
    for (int slot = 0; slot < writes.size(); slot++) {
      ReplicaWrite write = writes.get(slot);
      boolean hasFailed = tally.slots().get(slot).state() == PrimaryState.FAILED;
      if (!hasFailed || !reach.suspects(write.primary())) continue;
      retried = retried.retry(slot);
      left = left.without(write.primary());
      Durability durability = plan.durabilityOfOthers();
      effects.add(new WriteEffect.ReplicateToSuspected(write.primary(), siblings, durability));
    }
    if (retried.status() == Tally.Status.OUT_OF_REACH) return Step.to(this);
    return Step.to(
        new ReplicationProgress(
            plan, self, siblings, retried, writes, left, fallbacksTried, hintSlot, holder, later),
        effects);
  }

  /**
   * Sends hints to the next fallbacks while the client waits. Late responses count. Without another
   * fallback the round waits: a local hint does not count toward the quorum and would only slow
   * this node down.
   */
  Step<ReplicationProgress, WriteEffect> onTimeout() {
    Update update = with(reach.withLate(Set.copyOf(plan.primaries()))).new Update();
    for (int slot = 0; slot < writes.size(); slot++)
      if (isOpen(slot) && !update.sendToNextFallback(slot)) update.mustWait = true;
    return update.toStep();
  }

  /**
   * Stores the missing hints locally, after the client has its reply and the replicas had much more
   * time.
   */
  Step<ReplicationProgress, WriteEffect> onOverdue() {
    Update update = new Update();
    if (hintSlot >= 0) update.abandonLocalHints();
    return update.storeMissingHints();
  }

  /** Stores the missing hints locally, because no time is left to ask other nodes. */
  Step<ReplicationProgress, WriteEffect> onDeadline() {
    return new Update().storeMissingHints();
  }

  private boolean isOpen(int slot) {
    State state = writes.get(slot).state();
    return state == State.PRIMARY_SENT || state == State.FALLBACK_SENT;
  }

  /** The refusal for the client: the ring has changed, or too few nodes stored the version. */
  Refusal refusal(Optional<Tally.Shortfall> shortfall) {
    for (ReplicaWrite write : writes) {
      if (write.state() == State.RING_CHANGED) return new Refusal.RingChanged();
    }
    return Refusal.of(shortfall);
  }

  private Optional<Integer> slotOfFallback(NodeId fallback) {
    for (int slot = 0; slot < writes.size(); slot++) {
      if (writes.get(slot).fallbacks().contains(fallback)) return Optional.of(slot);
    }
    return Optional.empty();
  }

  private ReplicationProgress with(Reach next) {
    return new ReplicationProgress(
        plan, self, siblings, tally, writes, next, fallbacksTried, hintSlot, holder, later);
  }

  /** Collects the changes and effects of one input. */
  private final class Update {

    private final List<ReplicaWrite> writes = new ArrayList<>(ReplicationProgress.this.writes);
    private final List<WriteEffect> effects = new ArrayList<>();
    private Tally tally = ReplicationProgress.this.tally;
    private int fallbacksTried = ReplicationProgress.this.fallbacksTried;
    private int hintSlot = ReplicationProgress.this.hintSlot;
    private Optional<NodeId> holder = ReplicationProgress.this.holder;
    private boolean mustWait;

    /**
     * Sends to a primary. An unreachable one is replaced by a fallback at once, unless its write is
     * already stored.
     */
    void sendToPrimary(int slot) {
      ReplicaWrite write = writes.get(slot);
      if (reach.contains(write.primary())) {
        effects.add(
            new WriteEffect.Replicate(write.primary(), siblings, plan.durabilityOfOthers()));
      } else {
        tally = tally.fail(slot);
        if (write.state() == State.PRIMARY_SENT) sendToFallback(slot);
      }
    }

    void stored(NodeId node, Durability durability) {
      int slot = plan.primaries().indexOf(node);
      if (slot >= 0) storedByPrimary(slot, isDurable(durability));
      else slotOfFallback(node).ifPresent(it -> storedByFallback(node, it, isDurable(durability)));
    }

    private void storedByPrimary(int slot, boolean isDurable) {
      tally = tally.agree(slot, isDurable);
      writes.set(slot, writes.get(slot).withState(State.STORED));
    }

    private void storedByFallback(NodeId fallback, int slot, boolean isDurable) {
      tally = tally.fallbackAgrees(slot, isDurable);
      writes.set(slot, writes.get(slot).without(fallback).withState(State.STORED));
      if (holder.isEmpty()) holder = Optional.of(fallback);
    }

    void failed(NodeId node) {
      int slot = plan.primaries().indexOf(node);
      if (slot >= 0) {
        tally = tally.fail(slot);
        if (writes.get(slot).state() == State.PRIMARY_SENT) sendToFallback(slot);
      } else {
        slotOfFallback(node).ifPresent(fallbackSlot -> fallbackFailed(node, fallbackSlot));
      }
    }

    /** A fallback that already has the hint keeps it. */
    void ringChanged(NodeId node) {
      int slot = plan.primaries().indexOf(node);
      if (slot < 0) {
        slotOfFallback(node).ifPresent(it -> ringOfFallbackChanged(node, it));
        return;
      }
      tally = tally.fail(slot);
      if (writes.get(slot).state() == State.PRIMARY_SENT) requireRepair(slot, State.RING_CHANGED);
    }

    private void ringOfFallbackChanged(NodeId fallback, int slot) {
      if (writes.get(slot).state() == State.FALLBACK_SENT) requireRepair(slot, State.RING_CHANGED);
      fallbackFailed(fallback, slot);
    }

    /** Sends the version to the learners. Anti-entropy repairs what they miss. */
    void sendToLearners() {
      for (NodeId learner : plan.replicas().learners()) {
        if (reach.contains(learner))
          effects.add(new WriteEffect.SendToLearner(learner, siblings, plan.durability()));
      }
    }

    private void fallbackFailed(NodeId fallback, int slot) {
      ReplicaWrite write = writes.get(slot);
      List<NodeId> sent = write.fallbacks();
      boolean isNewest = sent.get(sent.size() - 1).equals(fallback);
      tally = tally.fallbackFails(slot);
      writes.set(slot, write.without(fallback));
      if (isNewest && write.state() == State.FALLBACK_SENT) sendToFallback(slot);
    }

    Step<ReplicationProgress, WriteEffect> storeMissingHints() {
      for (int slot = 0; slot < writes.size(); slot++) if (isOpen(slot)) storeLocalHint(slot);
      return toStep();
    }

    /** Sends a hint to the next fallback, or stores it locally if none is left. */
    void sendToFallback(int slot) {
      if (!sendToNextFallback(slot)) storeLocalHint(slot);
    }

    /**
     * Sends a hint to the next reachable fallback.
     *
     * @return false if none is left
     */
    boolean sendToNextFallback(int slot) {
      ReplicaWrite write = writes.get(slot);
      while (fallbacksTried < plan.fallbacks().size()) {
        NodeId next = plan.fallbacks().get(fallbacksTried++);
        if (next.equals(self) || !reach.contains(next)) continue;
        writes.set(slot, write.withFallback(next));
        tally = tally.askFallback(slot);
        Durability durability = plan.durabilityOfOthers();
        effects.add(new WriteEffect.SendHint(next, write.primary(), siblings, durability));
        mustWait = true;
        return true;
      }
      return false;
    }

    void storeLocalHint(int slot) {
      if (hintSlot == TIMED_OUT) {
        requireRepair(slot);
      } else {
        writes.set(slot, writes.get(slot).withState(State.HINT_QUEUED));
        sendNextHint();
      }
    }

    /** Stores one local hint at a time, because the response does not name the primary. */
    private void sendNextHint() {
      for (int slot = 0; slot < writes.size() && hintSlot == NONE; slot++) {
        ReplicaWrite write = writes.get(slot);
        if (write.state() != State.HINT_QUEUED) continue;
        writes.set(slot, write.withState(State.HINT_SENT));
        Durability durability = plan.durabilityOfOthers();
        effects.add(new WriteEffect.StoreLocalHint(write.primary(), siblings, durability));
        hintSlot = slot;
        mustWait = true;
      }
    }

    void localHintStored() {
      if (hintSlot < 0) return;
      writes.set(hintSlot, writes.get(hintSlot).withState(State.STORED));
      hintSlot = NONE;
      sendNextHint();
    }

    void localHintRefused() {
      if (hintSlot < 0) return;
      int refused = hintSlot;
      hintSlot = NONE;
      if (!writes.get(refused).isFinished()) requireRepair(refused);
      sendNextHint();
    }

    void abandonLocalHints() {
      hintSlot = TIMED_OUT;
      for (int slot = 0; slot < writes.size(); slot++) {
        State state = writes.get(slot).state();
        if (state == State.HINT_SENT || state == State.HINT_QUEUED) requireRepair(slot);
      }
    }

    private void requireRepair(int slot) {
      requireRepair(slot, State.REPAIR_REQUIRED);
    }

    private void requireRepair(int slot, State state) {
      ReplicaWrite write = writes.get(slot);
      writes.set(slot, write.withState(state));
      effects.add(new WriteEffect.RequireRepair(write.primary()));
    }

    Step<ReplicationProgress, WriteEffect> toStep() {
      if (mustWait) effects.add(new WriteEffect.StartTimeout());
      ReplicationProgress next =
          new ReplicationProgress(
              plan, self, siblings, tally, writes, reach, fallbacksTried, hintSlot, holder, later);
      return Step.to(next, effects);
    }
  }
}
