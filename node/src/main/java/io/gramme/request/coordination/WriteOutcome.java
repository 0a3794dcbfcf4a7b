package io.gramme.request.coordination;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Token;
import io.gramme.core.model.NodeId;
import java.util.List;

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
   */
  record Written(Siblings siblings, Context context) implements WriteOutcome {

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
      return then == siblings ? this : new Written(then, context);
    }
  }

  /** The key had no value to delete. */
  record NothingToDelete() implements WriteOutcome {}

  record Refused(Refusal why) implements WriteOutcome {}
}
