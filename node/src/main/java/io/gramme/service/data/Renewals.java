package io.gramme.service.data;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.core.patch.ChangeTime;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.coordination.MergePlan;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.RenewalPlan;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.request.coordination.running.MergeCoordinator;
import io.gramme.service.NodeView;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;

/** Writes the renewals of buckets without siblings. Thread-safe. */
record Renewals(
    NodeView view,
    ActorRef<Coordinators.Command> coordinators,
    AwaitedRequests awaited,
    NodeStats stats,
    StoredRenewals stored) {

  /**
   * Continues after the read of a renewal.
   *
   * @param untilMillis the end of the whole request, in milliseconds since 1970
   */
  CompletionStage<RenewalOutcome> write(
      RequestPlanner planner,
      Key key,
      ReadOutcome.Found found,
      WriteOptions options,
      long untilMillis) {
    var time = new ChangeTime(view.nowMillis(), view.time());
    Optional<RenewalPlan> plan =
        RenewalPlan.of(planner, key, found.siblings(), options, time, untilMillis);
    if (plan.isEmpty())
      return CompletableFuture.completedStage(new RenewalOutcome(found, Optional.empty()));
    Duration timeout = Duration.ofMillis(Math.max(1, untilMillis - time.nowMillis()));
    Siblings renewed = Siblings.of(plan.get().renewed());
    Context context =
        new Context(renewed.context().join(found.context().seen()), found.context().fastest());
    return stored
        .store(plan.get(), merge -> send(merge, timeout, options.trace()))
        .thenApply(
            failure ->
                new RenewalOutcome(
                    failure.isPresent()
                        ? found
                        : new ReadOutcome.Found(renewed, context, found.holders()),
                    failure));
  }

  private CompletionStage<Optional<Refusal>> send(MergePlan plan, Duration timeout, Trace trace) {
    long startNanos = System.nanoTime();
    stats.writes().begin();
    return awaited
        .<Optional<Refusal>>ask(
            timeout,
            Optional.of(new Refusal.TimedOut()),
            replyTo -> coordinators.tell(MergeCoordinator.renewal(plan, timeout, trace, replyTo)))
        .thenApply(
            failure -> {
              // The client receives a success in both cases, so no request has failed.
              stats.writes().record(System.nanoTime() - startNanos);
              return failure;
            });
  }
}
