package io.gramme.service.backup;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.ring.Ring;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.running.Coordinators;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Runs the real {@link ImportCoordinator} for a simulation, which has no actors. */
public record BatchMerge(RecordBatch batch, Ring ring, BucketProperties bucket) {

  /**
   * @param hints receives the range repairs
   * @param callback receives whether each record has a quorum
   */
  public Coordinators.Run request(
      Duration timeout, Consumer<HintProtocol.Command> hints, Consumer<Boolean> callback) {
    List<PendingRecord> records =
        batch.items().stream().map(it -> new PendingRecord(it, ring, bucket, false)).toList();
    Runnable onEnded =
        () -> {
          records.stream().flatMap(PendingRecord::repairs).distinct().forEach(hints);
          callback.accept(records.stream().allMatch(PendingRecord::hasQuorum));
        };
    return new Coordinators.Run(
        timeout,
        0,
        Trace.NONE,
        (host, request) -> new ImportCoordinator(host, request, records, false, onEnded),
        overloaded -> callback.accept(false));
  }
}
