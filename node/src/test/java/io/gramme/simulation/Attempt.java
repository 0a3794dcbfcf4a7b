package io.gramme.simulation;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.DerivedWrites;
import io.gramme.service.data.Renewals;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The store for one attempt at one node. It gives the product's decisions their requests. */
public final class Attempt implements DerivedWrites {

  private final KeyValue store;
  private final World world;
  private Siblings read = Siblings.NONE;
  private long readMillis;
  private boolean hasRead;

  private Optional<DataType> type = Optional.empty();
  private UnaryOperator<DataTypeUpdate> beforeUpdate = UnaryOperator.identity();

  public Attempt(NodeProcess process) {
    this.store = new KeyValue(process);
    this.world = process.world;
  }

  /** Begins an attempt at any member after a time, unless that member is down. */
  public static void after(World world, long millis, Consumer<Attempt> request) {
    world.timeline.after(
        millis,
        () -> world.members.anyParticipant().deliver(it -> request.accept(new Attempt(it))));
  }

  /** Names the data type of a key whose bucket has none, and shows each update to a check. */
  public void updating(DataType ofKey, UnaryOperator<DataTypeUpdate> observer) {
    type = Optional.of(ofKey);
    beforeUpdate = observer;
  }

  /** What its last read has found. */
  public Siblings read() {
    return read;
  }

  /** Whether a read has reached its quorum. */
  public boolean hasRead() {
    return hasRead;
  }

  /** The node's time at the end of its last read. */
  public long readMillis() {
    return readMillis;
  }

  @Override
  public long nowMillis() {
    return store.process().machine.wallMillis();
  }

  @Override
  public CompletionStage<ReadOutcome> getState(Key key, ReadOptions options) {
    return this.<ReadOutcome>ask(callback -> store.get(key, options, callback))
        .thenApply(outcome -> {
          if (outcome instanceof ReadOutcome.Found found) read = found.siblings();
          hasRead |= !(outcome instanceof ReadOutcome.Refused);
          readMillis = nowMillis();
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
    DataTypeUpdate update = OperationFormat.encode(typeOf(key).orElseThrow(), operation);
    return write(key, seen, beforeUpdate.apply(update), options);
  }

  @Override
  public Optional<DataType> resettableType(Key key) {
    return typeOf(key).filter(DataType::accumulates);
  }

  @Override
  public CompletionStage<WriteOutcome> delete(Key key, Context seen, WriteOptions options) {
    if (world.has(PlantedFault.DELETE_TRUSTS_A_TOMBSTONE) && read.isDeleted())
      return CompletableFuture.completedStage(new WriteOutcome.Written(read, seen));
    return typeOf(key).isPresent()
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

  public CompletionStage<WriteOutcome> write(
      Key key, Context seen, Payload payload, WriteOptions options) {
    return ask(callback -> store.put(key, seen, payload, options, callback));
  }

  @Override
  public CompletionStage<WriteOutcome> writeIf(
      Key key, ConditionalWrite write, ReadOptions reading, WriteOptions options) {
    return ask(callback -> store.writeIf(key, write, reading, options, callback));
  }

  public CompletionStage<ReadOutcome> renew(Key key, ReadOptions reading, WriteOptions options) {
    NodeProcess process = store.process();
    return new Renewals(
            this,
            process.requests.stored(),
            () -> new ChangeTime(nowMillis(), process.node.clock()))
        .renew(key, reading, options);
  }

  /** Continues after a request. The stage alone would swallow a violation. */
  public <T> void then(CompletionStage<T> stage, Consumer<T> action) {
    stage
        .thenAccept(action)
        .exceptionally(failure -> {
          world.timeline.after(
              0,
              () -> {
                throw failure.getCause() instanceof ViolationException violation
                    ? violation
                    : new IllegalStateException(failure);
              });
          return null;
        });
  }

  private Optional<DataType> typeOf(Key key) {
    return type.or(() -> propertiesOf(key).dataType());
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
