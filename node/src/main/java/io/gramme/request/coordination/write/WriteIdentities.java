package io.gramme.request.coordination.write;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.NodeTime;
import io.gramme.core.causality.RequestEntries;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WritePlan;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Fixes the identity and the expiry time of each write that a node receives, before it asks any
 * replica. The node's clock passes each such time, so a later write at this node is later too.
 *
 * @param wallMillis the wall clock
 * @param toleranceMillis largest difference between the clocks of a client and this node
 * @param random source of 64 random bits; only the thread that admits writes calls it
 */
public record WriteIdentities(
    HybridClock clock, LongSupplier wallMillis, long toleranceMillis, LongSupplier random) {

  /**
   * The reason to reject the identity that a client has fixed. A first attempt shows a wrong clock,
   * or it has waited so long that the client may have repeated it. A later attempt must arrive
   * while the request entries and tombstones of its time exist.
   *
   * <p>The version is later than all that the client has read. A client that has read a later time
   * must use it too, or its next write would be earlier than this one.
   *
   * @param queued the time since the arrival of its batch. It says nothing about the client's
   *     clock. Like a wait at a replica, it cannot let the write undo a later one, because the
   *     write keeps its time
   */
  public Optional<Refusal> refusal(WritePlan plan, Duration queued) {
    return refusal(plan.identity(), plan.seen().latestTime(), queued);
  }

  /** The same for a conditional write, which has no context, and which no replica checks. */
  public Optional<Refusal> refusalOfConditional(WriteIdentity identity, Duration queued) {
    boolean isFarAhead =
        identity.time().millis() > wallMillis.getAsLong() + HybridClock.MAX_ERROR_MILLIS;
    return refusal(identity, HybridTime.ZERO, queued)
        .or(() -> isFarAhead ? Optional.of(new Refusal.ContextOutdated()) : Optional.empty());
  }

  private Optional<Refusal> refusal(WriteIdentity identity, HybridTime read, Duration queued) {
    if (identity.isNone()) return Optional.empty();
    long ageMillis = wallMillis.getAsLong() - identity.time().millis();
    boolean isWrong =
        ageMillis > RequestEntries.SINGLE_MILLIS
            || identity.isCorrectable()
                && (Math.abs(ageMillis - queued.toMillis()) > toleranceMillis
                    || identity.time().compareTo(read) <= 0);
    if (!isWrong) return Optional.empty();
    // With another time, a repeat would be a second write.
    if (identity.isRepeat()) return Optional.of(new Refusal.OutcomeUnknown());
    // A corrected time is final, so that of a slow clock would lose against the stored version.
    return Optional.of(
        clock.time().isDisputed()
            ? new Refusal.NotReady(NodeTime.DISPUTED)
            : new Refusal.WrongTime(after(read)));
  }

  /** The plan with an identity, and with an expiry time in place of a lifetime. */
  public WritePlan identify(WritePlan plan) {
    WriteIdentity given = plan.identity();
    if (!given.isNone()) {
      if (given.isRaised()) clock.follow(given.time());
      else clock.observe(given.time());
      return plan.identified(given, expiring(plan.payload(), given));
    }
    var identity = WriteIdentity.first(after(plan.seen().latestTime()), random.getAsLong());
    return plan.identified(identity, expiring(plan.payload(), WriteIdentity.NONE));
  }

  /** A time for a write that must be later than a stored version. */
  public HybridTime after(HybridTime stored) {
    return clock.after(stored);
  }

  /** A lifetime counts from the first attempt, so that all copies expire together. */
  private Payload expiring(Payload payload, WriteIdentity given) {
    if (payload instanceof DataTypeUpdate update) return outlastingJump(update);
    if (!(payload instanceof Value value && value.expiry() instanceof Expiry.After)) return payload;
    long startMillis = clock.expiryStartMillis(payload);
    long ageMillis = given.isNone() ? 0 : wallMillis.getAsLong() - given.time().millis();
    return value.expiring(
        value.expiry().writtenAt(startMillis - Math.max(-toleranceMillis, ageMillis)));
  }

  /**
   * The lifetime of an update counts from the time of its version. It grows by an unconfirmed jump
   * of the clock, as that of a value does.
   */
  private Payload outlastingJump(DataTypeUpdate update) {
    long seconds = update.lifetime().seconds();
    if (seconds == 0) return update;
    long jumpMillis = clock.expiryStartMillis(update) - wallMillis.getAsLong();
    long longer = seconds + Math.max(0, TimeUnit.MILLISECONDS.toSeconds(jumpMillis));
    return update.lasting(new Lifetime(Math.min(longer, Lifetime.MAX_SECONDS)));
  }
}
