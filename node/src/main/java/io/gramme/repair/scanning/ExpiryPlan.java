package io.gramme.repair.scanning;

import io.gramme.config.NodeSettings.ExpirySettings;
import io.gramme.platform.admission.WorkKind;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expired;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Replaces expired values by tombstones, one partition after the other. A scan costs one index
 * lookup. Only a partition with expired values needs a slice.
 */
public final class ExpiryPlan implements ScanPlan {

  private final ExpirySettings settings;
  private final BooleanSupplier isClockUncertain;
  private int partitions;
  private int scansLeft;
  private ExpireValues last = new ExpireValues(0, 0, 0);

  /**
   * @param isClockUncertain whether the wall clock may be wrong; then no value expires
   */
  public ExpiryPlan(ExpirySettings settings, BooleanSupplier isClockUncertain) {
    this.settings = settings;
    this.isClockUncertain = isClockUncertain;
  }

  @Override
  public WorkKind work() {
    return WorkKind.REAPING;
  }

  @Override
  public void onPartitions(int count, long nowMillis) {
    partitions = count;
  }

  /** A slow partition delays the others. Missed scans are not made up. */
  @Override
  public void onTick(Duration tick) {
    long everyMillis = Math.max(1, settings.scanEvery().toMillis());
    long scans = Math.max(1, partitions * tick.toMillis() / everyMillis);
    scansLeft = (int) Math.min(scans, partitions);
  }

  @Override
  public Next next(long nowMillis) {
    if (scansLeft == 0 || isClockUncertain.getAsBoolean()) return new Wait();
    scansLeft--;
    return expire((last.partition() + 1) % partitions, 0, nowMillis);
  }

  @Override
  public Next onSlice(long nowMillis) {
    if (isClockUncertain.getAsBoolean()) return new Wait();
    return expire(last.partition(), settings.sliceLimit(), nowMillis);
  }

  /**
   * Continues with a partition that has more expired values, unless the last slice replaced none.
   */
  @Override
  public Next onReply(VnodeProtocol.Reply reply, long nowMillis) {
    boolean hasMore =
        reply instanceof Expired expired
            && expired.hasMore()
            && (last.limit() == 0 || expired.keys() > 0);
    return hasMore ? new RequestSlice() : next(nowMillis);
  }

  @Override
  public Next onFailure(long nowMillis) {
    return next(nowMillis);
  }

  private Next expire(int partition, int limit, long nowMillis) {
    last = new ExpireValues(partition, nowMillis - settings.margin().toMillis(), limit);
    return last;
  }
}
