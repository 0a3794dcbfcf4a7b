package io.gramme.simulation;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.request.consensus.Condition;
import io.gramme.request.consensus.ConditionalWrite;
import io.gramme.request.consensus.ConsensusPlan;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.request.coordination.running.MergeCoordinator;
import io.gramme.service.backup.BatchMerge;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.bulk.BulkReads;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Plans the reads and writes of a process with the real {@link RequestPlanner}, and starts them. A
 * node that has left rejects them.
 */
public record KeyValue(NodeProcess process) {

  private static final Refusal HAS_LEFT = new Refusal.NotReady("the node has left");

  public void get(Key key, ReadOptions options, Consumer<ReadOutcome> callback) {
    Machine machine = process.machine;
    if (!machine.isParticipant()) {
      process.enqueue(() -> callback.accept(new ReadOutcome.Refused(HAS_LEFT)));
    } else if (isConsistent(key)) {
      decide(key, new KeyOperation.Read(), options.timeout(), it -> callback.accept(it.ofRead()));
    } else {
      ifPossible(
          planner(key).read(key, options, process.repair.sessions.raised()),
          why -> callback.accept(new ReadOutcome.Refused(why)),
          plan ->
              read(
                  plan.waitingForAll(
                      machine.catalog().mayHaveNewReplicas(key.bucket(), machine.wallMillis())),
                  options.timeout(),
                  it -> callback.accept(it.asOf(machine.wallMillis()))));
    }
  }

  /** A client can have chosen its quorum for a higher {@code n_val} than its node knows. */
  private <P> void ifPossible(
      RequestPlanner.Planned<P> planned, Consumer<Refusal> refused, Consumer<P> run) {
    if (planned instanceof RequestPlanner.Impossible<P> it)
      process.enqueue(() -> refused.accept(it.why()));
    else run.accept(((RequestPlanner.Plan<P>) planned).plan());
  }

  void read(ReadPlan plan, Duration timeout, Consumer<ReadOutcome> callback) {
    process.requests.running.onRead(
        new Coordinators.Read(plan, timeout, once(plan.key(), callback)));
  }

  /** The outcome has the values as they were written, also if they have expired since. */
  public void put(
      Key key,
      Context seen,
      Payload payload,
      WriteOptions options,
      Consumer<WriteOutcome> callback) {
    if (!process.machine.isParticipant()) {
      process.enqueue(() -> callback.accept(new WriteOutcome.Refused(HAS_LEFT)));
    } else if (isConsistent(key)) {
      decide(
          key,
          new KeyOperation.Write(Condition.NONE, planner(key).ofProposal(payload, options)),
          options.timeout(),
          it -> callback.accept(it.ofWrite()));
    } else {
      ifPossible(
          planner(key).write(key, seen, payload, options),
          why -> callback.accept(new WriteOutcome.Refused(why)),
          plan -> {
            Consumer<WriteOutcome> observed =
                outcome -> process.world.observers.onAnswered(process, plan, outcome);
            process.requests.running.onWrite(
                new Coordinators.Write(
                    plan,
                    seen.fastest(),
                    Set.of(),
                    options.timeout(),
                    options.queued(),
                    options.trace(),
                    once(key, observed.andThen(callback)),
                    System.nanoTime()));
          });
    }
  }

  /** Runs a conditional write in an ordinary bucket. */
  public void writeIf(
      Key key,
      ConditionalWrite write,
      ReadOptions reading,
      WriteOptions options,
      Consumer<WriteOutcome> callback) {
    if (!process.machine.isParticipant()) {
      process.enqueue(() -> callback.accept(new WriteOutcome.Refused(HAS_LEFT)));
      return;
    }
    ifPossible(
        ConsensusPlan.ofCondition(
            planner(key), process.repair.sessions.raised(), key, write, reading, options),
        why -> callback.accept(new WriteOutcome.Refused(why)),
        plan ->
            process.requests.submit(
                plan, options.timeout(), once(key, it -> callback.accept(it.ofWrite()))));
  }

  /** Stores versions again that a read has returned. */
  public void confirm(
      Key key,
      Siblings read,
      WriteOptions options,
      long untilMillis,
      Consumer<Optional<Refusal>> callback) {
    if (!process.machine.isParticipant()) {
      process.enqueue(() -> callback.accept(Optional.of(HAS_LEFT)));
      return;
    }
    ifPossible(
        planner(key).confirmation(key, read, options, untilMillis),
        why -> callback.accept(Optional.of(why)),
        plan ->
            process.requests.run(
                MergeCoordinator.confirmation(
                    plan, options.timeout(), options.trace(), once(key, callback))));
  }

  /** Starts a read of many keys, unless the node has left or its time is disputed. */
  public void bulk(Bucket bucket, Function<BulkReads, Coordinators.Run> request) {
    Machine machine = process.machine;
    if (!machine.isParticipant()) return;
    var situation =
        new BulkReads.Situation(
            machine.ring(),
            machine.catalog(),
            process.repair.sessions.raised(),
            process.world.random.shuffled(new TreeSet<>(machine.ring().participants())),
            process.node.clock().time());
    BulkReads.of(situation, bucket).map(request).ifPresent(process.requests::run);
  }

  /** Merges a batch as an import does. The callback receives whether it has a quorum. */
  public void merge(
      Bucket bucket, RecordBatch batch, Duration timeout, Consumer<Boolean> callback) {
    Machine machine = process.machine;
    if (!machine.isParticipant()) return;
    var merge = new BatchMerge(batch, machine.ring(), machine.catalog().of(bucket).orElseThrow());
    process.requests.run(
        merge.request(timeout, it -> process.enqueue(() -> process.hints.receive(it)), callback));
  }

  /** Submits an operation on a consistent key. */
  public void decide(
      Key key, KeyOperation operation, Duration timeout, Consumer<Decision> callback) {
    process.requests.submit(ConsensusPlan.of(planner(key), key, operation), timeout, callback);
  }

  /** Whether the requests of this process expect a node to respond soon. */
  public boolean isPrompt(NodeId node) {
    return process.requests.isPrompt(node);
  }

  private boolean isConsistent(Key key) {
    return process.machine.catalog().isConsistent(key.bucket().type());
  }

  private RequestPlanner planner(Key key) {
    Machine machine = process.machine;
    return new RequestPlanner(machine.ring(), machine.catalog().of(key.bucket()).orElseThrow());
  }

  private static <T> Consumer<T> once(Key key, Consumer<T> callback) {
    AtomicBoolean isAnswered = new AtomicBoolean();
    return outcome -> {
      if (isAnswered.getAndSet(true))
        throw new ViolationException(key, "a client is answered twice");
      callback.accept(outcome);
    };
  }
}
