package io.gramme.simulation.values;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.data.Resets;
import io.gramme.simulation.Attempt;
import io.gramme.simulation.NodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** One attempt of a write that removes a counter or a map. Its node reads first. */
record ClientReset(Cluster cluster, Item item, Content content, NodeProcess process) {

  /** Limit "Slow resets". */
  private static final long PROMPT_READ_MILLIS = 50;

  void send(
      Context seen, WriteOptions options, WritePromise direct, Consumer<WriteOutcome> onOutcome) {
    direct.cancel();
    RequestHistory requests = cluster.oracle.of(item).requests();
    // The node may only confirm an earlier copy, and then no replica receives this one.
    if (options.identity().attempt() == WriteIdentity.Attempt.REPEAT)
      requests.onRepeat(requests.of(content.payload()));
    long beginMillis = cluster.world.now();
    Attempt attempt = new Attempt(process);
    List<WritePromise> promises = new ArrayList<>();
    attempt.updating(
        item.type().orElseThrow(),
        update -> {
          if (direct.isRequired() && cluster.world.now() - beginMillis <= PROMPT_READ_MILLIS)
            promises.add(new WritePromise(cluster, item, process.machine, options.identity()));
          return recorded(update);
        });
    Resets resets = new Resets(attempt, item.key(), options);
    Operation operation = content.update().orElseThrow().operation();
    ReadOptions reading = cluster.reading(item, process.machine);
    attempt.then(
        operation instanceof Operation.Delete
            ? resets.delete(seen, reading)
            : resets.update(seen, operation, reading),
        outcome -> {
          promises.forEach(it -> it.onOutcome(outcome));
          onOutcome.accept(outcome);
        });
  }

  private DataTypeUpdate recorded(DataTypeUpdate update) {
    var sent =
        new DataTypeUpdate(
            update.type(), update.operation(), Content.isRepeatable(content.payload()));
    RequestHistory requests = cluster.oracle.of(item).requests();
    requests.prepared(requests.of(content.payload()), sent);
    return sent;
  }
}
