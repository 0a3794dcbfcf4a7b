package io.gramme.replica.hints;

import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.replica.hints.DeliveryWindow.Bounds;
import io.gramme.replica.hints.DeliveryWindow.Progress;
import io.gramme.replica.hints.DeliveryWindow.Sent;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One pass over the hints of one target. It sends each hint to a replica of its key (Dynamo §4.6).
 *
 * <pre>
 *   begin ──► Delivering ──no hint left or a failure, and no hint in flight──► Finished
 *
 *   each hint:  Send ──stored──► [RequireRepair ──written──►] Check ──unchanged──► Remove
 * </pre>
 *
 * <p>The round removes a hint only if a replica has stored it and no write has changed it since it
 * was sent. All other hints stay for the next pass.
 *
 * <p>The window grows with each hint that a replica stores, so a restarted node is not flooded. The
 * round reads hints only when the window has room.
 */
public sealed interface DeliveryRound {

  /** Admission control granted a slice. */
  Step<DeliveryRound, DeliveryEffect> onGranted();

  /** The shell read a page of hints. */
  Step<DeliveryRound, DeliveryEffect> onPage(HintPage page, long nowMillis);

  /** The shell could not read the hints. */
  Step<DeliveryRound, DeliveryEffect> onUnreadable(String reason);

  /** A replica stored a hint. */
  Step<DeliveryRound, DeliveryEffect> onStored(long request);

  /** A replica rejected a hint. */
  Step<DeliveryRound, DeliveryEffect> onRefused(long request, Reason reason);

  /** The write of a {@link DeliveryEffect.RequireRepair} ended. */
  Step<DeliveryRound, DeliveryEffect> onRepairRecorded(long request, boolean isWritten);

  /** The shell compared the stored hint with the hint that was sent. */
  Step<DeliveryRound, DeliveryEffect> onChecked(long request, boolean isUnchanged);

  /** The set of reachable nodes changed. */
  Step<DeliveryRound, DeliveryEffect> onReachable(Set<NodeId> reachable);

  /** A periodic tick, which detects timeouts. */
  Step<DeliveryRound, DeliveryEffect> onTime(long nowMillis);

  /**
   * Begins a pass.
   *
   * @param bounds the limits of the hints in flight
   * @param lastRequest the last request number of the previous pass
   * @param nowMillis the time by a monotonic clock, as in all inputs
   */
  static Step<DeliveryRound, DeliveryEffect> begin(
      Bounds bounds, long lastRequest, long nowMillis) {
    return new Delivering(
            DeliveryWindow.begin(bounds, lastRequest),
            new HintCursor.Start(),
            Awaited.NOTHING,
            new StopReason(Ending.COMPLETE, ""),
            nowMillis)
        .advance();
  }

  /** The response for which the round waits. */
  enum Awaited {
    NOTHING,
    SLICE,
    PAGE
  }

  /** The reason why a pass ends. */
  enum Ending {
    /** The pass has read all hints. */
    COMPLETE,
    /** A replica is overloaded or lacks disk space. */
    REFUSED,
    /** A replica did not respond within the timeout. */
    TIMED_OUT,
    /** A replica became unreachable. */
    UNREACHABLE,
    /** The hints cannot be read, or a repair cannot be recorded. */
    UNREADABLE
  }

  /**
   * The reason why the round reads no more hints.
   *
   * @param ending {@link Ending#COMPLETE} while the round still reads
   * @param detail the last error, as text for operators
   */
  record StopReason(Ending ending, String detail) {}

