package io.gramme.service.ring;

import io.gramme.cluster.ringstate.RingProtocol;
import io.gramme.cluster.ringstate.SeedClient;
import io.gramme.cluster.ringstate.StagedChanges;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanProblem;
import io.gramme.service.NodeView;
import io.gramme.service.ring.RingKeeperClient.Reply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Asks the keeper for the plan. A new node runs some time before its actors are reachable, so the
 * request is repeated while such a node responds over HTTP, but has not reported for the plan.
 */
record PlanRequest(RingKeeperClient keeper, NodeView view, SeedClient client) {

  /** With the last plan, it stays below the 10 s after which a command can give up. */
  private static final Duration TIMEOUT = Duration.ofSeconds(7);

  private static final Duration PAUSE = Duration.ofMillis(250);

  /** After the timeout, the plan has the objection. */
  CompletionStage<Reply> ask() {
    return ask(System.nanoTime() + TIMEOUT.toNanos());
  }

  private CompletionStage<Reply> ask(long endNanos) {
    return keeper
        .ask(RingProtocol.GetPlan::new)
        .thenCompose(reply ->
            areRunning(newcomersIfAnyIsSilent(reply), endNanos - System.nanoTime())
                .thenCompose(areRunning ->
                    areRunning
                        ? pause().thenCompose(paused -> ask(endNanos))
                        : CompletableFuture.completedStage(reply)));
  }

  private static List<NodeId> newcomersIfAnyIsSilent(Reply reply) {
    return reply.outcome().stream()
        .filter(RingProtocol.Planned.class::isInstance)
        .map(outcome -> ((RingProtocol.Planned) outcome).plan())
        .filter(PlanRequest::missesNewcomer)
        .flatMap(plan -> plan.staged().stream())
        .flatMap(change -> StagedChanges.newcomerOf(change).stream())
        .toList();
  }

  private static boolean missesNewcomer(MembershipPlan plan) {
    return plan.problems().stream()
        .anyMatch(problem -> problem.kind() == PlanProblem.Kind.NEWCOMER_UNREACHABLE);
  }

  /** False without nodes, and if they do not all respond within the time. */
  private CompletionStage<Boolean> areRunning(List<NodeId> nodes, long leftNanos) {
    if (nodes.isEmpty() || leftNanos <= 0) return CompletableFuture.completedStage(false);
    CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
    for (NodeId node : nodes) all = all.thenCombine(isRunning(node), Boolean::logicalAnd);
    return all.completeOnTimeout(false, leftNanos, TimeUnit.NANOSECONDS);
  }

  private CompletionStage<Boolean> isRunning(NodeId node) {
    return view.state()
        .addresses()
        .of(node)
        .map(address -> client.identify(address.http()))
        .map(found -> found.thenApply(it -> it.filter(one -> one.id().equals(node)).isPresent()))
        .orElseGet(() -> CompletableFuture.completedStage(false));
  }

  private static CompletionStage<Boolean> pause() {
    return new CompletableFuture<Boolean>()
        .completeOnTimeout(true, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
  }
}
