package io.gramme.repair.reaping;

import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the pages of old tombstones for which this node starts a {@link ReapRunner}: a few at a
 * time, and first in the partitions that have waited longest. Not thread-safe.
 *
 * <p>A round spends nearly all of its time waiting for {@code reap-delay}. The next page of its
 * partition therefore begins as soon as the round has its proof. The scan of a partition returns to
 * the first page only after all its rounds have stopped, so no tombstone is in two rounds.
 */
public final class ReapSchedule {

  /** The interval of {@link #onTick}. */
  public static final Duration TICK = Duration.ofSeconds(1);

  /** The memory of a waiting round without its tombstones. */
  private static final int ROUND_BYTES = 2_000;

  /** A page whose round has failed waits for at most this number of ticks. */
  static final int RETRY_TICKS = 5;

  /**
   * The limits that grow with the machine, as the rate of its writes does.
   *
   * @param roundsPerTick as a multiple of {@code rounds-limit}. The rounds end at the same rate,
   *     and then without a slice
   * @param waitingBytes the memory of all waiting rounds, above which no round begins
   */
  public record Capacity(int roundsPerTick, long waitingBytes) {
    public static Capacity of(int cores, long heapBytes) {
      return new Capacity(2 * Math.max(2, cores), Math.max(32 << 20, heapBytes / 8));
    }
  }

  /**
   * The tombstones of one round.
   *
   * @param number identifies the round
   * @param after the end of the previous page; {@link Blob#EMPTY} for the first one
   */
  public record Page(long number, int partition, Blob after) {}

  /**
   * The state of a round that waits for its reap mark and for {@code reap-delay}.
   *
   * @param next the end of its page; {@link Blob#EMPTY} if no page follows
   * @param bytes the memory of its tombstones
   */
  public record Proof(Blob next, int bytes) {}

  private final NodeId self;
  private final TombstoneSettings settings;
  private final Capacity capacity;
  private final Set<Integer> proving = new HashSet<>();
  private final Map<Page, Integer> waiting = new HashMap<>();
  private final Map<Integer, Integer> roundsByPartition = new HashMap<>();
  private final Map<Integer, Blob> nextPages = new HashMap<>();
  private final Map<Integer, Blob> failedPages = new HashMap<>();
  private final Map<Integer, Long> lastScanMillis = new LinkedHashMap<>();
  private Optional<Ring> ring = Optional.empty();
  private long waitingBytes;
  private long roundsLeft;
  private long lastNumber;
  private long ticks;

  public ReapSchedule(NodeId self, TombstoneSettings settings, Capacity capacity) {
    this.capacity = capacity;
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
    nextPages.clear();
    failedPages.clear();
    now.partitionsOf(self).forEach(owned -> lastScanMillis.put(owned, 0L));
    return true;
  }

  /** Returns the pages whose rounds begin now. */
  public List<Page> onTick(long nowMillis) {
    if (++ticks % RETRY_TICKS == 0) {
      nextPages.putAll(failedPages);
      failedPages.clear();
    }
    roundsLeft = (long) capacity.roundsPerTick() * settings.roundsLimit();
    return begin(nowMillis);
  }

  /** A round has its proof. Returns the pages whose rounds begin now. */
  public List<Page> onProven(Page page, Proof proof, long nowMillis) {
    proving.remove(page.partition());
    waiting.put(page, proof.bytes() + ROUND_BYTES);
    waitingBytes += waiting.get(page);
    if (proof.next().size() > 0) nextPages.put(page.partition(), proof.next());
    return begin(nowMillis);
  }

  /**
   * After a full slice, the partition probably has more old tombstones and is scanned again soon.
   */
  public void onReaped(int partition, int count) {
    if (count >= settings.sliceLimit()) lastScanMillis.replace(partition, 0L);
  }

  /**
   * A round has ended without a proof. Its page is repeated while earlier ones wait, because the
   * scan cannot begin anew until then.
   */
  public void onFailed(Page page) {
    if (!waiting.containsKey(page)) failedPages.put(page.partition(), page.after());
  }

  /**
   * Some primary lacks each tombstone of a page. Those of values with a long TTL are the oldest at
   * once, before they have expired on all replicas, and must not hold up the others.
   *
   * @param next the end of the page; {@link Blob#EMPTY} if no page follows
   */
  public void onSkipped(Page page, Blob next) {
    if (next.size() > 0) nextPages.put(page.partition(), next);
  }

  /** A round has stopped, with or without a report. */
  public void onStopped(Page page) {
    if (waiting.containsKey(page)) waitingBytes -= waiting.remove(page);
    else proving.remove(page.partition());
    roundsByPartition.computeIfPresent(page.partition(), (any, n) -> n > 1 ? n - 1 : null);
    if (!roundsByPartition.containsKey(page.partition())) failedPages.remove(page.partition());
  }

  /** Whether some round has begun, and has no proof yet. */
  public boolean isProving() {
    return !proving.isEmpty();
  }

  /** Only settled partitions are scanned. They stay settled until the next ring version. */
  private List<Page> begin(long nowMillis) {
    List<Page> begun = new ArrayList<>();
    for (int partition : List.copyOf(lastScanMillis.keySet())) {
      if (isAtLimit()) break;
      if (!isDue(partition, nowMillis)) continue;
      if (ring.orElseThrow().stage(partition) != Stage.SETTLED) continue;
      lastScanMillis.remove(partition);
      lastScanMillis.put(partition, nowMillis);
      proving.add(partition);
      roundsByPartition.merge(partition, 1, Integer::sum);
      roundsLeft--;
      begun.add(new Page(++lastNumber, partition, nextPages.getOrDefault(partition, Blob.EMPTY)));
      nextPages.remove(partition);
    }
    return begun;
  }

  private boolean isAtLimit() {
    return proving.size() >= settings.roundsLimit()
        || roundsLeft <= 0
        || waitingBytes >= capacity.waitingBytes();
  }

  /** After a correction of the clock, the last scan can be in the future. */
  private boolean isDue(int partition, long nowMillis) {
    return nextPages.containsKey(partition)
        || (!roundsByPartition.containsKey(partition)
            && Math.abs(nowMillis - lastScanMillis.get(partition))
                >= settings.scanEvery().toMillis());
  }
}
