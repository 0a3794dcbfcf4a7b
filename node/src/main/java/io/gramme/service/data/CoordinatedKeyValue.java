package io.gramme.service.data;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.consensus.Condition;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.consensus.ConsensusPlan;
import io.gramme.request.consensus.ConsensusRequests;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.coordination.MergePlan;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.request.coordination.RequestPlanner.Impossible;
import io.gramme.request.coordination.RequestPlanner.Plan;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.read.ReadTargets;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.request.coordination.running.MergeCoordinator;
import io.gramme.service.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Plans each request and sends it to a coordinator. A value that has expired by the time of the
 * response is returned as deleted, even if no replica has replaced it by a tombstone yet. In a
 * consistent type, only a vote expires a value.
 */
public final class CoordinatedKeyValue implements KeyValue {

  private final NodeView view;
  private final Planners planners;
  private final ActorRef<Coordinators.Command> coordinators;
  private final ConsensusRequests consensus;
  private final AwaitedRequests awaited;
  private final RequestFigures figures;
  private final NodeStats stats;
  private final LongSupplier wallMillis;
  private final boolean isMeasured;
  private final boolean sharesReads;
  private final SharedReads sharedMeasured;
  private final SharedReads sharedUnmeasured;

  /**
   * @param wallMillis the wall clock, for the expiry of values
   */
  public CoordinatedKeyValue(
      NodeView view,
      ActorRef<Coordinators.Command> coordinators,
      ConsensusRequests consensus,
      AwaitedRequests awaited,
      NodeStats stats,
      LongSupplier wallMillis) {
    this.view = view;
    this.planners = new Planners(view);
    this.coordinators = coordinators;
    this.consensus = consensus;
    this.figures = new RequestFigures(stats);
    this.awaited = awaited;
    this.stats = stats;
    this.wallMillis = wallMillis;
    this.isMeasured = true;
    this.sharesReads = false;
    this.sharedMeasured = new SharedReads(this::getState);
    this.sharedUnmeasured = new SharedReads((key, options) -> unmeasured().getState(key, options));
  }

  private CoordinatedKeyValue(CoordinatedKeyValue other, boolean isMeasured, boolean sharesReads) {
    this.view = other.view;
    this.planners = other.planners;
    this.coordinators = other.coordinators;
    this.consensus = other.consensus;
    this.figures = other.figures;
    this.awaited = other.awaited;
    this.stats = other.stats;
    this.wallMillis = other.wallMillis;
    this.isMeasured = isMeasured;
    this.sharesReads = sharesReads;
    this.sharedMeasured = other.sharedMeasured;
    this.sharedUnmeasured = other.sharedUnmeasured;
  }

  @Override
  public KeyValue unmeasured() {
    return new CoordinatedKeyValue(this, false, sharesReads);
  }

  @Override
  public KeyValue sharingReads() {
    return new CoordinatedKeyValue(this, isMeasured, true);
  }

  @Override
  public ChangeCheck changeCheck(Key key, Siblings read) {
    return new ChangeChecks(planners, coordinators, awaited, wallMillis).of(key, read);
  }

  @Override
  public boolean hasReplicaOf(Key key) {
    List<NodeId> primaries = targets(key).map(ReadTargets::primaries).orElse(List.of());
    return view.self().filter(self -> primaries.contains(self.id())).isPresent();
  }

  @Override
  public Runnable whenStored(Key key, Runnable listener) {
    return view.watchedKeys().add(key, listener);
  }

  @Override
  public long nowMillis() {
    return wallMillis.getAsLong();
  }

  @Override
  public CompletionStage<ReadOutcome> get(Key key, ReadOptions options) {
    return getState(key, options).thenApply(outcome -> OldCounters.asValue(key, outcome));
  }

  @Override
  public CompletionStage<ReadOutcome> getState(Key key, ReadOptions options) {
    if (sharesReads) return (isMeasured ? sharedMeasured : sharedUnmeasured).read(key, options);
    long startNanos = System.nanoTime();
    Optional<RequestPlanner> planner = planners.of(key);
    if (planner.isEmpty()) return readRefused(figures.failed(key, planners.notReady()));
    CompletionStage<ReadOutcome> outcome;
    if (planner.get().bucket().isConsistent()) {
      if (isMeasured) stats.reads().begin();
      outcome =
          decide(planner.get(), key, new KeyOperation.Read(), options.timeout(), options.trace())
              .thenApply(Decision::ofRead);
    } else {
      RequestPlanner.Planned<ReadPlan> planned =
          planner.get().read(key, options, view.antiEntropy().raised());
      if (planned instanceof Impossible<ReadPlan> impossible) return readRefused(impossible.why());
      ReadPlan plan =
          ((Plan<ReadPlan>) planned)
              .plan()
              .waitingForAll(planners.mayHaveNewReplicas(key, nowMillis()));
      if (isMeasured) stats.reads().begin();
      outcome = coordinate(plan, options, startNanos);
    }
    if (!isMeasured) return outcome;
    return outcome.thenApply(ended -> {
      figures.readEnded(key, ended, startNanos, options.timeout());
      return ended;
    });
  }

