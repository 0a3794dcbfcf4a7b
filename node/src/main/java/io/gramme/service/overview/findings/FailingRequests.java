package io.gramme.service.overview.findings;

import io.gramme.core.model.RequestFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The requests that fail if they leave their options to the bucket.
 *
 * @param partitions the number of partitions of the ring
 * @param affected the buckets in which some requests fail; the default ones first
 * @param isEveryBucket whether these are all buckets
 */
public record FailingRequests(int partitions, List<Affected> affected, boolean isEveryBucket) {

  /** The name of all buckets for which neither they nor their type set quorums. */
  public static final String DEFAULT_BUCKETS = "buckets with default quorums";

  /** The end of the name of a consistent type, which has no quorums to name. */
  public static final String CONSISTENT = " (consistent)";

  /** Every request succeeds. */
  public static final FailingRequests NONE = new FailingRequests(0, List.of(), false);

  public FailingRequests {
    affected = List.copyOf(affected);
  }

  /**
   * A bucket, the buckets of a type, or the {@link #DEFAULT_BUCKETS}.
   *
   * @param subject for example {@code bucket carts}; it can be affected for two reasons
   * @param name for example {@code bucket carts (w 3)}
   * @param failures for each kind of failure, the number of partitions that have it
   */
  public record Affected(String subject, String name, Map<RequestFailure, Integer> failures) {

    public Affected {
      failures = Map.copyOf(failures);
    }

    boolean isConsistent() {
      return name.endsWith(CONSISTENT);
    }

    /** Which requests fail for all keys: requests, reads or writes. Empty if none do. */
    private String failingEverywhere(int partitions) {
      boolean reads = failures.getOrDefault(RequestFailure.READS, 0) == partitions;
      boolean writes = failures.getOrDefault(RequestFailure.WRITES, 0) == partitions;
      if (reads) return writes ? "requests" : "reads";
      return writes ? "writes" : "";
    }

    /** Of the failures of reads, only the worst is stated. */
    private boolean states(RequestFailure failure) {
      return failures.containsKey(failure)
          && !(failure.isOfReads()
              && failures.keySet().stream().anyMatch(other -> other.compareTo(failure) < 0));
    }
  }

  /** Whether every request succeeds. */
  public boolean isEmpty() {
    return affected.isEmpty();
  }

  /** Whether any bucket has this failure. */
  boolean has(RequestFailure failure) {
    return affected.stream().anyMatch(each -> each.failures().containsKey(failure));
  }

  /** Whether requests fail in the {@link #DEFAULT_BUCKETS}. */
  boolean hasDefaultBuckets() {
    return !isEmpty() && affected.get(0).name().equals(DEFAULT_BUCKETS);
  }

  /** Whether reads or writes fail in a consistent type. */
  boolean hasConsistentTypes() {
    return affected.stream()
        .anyMatch(
            each -> each.isConsistent() && each.failures().containsKey(RequestFailure.WRITES));
  }

  /** The first affected buckets. */
  String names() {
    return names(affected);
  }

  /**
   * A sentence such as {@code All writes fail in bucket a (w 3).} Empty unless it holds for the
   * {@link #DEFAULT_BUCKETS}, or for all affected buckets.
   */
  Optional<String> forAllKeys() {
    String kind = isEmpty() ? "" : affected.get(0).failingEverywhere(partitions);
    List<Affected> alike =
        affected.stream().filter(each -> each.failingEverywhere(partitions).equals(kind)).toList();
    boolean areAlike = alike.size() == affected.size();
    if (kind.isEmpty() || !(areAlike || hasDefaultBuckets())) return Optional.empty();
    String where = areAlike && isEveryBucket ? "" : " in " + names(alike);
    return Optional.of("All " + kind + " fail" + where + ".");
  }

  /** One clause for each kind of failure: {@code writes fail for all keys in bucket a (w 3)}. */
  public List<String> clauses() {
    List<String> clauses = new ArrayList<>();
    for (RequestFailure failure : RequestFailure.values()) {
      Predicate<Affected> isEverywhere = each -> each.failures().get(failure) == partitions;
      if (failure == RequestFailure.LISTINGS) {
        clause(failure, "", each -> true).ifPresent(clauses::add);
      } else {
        clause(failure, " for all keys", isEverywhere).ifPresent(clauses::add);
        clause(failure, " for some keys", isEverywhere.negate()).ifPresent(clauses::add);
      }
    }
    return clauses;
  }

  private Optional<String> clause(RequestFailure failure, String keys, Predicate<Affected> test) {
    List<Affected> some =
        affected.stream().filter(each -> each.states(failure)).filter(test).toList();
    if (some.isEmpty()) return Optional.empty();
    boolean isAll = isEveryBucket && some.size() == affected.size();
    return Optional.of(words(failure) + keys + " in " + (isAll ? "all buckets" : names(some)));
  }

  private static String words(RequestFailure failure) {
    return switch (failure) {
      case READS -> "reads fail";
      case READS_OF_LOST_KEYS, READS_OF_UNCOPIED_KEYS -> "reads can fail";
      case READS_OF_MISSING_KEYS -> "reads of missing keys fail";
      case WRITES -> "writes fail";
      case LISTINGS -> "listings are incomplete";
    };
  }

  private static String names(List<Affected> some) {
    Set<String> named = new HashSet<>();
    return Names.first(
            some.stream().filter(each -> named.add(each.subject())).map(Affected::name).toList())
        .toString();
  }

  /** The clauses as sentences. */
  @Override
  public String toString() {
    return String.join(
        " ",
        clauses().stream()
            .map(clause -> Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".")
            .toList());
  }
}
