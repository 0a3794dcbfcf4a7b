package io.gramme.coordination;

import io.gramme.causality.Context;
import io.gramme.causality.Siblings;

/** The outcome of a write. */
public sealed interface WriteOutcome {

  /**
   * The outcome with tombstones in place of values that have expired.
   *
   * @param nowMillis milliseconds since 1970
   */
  default WriteOutcome asOf(long nowMillis) {
    return this;
  }

  /** The outcome in a form that nodes without the identities of writes can read. */
  default WriteOutcome forEarlierVersion() {
    if (this instanceof Refused refused && refused.why() instanceof Refusal.FailedOnDisk)
      return new Refused(new Refusal.OutcomeUnknown());
    return this instanceof Refused refused && refused.why() instanceof Refusal.ContextOutdated
        ? new Refused(
            new Refusal.Overloaded("the context is older than a delete: read the key again"))
        : this;
  }

  /**
   * Enough replicas store the version.
   *
   * @param siblings all versions that the coordinating replica stores, including the new one
   * @param context covers all siblings
   */
  record Written(Siblings siblings, Context context) implements WriteOutcome {

    @Override
    public WriteOutcome asOf(long nowMillis) {
      Siblings then = siblings.asOf(nowMillis);
      return then == siblings ? this : new Written(then, context);
    }
  }

  /** The key does not exist, so the delete wrote nothing. */
  record NothingToDelete() implements WriteOutcome {}

  record Refused(Refusal why) implements WriteOutcome {}
}