  private CompletionStage<ReadOutcome> coordinate(
      ReadPlan plan, ReadOptions options, long startNanos) {
    return awaited.ask(
        options.timeout(),
        new ReadOutcome.Refused(new Refusal.TimedOut()),
        replyTo ->
            coordinators.tell(
                new Coordinators.Read(
                    plan,
                    options.timeout(),
                    options.trace(),
                    outcome -> replyTo.accept(outcome.asOf(wallMillis.getAsLong())),
                    startNanos)));
  }

  @Override
  public Optional<ReadTargets> targets(Key key) {
    return planners.targets(key);
  }

  @Override
  public CompletionStage<WriteOutcome> put(
      Key key, Context seen, Value value, WriteOptions options) {
    return write(key, seen, value, options);
  }

  @Override
  public CompletionStage<WriteOutcome> putIf(
      Key key, Condition condition, Value value, WriteOptions options) {
    return writeByVote(key, condition, value, options);
  }

  @Override
  public CompletionStage<WriteOutcome> deleteIf(
      Key key, Condition condition, WriteOptions options) {
    return writeByVote(key, condition, new Tombstone(), options);
  }

  @Override
  public CompletionStage<Decision> change(
      Key key, KeyOperation.Change change, WriteOptions options) {
    long startNanos = System.nanoTime();
    Optional<RequestPlanner> planner = planners.of(key).filter(it -> it.bucket().isConsistent());
    if (planner.isEmpty()) {
      stats.count(Metric.WRITES_REFUSED);
      return CompletableFuture.completedStage(
          new Decision.Refused(figures.failed(key, planners.notReady())));
    }
    stats.writes().begin();
    return decide(planner.get(), key, change, options.timeout(), options.trace())
        .thenApply(decision -> {
          figures.writeEnded(key, decision.ofWrite(), startNanos, options.timeout());
          if (!(decision instanceof Decision.Changed)) return decision;
          if (isOvertakenByRestore()) return new Decision.Refused(new Refusal.OutcomeUnknown());
          return decision;
        });
  }

  @Override
  public CompletionStage<WriteOutcome> writeIf(
      Key key, ConditionalWrite write, ReadOptions reading, WriteOptions options) {
    if (!view.writesFormat6())
      return new WeakConditions(this, key, write, options).perform(reading);
    long startNanos = System.nanoTime();
    Optional<RequestPlanner> planner = planners.of(key).filter(it -> !it.bucket().isConsistent());
    if (planner.isEmpty()) return writeRefused(figures.failed(key, planners.notReady()));
    RequestPlanner.Planned<ConsensusPlan> planned =
        ConsensusPlan.ofCondition(
            planner.get(), view.antiEntropy().raised(), key, write, reading, options);
    if (planned instanceof Impossible<ConsensusPlan> it) return writeRefused(it.why());
    ConsensusPlan plan = ((Plan<ConsensusPlan>) planned).plan();
    stats.writes().begin();
    return awaited
        .<Decision>ask(
            options.timeout(),
            new Decision.Refused(new Refusal.TimedOut()),
            replyTo ->
                consensus.submit(
                    plan, options.timeout(), options.queued(), options.trace(), replyTo))
        .thenApply(it -> ended(key, it.ofWrite().asOf(nowMillis()), startNanos, options));
  }

  @Override
  public CompletionStage<ReadOutcome> renew(Key key, ReadOptions reading, WriteOptions options) {
    return new Renewals(
            this, consensus.stored(), () -> new ChangeTime(view.nowMillis(), view.time()))
        .renew(key, reading, options);
  }

  @Override
  public CompletionStage<Optional<Refusal>> confirm(
      Key key, Siblings read, WriteOptions options, long untilMillis) {
    RequestPlanner.Planned<MergePlan> planned =
        planners
            .of(key)
            .map(it -> it.confirmation(key, read, options, untilMillis))
            .orElseGet(() -> new Impossible<>(planners.notReady()));
    if (planned instanceof Impossible<MergePlan> impossible)
      return CompletableFuture.completedStage(Optional.of(impossible.why()));
    MergePlan plan = ((Plan<MergePlan>) planned).plan();
    Duration timeout = timeLeft(untilMillis);
    return awaited.ask(
        timeout,
        Optional.of(new Refusal.TimedOut()),
        replyTo ->
            coordinators.tell(
                MergeCoordinator.confirmation(plan, timeout, options.trace(), replyTo)));
  }

  @Override
  public boolean isLastWriteWins(Key key) {
    return view.catalog()
        .flatMap(catalog -> catalog.of(key.bucket()))
        .filter(BucketProperties::isLastWriteWins)
        .isPresent();
  }

