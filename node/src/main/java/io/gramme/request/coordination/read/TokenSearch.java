package io.gramme.request.coordination.read;

import io.gramme.core.causality.Token;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Tally.PrimaryState;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.read.ReadProgress.FallbackRead;
import java.util.ArrayList;
import java.util.List;

/**
 * The decisions of a read whose quorum has answered, and whose result must satisfy a token. The
 * read waits for the other primaries, then asks all fallbacks and suspected primaries, then fails.
 *
 * <p>A reaped version is on no node, so no result ever satisfies its token. A missing version
 * therefore counts as reaped if it is old enough, no {@linkplain
 * io.gramme.request.coordination.AwaitedToken#holders holder} has a hint, and every primary has
 * answered.
 *
 * @param missing the part of the token that the answers do not satisfy
 */
record TokenSearch(ReadProgress progress, Token missing) {

  static TokenSearch of(ReadProgress progress) {
    ReadPlan plan = progress.plan();
    Token token = plan.awaited().token();
    return new TokenSearch(
        progress, token.beyond(progress.merged(), plan.policy().reconciliation()));
  }

  /**
   * Whether the client may receive the result. Before a version counts as reaped, the fallbacks
   * have time until the replica timeout: a primary that has lost its disk may have left hints.
   */
  boolean isOver() {
    if (missing.isEmpty()) return true;
    boolean mayBeReaped = progress.plan().awaited().mayBeReaped(missing) && silent().isEmpty();
    return mayBeReaped && (!progress.plan().waitsForAll() || isExhausted());
  }

  /** Whether no node is left that could return the missing versions. */
  boolean isExhausted() {
    return !progress.tally().isOpen() && widen().effects().isEmpty();
  }

  /** Asks all other nodes, once the primaries have answered or are slow. */
  Step<ReadProgress, ReadEffect> widen() {
    if (progress.plan().waitsForAll() && awaitsPrimary()) return Step.to(progress);
    return progress.askRemainingFallbacks().and(ReadProgress::askSuspected);
  }

  private boolean awaitsPrimary() {
    return progress.tally().slots().stream().anyMatch(it -> it.state() == PrimaryState.ASKED);
  }

  /** The refusal for the client. */
  Refusal refusal() {
    return progress.ringChanged().isEmpty()
        ? new Refusal.TokenUnsatisfied(silent())
        : new Refusal.RingChanged();
  }

  /**
   * The primaries and holders without an answer. That of an unverified primary is enough: its
   * repair adds only what the others have, and a replica beyond the ring's N may stay unverified.
   */
  private List<NodeId> silent() {
    List<NodeId> silent = new ArrayList<>(progress.plan().primaries());
    silent.removeIf(progress::hasAnswered);
    silent.addAll(progress.plan().awaited().holders());
    for (FallbackRead asked : progress.fallbacks())
      if (asked.hasAnswered()) silent.remove(asked.node());
    return silent;
  }
}
