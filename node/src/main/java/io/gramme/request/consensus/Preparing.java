package io.gramme.request.consensus;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.Writers;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.request.consensus.ConsensusEffect.Accept;
import io.gramme.request.consensus.ConsensusEffect.AwaitConfirmation;
import io.gramme.request.consensus.ConsensusEffect.AwaitTurn;
import io.gramme.request.consensus.ConsensusEffect.Prepare;
import io.gramme.request.consensus.ConsensusEffect.Retry;
import io.gramme.request.consensus.ConsensusEffect.StartTimer;
import io.gramme.request.coordination.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A {@link ConsensusRound} has sent {@code Prepare}, and decides what follows from a majority. */
public record Preparing(ConsensusProgress progress, ConsensusRound.Attempt attempt, Phase phase)
    implements ConsensusRound {

  /** The request has had no effect, and its origin may run it again. */
  static final Refusal OVERTAKEN =
      new Refusal.NotReady("the rounds of other nodes overtake those of this one");

  private static final Refusal EXHAUSTED =
      new Refusal.NoMajority("the request has no time or no attempt left");

  /** The longest pause for an enrolment grows by this time with each attempt. */
  private static final Duration ENROLMENT_PAUSE = Duration.ofMillis(200);

  static Step<ConsensusRound, ConsensusEffect> begin(
      ConsensusProgress progress, Attempt attempt, Now now) {
    int required =
        attempt.operation() instanceof KeyOperation.Conditional it ? it.majorities().required() : 0;
    Votes votes = Votes.begin(attempt.replicas(), required, attempt.reach());
    if (!votes.canBeGranted()) return Idle.failed(progress, votes, now);
    Duration time = progress.phaseTime(now.nanos());
    int number = 2 * progress.attempts() - 1;
    long stamp = attempt.replicas().stamp();
    return Step.to(
        new Preparing(
            progress, attempt, new Phase(number, votes, now.nanos() + time.toNanos(), false)),
        new StartTimer(time),
        new Prepare(number, votes.awaited(), stamp, attempt.ballot(), progress.valueBytes()));
  }

  @Override
  public Step<ConsensusRound, ConsensusEffect> onVote(int number, NodeId from, Vote vote, Now now) {
    if (number != phase.number()) return Step.to(this);
    if (phase.hasEnded(now.nanos())) return onTimeout(now);
    Vote counted = hasLaterProposal(vote) ? Vote.Denied.OUTBID : vote;
    return new Preparing(progress, attempt, phase.with(from, counted)).evaluate(now);
  }

  /** A primary without a vote returns its record for any ballot. No proposal could follow it. */
  private boolean hasLaterProposal(Vote vote) {
    return attempt.operation() instanceof KeyOperation.Conditional
        && vote instanceof Vote.Promised it
        && Proposals.ballotOf(it.siblings()) >= attempt.ballot();
  }

  @Override
  public Step<ConsensusRound, ConsensusEffect> onTimeout(Now now) {
    Votes votes = phase.votes();
    return votes.isGranted() ? decide(now, false) : failed(now);
  }

  @Override
  public Step<ConsensusRound, ConsensusEffect> onConfirmed(Now now) {
    return new Preparing(progress.confirmed(), attempt, phase).evaluate(now);
  }

  @Override
  public Step<ConsensusRound, ConsensusEffect> onRefusal(Refusal why) {
    return Finished.refused(progress, why);
  }

  private Step<ConsensusRound, ConsensusEffect> evaluate(Now now) {
    Votes votes = phase.votes();
    if (votes.isGranted()) return decide(now, true);
    if (votes.hasFailed()) return failed(now);
    return votes.isOutdated() ? grace(now) : Step.to(this);
  }

  /**
   * A conditional write waits for an enrolment, which ends each transfer. While a replica is down,
   * no enrolment can end.
   */
  private Step<ConsensusRound, ConsensusEffect> failed(Now now) {
    Votes votes = phase.votes();
    boolean waits =
        attempt.operation() instanceof KeyOperation.Conditional
            && votes.has(Vote.Denied.NOT_ENROLLED)
            && !votes.has(Vote.Denied.DOWN)
            && !votes.isWorthRetry()
            && progress.canRetry(now.nanos());
    if (!waits) return Idle.failed(progress, votes, now);
    long nanos =
        Math.min(
            ENROLMENT_PAUSE.toNanos() * progress.attempts(),
            (progress.endNanos() - now.nanos()) / 2);
    return Step.to(new Idle(progress), new Retry(Duration.ofNanos(nanos), false));
  }

  /**
   * Continues with the responses of a majority.
   *
   * @param mayWait whether the phase may wait for more
   */
  private Step<ConsensusRound, ConsensusEffect> decide(Now now, boolean mayWait) {
    if (progress.hasEnded(now.nanos())) return onRefusal(EXHAUSTED);
    if (attempt.operation() instanceof KeyOperation.Conditional it) return check(it, now, mayWait);
    Finding found = Finding.of(phase.votes()).asOf(now.millis());
    if (progress.hasProposed()) {
      if (attempt.ballot() == 0 && !found.isChosen()) return askAgain(found, now, mayWait);
      Writers writers = found.writers();
      Optional<Decision> own =
          progress
              .outcomeOf(found.revision())
              .or(() -> progress.outcomeOf(writers.revisionOf(attempt.writerId())));
      if (own.isPresent())
        return found.isChosen() ? Finished.with(own.get()) : keep(found, own.get(), now, mayWait);
      // The value may be built on the request's own, although it has no entry of it.
      if (writers.floor() >= progress.proposed().get(0).revision())
        return Finished.with(Decision.Refused.UNKNOWN);
      // Each later version is built on this chosen one, so no lower proposal can take effect.
      if (attempt.ballot() == 0)
        return isOvertakenBy(found)
            ? Finished.with(new Decision.Refused(OVERTAKEN))
            : again(found, Retry.AT_ONCE, now);
    }
    if (attempt.operation() instanceof KeyOperation.Read)
      return keep(found, new Decision.Chosen(found.siblings()), now, mayWait);
    long revision = found.hasValue() ? revisionOf(found) : Condition.NO_VALUE;
    long millis = found.hasValue() ? found.siblings().latestTime().millis() : 0;
    if (!attempt.operation().condition().holds(revision, millis)) {
      var failed = new Decision.Refused(new Refusal.ConditionFailed(revision, millis));
      return keep(found, failed, now, mayWait);
    }
    if (!(attempt.operation() instanceof KeyOperation.Write write))
      return change(found, now, mayWait);
    if (write.payload() instanceof Tombstone && !found.hasValue())
      return keep(found, new Decision.NothingToDelete(), now, mayWait);
    if (!progress.isConfirmed()) return awaitConfirmation(now, mayWait);
    Version proposal = successorOf(found, write.payload(), attempt.time());
    return replace(proposal, new Decision.Chosen(Siblings.of(proposal)), now);
  }

  private Step<ConsensusRound, ConsensusEffect> check(
      KeyOperation.Conditional operation, Now now, boolean mayWait) {
    List<Version> proposed =
        progress.proposed().stream().map(ConsensusProgress.Proposed::proposal).toList();
    var checking = new Checking(operation, phase.votes().merged(), proposed, now.millis());
    Checking.Verdict verdict = checking.verdict(attempt.ballot(), attempt.time(), attempt.terms());
    if (verdict instanceof Checking.Decided it) return Finished.with(it.decision());
    if (!progress.isConfirmed()) return awaitConfirmation(now, mayWait);
    Version proposal = ((Checking.Propose) verdict).proposal();
    return replace(proposal, checking.outcomeOf(proposal), now);
  }

  /** A rival's next version may soon be chosen. Without a rival, the round needs a ballot. */
  private Step<ConsensusRound, ConsensusEffect> askAgain(Finding found, Now now, boolean mayWait) {
    return mayWait && !phase.votes().awaited().isEmpty()
        ? grace(now)
        : again(found, new Retry(Duration.ZERO, isOvertakenBy(found)), now);
  }

  private boolean isOvertakenBy(Finding found) {
    long ballot = Ballots.ballotOf(found.siblings());
    return progress.proposed().stream().allMatch(it -> it.revision() < ballot);
  }

  /** Applies the batch to a value that none of its proposals has led to. */
  private Step<ConsensusRound, ConsensusEffect> change(Finding found, Now now, boolean mayWait) {
    if (!progress.isConfirmed()) return awaitConfirmation(now, mayWait);
    if (found.missingBytes() > 0)
      return mayWait && phase.votes().has(Vote.Awaited.REACHABLE)
          ? grace(now)
          : again(found, Retry.AT_ONCE, now);
    if (found.hasValue() && found.value().isEmpty())
      return keep(found, new Decision.Refused(new Refusal.WrongDataType()), now, mayWait);
    ChangeBatch.Applied applied =
        attempt.batch().applyTo(found.value(), found.siblings().latestTime());
    if (applied.value().equals(found.value()) && !applied.hasGivenTime()) {
      long revision = found.hasValue() ? revisionOf(found) : Condition.NO_VALUE;
      return keep(found, applied.chosenAs(revision, found.siblings().latestTime()), now, mayWait);
    }
    Payload payload = applied.value().isPresent() ? applied.value().get() : new Tombstone();
    Version proposal =
        successorOf(found, payload, HybridTime.latest(attempt.time(), applied.endTime()));
    long revision = proposal.isTombstone() ? Condition.NO_VALUE : attempt.ballot();
    return replace(proposal, applied.chosenAs(revision, proposal.time()), now);
  }

  private Step<ConsensusRound, ConsensusEffect> awaitConfirmation(Now now, boolean mayWait) {
    if (mayWait) return grace(now);
    return progress.canRetry(now.nanos())
        ? Step.to(new Idle(progress), new AwaitConfirmation())
        : onRefusal(EXHAUSTED);
  }

  /** The request's own version, with the ballot as its revision. */
  private Version successorOf(Finding found, Payload payload, HybridTime earliest) {
    var time = earliest.atLeastAfter(found.siblings().latestTime());
    return Ballots.withWriters(
        Ballots.proposal(attempt.ballot(), attempt.ballot(), time, payload),
        found.writers().after(attempt.writerId(), attempt.ballot(), time));
  }

  private Step<ConsensusRound, ConsensusEffect> replace(
      Version proposal, Decision outcome, Now now) {
    return accept(progress.proposing(attempt.ballot(), proposal, outcome), proposal, outcome, now);
  }

  /**
   * Responds with what the round has found, once that is chosen. A request that has proposed its
   * value needs a vote in any case: the proposal must not take effect after a failed condition.
   */
  private Step<ConsensusRound, ConsensusEffect> keep(
      Finding found, Decision decision, Now now, boolean mayWait) {
    boolean isFinal = found.isChosen() && !progress.hasProposed();
    boolean lacksValue =
        found.missingBytes() > 0 && (!isFinal || decision instanceof Decision.Chosen);
    if (isFinal && !lacksValue) return Finished.with(decision);
    boolean mayGain = lacksValue || !progress.hasProposed();
    if (mayWait && mayGain && phase.votes().has(Vote.Awaited.REACHABLE)) return grace(now);
    boolean lacksBallot = attempt.ballot() == 0 && !isFinal;
    if (!lacksValue && !lacksBallot) {
      Version proposal = proposalOf(found);
      boolean isReturned = attempt.operation() instanceof KeyOperation.Read;
      return accept(
          progress,
          proposal,
          isReturned ? new Decision.Chosen(Siblings.of(proposal)) : decision,
          now);
    }
    return again(found, lacksBallot ? new AwaitTurn() : Retry.AT_ONCE, now);
  }

  /** Ends an attempt that lacks the value or a ballot. */
  private Step<ConsensusRound, ConsensusEffect> again(
      Finding found, ConsensusEffect next, Now now) {
    if (!progress.canRetry(now.nanos())) return onRefusal(EXHAUSTED);
    return Step.to(new Idle(progress.needing(found.missingBytes())), next);
  }

  /** The found version with the ballot of this attempt. No record counts as a tombstone. */
  private Version proposalOf(Finding found) {
    if (found.siblings().isEmpty())
      return Ballots.proposal(attempt.ballot(), 0, attempt.time(), new Tombstone());
    return Ballots.withBallot(found.siblings().versions().get(0), attempt.ballot());
  }

  /** A value from an ordinary type gets its first revision from this attempt. */
  private long revisionOf(Finding found) {
    return found.hasValue() && found.revision() == 0 ? attempt.ballot() : found.revision();
  }

  private Step<ConsensusRound, ConsensusEffect> accept(
      ConsensusProgress next, Version proposal, Decision decision, Now now) {
    Votes votes = phase.votes().again();
    Duration time = next.phaseTime(now.nanos());
    int number = phase.number() + 1;
    return Step.to(
        new Accepting(
            next, new Phase(number, votes, now.nanos() + time.toNanos(), false), decision),
        new StartTimer(time),
        new Accept(number, votes.awaited(), attempt.replicas().stamp(), proposal));
  }

  /** Waits a short time for what is missing, once in each phase. */
  private Step<ConsensusRound, ConsensusEffect> grace(Now now) {
    if (phase.isInGrace()) return Step.to(this);
    return Step.to(
        new Preparing(progress, attempt, phase.inGrace()),
        new StartTimer(phase.graceTime(progress.limits(), now.nanos())));
  }
}
