package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Repeats a probe that had no answer while this node was stalled: its timeout may have ended before
 * the node read the answer. The second result counts in any case, so that each probe ends.
 */
public record RepeatingProbe(PeerProbe single, RunningClock clock) implements PeerProbe {

  @Override
  public CompletionStage<Optional<ProbeAnswer>> probe(
      String hostAndPort, NodeId asker, Predicate<ProbeAnswer> isPeer) {
    long stalledBefore = clock.stalledNanos();
    return single
        .probe(hostAndPort, asker, isPeer)
        .thenCompose(answer ->
            answer.isEmpty() && clock.stalledNanos() > stalledBefore
                ? single.probe(hostAndPort, asker, isPeer)
                : CompletableFuture.completedFuture(answer));
  }
}
