package io.gramme.request.consensus;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import java.util.List;

/** The outcome of a consensus round, whether it reads or writes. */
public sealed interface Decision {

  /**
   * A majority has voted for what a read returns, or for what a write has proposed.
   *
   * @param siblings that version; none if the key has no record
   */
  record Chosen(Siblings siblings) implements Decision {

    /** That of a consistent key names the revision, and not the ballot, which a read can raise. */
    private Context context() {
      if (Ballots.ballotOf(siblings) == 0 && Proposals.ballotOf(siblings) > 0)
        return new Context(siblings.context(), "");
      if (siblings.isDeleted()) return Context.NONE;
      return new Context(Ballots.context(Ballots.revisionOf(siblings)), "");
    }
  }

  /**
   * The function of a change has run, and a majority has voted for what its batch has left.
   *
   * @param reply that of the function, also if it has changed nothing
   * @param revision that of the value after the whole batch; 0 for no value
   * @param time the time of that value
   */
  record Changed(Blob reply, long revision, HybridTime time) implements Decision {}

  /** One outcome for each change of a {@link ChangeBatch}. It never leaves its round's runner. */
  record OfBatch(List<Decision> decisions) implements Decision {}

  /** The condition of a delete holds, but the key has no value. */
  record NothingToDelete() implements Decision {}

  /** The request has changed nothing, unless the refusal {@link Refusal#mayBeApplied}. */
  record Refused(Refusal why) implements Decision {

    /** The write may take effect, at most once and perhaps later. */
    public static final Decision UNKNOWN = new Refused(new Refusal.OutcomeUnknown());
  }

  /** The outcome for one change of a batch. A refusal of the round applies to all. */
  default Decision ofChange(int index) {
    return this instanceof OfBatch batch ? batch.decisions().get(index) : this;
  }

  /** The outcome for a client that reads. */
  default ReadOutcome ofRead() {
    if (!(this instanceof Chosen chosen)) return new ReadOutcome.Refused(((Refused) this).why());
    return chosen.siblings().isEmpty()
        ? new ReadOutcome.NotFound()
        : new ReadOutcome.Found(chosen.siblings(), chosen.context());
  }

  /** The outcome for a client that writes. A change has a reply, but no version to show. */
  default WriteOutcome ofWrite() {
    if (this instanceof Chosen chosen)
      return new WriteOutcome.Written(chosen.siblings(), chosen.context());
    return this instanceof NothingToDelete || this instanceof Changed
        ? new WriteOutcome.NothingToDelete()
        : new WriteOutcome.Refused(((Refused) this).why());
  }
}
