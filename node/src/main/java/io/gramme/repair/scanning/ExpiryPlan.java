package io.gramme.repair.scanning;

import io.gramme.config.NodeSettings.ExpirySettings;
import io.gramme.core.causality.SteadyClock.Removal;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.Backlogs;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expired;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Replaces expired values by tombstones, one partition after the other. A scan costs one index
 * lookup. Only a partition with expired values needs a slice.
 *
 * <p>A slice waits in the same queues as a request, so a single plan falls behind hundreds of
 * clients. A node therefore has several lanes with one schedule. They overlap only while one is
 * slow.
 */
public final class ExpiryPlan implements ScanPlan {

  /** The margin before a step of the time. It still exceeds the difference between right clocks. */
  private static final long URGENT_MARGIN_MILLIS = 3_000;

  /** The lanes of a node. */
  public static final List<Lane> LANES =
      IntStream.range(0, 8).mapToObj(number -> new Lane(number, 8)).toList();

  /** The partitions of one plan: those whose number modulo {@code of} is {@code number}. */
  public record Lane(int number, int of) {}

  private final ExpirySettings settings;
  private final Lane lane;
  private final Backlogs backlogs;
  private final Supplier<Removal> removal;
  private int partitions;
  private int scansLeft;
  private int position;
  private ExpireValues last = new ExpireValues(0, 0, 0);

  /**
   * @param removal what the clock of the node allows
   */
  public ExpiryPlan(
      ExpirySettings settings, Lane lane, Supplier<Removal> removal, Backlogs backlogs) {
    this.lane = lane;
    this.backlogs = backlogs;
    this.settings = settings;
    this.removal = removal;
  }

  @Override
  public WorkKind work() {
    return WorkKind.REAPING;
  }

  @Override
  public void onPartitions(int count, long nowMillis) {
    partitions = count;
  }

  /** A slow partition delays the others of its lane, which then makes up at most one whole scan. */
  @Override
  public void onTick(Duration tick) {
    long everyMillis = Math.max(1, settings.scanEvery().toMillis());
    long scans = Math.max(1, partitions * tick.toMillis() / everyMillis);
    scansLeft =
        removal.get() == Removal.URGENT
            ? partitions
            : (int) Math.min(scansLeft + scans, partitions);
  }

  @Override
  public Next next(long nowMillis) {
    backlogs.report(Backlogs.Work.EXPIRY, lane, true);
    if (removal.get() == Removal.PAUSED) return new Wait();
    while (scansLeft > 0) {
      scansLeft--;
      position = (position + 1) % partitions;
      if (position % lane.of() == lane.number()) return expire(position, 0, nowMillis);
    }
    backlogs.report(Backlogs.Work.EXPIRY, lane, false);
    return new Wait();
  }

  @Override
  public Next onSlice(long nowMillis) {
    if (removal.get() == Removal.PAUSED) return new Wait();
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
    long margin = settings.margin().toMillis();
    if (removal.get() == Removal.URGENT) margin = Math.min(margin, URGENT_MARGIN_MILLIS);
    last = new ExpireValues(partition, nowMillis - margin, limit);
    return last;
  }
}
