package io.gramme.repair.transfer;

import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Stage;
import io.gramme.repair.transfer.TransferEffect.Await;
import io.gramme.repair.transfer.TransferEffect.Fetch;
import io.gramme.repair.transfer.TransferEffect.RequestFetch;
import io.gramme.repair.transfer.TransferRound.Comparing;
import io.gramme.repair.transfer.TransferRound.Fetching;
import io.gramme.repair.transfer.TransferRound.Pausing;
import io.gramme.repair.transfer.TransferRound.Plan;
import io.gramme.repair.transfer.TransferRound.Queued;
import io.gramme.repair.transfer.TransferRound.RingView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The data that all states of a transfer share.
 *
 * @param reachable the reachable nodes
 * @param number of the last fetch or comparison; replies to earlier ones have no effect
 * @param sourcesTried number of failed sources, which selects the next one
 * @param failures number of consecutive failures
 * @param lastError message of the last failure; empty after progress
 */
record TransferRoundProgress(
    Plan plan,
    Checkpoint checkpoint,
    RingView view,
    Set<NodeId> reachable,
    long number,
    int sourcesTried,
    int failures,
    String lastError) {

  private static final int MAX_DOUBLINGS = 5;

  /**
   * A fetch cannot pass a record that does not arrive. A comparison copies the other records, and
   * names its key. The round ignores the result of that comparison.
   */
  private static final int FAILURES_BEFORE_COMPARISON = 3;

  TransferRoundProgress {
    reachable = Set.copyOf(reachable);
  }

  /** Starts to fetch, or to compare if there is nothing to fetch. */
  Step<TransferRound, TransferEffect> advance() {
    if (checkpoint.isEnd() || plan.sources().isEmpty()) return Comparing.begin(this);
    return source().isEmpty()
        ? Step.to(
            new Pausing(withError("no node that stores the partition is reachable")),
            awaitBackOff())
        : Step.to(new Queued(this), new RequestFetch());
  }

  Step<TransferRound, TransferEffect> fetch() {
    Optional<NodeId> source = source();
    if (source.isEmpty()) return failed("no node that stores the partition is reachable");
    TransferRoundProgress next = numbered();
    return Step.to(
        new Fetching(next, source.get()), new Fetch(next.number, source.get(), checkpoint.last()));
  }

  /** The next reachable source, round-robin. */
  private Optional<NodeId> source() {
    List<NodeId> reachableSources = plan.sources().stream().filter(reachable::contains).toList();
    return reachableSources.isEmpty()
        ? Optional.empty()
        : Optional.of(reachableSources.get(sourcesTried % reachableSources.size()));
  }

  /** Retries after the backoff, with another source if there is one. */
  Step<TransferRound, TransferEffect> failed(String why) {
    TransferRoundProgress next =
        new TransferRoundProgress(
            plan, checkpoint, view, reachable, number, sourcesTried + 1, failures + 1, why);
    return next.failures == FAILURES_BEFORE_COMPARISON
        ? Step.to(new Pausing(next), new TransferEffect.Compare(number), awaitBackOff())
        : Step.to(new Pausing(next), awaitBackOff());
  }

  Await awaitBackOff() {
    return new Await(
        plan.settings().backoff().multipliedBy(1L << Math.min(failures, MAX_DOUBLINGS)));
  }

  Await await(Duration time) {
    return new Await(time);
  }

  boolean isAtLeast(Stage stage) {
    return view.stage().compareTo(stage) >= 0;
  }

  TransferRoundProgress with(Checkpoint other) {
    return new TransferRoundProgress(plan, other, view, reachable, number, sourcesTried, 0, "");
  }

  TransferRoundProgress with(RingView other) {
    return new TransferRoundProgress(
        plan, checkpoint, other, reachable, number, sourcesTried, failures, lastError);
  }

  TransferRoundProgress with(Set<NodeId> others) {
    return new TransferRoundProgress(
        plan, checkpoint, view, others, number, sourcesTried, failures, lastError);
  }

  TransferRoundProgress withError(String why) {
    return new TransferRoundProgress(
        plan, checkpoint, view, reachable, number, sourcesTried, failures, why);
  }

  /** Resets the number of failures after progress. */
  TransferRoundProgress withoutFailures() {
    return new TransferRoundProgress(
        plan, checkpoint, view, reachable, number, sourcesTried, 0, "");
  }

  TransferRoundProgress numbered() {
    return new TransferRoundProgress(
        plan, checkpoint, view, reachable, number + 1, sourcesTried, failures, lastError);
  }
}
