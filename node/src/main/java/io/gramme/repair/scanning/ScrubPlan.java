package io.gramme.repair.scanning;

import io.gramme.config.NodeSettings.ScrubSettings;
import io.gramme.core.model.Blob;
import io.gramme.platform.admission.WorkKind;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.EntriesScrubbed;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Checks all stored records, one partition at a time and in slices. The times are random, so that
 * the load is even. A restart chooses new times, so that frequent restarts do not exclude a
 * partition.
 */
public final class ScrubPlan implements ScanPlan {

  /** After a failure, a partition waits for this fraction of the regular time. */
  private static final int RETRY_FRACTION = 100;

  private final ScrubSettings settings;
  private final VerifiedReplicas verified;
  private final RandomGenerator random;
  private final Map<Integer, Long> dueMillis = new TreeMap<>();
  private int partition;
  private Blob last = Blob.EMPTY;

  /**
   * @param verified reports the damaged partitions, which come first
   */
  public ScrubPlan(ScrubSettings settings, VerifiedReplicas verified, RandomGenerator random) {
    this.settings = settings;
    this.verified = verified;
    this.random = random;
  }

  @Override
  public WorkKind work() {
    return WorkKind.SCRUB;
  }

  @Override
  public void onPartitions(int count, long nowMillis) {
    if (dueMillis.size() == count) return;
    dueMillis.clear();
    for (int each = 0; each < count; each++)
      dueMillis.put(each, nowMillis + (long) (settings.every().toMillis() * random.nextDouble()));
  }

  @Override
  public Next next(long nowMillis) {
    if (dueMillis.isEmpty()) return new Wait();
    // A later time was set before the clock was turned back.
    long latestMillis = nowMillis + settings.every().toMillis();
    dueMillis.replaceAll((any, millis) -> Math.min(millis, latestMillis));
    SortedSet<Integer> damaged = verified.damaged();
    Map.Entry<Integer, Long> first =
        dueMillis.entrySet().stream().min(Map.Entry.comparingByValue()).orElseThrow();
    if (damaged.isEmpty() && first.getValue() > nowMillis) return new Wait();
    partition = damaged.isEmpty() ? first.getKey() : damaged.first();
    last = Blob.EMPTY;
    verified.beginScrub(partition);
    return new RequestSlice();
  }

  @Override
  public Next onSlice(long nowMillis) {
    return new CheckRecords(partition, last, settings.sliceEntries());
  }

  @Override
  public Next onReply(VnodeProtocol.Reply reply, long nowMillis) {
    if (!(reply instanceof EntriesScrubbed entries)) return onFailure(nowMillis);
    last = entries.last();
    if (last.size() > 0) return new RequestSlice();
    return end(nowMillis + settings.every().toMillis());
  }

  @Override
  public Next onFailure(long nowMillis) {
    return end(nowMillis + Math.max(1, settings.every().toMillis() / RETRY_FRACTION));
  }

  private Next end(long nextMillis) {
    dueMillis.put(partition, nextMillis);
    return new Wait();
  }
}
