package io.gramme.simulation.repeats;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.consensus.StoredVersions;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.DerivedWrites;
import io.gramme.service.data.Renewals;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.World;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The store for one attempt at one node. It gives the product's decisions their requests. */
final class Attempt implements DerivedWrites {

  private final KeyValue store;
  private final World world;
  private final StoredVersions renewals;

  /** What the read of this attempt has returned. */
  Siblings read = Siblings.NONE;

  Attempt(NodeProcess process, StoredVersions renewals) {
    this.renewals = renewals;
    this.store = new KeyValue(process);
    this.world = process.world;
  }

  @Override
  public long nowMillis() {
    return store.process().machine.wallMillis();
  }

  @Override
  public CompletionStage<ReadOutcome> getState(Key key, ReadOptions options) {
    return this.<ReadOutcome>ask(callback -> store.get(key, options, callback))
        .thenApply(
            outcome -> {
              if (outcome instanceof ReadOutcome.Found found) read = found.siblings();
              return outcome;
            });
  }

  @Override
  public boolean isLastWriteWins(Key key) {
    return propertiesOf(key).isLastWriteWins();
  }

  @Override
  public CompletionStage<WriteOutcome> update(
      Key key, Context seen, Operation operation, WriteOptions options) {
    DataType type = propertiesOf(key).dataType().orElseThrow();
    return write(key, seen, OperationFormat.encode(type, operation), options);
  }

  @Override
  public CompletionStage<WriteOutcome> delete(Key key, Context seen, WriteOptions options) {
    if (world.has(PlantedFault.DELETE_TRUSTS_A_TOMBSTONE) && read.isDeleted())
      return CompletableFuture.completedStage(new WriteOutcome.Written(read, seen));
    return propertiesOf(key).dataType().isPresent()
        ? update(key, seen, new Operation.Delete(), options)
        : write(key, seen, new Tombstone(), options);
  }

  @Override
  public CompletionStage<Optional<Refusal>> confirm(
      Key key, Siblings versions, WriteOptions options, long untilMillis) {
    return sendUnlessRead(
        versions, callback -> store.confirm(key, versions, options, untilMillis, callback));
  }

  private CompletionStage<Optional<Refusal>> sendUnlessRead(
      Siblings versions, Consumer<Consumer<Optional<Refusal>>> request) {
    return world.has(PlantedFault.CONFIRMATION_WRITES_NOTHING) && versions.equals(read)
        ? CompletableFuture.completedStage(Optional.empty())
        : ask(request);
  }

  @Override
  public CompletionStage<WriteOutcome> put(
      Key key, Context seen, Value value, WriteOptions options) {
    return write(key, seen, value, options);
  }

  CompletionStage<WriteOutcome> write(
      Key key, Context seen, Payload payload, WriteOptions options) {
    return ask(callback -> store.put(key, seen, payload, options, callback));
  }

  @Override
  public CompletionStage<WriteOutcome> writeIf(
      Key key, ConditionalWrite write, ReadOptions reading, WriteOptions options) {
    return ask(callback -> store.writeIf(key, write, reading, options, callback));
  }

  /** Returns the expiry that the client is told; empty after a failure. */
  CompletionStage<Optional<Long>> renew(Key key, ReadOptions reading, WriteOptions options) {
    return new Renewals(this, renewals, () -> ChangeTime.at(nowMillis()))
        .renew(key, reading, options)
        .thenApply(
            outcome ->
                outcome instanceof ReadOutcome.Found found && !found.siblings().isDeleted()
                    ? Optional.of(expiryOf(found.siblings()))
                    : Optional.empty());
  }

  static long expiryOf(Siblings siblings) {
    return siblings.firstExpiryMillis().orElse(0);
  }

  private BucketProperties propertiesOf(Key key) {
    return store.process().machine.catalog().of(key.bucket()).orElseThrow();
  }

  /** A result arrives while its request ends, and the next request must not begin inside that. */
  private <T> CompletionStage<T> ask(Consumer<Consumer<T>> request) {
    CompletableFuture<T> result = new CompletableFuture<>();
    request.accept(it -> store.process().enqueue(() -> result.complete(it)));
    return result;
  }
}
