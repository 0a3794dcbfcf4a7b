package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.time.Duration;
import java.util.List;

/**
 * The partitions of a member that may lack data.
 *
 * @param partitions how many they are
 * @param numbers which they are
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

  /** Whether the verification takes longer than usual. */
  public boolean isOverdueAt(long nowMillis) {
    return sinceMillis != 0 && nowMillis - sinceMillis >= USUAL.toMillis();
  }
}