  /**
   * The round reads hints, or has hints in flight.
   *
   * @param window the hints in flight
   * @param cursor the position of the next page
   * @param awaited the response for which the round waits
   * @param sinceMillis the time of that request
   */
  record Delivering(
      DeliveryWindow window,
      HintCursor cursor,
      Awaited awaited,
      StopReason stopReason,
      long sinceMillis)
      implements DeliveryRound {

    @Override
    public Step<DeliveryRound, DeliveryEffect> onGranted() {
      if (awaited != Awaited.SLICE) return Step.to(this);
      if (!isReading()) return awaiting(Awaited.NOTHING, sinceMillis).advance();
      return Step.to(
          awaiting(Awaited.PAGE, sinceMillis),
          new DeliveryEffect.Read(cursor, window.remainingHints(), window.remainingBytes()));
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onPage(HintPage page, long nowMillis) {
      if (awaited != Awaited.PAGE) return Step.to(this);
      DeliveryWindow extended = window;
      List<DeliveryEffect> sends = new ArrayList<>();
      for (AddressedHint hint : page.hints()) {
        extended = extended.sending(hint, nowMillis);
        sends.add(new DeliveryEffect.Send(extended.progress().lastRequest(), hint));
      }
      var next =
          new Delivering(extended, page.next(), Awaited.NOTHING, stopReason, nowMillis).advance();
      sends.addAll(next.effects());
      return Step.to(next.next(), sends);
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onUnreadable(String reason) {
      return awaiting(Awaited.NOTHING, sinceMillis).stopping(Ending.UNREADABLE, reason).advance();
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onStored(long request) {
      Optional<Sent> sent = window.unstored(request);
      if (sent.isEmpty()) return Step.to(this);
      AddressedHint hint = sent.get().hint();
      return Step.to(
          with(window.stored(request)),
          hint.to().requiresRepair()
              ? new DeliveryEffect.RequireRepair(request, hint.position().partition())
              : new DeliveryEffect.Check(request, hint));
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onRefused(long request, Reason reason) {
      Optional<Sent> sent = window.unstored(request);
      if (sent.isEmpty()) return Step.to(this);
      String detail = sent.get().hint().to().node() + " rejected a hint: " + reason;
      Delivering next = with(window.without(request));
      return switch (reason) {
        case RECORD_DAMAGED,
            NO_SUCH_PARTITION,
            TOO_MANY_SIBLINGS,
            OBJECT_TOO_LARGE,
            ANSWER_TOO_LARGE,
            RING_CHANGED,
            RING_BEHIND,
            WRONG_DATA_TYPE,
            STATE_TOO_LARGE,
            TOO_MANY_PENDING_REMOVES,
            CONTEXT_OUTDATED,
            REPEAT_TOO_LATE,
            UNVERIFIED,
            INDEXES_INCOMPLETE,
            NOT_ENROLLED ->
            next.with(new StopReason(stopReason.ending(), detail)).advance();
        case OVERLOADED, HINTS_FULL, DEADLINE_PASSED, DISK_FULL, STORE_FAILED ->
            next.stopping(Ending.REFUSED, detail).advance();
      };
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onRepairRecorded(long request, boolean isWritten) {
      Optional<Sent> sent = window.confirmed(request);
      if (sent.isEmpty()) return Step.to(this);
      if (isWritten) return Step.to(this, new DeliveryEffect.Check(request, sent.get().hint()));
      return with(window.without(request))
          .stopping(Ending.UNREADABLE, "the repair of the target could not be recorded")
          .advance();
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onChecked(long request, boolean isUnchanged) {
      Optional<Sent> sent = window.confirmed(request);
      if (sent.isEmpty()) return Step.to(this);
      if (!isUnchanged) return with(window.without(request)).advance();
      return with(window.removed(request))
          .advance()
          .after(new DeliveryEffect.Remove(sent.get().hint()));
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onReachable(Set<NodeId> reachable) {
      Delivering next = this;
      var unreachable =
          window.matching(sent -> !sent.isStored() && !reachable.contains(sent.hint().to().node()));
      for (Map.Entry<Long, Sent> each : unreachable.entrySet()) {
        NodeId to = each.getValue().hint().to().node();
        next =
            next.with(next.window.without(each.getKey()))
                .stopping(Ending.UNREACHABLE, to + " became unreachable");
      }
      return next.advance();
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onTime(long nowMillis) {
      Delivering next = this;
      var late = window.matching(sent -> nowMillis >= sent.deadlineMillis());
      for (Map.Entry<Long, Sent> each : late.entrySet()) {
        AddressedHint hint = each.getValue().hint();
        String detail = hint.to().node() + " did not respond within the timeout";
        next = next.with(next.window.without(each.getKey()));
        // A hint that may be too large for its recipient must not hold up those behind it.
        next =
            hint.bytes() > window.bounds().windowBytes()
                ? next.with(new StopReason(next.stopReason.ending(), detail))
                : next.stopping(Ending.TIMED_OUT, detail);
      }
      boolean hasTimedOut =
          awaited != Awaited.NOTHING && nowMillis - sinceMillis >= window.bounds().timeoutMillis();
      return (hasTimedOut ? next.awaiting(Awaited.NOTHING, nowMillis) : next).advance();
    }

    /** Requests a slice if the window has room, and finishes if nothing is left to do. */
    Step<DeliveryRound, DeliveryEffect> advance() {
      if (window.isEmpty() && !isReading())
        return Step.to(new Finished(stopReason, window.progress()));
      if (awaited != Awaited.NOTHING || !isReading() || !window.isOpen()) return Step.to(this);
      return Step.to(awaiting(Awaited.SLICE, sinceMillis), new DeliveryEffect.AskSlice());
    }

    private boolean isReading() {
      return stopReason.ending() == Ending.COMPLETE && !(cursor instanceof HintCursor.End);
    }

    private Delivering with(DeliveryWindow other) {
      return new Delivering(other, cursor, awaited, stopReason, sinceMillis);
    }

    private Delivering with(StopReason other) {
      return new Delivering(window, cursor, awaited, other, sinceMillis);
    }

    /** Keeps the first failure as the reason, because later failures may result from it. */
    private Delivering stopping(Ending ending, String detail) {
      return stopReason.ending() == Ending.COMPLETE ? with(new StopReason(ending, detail)) : this;
    }

    private Delivering awaiting(Awaited other, long millis) {
      return new Delivering(window, cursor, other, stopReason, millis);
    }
  }

  /** The pass has ended. Late responses are ignored, and their hints stay for the next pass. */
  record Finished(StopReason stopReason, Progress progress) implements DeliveryRound {

    @Override
    public Step<DeliveryRound, DeliveryEffect> onGranted() {
      return Step.to(this);
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onPage(HintPage page, long nowMillis) {
      return Step.to(this);
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onUnreadable(String reason) {
      return Step.to(this);
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onStored(long request) {
      return Step.to(this);
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onRefused(long request, Reason reason) {
      return Step.to(this);
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onRepairRecorded(long request, boolean isWritten) {
      return Step.to(this);
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onChecked(long request, boolean isUnchanged) {
      return Step.to(this);
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onReachable(Set<NodeId> reachable) {
      return Step.to(this);
    }

    @Override
    public Step<DeliveryRound, DeliveryEffect> onTime(long nowMillis) {
      return Step.to(this);
    }
  }
}
