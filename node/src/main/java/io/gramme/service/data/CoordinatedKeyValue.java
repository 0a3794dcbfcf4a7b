package io.gramme.service.data;

import io.gramme.buckets.BucketProperties;
import io.gramme.buckets.RaisedReplicas;
import io.gramme.causality.Context;
import io.gramme.causality.Siblings;
import io.gramme.consensus.Condition;
import io.gramme.coordination.Coordinators;
import io.gramme.coordination.ReadOptions;
import io.gramme.coordination.ReadOutcome;
import io.gramme.coordination.ReadPlan;
import io.gramme.coordination.ReadTargets;
import io.gramme.coordination.Refusal;
import io.gramme.coordination.RequestPlanner;
import io.gramme.coordination.RequestPlanner.Impossible;
import io.gramme.coordination.RequestPlanner.Plan;
import io.gramme.coordination.WriteOptions;
import io.gramme.coordination.WriteOutcome;
import io.gramme.coordination.WritePlan;
import io.gramme.datatypes.Operation;
import io.gramme.datatypes.OperationFormat;
import io.gramme.datatypes.StateAsValue;
import io.gramme.model.Bucket;
import io.gramme.model.DataType;
import io.gramme.model.DataTypeUpdate;
import io.gramme.model.Excerpt;
import io.gramme.model.Key;
import io.gramme.model.NodeId;
import io.gramme.model.Payload;
import io.gramme.model.Tombstone;
import io.gramme.model.Value;
import io.gramme.service.NodeView;
import io.gramme.stats.Latency;
import io.gramme.stats.Metric;
import io.gramme.stats.NodeStats;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Plans each request and sends it to a coordinator. A value that has expired by the time of the
 * response is returned as deleted, even if no replica has replaced it by a tombstone yet.
 */
public final class CoordinatedKeyValue implements KeyValue {

  /**
   * The coordinator responds by the deadline. The request is lost if this time has passed as well.
   */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final NodeView view;
  private final ActorRef<Coordinators.Command> coordinators;
  private final AwaitedRequests awaited;
  private final NodeStats stats;
  private final LongSupplier wallMillis;

  /**
   * @param wallMillis the wall clock, for the expiry of values
   */
  public CoordinatedKeyValue(
      NodeView view,
      ActorRef<Coordinators.Command> coordinators,
      ActorSystem<?> system,
      NodeStats stats,
      LongSupplier wallMillis) {
    this.view = view;
    this.coordinators = coordinators;
    this.awaited = new AwaitedRequests(system);
    this.stats = stats;
    this.wallMillis = wallMillis;
  }

  @Override
  public long nowMillis() {
    return wallMillis.getAsLong();
  }

  @Override
  public CompletionStage<ReadOutcome> get(Key key, ReadOptions options) {
    return getState(key, options).thenApply(outcome -> withCounterAsValue(key, outcome));
  }

  private ReadOutcome withCounterAsValue(Key key, ReadOutcome outcome) {
    return outcome instanceof ReadOutcome.Found found && isOldCounter(key, found.siblings())
        ? found.showing(StateAsValue.ofCounter(found.siblings()))
        : outcome;
  }

  private WriteOutcome withCounterAsValue(Key key, WriteOutcome outcome) {
    return outcome instanceof WriteOutcome.Written written && isOldCounter(key, written.siblings())
        ? new WriteOutcome.Written(StateAsValue.ofCounter(written.siblings()), written.context())
        : outcome;
  }

  private static boolean isOldCounter(Key key, Siblings siblings) {
    return siblings.dataType().isPresent() && OldCounters.canBeIn(key.bucket());
  }

  @Override
  public CompletionStage<ReadOutcome> getState(Key key, ReadOptions options) {
    return read(key, options, true);
  }

  @Override
  public CompletionStage<ReadOutcome> getInBulk(Key key, ReadOptions options) {
    return read(key, options, false);
  }

