package io.gramme.repair.scanning;

import io.gramme.platform.admission.WorkKind;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.IndexesBuilt;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;
import java.util.function.IntPredicate;

/**
 * Builds the secondary indexes of the partitions that need it, one after the other and in slices. A
 * first pass needs no slices: it reads the completion notes and completes the empty partitions.
 */
public final class IndexBuildPlan implements ScanPlan {

  /** The pause after a failure. Then the next partition follows, so that none blocks the others. */
  static final long RETRY_MILLIS = 5_000;

  private final int sliceEntries;
  private final IntPredicate isComplete;
  private int partitions;
  private int partition = -1;
  private boolean isFirstPass = true;
  private long pauseMillis;

  /**
   * @param sliceEntries the number of entries and records in a slice
   * @param isComplete whether a partition is known to need no build; it must not block
   */
  public IndexBuildPlan(int sliceEntries, IntPredicate isComplete) {
    this.sliceEntries = sliceEntries;
    this.isComplete = isComplete;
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
    if (pauseMillis > 0) return new Wait();
    for (int tried = 0; tried < partitions; tried++) {
      isFirstPass &= partition + 1 < partitions;
      partition = (partition + 1) % partitions;
      if (!isComplete.test(partition)) return new BuildEntries(partition, 0);
    }
    return new Wait();
  }

  @Override
  public Next onSlice(long nowMillis) {
    return new BuildEntries(partition, sliceEntries);
  }

  @Override
  public Next onReply(VnodeProtocol.Reply reply, long nowMillis) {
    if (!(reply instanceof IndexesBuilt built)) return onFailure(nowMillis);
    return built.isComplete() || isFirstPass ? next(nowMillis) : new RequestSlice();
  }

  @Override
  public Next onFailure(long nowMillis) {
    pauseMillis = RETRY_MILLIS;
    return new Wait();
  }
}
