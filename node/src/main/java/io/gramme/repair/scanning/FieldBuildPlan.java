package io.gramme.repair.scanning;

import io.gramme.platform.admission.WorkKind;
import io.gramme.repair.scanning.ScanPlan.RequestSlice;
import io.gramme.repair.scanning.ScanPlan.Wait;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.IndexesBuilt;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Runs slices while the declared indexes of the node need a build. */
public final class FieldBuildPlan implements ScanPlan {

  private final int sliceEntries;
  private final Supplier<OptionalInt> nextPartition;
  private int partitions;
  private long pauseMillis;

  /**
   * @param sliceEntries the number of entries and records in a slice
   * @param nextPartition returns the partition of the next slice, if there is one; it must not
   *     block
   */
  public FieldBuildPlan(int sliceEntries, Supplier<OptionalInt> nextPartition) {
    this.sliceEntries = sliceEntries;
    this.nextPartition = nextPartition;
  }

  @Override
  public WorkKind work() {
    return WorkKind.SCRUB;
  }

  @Override
  public void onPartitions(int count, long nowMillis) {
    partitions = count;
  }

  @Override
  public void onTick(Duration tick) {
    pauseMillis -= tick.toMillis();
  }

  @Override
  public Next next(long nowMillis) {
    boolean isDue = partitions > 0 && pauseMillis <= 0 && nextPartition.get().isPresent();
    return isDue ? new RequestSlice() : new Wait();
  }

  /** A build that could not store its end has passed the last partition. */
  @Override
  public Next onSlice(long nowMillis) {
    return new BuildDeclared(nextPartition.get().orElse(0) % partitions, partitions, sliceEntries);
  }

  @Override
  public Next onReply(VnodeProtocol.Reply reply, long nowMillis) {
    return reply instanceof IndexesBuilt ? next(nowMillis) : onFailure(nowMillis);
  }

  @Override
  public Next onFailure(long nowMillis) {
    pauseMillis = IndexBuildPlan.RETRY_MILLIS;
    return new Wait();
  }
}
