package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The partitions of a member that may lack data.
 *
 * @param partitions how many they are
 * @param numbers which they are; empty from an earlier version
 * @param sinceMillis in milliseconds since 1970; 0 if there are none, or if the time is unknown
 * @param isOfNewRing whether the member has founded its ring, and verifies them for the first time
 */
public record UnverifiedPartitions(
    int partitions,
    List<Integer> numbers,
    long sinceMillis,
    @JsonInclude(Include.NON_DEFAULT) boolean isOfNewRing) {

  /** Members verify their partitions automatically, usually within this time. */
  private static final Duration USUAL = Duration.ofHours(1);

  public UnverifiedPartitions {
    numbers = List.copyOf(numbers);
  }

  /** The partitions that may be unverified: all of the ring, if the member does not name them. */
  public Set<Integer> among(int ringPartitions) {
    if (partitions == 0) return Set.of();
    return numbers.isEmpty()
        ? IntStream.range(0, ringPartitions).boxed().collect(Collectors.toSet())
        : Set.copyOf(numbers);
  }

  /** Whether the verification takes longer than usual. */
  public boolean isOverdueAt(long nowMillis) {
    return sinceMillis != 0 && nowMillis - sinceMillis >= USUAL.toMillis();
  }
}
