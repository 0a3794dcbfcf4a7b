package io.gramme.service.data;

import io.gramme.core.causality.Siblings;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.request.coordination.running.DigestCheck;
import io.gramme.request.coordination.running.RequestScope;
import io.gramme.service.data.KeyValue.ChangeCheck;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Asks the replicas by digests whether a large value has changed, so that nobody reads it again.
 */
record ChangeChecks(
    Planners planners,
    ActorRef<Coordinators.Command> coordinators,
    AwaitedRequests awaited,
    LongSupplier wallMillis) {

  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);

  ChangeCheck of(Key key, Siblings read) {
    if (read.memoryBytes() <= RequestScope.LARGE_BYTES) return ChangeCheck.NONE;
    EntryDigest known = EntryDigest.of(key, read);
    long expiryMillis = read.firstExpiryMillis().orElse(Long.MAX_VALUE);
    return () ->
        checkPlan(key, known)
            .filter(plan -> wallMillis.getAsLong() < expiryMillis)
            .map(this::check)
            .orElseGet(ChangeCheck.NONE::isUnchanged);
  }

  private Optional<DigestCheck.Plan> checkPlan(Key key, EntryDigest known) {
    Optional<RequestPlanner> planner = planners.of(key);
    if (planner.isEmpty()) return Optional.empty();
    int replicas = planner.get().bucket().replicas();
    int primaries = Math.min(replicas, planner.get().ring().participants().size());
    return planners
        .targets(key)
        .filter(it -> it.primaries().size() > primaries / 2)
        .map(it -> new DigestCheck.Plan(key, known, replicas, it));
  }

  private CompletionStage<Boolean> check(DigestCheck.Plan plan) {
    return awaited.ask(
        CHECK_TIMEOUT,
        false,
        replyTo ->
            coordinators.tell(
                new Coordinators.Run(
                    CHECK_TIMEOUT,
                    0,
                    Trace.NONE,
                    (host, scope) -> new DigestCheck(host, scope, plan, replyTo),
                    refusal -> replyTo.accept(false))));
  }
}
