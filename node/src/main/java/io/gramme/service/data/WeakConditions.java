package io.gramme.service.data;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.RenewedVersion;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A conditional write while a member still runs 0.6.0: a read, the checks, and a plain write. Two
 * rivals can both succeed.
 */
public record WeakConditions(
    DerivedWrites store, Key key, ConditionalWrite write, WriteOptions options) {

  public CompletionStage<WriteOutcome> perform(ReadOptions reading) {
    long untilMillis = store.nowMillis() + options.timeout().toMillis();
    return store.getState(key, reading).thenCompose(state -> onRead(state, untilMillis));
  }

  private CompletionStage<WriteOutcome> onRead(ReadOutcome state, long untilMillis) {
    if (state instanceof ReadOutcome.Refused it) return refused(it.why());
    if (store.nowMillis() >= untilMillis) return refused(new Refusal.TimedOut());
    WriteOptions rest = options.within(store.timeLeft(untilMillis));
    Optional<Refusal> failure = write.failure(OldCounters.asValue(key, state));
    if (!(state instanceof ReadOutcome.Found found)) {
      if (failure.isPresent()) return refused(failure.get());
      return write.payload() instanceof Value value
          ? store.put(key, Context.NONE, value, rest)
          : CompletableFuture.completedStage(new WriteOutcome.NothingToDelete());
    }
    // The client of a repeat looks for its first attempt by a read, and takes it for done.
    if (failure.isPresent())
      return options.identity().isRepeat()
          ? confirm(found.siblings(), new WriteOutcome.Refused(failure.get()), untilMillis)
          : refused(failure.get());
    if (write.isRenewal()) return renew(found.siblings().versions().get(0), untilMillis);
    return store.writeAfter(
        key,
        found,
        rest,
        untilMillis,
        seen ->
            write.payload() instanceof Value value
                ? store.put(key, seen, value, rest)
                : store.deleteFound(key, found.siblings(), seen, rest));
  }

  /** A plain write would undo a concurrent delete. */
  private CompletionStage<WriteOutcome> renew(Version read, long untilMillis) {
    long expiryMillis = ((Expiry.At) ((Value) write.payload()).expiry()).millis();
    Siblings renewed = Siblings.of(RenewedVersion.of(read, expiryMillis).orElse(read));
    return confirm(
        renewed,
        new WriteOutcome.Written(renewed, new Context(renewed.context(), "")),
        untilMillis);
  }

  private CompletionStage<WriteOutcome> confirm(
      Siblings versions, WriteOutcome then, long untilMillis) {
    return store
        .confirm(key, versions, options, untilMillis)
        .thenApply(why -> why.isPresent() ? new WriteOutcome.Refused(why.get()) : then);
  }

  private static CompletionStage<WriteOutcome> refused(Refusal why) {
    return CompletableFuture.completedStage(new WriteOutcome.Refused(why));
  }
}
