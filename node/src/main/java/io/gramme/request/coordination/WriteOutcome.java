package io.gramme.request.coordination;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Token;
import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.Optional;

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

  /**
   * Enough replicas store the version.
   *
   * @param siblings all versions that the coordinating replica stores, including the new one
   * @param context covers all siblings
   * @param raiseTo present if the write has lost by its time: its origin sends it again with this
   *     one
   */
  record Written(Siblings siblings, Context context, Optional<HybridTime> raiseTo)
      implements WriteOutcome {

    public Written(Siblings siblings, Context context) {
      this(siblings, context, Optional.empty());
    }

    /**
     * The token for reads that must reflect this write. It names the coordinator, which is a
     * fallback if no primary was reachable.
     *
     * @param earlier the client's token before the write. A concurrent write does not cover it
     */
    public Token tokenAfter(Token earlier, Reconciliation reconciliation) {
      String coordinator = context.fastest();
      List<NodeId> sources =
          NodeId.isValid(coordinator) ? List.of(new NodeId(coordinator)) : List.of();
      return Token.of(siblings, context, sources).and(earlier.beyond(siblings, reconciliation));
    }

    @Override
    public WriteOutcome asOf(long nowMillis) {
      Siblings then = siblings.asOf(nowMillis);
      return then == siblings ? this : new Written(then, context, raiseTo);
    }
  }

  /** The key had no value to delete. */
  record NothingToDelete() implements WriteOutcome {}

  record Refused(Refusal why) implements WriteOutcome {}
}