  private CompletionStage<ReadOutcome> read(Key key, ReadOptions options, boolean isMeasured) {
    long startNanos = System.nanoTime();
    Optional<RequestPlanner> planner = planner(key);
    if (planner.isEmpty()) return readRefused(failed(key, notReady()));
    RequestPlanner.Planned<ReadPlan> planned = planner.get().read(key, options);
    if (planned instanceof Impossible<ReadPlan> impossible) return readRefused(impossible.why());
    ReadPlan plan = ((Plan<ReadPlan>) planned).plan().waitingForAll(mayHaveNewReplicas(key));
    if (isMeasured) stats.reads().begin();
    return this.<ReadOutcome>ask(
            replyTo ->
                new Coordinators.Read(
                    plan, options.timeout(), options.trace(), replyTo, startNanos),
            options.timeout(),
            ReadOutcome.Refused::new)
        .thenApply(
            outcome -> {
              long tookNanos = System.nanoTime() - startNanos;
              ReadOutcome current = outcome.asOf(wallMillis.getAsLong());
              if (!isMeasured) return current;
              if (current instanceof ReadOutcome.Refused refused) {
                stats.count(Metric.READS_REFUSED);
                recordRefused(
                    stats.reads(), tookNanos, failed(key, refused.why()), options.timeout());
              } else {
                stats.reads().record(tookNanos);
              }
              return current;
            });
  }

  @Override
  public Optional<ReadTargets> targets(Key key) {
    Set<NodeId> reachable = new HashSet<>(view.peers().reachable());
    view.self().ifPresent(self -> reachable.add(self.id()));
    return planner(key).map(planner -> planner.targets(key, reachable));
  }

  @Override
  public CompletionStage<WriteOutcome> put(
      Key key, Context seen, Value value, WriteOptions options) {
    return write(key, seen, value, options);
  }

  @Override
  public CompletionStage<WriteOutcome> putIf(
      Key key, Condition condition, Value value, WriteOptions options) {
    return writeRefused(new Refusal.NotReady("this node runs no consensus rounds"));
  }

  @Override
  public CompletionStage<WriteOutcome> deleteIf(
      Key key, Condition condition, WriteOptions options) {
    return writeRefused(new Refusal.NotReady("this node runs no consensus rounds"));
  }

  @Override
  public CompletionStage<WriteOutcome> update(
      Key key, Context seen, Operation operation, WriteOptions options) {
    return (OldCounters.canBeIn(key.bucket()) ? Optional.of(DataType.COUNTER) : dataType(key))
        .map(type -> write(key, seen, OperationFormat.encode(type, operation), options))
        .orElseGet(() -> writeRefused(failed(key, notReady())));
  }

  @Override
  public CompletionStage<WriteOutcome> update(
      Key key, ReadOptions reading, Operation operation, WriteOptions options) {
    return getState(key, reading)
        .thenCompose(
            outcome -> {
              if (outcome instanceof ReadOutcome.Refused refused)
                return writeRefused(refused.why());
              Context seen =
                  outcome instanceof ReadOutcome.Found found
                      ? found.contextFor(options.identity())
                      : Context.NONE;
              return update(key, seen, operation, options);
            });
  }

  @Override
  public CompletionStage<WriteOutcome> delete(Key key, Context seen, WriteOptions options) {
    Payload removal =
        dataType(key)
            .<Payload>map(type -> OperationFormat.encode(type, new Operation.Delete()))
            .orElseGet(Tombstone::new);
    return write(key, seen, removal, options);
  }

  @Override
  public CompletionStage<WriteOutcome> delete(Key key, ReadOptions reading, WriteOptions options) {
    return getState(key, reading)
        .thenCompose(
            outcome -> {
              if (outcome instanceof ReadOutcome.Refused refused)
                return writeRefused(refused.why());
              if (outcome instanceof ReadOutcome.Found found && !found.siblings().isDeleted())
                return delete(key, found.contextFor(options.identity()), options);
              return CompletableFuture.completedStage(new WriteOutcome.NothingToDelete());
            });
  }

  /** The convergent data type of the bucket; empty for ordinary values. */
  private Optional<DataType> dataType(Key key) {
    return view.catalog()
        .flatMap(catalog -> catalog.of(key.bucket()))
        .flatMap(BucketProperties::dataType);
  }

