package io.gramme.antientropy;

import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.model.NodeId;
import io.gramme.ring.Ring;
import io.gramme.ring.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the partitions of this node in which a {@link ReapRunner} looks for old tombstones: a few
 * at a time, and first those that have waited longest. Not thread-safe.
 */
public final class ReapSchedule {

  /** The interval of {@link #begin}. */
  public static final Duration TICK = Duration.ofSeconds(1);

  private final NodeId self;
  private final TombstoneSettings settings;
  private final Set<Integer> busy = new HashSet<>();
  private final Map<Integer, Long> lastScanMillis = new LinkedHashMap<>();
  private Optional<Ring> ring = Optional.empty();

  public ReapSchedule(NodeId self, TombstoneSettings settings) {
    this.self = self;
    this.settings = settings;
  }

  /**
   * The ring was read from disk, or has changed.
   *
   * @return whether it is another version, so that the running rounds must stop
   */
  public boolean onRing(Ring now) {
    boolean isSame = ring.filter(before -> before.id().equals(now.id())).isPresent();
    ring = Optional.of(now);
    if (isSame) return false;
    lastScanMillis.clear();
    now.partitionsOf(self).forEach(owned -> lastScanMillis.put(owned, 0L));
    return true;
  }

  /**
   * The partitions whose rounds begin now. Only settled partitions are scanned. They stay settled
   * until the next ring version.
   */
  public List<Integer> begin(long nowMillis) {
    long due = nowMillis - settings.scanEvery().toMillis();
    List<Integer> begun = new ArrayList<>();
    for (int partition : List.copyOf(lastScanMillis.keySet())) {
      if (busy.size() >= settings.roundsLimit()) break;
      if (lastScanMillis.get(partition) > due || busy.contains(partition)) continue;
      if (ring.orElseThrow().stage(partition) != Stage.SETTLED) continue;
      lastScanMillis.remove(partition);
      lastScanMillis.put(partition, nowMillis);
      busy.add(partition);
      begun.add(partition);
    }
    return begun;
  }

  /**
   * After a full slice, the partition probably has more old tombstones and is scanned again soon.
   */
  public void onReaped(int partition, int count) {
    if (count >= settings.sliceLimit()) lastScanMillis.replace(partition, 0L);
  }

  /** The round of a partition has stopped, with or without a report. */
  public void onStopped(int partition) {
    busy.remove(partition);
  }
}
