package io.gramme.request.coordination;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Token;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.NodeId;
import java.util.List;

/** The outcome of a read. */
public sealed interface ReadOutcome {

  /**
   * The outcome with tombstones in place of values that have expired.
   *
   * @param nowMillis milliseconds since 1970
   */
  default ReadOutcome asOf(long nowMillis) {
    return this;
  }

  /**
   * The key has versions, possibly only tombstones.
   *
   * @param siblings at least one version; {@link Siblings#isDeleted()} if all are tombstones
   * @param context covers all siblings, also those that last-write-wins hides
   * @param holders fallbacks, or new primaries of a moving partition, that returned versions which
   *     the other primaries lack
   * @param withHidden the siblings for a reader that receives no context: with the surplus twins,
   *     and as {@link Reconciliation#forReader} shows them
   */
  record Found(Siblings siblings, Context context, List<NodeId> holders, Siblings withHidden)
      implements ReadOutcome {

    public Found {
      holders = List.copyOf(holders);
    }

    /** Versions that hide no other one. */
    public Found(Siblings siblings, Context context, List<NodeId> holders) {
      this(siblings, context, holders, siblings);
    }

    /** Versions that primaries store. */
    public Found(Siblings siblings, Context context) {
      this(siblings, context, List.of());
    }

    /**
     * What a client receives of the merged records of some replicas.
     *
     * @param stored at least one version
     * @param fastest see {@link Context#fastest}
     */
    public static Found of(
        Siblings stored, Reconciliation rule, String fastest, List<NodeId> holders) {
      Siblings withHidden = rule.forReader(stored);
      Context context = new Context(withHidden.context(), fastest);
      return new Found(rule.resolve(stored).distinct(), context, holders, withHidden);
    }

    /** The outcome with another form of the same versions. */
    public Found showing(Siblings shown) {
      return new Found(shown, context, holders);
    }

    /** The token for reads that must not return less. */
    public Token token() {
      return Token.of(siblings, context, holders);
    }

    /**
     * The context for the write that this read precedes. A copy of the request may run late, and
     * must not replace what was written after another copy.
     *
     * @param identity identity that the client has fixed, or {@link WriteIdentity#NONE}
     */
    public Context contextFor(WriteIdentity identity) {
      if (identity.isNone()) return context;
      if (siblings.dataType().isPresent())
        return siblings.seen().requests().contains(identity) ? Context.NONE : context;
      Siblings earlier = siblings.before(identity.time());
      return earlier.size() == siblings.size()
          ? context
          : new Context(earlier.context(), context.fastest());
    }

    @Override
    public ReadOutcome asOf(long nowMillis) {
      Siblings then = siblings.asOf(nowMillis);
      Siblings all = withHidden == siblings ? then : withHidden.asOf(nowMillis);
      return then == siblings && all == withHidden ? this : new Found(then, context, holders, all);
    }
  }

  /** Enough replicas confirm that the key was never written, or that its tombstones were reaped. */
  record NotFound() implements ReadOutcome {}

  record Refused(Refusal why) implements ReadOutcome {}
}
