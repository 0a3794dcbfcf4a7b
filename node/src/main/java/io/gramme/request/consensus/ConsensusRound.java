package io.gramme.request.consensus;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.request.consensus.ConsensusEffect.Reply;
import io.gramme.request.consensus.ConsensusEffect.Retry;
import io.gramme.request.consensus.ConsensusEffect.StartTimer;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import java.time.Duration;
import java.util.List;

/**
 * One read, write, delete or batch of changes of a consistent key (CASPaxos, Rystsov 2018), or one
 * conditional write in an ordinary bucket.
 *
 * <pre>
 *   Idle ──attempt──► Preparing ──majority──► Accepting ──majority──► Finished
 *    ▲                  │    └──a chosen version answers the request────▲
 *    └──────────────────┴── rejected, or no majority in time ──┘
 * </pre>
 *
 * <p>A round that has never proposed the request's value has changed nothing. After a proposal, it
 * reports success or a refusal only when a majority has accepted a higher or equal ballot. Every
 * other end is "unknown".
 */
public sealed interface ConsensusRound
    permits ConsensusRound.Idle, Preparing, ConsensusRound.Accepting, ConsensusRound.Finished {

  /**
   * The clocks at an input.
   *
   * @param nanos the monotonic clock, which ends phases
   * @param millis the wall clock, which only expires values
   */
  record Now(long nanos, long millis) {}

  /**
   * What an attempt begins with.
   *
   * @param replicas the replica set of the node's current ring
   * @param ballot above those of all earlier attempts; 0 promises nothing: for a read, and for a
   *     write that only asks whether its proposals have taken effect
   * @param writerId that of this start of the node, see {@link io.gramme.core.causality.Writers}
   * @param operation the request, with an expiry time in place of a lifetime
   * @param time time for a new version
   * @param batch for a change, the same changes in each attempt
   * @param terms for a conditional write in an ordinary bucket
   */
  record Attempt(
      ReplicaSet replicas,
      Reach reach,
      long ballot,
      long writerId,
      KeyOperation operation,
      HybridTime time,
      ChangeBatch batch,
      CheckTerms terms) {

    /** The attempt of a read or a write by the only coordinator. */
    public Attempt(
        ReplicaSet replicas, Reach reach, long ballot, KeyOperation operation, HybridTime time) {
      this(replicas, reach, ballot, 0, operation, time, ChangeBatch.NONE, CheckTerms.NONE);
    }
  }

  /**
   * A round before its first attempt.
   *
   * @param endNanos end of the request, by the monotonic clock
   * @param isConfirmed false for a forwarded request, until {@link #onConfirmed}
   */
  static ConsensusRound begin(ConsensusLimits limits, long endNanos, boolean isConfirmed) {
    return new Idle(new ConsensusProgress(limits, endNanos, isConfirmed, 0, List.of(), 0));
  }

  /** The next attempt begins. */
  default Step<ConsensusRound, ConsensusEffect> onAttempt(Attempt attempt, Now now) {
    return Step.to(this);
  }

  /** A replica has responded to a phase, or has become unreachable during it. */
  default Step<ConsensusRound, ConsensusEffect> onVote(int phase, NodeId from, Vote vote, Now now) {
    return Step.to(this);
  }

  /** The timer has passed. */
  default Step<ConsensusRound, ConsensusEffect> onTimeout(Now now) {
    return Step.to(this);
  }

  /** The origin of a forwarded request lets this round propose, and no other. */
  default Step<ConsensusRound, ConsensusEffect> onConfirmed(Now now) {
    return Step.to(this);
  }

  /** The node cannot continue the request. */
  Step<ConsensusRound, ConsensusEffect> onRefusal(Refusal why);

  /** The round waits for its turn at the key, or pauses between attempts. */
  record Idle(ConsensusProgress progress) implements ConsensusRound {

    private static final Refusal NO_TURN =
        new Refusal.Overloaded("the time of the request ended while it waited for its key");

    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final int MAX_DOUBLINGS = 4;

    /**
     * Ends an attempt without a majority. A round that has proposed its value tries as long as it
     * may, because only a further attempt can tell its outcome.
     */
    static Step<ConsensusRound, ConsensusEffect> failed(
        ConsensusProgress progress, Votes votes, Now now) {
      Refusal why = new Refusal.NoMajority(votes.obstacles());
      boolean isWorthRetry = progress.hasProposed() || votes.isWorthRetry();
      if (!isWorthRetry || !progress.canRetry(now.nanos()))
        return progress.hasProposed() && votes.hasFailedOnDisks()
            ? Finished.with(new Decision.Refused(new Refusal.FailedOnDisk()))
            : Finished.refused(progress, why);
      boolean hasLostDuel =
          votes.has(Vote.Denied.OUTBID) && (progress.hasProposed() || progress.attempts() > 1);
      return Step.to(new Idle(progress), new Retry(maxPause(progress, now), hasLostDuel));
    }

    /** The first rejection is seldom a duel: after a start, a replica has a higher floor. */
    private static Duration maxPause(ConsensusProgress progress, Now now) {
      if (progress.attempts() == 1) return Duration.ZERO;
      long nanos = FIRST_PAUSE.toNanos() << Math.min(progress.attempts() - 2, MAX_DOUBLINGS);
      return Duration.ofNanos(Math.min(nanos, (progress.endNanos() - now.nanos()) / 2));
    }

    @Override
    public Step<ConsensusRound, ConsensusEffect> onAttempt(Attempt attempt, Now now) {
      if (progress.hasEnded(now.nanos())) return onTimeout(now);
      boolean givesUp =
          attempt.ballot() == 0 && !(attempt.operation() instanceof KeyOperation.Read);
      if (givesUp && !progress.hasProposed()) return onRefusal(Preparing.OVERTAKEN);
      return Preparing.begin(progress.attempted(), attempt, now);
    }

    @Override
    public Step<ConsensusRound, ConsensusEffect> onTimeout(Now now) {
      return onRefusal(NO_TURN);
    }

    @Override
    public Step<ConsensusRound, ConsensusEffect> onConfirmed(Now now) {
      return Step.to(new Idle(progress.confirmed()));
    }

    @Override
    public Step<ConsensusRound, ConsensusEffect> onRefusal(Refusal why) {
      return Finished.refused(progress, why);
    }
  }

  /**
   * The round has sent {@code Accept}.
   *
   * @param decision the outcome if a majority accepts
   */
  record Accepting(ConsensusProgress progress, Phase phase, Decision decision)
      implements ConsensusRound {

    @Override
    public Step<ConsensusRound, ConsensusEffect> onVote(
        int number, NodeId from, Vote vote, Now now) {
      if (number != phase.number()) return Step.to(this);
      if (phase.hasEnded(now.nanos())) return onTimeout(now);
      Phase next = phase.with(from, vote);
      if (next.votes().isGranted()) return Finished.with(decision);
      if (next.votes().hasFailed()) return Idle.failed(progress, next.votes(), now);
      if (!next.votes().isOutdated() || next.isInGrace())
        return Step.to(new Accepting(progress, next, decision));
      return Step.to(
          new Accepting(progress, next.inGrace(), decision),
          new StartTimer(next.graceTime(progress.limits(), now.nanos())));
    }

    @Override
    public Step<ConsensusRound, ConsensusEffect> onTimeout(Now now) {
      return Idle.failed(progress, phase.votes(), now);
    }

    @Override
    public Step<ConsensusRound, ConsensusEffect> onConfirmed(Now now) {
      return Step.to(new Accepting(progress.confirmed(), phase, decision));
    }

    @Override
    public Step<ConsensusRound, ConsensusEffect> onRefusal(Refusal why) {
      return Finished.refused(progress, why);
    }
  }

  /** The request has its outcome. */
  record Finished() implements ConsensusRound {

    static Step<ConsensusRound, ConsensusEffect> with(Decision decision) {
      return Step.to(new Finished(), new Reply(decision));
    }

    /** Even a rejected proposal may be stored: the rejection may concern a second copy. */
    static Step<ConsensusRound, ConsensusEffect> refused(ConsensusProgress progress, Refusal why) {
      return with(progress.hasProposed() ? Decision.Refused.UNKNOWN : new Decision.Refused(why));
    }

    @Override
    public Step<ConsensusRound, ConsensusEffect> onRefusal(Refusal why) {
      return Step.to(this);
    }
  }
}
