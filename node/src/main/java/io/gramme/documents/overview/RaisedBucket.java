package io.gramme.documents.overview;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A bucket or type whose {@code n_val} has risen or may have, and whose new replicas may lack keys.
 *
 * @param name for example {@code bucket carts}
 * @param replicas the number of replicas that have its keys; at least 1
 */
public record RaisedBucket(String name, int replicas) {

  /** Those with the fewest replicas count: the keys of others are missing only if theirs are. */
  private static final int MAX_BUCKETS = 100;

  public RaisedBucket {
    replicas = Math.max(1, replicas);
  }

  /** Those that any member reports. */
  public static List<RaisedBucket> in(List<MemberReport> reports) {
    return first(reports.stream().flatMap(report -> report.raisedBuckets().stream()));
  }

  /** Those that count, each once. */
  public static List<RaisedBucket> first(Stream<RaisedBucket> all) {
    Set<String> names = new HashSet<>();
    return all.sorted(
            Comparator.comparing(RaisedBucket::replicas).thenComparing(RaisedBucket::name))
        .filter(each -> names.add(each.name()))
        .limit(MAX_BUCKETS)
        .toList();
  }

  /** The name in a sentence. */
  @Override
  public String toString() {
    return name
        + " ("
        + replicas
        + (replicas == 1 ? " replica" : " replicas")
        + " known to be filled)";
  }
}
