package io.gramme.request.consensus;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.Reset;
import io.gramme.core.datatypes.StateAsValue;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what a conditional write in an ordinary bucket does with the records of a majority.
 *
 * <p>A plain read can show a proposal whose round has failed. A request that may have proposed
 * therefore never reports a failed check: it proposes again, or its outcome is unknown.
 *
 * @param found the merged records, in which values have no content
 * @param proposed the earlier proposals of this round
 */
record Checking(
    KeyOperation.Conditional operation, Siblings found, List<Version> proposed, long nowMillis) {

  /** The request has had no effect, so its client may begin anew. */
  private static final Refusal LATER_VERSION =
      new Refusal.NotReady("the key was written after the time of this request");

  /** The end of the request, or its next proposal. */
  sealed interface Verdict {}

  record Decided(Decision decision) implements Verdict {}

  record Propose(Version proposal) implements Verdict {}

  Verdict verdict(long ballot, HybridTime time, CheckTerms terms) {
    WriteIdentity identity = operation.identity();
    var turn = new Proposals.Turn(ballot, terms.horizon(), time, identity, terms.vectorLimit());
    ReadOutcome read = read();
    Siblings shown = read instanceof ReadOutcome.Found it ? it.siblings() : Siblings.NONE;
    if (shown.size() == 1 && isOwn(shown.versions().get(0)))
      return again(shown.versions().get(0), turn);
    Optional<Refusal> failure = operation.write().failure(read).or(this::obstacle);
    if (failure.isPresent())
      return refused(
          identity.isRepeat() || !proposed.isEmpty()
              ? new Refusal.OutcomeUnknown()
              : failure.get());
    if (found.isEmpty() && payload() instanceof Tombstone)
      return new Decided(new Decision.NothingToDelete());
    if (proposed.isEmpty() && changesNothing(shown) && terms.isChosen().test(shown))
      return new Decided(new Decision.Chosen(Siblings.of(shown.versions().get(0).with(payload()))));
    Version proposal = proposal(payload(), turn, proposed);
    return followsSameVersions(proposal)
        ? new Propose(proposal)
        : refused(new Refusal.OutcomeUnknown());
  }

  /**
   * The outcome if a majority accepts. A delete without a value still writes: the tombstone that it
   * has found may lack its quorum.
   */
  Decision outcomeOf(Version proposal) {
    boolean wasAbsent =
        payload() instanceof Tombstone
            && !new Check.HasValue().holds(read())
            && proposal.lineage().attempts().isEmpty();
    return wasAbsent ? new Decision.NothingToDelete() : new Decision.Chosen(Siblings.of(proposal));
  }

  /** What a client would receive. An old counter is a value. */
  private ReadOutcome read() {
    if (found.isEmpty()) return new ReadOutcome.NotFound();
    var read =
        (ReadOutcome.Found)
            ReadOutcome.Found.of(found, operation.reconciliation(), "", List.of()).asOf(nowMillis);
    return read.showing(StateAsValue.of(read.siblings(), any -> Value.text("")));
  }

  private boolean isOwn(Version version) {
    WriteIdentity identity = operation.identity();
    return identity.isRepeat() && version.lineage().request() == identity.fingerprint()
        || proposed.stream().anyMatch(it -> it.dot().equals(version.dot()));
  }

  /** A rival with a higher ballot may hide at a minority, so only a new ballot makes it final. */
  private Verdict again(Version own, Proposals.Turn turn) {
    List<Version> earlier = new ArrayList<>(proposed);
    earlier.add(own);
    Payload same =
        payload() instanceof Value value && own.payload() instanceof Value stored
            ? value.expiring(stored.expiry())
            : new Tombstone();
    return new Propose(proposal(same, turn, earlier));
  }

  /** A delete of counters or of a sketch is a reset of all that the majority stores. */
  private Version proposal(Payload payload, Proposals.Turn turn, List<Version> earlier) {
    Version proposal = Proposals.after(found, payload, turn, earlier);
    return found
        .dataType()
        .filter(type -> type.accumulates() && proposal.isTombstone())
        .map(type -> Reset.floorsOf(type, found.state()).toDelete(type, proposal.dot()))
        .map(proposal::with)
        .orElse(proposal);
  }

  private Optional<Refusal> obstacle() {
    boolean replacesState =
        payload() instanceof Value
            && found.dataType().isPresent()
            && !found.isDeleted()
            && !found.asOf(nowMillis).hasOrdinaryValue();
    if (replacesState || Ballots.ballotOf(found) > 0)
      return Optional.of(new Refusal.WrongDataType());
    // Another copy may have taken effect, and later writes have made the checks hold again.
    WriteIdentity identity = operation.identity();
    if (identity.isNone()
        || operation.write().namesVersions()
        || found.latestTime().compareTo(identity.time()) < 0) return Optional.empty();
    return Optional.of(
        identity.isCorrectable()
            ? new Refusal.WrongTime(found.latestTime().next())
            : LATER_VERSION);
  }

  private boolean changesNothing(Siblings shown) {
    return operation.write().isRenewal()
        && ((Value) payload())
            .expiry()
            .equals(new Expiry.At(shown.firstExpiryMillis().orElseThrow()));
  }

  /** Otherwise an earlier proposal may have taken effect, and the checks hold again. */
  private boolean followsSameVersions(Version proposal) {
    return proposed.stream()
        .allMatch(
            own -> proposal.supersedes(own) && found.versions().stream().allMatch(own::supersedes));
  }

  private Payload payload() {
    return operation.write().payload();
  }

  private static Verdict refused(Refusal why) {
    return new Decided(new Decision.Refused(why));
  }
}
