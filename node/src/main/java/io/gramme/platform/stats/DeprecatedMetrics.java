package io.gramme.platform.stats;

import java.util.Map;
import java.util.Optional;

/**
 * The deprecated names of metrics and labels. A node writes each of these metrics as an alias under
 * its deprecated name too.
 */
public final class DeprecatedMetrics {

  private static final String PREFIX = "gramme_";

  /** The deprecated name of each metric that has one. */
  static final Map<Metric, String> ALIASES =
      Map.ofEntries(
          alias("lost_from_sight", Metric.DATA_DISCARDED),
          alias("uninformed_not_found", Metric.UNVERIFIED_NOT_FOUND),
          alias("ranges_owing", Metric.RANGES_PENDING_REPAIR),
          alias("ranges_owed", Metric.RANGE_REPAIRS_REQUIRED),
          alias("repairs_owed", Metric.FULL_REPAIRS_PENDING),
          alias("partitions_in_doubt", Metric.PARTITIONS_UNVERIFIED),
          alias("shipments_refused", Metric.PEER_SEND_REJECTED),
          alias("digests_not_understood", Metric.DIGEST_READS_RETRIED),
          alias("stale_dropped", Metric.EXPIRED_REQUESTS_DROPPED),
          alias("requests_underway", Metric.REQUESTS_IN_FLIGHT),
          alias("reaping_held", Metric.REAP_ROUNDS_BLOCKED),
          alias("records_shed", Metric.RECORDS_CLEANED_UP),
          alias("transfers_troubled", Metric.TRANSFERS_FAILING),
          alias("scrub_trees_mended", Metric.SCRUB_TREES_REPAIRED),
          alias("http_bugs", Metric.HTTP_INTERNAL_ERRORS));

  /** The deprecated name of each label that has one. */
  static final Map<String, String> LABEL_ALIASES = Map.of("target", "home", "reason", "way");

  /**
   * One time series of {@code /metrics}.
   *
   * @param family the name of the metric, without the suffix of counters
   * @param labels the value of each label
   * @param help the help text of the metric
   */
  public record Series(String family, Map<String, String> labels, String help) {}

  private DeprecatedMetrics() {}

  private static Map.Entry<Metric, String> alias(String name, Metric metric) {
    return Map.entry(metric, name);
  }

  /** The deprecated name in {@code /stats}. */
  public static Optional<String> publicName(Metric metric) {
    return Optional.ofNullable(ALIASES.get(metric)).map(name -> PREFIX + name);
  }

  /**
   * The deprecated time series of a metric.
   *
   * @param value the value of its label; empty without a label
   */
  public static Optional<Series> series(Metric metric, String value) {
    // It discards no data, but was a reason of that metric.
    if (metric == Metric.UNVERIFIED_NOT_FOUND)
      return series(Metric.DATA_DISCARDED, ALIASES.get(metric));
    return publicName(metric)
        .map(
            name ->
                new Series(
                    name,
                    value.isEmpty()
                        ? Map.of()
                        : Map.of(LABEL_ALIASES.getOrDefault(metric.label(), metric.label()), value),
                    "Deprecated: use " + metric.familyName() + "."));
  }

  /** The deprecated label that a metric without a deprecated name has beside its current one. */
  public static Optional<String> secondLabel(Metric metric) {
    return ALIASES.containsKey(metric)
        ? Optional.empty()
        : Optional.ofNullable(LABEL_ALIASES.get(metric.label()));
  }
}
