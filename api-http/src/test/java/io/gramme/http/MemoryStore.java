package io.gramme.http;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.LocalRecord.Write;
import io.gramme.core.causality.RequestEntries;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.StateEdit;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.Condition;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.read.ReadTargets;
import io.gramme.service.data.Buckets;
import io.gramme.service.data.KeyValue;
import io.gramme.service.data.WeakConditions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A store of one replica in memory, with real causality. A test can choose keys that it rejects.
 */
public final class MemoryStore implements KeyValue {

  private static final int VECTOR_LIMIT = 50;

  private final Buckets buckets;
  private final Map<Key, LocalRecord> records = new ConcurrentHashMap<>();
  private final Map<Key, Refusal> refused = new ConcurrentHashMap<>();
  private final Map<Key, CompletableFuture<ReadOutcome>> delayed = new ConcurrentHashMap<>();
  private final Set<Key> asked = ConcurrentHashMap.newKeySet();
  private final Set<Key> hiddenFromQuorum = ConcurrentHashMap.newKeySet();
  private final HybridClock clock = new HybridClock(this::wallMillis, 1000);
  private volatile long ahead;

  /** The options of the last {@link #put}. */
  volatile WriteOptions lastOptions;

  private final Random actors = new Random(42);

  MemoryStore(Buckets buckets) {
    this.buckets = buckets;
  }

  public void refuse(Key key, Refusal why) {
    refused.put(key, why);
  }

  /** Only a read that asks all replicas finds {@code key}. */
  void hideFromQuorum(Key key) {
    hiddenFromQuorum.add(key);
  }

  /** Delays reads of {@code key} until the returned stage completes. */
  public CompletableFuture<ReadOutcome> delayReads(Key key) {
    CompletableFuture<ReadOutcome> outcome = new CompletableFuture<>();
    delayed.put(key, outcome);
    return outcome;
  }

  /** Ends the delay of {@link #delayReads}. */
  void release(Key key) {
    delayed.remove(key);
  }

  /** Whether a request has read {@code key}. */
  public boolean wasRead(Key key) {
    return asked.contains(key);
  }

  /** The keys that have a value. */
  Stream<Key> keys() {
    return records.entrySet().stream()
        .filter(each -> !each.getValue().siblings().isDeleted())
        .map(Map.Entry::getKey);
  }

  @Override
  public CompletionStage<ReadOutcome> get(Key key, ReadOptions options) {
    if (key.name().text().equals("bug")) throw new IllegalStateException("a planted bug");
    asked.add(key);
    if (options.isOfBatch() && hiddenFromQuorum.contains(key))
      return CompletableFuture.completedFuture(new ReadOutcome.NotFound());
    CompletableFuture<ReadOutcome> outcome = delayed.get(key);
    return outcome != null ? outcome : CompletableFuture.completedFuture(read(key));
  }

  @Override
  public CompletionStage<ReadOutcome> getState(Key key, ReadOptions options) {
    return get(key, options);
  }

  @Override
  public KeyValue unmeasured() {
    return this;
  }

  @Override
  public boolean hasReplicaOf(Key key) {
    return false;
  }

  @Override
  public Runnable whenStored(Key key, Runnable listener) {
    return () -> {};
  }

  private ReadOutcome read(Key key) {
    if (refused.containsKey(key)) return new ReadOutcome.Refused(refused.get(key));
    Siblings siblings = siblings(key);
    return siblings.isEmpty()
        ? new ReadOutcome.NotFound()
        : new ReadOutcome.Found(siblings, new Context(siblings.seen(), "ann"));
  }

  @Override
  public Optional<ReadTargets> targets(Key key) {
    return Optional.empty();
  }

  @Override
  public CompletionStage<WriteOutcome> put(
      Key key, Context seen, Value value, WriteOptions options) {
    lastOptions = options;
    Lifetime lifetime = options.lifetime().or(buckets.of(key.bucket()).orElseThrow().lifetime());
    Value stored = value.expiry() instanceof Expiry.At ? value : value.expiring(lifetime.expiry());
    return CompletableFuture.completedFuture(write(key, seen, stored));
  }

  @Override
  public CompletionStage<WriteOutcome> putIf(
      Key key, Condition condition, Value value, WriteOptions options) {
    return refusedByVote(key);
  }

  @Override
  public CompletionStage<WriteOutcome> deleteIf(
      Key key, Condition condition, WriteOptions options) {
    return refusedByVote(key);
  }

  @Override
  public CompletionStage<Decision> change(
      Key key, KeyOperation.Change change, WriteOptions options) {
    return refusedByVote(key)
        .thenApply(outcome -> new Decision.Refused(((WriteOutcome.Refused) outcome).why()));
  }

