package io.gramme.documents.overview;

import java.util.List;
import java.util.stream.Stream;

/**
 * Whether an operator can stop a member now.
 *
 * @param canStopWithFailures whether the only reasons are failures that every stop of the member
 *     causes
 * @param reasons the sentences against a stop
 */
public record StopVerdict(
    boolean canStop, boolean canStopWithFailures, List<String> reasons, List<String> warnings) {

  public StopVerdict {
    reasons = List.copyOf(reasons);
    warnings = List.copyOf(warnings);
  }

  /** The verdict for an operator who accepts the failures that every stop causes. */
  public StopVerdict acceptingFailures() {
    return canStopWithFailures ? new StopVerdict(true, true, List.of(), reasons) : this;
  }

  /** A copy with one more reason against a stop. */
  public StopVerdict withReason(String reason) {
    List<String> all = Stream.concat(reasons.stream(), Stream.of(reason)).toList();
    return new StopVerdict(false, canStopWithFailures, all, warnings);
  }
}
