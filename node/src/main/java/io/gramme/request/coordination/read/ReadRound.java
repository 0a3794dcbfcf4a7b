package io.gramme.request.coordination.read;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Tally;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.read.ReadProgress.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * One quorum read (Dynamo §4.6, §5), from the first request to the last repair.
 *
 * <pre>
 *   begin ──► Gathering ──quorum──► Repairing ──all answered, or timeout──► Finished
 *                 └───────────out of reach, or deadline──────────────────────►
 * </pre>
 *
 * <p>A fallback replaces a primary that is unreachable, rejects the request, is unverified or does
 * not answer in time. It returns the hints that it stores. Versions from a fallback count, "not
 * found" does not. Each primary gets one fallback; if the read would otherwise fail, it asks more
 * of them, and then the primaries that are only suspected to be down. No fallback replaces a
 * primary that knows a later ring than the plan.
 *
 * <p>Versions from a fallback or an unverified replica end the read only if verified primaries
 * cannot form the quorum, or are late.
 *
 * <p>With a token, the round stays in {@code Gathering} until its {@link TokenSearch} is over.
 * {@link AskingHolders} may precede that state. The read of a batch begins in {@link AskingQuorum}.
 */
public sealed interface ReadRound
    permits AskingHolders,
        AskingQuorum,
        ReadRound.Gathering,
        ReadRound.Repairing,
        ReadRound.Finished {

  /**
   * A replica returned its versions, or a fallback its hints.
   *
   * @param isVerified whether "not found" is reliable
   */
  Step<ReadRound, ReadEffect> onAnswer(NodeId from, Siblings found, boolean isVerified);

  /**
   * A primary returned a digest. It counts when another node returns the same versions, or when the
   * primary returns the value.
   */
  Step<ReadRound, ReadEffect> onDigest(NodeId from, long digest);

  /** A node rejected the request or is down. */
  Step<ReadRound, ReadEffect> onFailure(NodeId from);

  /** A node has become unreachable, perhaps for a moment. */
  Step<ReadRound, ReadEffect> onSuspected(NodeId node);

  /**
   * A node answered, but the memory for its value is exhausted.
   *
   * @param why refusal for a client that still waits
   */
  Step<ReadRound, ReadEffect> onMemoryLimit(NodeId from, Refusal why);

  /** A primary rejected the request because it knows a later ring than the plan. */
  Step<ReadRound, ReadEffect> onRingChanged(NodeId from);

  /** The replica timeout has passed: nodes without an answer are slow. */
  Step<ReadRound, ReadEffect> onTimeout();

  /** The deadline of the request has passed or, after the reply, the timeout for late answers. */
  Step<ReadRound, ReadEffect> onDeadline();

  /**
   * Asks as many nodes as the key has replicas: the reachable primaries, and one fallback for each
   * other primary.
   *
   * @param reachable reachable nodes, including this one
   */
  static Step<ReadRound, ReadEffect> begin(ReadPlan plan, Set<NodeId> reachable) {
    return start(plan, Reach.of(reachable), ReadProgress::begin);
  }

  /**
   * Requests the value from one primary and digests of large values from the others, see {@link
   * Reach#sourceAmong}.
   *
   * @param self this node
   */
  static Step<ReadRound, ReadEffect> begin(ReadPlan plan, Reach reach, NodeId self) {
    return start(plan, reach, (it, nodes) -> ReadProgress.begin(it, nodes, self));
  }

  /**
   * Requests digests of all large values. A digest response contains the size, so the read then
   * reserves the memory before it requests the value.
   */
  static Step<ReadRound, ReadEffect> beginWithDigests(ReadPlan plan, Reach reach) {
    return start(plan, reach, (it, nodes) -> ReadProgress.begin(it, nodes, DigestReads.ALL));
  }

  private static Step<ReadRound, ReadEffect> start(
      ReadPlan plan, Reach reach, BiFunction<ReadPlan, Reach, Step<ReadProgress, ReadEffect>> ask) {
    return plan.awaited().needsHolders()
        ? AskingHolders.begin(plan, reach, ask.andThen(Gathering::evaluate))
        : Gathering.evaluate(ask.apply(plan, reach));
  }

  /** The client waits, and too few nodes have answered. */
  record Gathering(ReadProgress progress) implements ReadRound {

    @Override
    public Step<ReadRound, ReadEffect> onAnswer(NodeId from, Siblings found, boolean isVerified) {
      ReadProgress next = progress.withAnswer(from, found, isVerified);
      boolean isCounted = isVerified || !found.isEmpty();
      if (isCounted || progress.hasAnswered(from) || !next.hasAnswered(from))
        return evaluate(next.resolveDigests());
      return evaluate(
          next.replace(from)
              .after(new ReadEffect.IgnoreNotFound(from))
              .and(ReadProgress::resolveDigests));
    }

    @Override
    public Step<ReadRound, ReadEffect> onDigest(NodeId from, long digest) {
      return evaluate(progress.withDigest(from, digest).resolveDigests());
    }

    @Override
    public Step<ReadRound, ReadEffect> onFailure(NodeId from) {
      return replace(from, progress.withFailure(from));
    }

    @Override
    public Step<ReadRound, ReadEffect> onSuspected(NodeId node) {
      return replace(node, progress.withSuspicion(node));
    }

    private Step<ReadRound, ReadEffect> replace(NodeId node, ReadProgress without) {
      if (progress.hasAnswered(node)) return evaluate(Step.to(without));
      return evaluate(without.replace(node).and(ReadProgress::resolveDigests));
    }

    @Override
    public Step<ReadRound, ReadEffect> onMemoryLimit(NodeId from, Refusal why) {
      return refuse(why);
    }

    @Override
    public Step<ReadRound, ReadEffect> onRingChanged(NodeId from) {
      return evaluate(progress.withRingChanged(from).resolveDigests());
    }

    @Override
    public Step<ReadRound, ReadEffect> onTimeout() {
      return evaluate(progress.withoutWaitingForAll().hedge());
    }

    @Override
    public Step<ReadRound, ReadEffect> onDeadline() {
      if (progress.tally().shortfall().isEmpty()) {
        if (progress.awaitsPrimaries())
          return evaluate(Step.to(progress.withoutWaitingForAll())).and(ReadRound::onDeadline);
        Optional<Refusal> ofFormer = progress.shortfallOfFormer();
        if (ofFormer.isPresent()) return refuse(ofFormer.get());
        if (!progress.plan().awaited().isNone()) return refuse(TokenSearch.of(progress).refusal());
      }
      return progress.answers().isEmpty() && progress.ringChanged().isEmpty()
          ? refuse(new Refusal.TimedOut())
          : refuse(progress.refusal(progress.tally().shortfall()));
    }

    /** The source of a large value is overdue: the primaries with digests return it too. */
    public Step<ReadRound, ReadEffect> onOverdue() {
      return evaluate(progress.requestUnresolved());
    }

    private static Step<ReadRound, ReadEffect> evaluate(Step<ReadProgress, ReadEffect> step) {
      return step.and(progress -> new Gathering(progress).evaluate());
    }

    private Step<ReadRound, ReadEffect> evaluate() {
      return switch (progress.tally().status()) {
        case REACHED -> progress.awaitsPrimaries() ? Step.to(this) : reply();
        case OUT_OF_REACH -> outOfReach();
        case PENDING -> mayGiveUp() ? notFound() : Step.to(this);
      };
    }

    /**
     * "Not found" may still be contradicted. While only such answers prevent the quorum, the read
     * waits for all nodes.
     */
    private Step<ReadRound, ReadEffect> outOfReach() {
      Step<ReadProgress, ReadEffect> further = progress.askMoreFallbacks();
      if (further.effects().isEmpty()) further = progress.askSuspected();
      if (!further.effects().isEmpty())
        return Step.to(new Gathering(further.next()), List.copyOf(further.effects()));
      if (progress.plan().notfoundOk()
          || exceedsReplicas()
          || progress.hasFailedPrimary()
          || progress.hasVersions()) return refuse(progress.refusal(progress.tally().outOfReach()));
      return mayGiveUp() || !progress.tally().isOpen() ? notFound() : Step.to(this);
    }

    private Step<ReadRound, ReadEffect> reply() {
      Siblings stored = progress.unresolved();
      if (stored.isEmpty())
        return progress.plan().waitsForAll() && progress.tally().isOpen()
            ? Step.to(this)
            : notFound();
      Reconciliation rule = progress.plan().policy().reconciliation();
      return finish(
          rule.resolve(stored),
          ReadOutcome.Found.of(stored, rule, fastest().value(), progress.holders()));
    }

    private Step<ReadRound, ReadEffect> notFound() {
      return finish(Siblings.NONE, new ReadOutcome.NotFound());
    }

    private Step<ReadRound, ReadEffect> finish(Siblings returned, ReadOutcome outcome) {
      Optional<Refusal> ofFormer = progress.shortfallOfFormer();
      if (ofFormer.isPresent()) return awaitFormer(ofFormer.get());
      if (!progress.plan().awaited().isNone()) {
        TokenSearch search = TokenSearch.of(progress);
        if (!search.isOver())
          return search.isExhausted()
              ? refuse(search.refusal())
              : search.widen().and(next -> Step.to(new Gathering(next)));
      }
      return new Repairing(progress, returned, progress.answers().size())
          .advance()
          .after(new ReadEffect.Reply(outcome));
    }

    private Step<ReadRound, ReadEffect> awaitFormer(Refusal shortfall) {
      return progress
          .askSuspected()
          .and(next -> next.tally().isOpen() ? Step.to(new Gathering(next)) : refuse(shortfall));
    }

    private Step<ReadRound, ReadEffect> refuse(Refusal why) {
      return Step.to(new Finished(), new ReadEffect.Reply(new ReadOutcome.Refused(why)));
    }

    private NodeId fastest() {
      for (Answer answer : progress.answers()) if (answer.isCounted()) return answer.from();
      throw new IllegalStateException("no answer counts");
    }

    /** Whether the quorum would fail even if all nodes answered. */
    private boolean exceedsReplicas() {
      return progress.plan().newTally().status() == Tally.Status.OUT_OF_REACH;
    }

    /**
     * Whether a majority has confirmed "not found" and the bucket accepts that. If "not found"
     * counts as an answer, the normal quorum applies.
     */
    private boolean mayGiveUp() {
      ReadPlan plan = progress.plan();
      if (!plan.basicQuorum() || plan.notfoundOk()) return false;
      return !progress.hasVersions() && progress.majorityFoundNothing();
    }
  }

  /**
   * The client has its reply. The round waits for late answers to find stale primaries.
   *
   * @param returned versions that the client received
   * @param answersInTime number of answers before the reply
   */
  record Repairing(ReadProgress progress, Siblings returned, int answersInTime)
      implements ReadRound {

    @Override
    public Step<ReadRound, ReadEffect> onAnswer(NodeId from, Siblings found, boolean isVerified) {
      return advance(progress.withAnswer(from, found, isVerified).resolveDigests());
    }

    @Override
    public Step<ReadRound, ReadEffect> onDigest(NodeId from, long digest) {
      return advance(progress.withDigest(from, digest).resolveDigests());
    }

    @Override
    public Step<ReadRound, ReadEffect> onFailure(NodeId from) {
      return advance(progress.withFailure(from).resolveDigests());
    }

    @Override
    public Step<ReadRound, ReadEffect> onSuspected(NodeId node) {
      return onFailure(node);
    }

    @Override
    public Step<ReadRound, ReadEffect> onMemoryLimit(NodeId from, Refusal why) {
      return onFailure(from);
    }

    @Override
    public Step<ReadRound, ReadEffect> onRingChanged(NodeId from) {
      return advance(progress.withRingChanged(from).resolveDigests());
    }

    /** The client has its reply, so no fallback is asked. */
    @Override
    public Step<ReadRound, ReadEffect> onTimeout() {
      return advance(progress.requestUnresolved());
    }

    @Override
    public Step<ReadRound, ReadEffect> onDeadline() {
      return Step.to(new Finished(), repairs());
    }

    private Step<ReadRound, ReadEffect> advance(Step<ReadProgress, ReadEffect> step) {
      return step.and(progress -> new Repairing(progress, returned, answersInTime).advance());
    }

    private Step<ReadRound, ReadEffect> advance() {
      return progress.tally().isOpen() ? Step.to(this) : Step.to(new Finished(), repairs());
    }

    /** Repairs only primaries: a fallback stores nothing but hints. */
    private List<ReadEffect> repairs() {
      Siblings merged = progress.merged();
      List<ReadEffect> repairs = new ArrayList<>();
      for (int i = 0; i < progress.answers().size(); i++) {
        Answer answer = progress.answers().get(i);
        if (!answer.isPrimary() || answer.found().hasSameVersionsAs(merged)) continue;
        boolean isLate = i >= answersInTime || answer.found().hasSameVersionsAs(returned);
        repairs.add(new ReadEffect.Repair(answer.from(), merged, isLate));
      }
      return repairs;
    }
  }

  /** The end of the round. Late answers are ignored. */
  record Finished() implements ReadRound {

    @Override
    public Step<ReadRound, ReadEffect> onAnswer(NodeId from, Siblings found, boolean isVerified) {
      return Step.to(this);
    }

    @Override
    public Step<ReadRound, ReadEffect> onDigest(NodeId from, long digest) {
      return Step.to(this);
    }

    @Override
    public Step<ReadRound, ReadEffect> onFailure(NodeId from) {
      return Step.to(this);
    }

    @Override
    public Step<ReadRound, ReadEffect> onSuspected(NodeId node) {
      return Step.to(this);
    }

    @Override
    public Step<ReadRound, ReadEffect> onMemoryLimit(NodeId from, Refusal why) {
      return Step.to(this);
    }

    @Override
    public Step<ReadRound, ReadEffect> onRingChanged(NodeId from) {
      return Step.to(this);
    }

    @Override
    public Step<ReadRound, ReadEffect> onTimeout() {
      return Step.to(this);
    }

    @Override
    public Step<ReadRound, ReadEffect> onDeadline() {
      return Step.to(this);
    }
  }
}