  @Override
  public Optional<DataType> resettableType(Key key) {
    if (!view.writesFormat6()) return Optional.empty();
    return OldCounters.canBeIn(key.bucket())
        ? Optional.of(DataType.COUNTER).filter(it -> !isLastWriteWins(key))
        : planners.dataType(key).filter(DataType::accumulates);
  }

  @Override
  public CompletionStage<WriteOutcome> update(
      Key key, Context seen, Operation operation, WriteOptions options) {
    return (OldCounters.canBeIn(key.bucket())
            ? Optional.of(DataType.COUNTER)
            : planners.dataType(key))
        .map(type -> write(key, seen, OperationFormat.encode(type, operation), options))
        .orElseGet(() ->
            writeRefused(
                planners.isConsistent(key)
                    ? new Refusal.WrongDataType()
                    : figures.failed(key, planners.notReady())));
  }

  @Override
  public CompletionStage<WriteOutcome> delete(Key key, Context seen, WriteOptions options) {
    Optional<DataType> type = planners.dataType(key);
    if (type.isEmpty()) return write(key, seen, new Tombstone(), options);
    Payload removal = OperationFormat.encode(type.get(), new Operation.Delete());
    return write(key, seen, removal, options.lasting(Lifetime.ENDLESS));
  }

  @Override
  public CompletionStage<WriteOutcome> delete(Key key, ReadOptions reading, WriteOptions options) {
    return planners.isConsistent(key)
        ? deleteIf(key, Condition.NONE, options)
        : KeyValue.super.delete(key, reading, options);
  }

  private CompletionStage<WriteOutcome> write(
      Key key, Context seen, Payload payload, WriteOptions options) {
    long startNanos = System.nanoTime();
    Optional<RequestPlanner> planner = planners.of(key);
    if (planner.isEmpty()) return writeRefused(figures.failed(key, planners.notReady()));
    if (planner.get().bucket().isConsistent())
      return writeByVote(key, Condition.of(seen, Condition.NONE), payload, options);
    RequestPlanner.Planned<WritePlan> planned = planner.get().write(key, seen, payload, options);
    if (planned instanceof Impossible<WritePlan> impossible) return writeRefused(impossible.why());
    WritePlan plan = ((Plan<WritePlan>) planned).plan();
    Set<NodeId> near =
        view.self().map(self -> planner.get().sameZone(plan, self.id())).orElseGet(Set::of);
    stats.writes().begin();
    return awaited
        .<WriteOutcome>ask(
            options.timeout(),
            new WriteOutcome.Refused(new Refusal.TimedOut()),
            replyTo ->
                coordinators.tell(
                    new Coordinators.Write(
                        plan,
                        seen.fastest(),
                        near,
                        options.timeout(),
                        options.queued(),
                        options.trace(),
                        replyTo,
                        startNanos)))
        .thenApply(outcome -> {
          WriteOutcome current =
              ended(key, outcome.asOf(wallMillis.getAsLong()), startNanos, options);
          return payload instanceof DataTypeUpdate ? current : OldCounters.asValue(key, current);
        });
  }

  /** Writes a key of a consistent type. */
  private CompletionStage<WriteOutcome> writeByVote(
      Key key, Condition condition, Payload payload, WriteOptions options) {
    long startNanos = System.nanoTime();
    Optional<RequestPlanner> planner = planners.of(key).filter(it -> it.bucket().isConsistent());
    if (planner.isEmpty()) return writeRefused(figures.failed(key, planners.notReady()));
    if (payload instanceof DataTypeUpdate) return writeRefused(new Refusal.WrongDataType());
    stats.writes().begin();
    var write = new KeyOperation.Write(condition, planner.get().ofProposal(payload, options));
    return decide(planner.get(), key, write, options.timeout(), options.trace())
        .thenApply(decision -> ended(key, decision.ofWrite(), startNanos, options));
  }

  private CompletionStage<Decision> decide(
      RequestPlanner planner, Key key, KeyOperation operation, Duration timeout, Trace trace) {
    ConsensusPlan plan = ConsensusPlan.of(planner, key, operation);
    return awaited.ask(
        timeout,
        new Decision.Refused(new Refusal.TimedOut()),
        replyTo -> consensus.submit(plan, timeout, trace, replyTo));
  }

  private WriteOutcome ended(Key key, WriteOutcome outcome, long startNanos, WriteOptions options) {
    figures.writeEnded(key, outcome, startNanos, options.timeout());
    if (!(outcome instanceof WriteOutcome.Written)) return outcome;
    if (isOvertakenByRestore()) return new WriteOutcome.Refused(new Refusal.OutcomeUnknown());
    return outcome;
  }

  /** The ring was closed while a write ran, so the restore may have found it empty. */
  private boolean isOvertakenByRestore() {
    return view.restoreMark().closesRing();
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
