package io.gramme.service.query;

import io.gramme.core.model.Bucket;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The memory of all pages of a node. It decides when a page begins, and which page ends at the
 * limit. The size of a response is unknown until it arrives, so long terms stand for the awaited
 * ones. Not thread-safe.
 */
final class PageMemory {
  /** The longest term with the default settings. */
  private static final long RESPONSE_BYTES = 64 << 10;

  private static final long NEW_PAGE_BYTES = RingMerge.MAX_REQUESTS * RESPONSE_BYTES;

  /** The lowest limit has room for new pages of two buckets: 16 MiB. */
  static final long MIN_BYTES = 2 * NEW_PAGE_BYTES;

  /**
   * The memory of one page.
   *
   * @param heldBytes the responses and results that it has
   * @param awaited the number of long terms to reserve for the responses that are not overdue
   */
  record Use(long heldBytes, int awaited) {
    private long expectedBytes() {
      return heldBytes + awaited * RESPONSE_BYTES;
    }
  }

  private record Running(Bucket bucket, Use use) {}

  private final long limitBytes;

  /** Both maps have the oldest page first. */
  private final Map<Integer, Bucket> waiting = new LinkedHashMap<>();

  private final Map<Integer, Running> running = new LinkedHashMap<>();

  PageMemory(long limitBytes) {
    this.limitBytes = Math.max(MIN_BYTES, limitBytes);
  }

  /** Adds a page that waits until {@link #takeNext} returns it. */
  void add(int page, Bucket bucket) {
    waiting.put(page, bucket);
  }

  /** Ignores a page that does not run. */
  void update(int page, Use use) {
    running.computeIfPresent(page, (same, before) -> new Running(before.bucket(), use));
  }

  void remove(int page) {
    waiting.remove(page);
    running.remove(page);
  }

  /** The oldest page that can begin now. A bucket leaves a quarter of the limit to the others. */
  Optional<Integer> takeNext() {
    if (waiting.isEmpty() || sum(Use::expectedBytes) >= limitBytes) return Optional.empty();
    Map<Bucket, Long> expected = byBucket(Use::expectedBytes);
    long maxBytes = limitBytes - limitBytes / 4 - NEW_PAGE_BYTES;
    Optional<Integer> next =
        waiting.keySet().stream()
            .filter(page -> expected.getOrDefault(waiting.get(page), 0L) <= maxBytes)
            .findFirst();
    Use first = new Use(0, RingMerge.MAX_REQUESTS);
    next.ifPresent(page -> running.put(page, new Running(waiting.remove(page), first)));
    return next;
  }

  /**
   * The page that must end, if all pages hold more than the limit. It is the latest one of the
   * bucket that holds most, so that other buckets and the oldest page continue.
   */
  Optional<Integer> excess() {
    if (sum(Use::heldBytes) <= limitBytes) return Optional.empty();
    Bucket largest =
        Collections.max(byBucket(Use::heldBytes).entrySet(), Map.Entry.comparingByValue()).getKey();
    return running.keySet().stream()
        .filter(page -> running.get(page).bucket().equals(largest))
        .reduce((earlier, later) -> later);
  }

  /** The sentence for a page that ends at the limit, or that has waited until its timeout. */
  String refusal() {
    return "the queries of this node need more than their "
        + limitBytes
        + " bytes of memory; send fewer at once, or use a narrower range";
  }

  private long sum(ToLongFunction<Use> bytes) {
    long sum = 0;
    for (Running page : running.values()) sum += bytes.applyAsLong(page.use());
    return sum;
  }

  private Map<Bucket, Long> byBucket(ToLongFunction<Use> bytes) {
    Map<Bucket, Long> sums = new HashMap<>();
    for (Running page : running.values())
      sums.merge(page.bucket(), bytes.applyAsLong(page.use()), Long::sum);
    return sums;
  }
}
