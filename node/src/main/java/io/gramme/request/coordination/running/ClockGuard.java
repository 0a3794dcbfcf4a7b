package io.gramme.request.coordination.running;

import io.gramme.core.causality.NodeTime;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Keeps a disputed time from beginning or ending a lifetime, and from aging a token. Other values
 * stay available.
 */
record ClockGuard(NodeTime time) {

  static final Refusal DISPUTED = new Refusal.NotReady(NodeTime.DISPUTED);

  /** The time of any update can end a state, also one that only another replica stores. */
  boolean rejects(Payload payload) {
    return time.isDisputed()
        && (payload instanceof DataTypeUpdate
            || payload instanceof Value value && !value.expiry().equals(Expiry.NEVER));
  }

  /** A client that takes a value for expired replaces it, and a mirror deletes it. */
  Consumer<ReadOutcome> guarding(Consumer<ReadOutcome> callback) {
    if (!time.isDisputed()) return callback;
    return outcome ->
        callback.accept(canExpire(outcome) ? new ReadOutcome.Refused(DISPUTED) : outcome);
  }

  /**
   * The time before which a version may have been reaped. A clock that is ahead would let a new
   * token pass without its write.
   */
  long reapableBeforeMillis(Duration grace) {
    return time.earliestMillis() - grace.toMillis();
  }

  private static boolean canExpire(ReadOutcome outcome) {
    return outcome instanceof ReadOutcome.Found found
        && found.siblings().firstExpiryMillis().isPresent();
  }
}