  private CompletionStage<WriteOutcome> write(
      Key key, Context seen, Payload payload, WriteOptions options) {
    long startNanos = System.nanoTime();
    Optional<RequestPlanner> planner = planner(key);
    if (planner.isEmpty()) return writeRefused(failed(key, notReady()));
    RequestPlanner.Planned<WritePlan> planned = planner.get().write(key, seen, payload, options);
    if (planned instanceof Impossible<WritePlan> impossible) return writeRefused(impossible.why());
    WritePlan plan = ((Plan<WritePlan>) planned).plan();
    Set<NodeId> near =
        view.self().map(self -> planner.get().sameZone(plan, self.id())).orElseGet(Set::of);
    stats.writes().begin();
    return this.<WriteOutcome>ask(
            replyTo ->
                new Coordinators.Write(
                    plan,
                    seen.fastest(),
                    near,
                    options.timeout(),
                    options.trace(),
                    replyTo,
                    startNanos),
            options.timeout(),
            WriteOutcome.Refused::new)
        .thenApply(
            outcome -> {
              long tookNanos = System.nanoTime() - startNanos;
              WriteOutcome current = outcome.asOf(wallMillis.getAsLong());
              if (current instanceof WriteOutcome.Refused refused) {
                stats.count(Metric.WRITES_REFUSED);
                recordRefused(
                    stats.writes(), tookNanos, failed(key, refused.why()), options.timeout());
              } else {
                stats.writes().record(tookNanos);
                view.publishAcknowledgedWrite();
              }
              return payload instanceof DataTypeUpdate ? current : withCounterAsValue(key, current);
            });
  }

  /** Counts a refusal as a failure, unless the client has caused it, and returns it. */
  private Refusal failed(Key key, Refusal why) {
    why.cause().ifPresent(cause -> stats.failed().add(cause, name(key.bucket())));
    return why;
  }

  private static String name(Bucket bucket) {
    String type = bucket.type().equals(Bucket.DEFAULT_TYPE) ? "" : bucket.type() + "/";
    return type + new Excerpt(bucket.name().text());
  }

  /**
   * A rejected request takes no time, and a short deadline ends a slow request early. Neither may
   * count as a fast request.
   */
  private static void recordRefused(
      Latency latency, long tookNanos, Refusal why, Duration timeout) {
    if (why instanceof Refusal.Overloaded || why instanceof Refusal.DiskError)
      latency.recordRejected();
    else if (Duration.ofNanos(tookNanos).compareTo(timeout) >= 0) latency.recordLate(tookNanos);
    else latency.record(tookNanos);
  }

  private Optional<RequestPlanner> planner(Key key) {
    return view.ring()
        .filter(ring -> view.membershipStatus().mayServe())
        .flatMap(
            ring ->
                view.catalog()
                    .flatMap(catalog -> catalog.of(key.bucket()))
                    .map(properties -> new RequestPlanner(ring, properties)));
  }

  private boolean mayHaveNewReplicas(Key key) {
    long since = wallMillis.getAsLong() - RaisedReplicas.FILL_MILLIS;
    return view.catalog().filter(all -> all.mayHaveNewReplicas(key.bucket(), since)).isPresent();
  }

  private Refusal notReady() {
    return new Refusal.NotReady(view.whyNotReady());
  }

  /**
   * Sends a request to a coordinator. The stage completes in the thread of the coordinator's actor,
   * which saves a switch of threads. A lost request, for example while the node stops, times out.
   */
  private <T> CompletionStage<T> ask(
      Function<Consumer<T>, Coordinators.Command> command,
      Duration timeout,
      Function<Refusal, T> refused) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    var request =
        awaited.await(
            timeout.plus(GRACE), () -> answer.complete(refused.apply(new Refusal.TimedOut())));
    coordinators.tell(
        command.apply(
            outcome -> {
              awaited.remove(request);
              answer.complete(outcome);
            }));
    return answer;
  }

  private CompletionStage<ReadOutcome> readRefused(Refusal why) {
    stats.count(Metric.READS_REFUSED);
    return CompletableFuture.completedStage(new ReadOutcome.Refused(why));
  }

  private CompletionStage<WriteOutcome> writeRefused(Refusal why) {
    stats.count(Metric.WRITES_REFUSED);
    return CompletableFuture.completedStage(new WriteOutcome.Refused(why));
  }
}