  /** The store extends no lifetime. */
  @Override
  public CompletionStage<ReadOutcome> renew(Key key, ReadOptions reading, WriteOptions options) {
    return get(key, reading);
  }

  /** The one replica has no rival rounds. */
  @Override
  public CompletionStage<WriteOutcome> writeIf(
      Key key, ConditionalWrite write, ReadOptions reading, WriteOptions options) {
    return new WeakConditions(this, key, write, options).perform(reading);
  }

  /** The one replica has all that a read returns. */
  @Override
  public CompletionStage<Optional<Refusal>> confirm(
      Key key, Siblings read, WriteOptions options, long untilMillis) {
    return CompletableFuture.completedStage(Optional.empty());
  }

  @Override
  public boolean isLastWriteWins(Key key) {
    return false;
  }

  /** The store has no consensus, so it can only reject the keys of a consistent type. */
  private CompletionStage<WriteOutcome> refusedByVote(Key key) {
    Refusal why = Optional.ofNullable(refused.get(key)).orElseThrow();
    return CompletableFuture.completedStage(new WriteOutcome.Refused(why));
  }

  @Override
  public CompletionStage<WriteOutcome> update(
      Key key, Context seen, Operation operation, WriteOptions options) {
    DataType type =
        buckets.of(key.bucket()).flatMap(BucketProperties::dataType).orElse(DataType.COUNTER);
    return CompletableFuture.completedFuture(
        write(key, seen, OperationFormat.encode(type, operation)));
  }

  @Override
  public CompletionStage<WriteOutcome> update(
      Key key, ReadOptions reading, Operation operation, WriteOptions options) {
    return update(key, new Context(siblings(key).seen(), ""), operation, options);
  }

  @Override
  public CompletionStage<WriteOutcome> delete(Key key, Context seen, WriteOptions options) {
    return CompletableFuture.completedFuture(write(key, seen, removal(key)));
  }

  @Override
  public Optional<DataType> resettableType(Key key) {
    return buckets
        .of(key.bucket())
        .flatMap(BucketProperties::dataType)
        .filter(DataType::accumulates);
  }

  private Payload removal(Key key) {
    return buckets
        .of(key.bucket())
        .flatMap(BucketProperties::dataType)
        .<Payload>map(type -> OperationFormat.encode(type, new Operation.Delete()))
        .orElseGet(Tombstone::new);
  }

  @Override
  public CompletionStage<WriteOutcome> delete(Key key, ReadOptions reading, WriteOptions options) {
    Optional<Siblings> found =
        Optional.of(siblings(key)).filter(siblings -> !siblings.isEmpty() && !siblings.isDeleted());
    WriteOutcome outcome =
        found
            .map(siblings -> write(key, new Context(siblings.seen(), ""), removal(key)))
            .orElseGet(WriteOutcome.NothingToDelete::new);
    return CompletableFuture.completedFuture(outcome);
  }

  Siblings siblings(Key key) {
    return records.getOrDefault(key, LocalRecord.NONE).siblings().asOf(wallMillis());
  }

  @Override
  public long nowMillis() {
    return System.currentTimeMillis();
  }

  /** Advances the clock that dates values and expires them. */
  void advanceClock(Duration time) {
    ahead += time.toMillis();
  }

  private long wallMillis() {
    return System.currentTimeMillis() + ahead;
  }

  private LocalRecord updated(LocalRecord before, Context seen, DataTypeUpdate update) {
    StateEdit edit = OperationFormat.decode(update).toEdit(seen.seen());
    return before
        .update(
            new LocalRecord.Update(
                update.type(), edit, seen.seen(), clock.now(), dot -> RequestEntries.NONE),
            1,
            actors::nextLong)
        .record();
  }

  private synchronized WriteOutcome write(Key key, Context seen, Payload payload) {
    if (refused.containsKey(key)) return new WriteOutcome.Refused(refused.get(key));
    LocalRecord before = records.getOrDefault(key, LocalRecord.NONE);
    if (payload instanceof Value value)
      payload = value.expiring(value.expiry().writtenAt(wallMillis()));
    LocalRecord after =
        payload instanceof DataTypeUpdate update
            ? updated(before, seen, update)
            : before
                .write(
                    new Write(seen.seen(), payload, clock.now(), VECTOR_LIMIT), 1, actors::nextLong)
                .record();
    if (!buckets.of(key.bucket()).orElseThrow().keepsSiblings()) after = after.newestOnly();
    records.put(key, after);
    return new WriteOutcome.Written(after.siblings(), new Context(after.siblings().seen(), "ann"));
  }
}
