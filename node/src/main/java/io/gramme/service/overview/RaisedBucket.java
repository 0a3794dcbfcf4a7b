package io.gramme.service.overview;

import io.gramme.buckets.RaisedReplicas;
import io.gramme.overview.Report;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A bucket or type whose {@code n_val} has risen, and whose new replicas may still lack keys.
 *
 * @param name for example {@code bucket carts}
 * @param replicas the number of replicas that have its keys
 */
public record RaisedBucket(String name, int replicas) {

  /** The field in the report of a member. */
  static final String FIELD = "raised_buckets";

  /** Those with the fewest replicas count: the keys of others are missing only if theirs are. */
  private static final int MAX_BUCKETS = 100;

  /** Those that one node knows. */
  public static List<RaisedBucket> of(RaisedReplicas raised) {
    return first(
        raised.former().entrySet().stream()
            .map(each -> new RaisedBucket(BucketQuorums.name(each.getKey()), each.getValue())));
  }

  /** Those that any member reports. */
  static List<RaisedBucket> in(List<MemberReply> members) {
    return first(
        members.stream()
            .flatMap(member -> member.reported().parts(FIELD).stream())
            .map(RaisedBucket::from));
  }

  private static RaisedBucket from(Report tree) {
    return new RaisedBucket(tree.text("name"), (int) Math.max(1, tree.number("replicas")));
  }

  private static List<RaisedBucket> first(Stream<RaisedBucket> all) {
    Set<String> names = new HashSet<>();
    return all.sorted(
            Comparator.comparing(RaisedBucket::replicas).thenComparing(RaisedBucket::name))
        .filter(each -> names.add(each.name()))
        .limit(MAX_BUCKETS)
        .toList();
  }

  Map<String, Object> tree() {
    return Map.of("name", name, "replicas", replicas);
  }

  /** The name in a sentence. */
  @Override
  public String toString() {
    return name + " (n_val was " + replicas + ")";
  }
}
