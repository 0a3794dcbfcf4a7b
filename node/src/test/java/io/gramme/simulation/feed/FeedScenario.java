package io.gramme.simulation.feed;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** What a seed fixes about a bucket with a feed, its writers and its consumer. */
final class FeedScenario {

  final Theme theme;
  final boolean isConsistent;
  final Bucket bucket;
  final List<Key> keys;

  /** The time during which faults happen, at least. */
  final int durationMillis;

  /** The part of that time during which clients write. Later writes would hide a missed one. */
  final int writingMillis;

  final int writeEveryMillis;

  /** The longest time between two pages while faults happen. */
  final int maxPauseMillis;

  final int expiriesPerMille;

  /** Lost copies of writes and lost reads let events come from stale replicas. */
  final int lostCommandsPerMille;

  /** How often a fault strikes a node just after it has added an entry to its log. */
  final int ambushesPerMille;

  /** How often the consumer is absent after a page, and for how long at most. */
  final int absencesPerMille;

  final int maxAbsenceMillis;

  /** The properties of the type of the bucket. */
  final Map<String, Object> properties;

  /**
   * Also selects the retention of the scenario.
   *
   * @param isAlone whether the history has no other kind of key
   */
  FeedScenario(Scenario scenario, Theme theme, boolean isAlone) {
    RandomSource random = scenario.random;
    boolean isScripted = theme.isScripted();
    this.theme = theme;
    isConsistent = theme == Theme.CONSISTENT_KEYS;
    bucket = new Bucket(isConsistent ? "consistent-feed" : "feed", Blob.utf8("b"));
    int count = theme.hasJoins() ? 16 : random.any(List.of(3, isAlone ? 10 : 5));
    keys = IntStream.range(0, count).mapToObj(it -> new Key(bucket, Blob.utf8("f" + it))).toList();
    durationMillis =
        random.any(
            isScripted
                ? List.of(2_000)
                : isAlone ? List.of(8_000, 20_000, 40_000) : List.of(20_000));
    writingMillis =
        isScripted ? durationMillis : random.between(durationMillis / 4, durationMillis);
    writeEveryMillis = durationMillis / random.any(List.of(15, 40));
    maxPauseMillis = isAlone ? 300 : 2_000;
    expiriesPerMille =
        theme == Theme.EXPIRY ? 700 : theme.hasScript() ? 0 : random.any(List.of(0, 200));
    lostCommandsPerMille = isScripted ? 0 : random.any(List.of(0, 0, 300, 600));
    ambushesPerMille =
        isScripted ? 0 : random.any(isAlone ? List.of(0, 30, 150) : List.of(0, 0, 30));
    boolean isSlow = theme == Theme.SLOW_CONSUMER;
    if (isSlow || !isScripted && random.chance(200)) scenario.logRetention = Duration.ofSeconds(6);
    absencesPerMille = isScripted ? 0 : isSlow ? 200 : random.any(List.of(0, 50, 200));
    maxAbsenceMillis = isSlow ? 30_000 : random.any(List.of(3_000, 30_000));
    properties =
        isConsistent ? BucketProperties.ownOfConsistent(scenario.replicas) : anyProperties(random);
  }

  private Map<String, Object> anyProperties(RandomSource random) {
    boolean isSingle = theme == Theme.SINGLE_REPLICAS || theme == Theme.JOINED_NODES_ARE_DAMAGED;
    int any = random.any(List.of(1, 2, 3, 3, 3, 3, 4, 5));
    return Map.of(
        "n_val", isSingle ? 1 : theme.hasThreeReplicas() ? 3 : any,
        "allow_mult", random.chance(500),
        "notfound_ok", random.chance(800),
        "w", random.any(List.<Object>of(1, "quorum")),
        "gramme_durability", random.any(List.of("sync", "sync", "os", "buffered")),
        "gramme_strict_quorum", random.chance(200));
  }

  /** Whether a write waits for the disk. */
  boolean isSynced() {
    return isConsistent || properties.get(BucketProperties.DURABILITY).equals("sync");
  }

  @Override
  public String toString() {
    return "a feed, theme %s, %s".formatted(theme, new TreeMap<>(properties));
  }
}
