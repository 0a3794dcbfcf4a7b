package io.gramme.simulation.vnodes;

import io.gramme.core.causality.Context;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.Condition;
import io.gramme.request.consensus.ConsensusPlan;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.coordination.Coordinators;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.request.coordination.RequestPlanner.Plan;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import java.time.Duration;
import java.util.function.Consumer;

/** Plans the reads and writes of a process from its ring and bucket properties, and starts them. */
record KeyValue(NodeProcess process) {

  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(3);

  void get(Key key, ReadOptions options, Consumer<ReadOutcome> callback) {
    Machine machine = process.machine;
    if (!machine.isParticipant()) {
      process.enqueue(() -> callback.accept(new ReadOutcome.Refused(new Refusal.RingChanged())));
    } else if (process.hasConsistentType()) {
      process.requests.submit(
          plan(key, new KeyOperation.Read()),
          options.timeout(),
          it -> callback.accept(it.ofRead()));
    } else {
      ReadPlan plan =
          ((Plan<ReadPlan>) planner(key).read(key, options))
              .plan()
              .waitingForAll(
                  machine.catalog().mayHaveNewReplicas(key.bucket(), Machine.EPOCH_MILLIS));
      process.requests.running.onRead(
          new Coordinators.Read(
              plan, options.timeout(), it -> callback.accept(it.asOf(machine.wallMillis()))));
    }
  }

  void put(
      Key key, Context seen, Payload payload, Lifetime lifetime, Consumer<WriteOutcome> callback) {
    if (!process.machine.isParticipant()) return;
    if (process.hasConsistentType()) {
      Payload expiring = payload instanceof Value it ? it.expiring(lifetime.expiry()) : payload;
      var write = new KeyOperation.Write(Condition.NONE, expiring);
      process.requests.submit(plan(key, write), WRITE_TIMEOUT, it -> callback.accept(it.ofWrite()));
      return;
    }
    WriteOptions options = WriteOptions.defaults(WRITE_TIMEOUT).lasting(lifetime);
    WritePlan plan = ((Plan<WritePlan>) planner(key).write(key, seen, payload, options)).plan();
    process.requests.running.onWrite(new Coordinators.Write(plan, "", WRITE_TIMEOUT, callback));
  }

  private ConsensusPlan plan(Key key, KeyOperation operation) {
    int partition = process.machine.ring().partitionOf(key);
    return new ConsensusPlan(key, partition, process.world.scenario.replicas, operation);
  }

  private RequestPlanner planner(Key key) {
    Machine machine = process.machine;
    return new RequestPlanner(machine.ring(), machine.catalog().of(key.bucket()).orElseThrow());
  }
}
