package io.gramme.fuzz;

import io.gramme.pb.frame.Code;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The result of a {@link FuzzRun}.
 *
 * @param sent the number of random requests
 * @param answered their responses in time
 * @param accepted the number of frames whose response was not an error, by code; empty for HTTP
 * @param writes the valid writes between them
 * @param lost the numbers of acknowledged values that were not read back unchanged
 * @param faults nodes that ended or had an internal error, wrong responses, and failed writes
 */
public record FuzzReport(
    long sent,
    long answered,
    Map<Code, Long> accepted,
    Writes writes,
    List<Integer> lost,
    List<String> faults) {

  /**
   * The valid writes of a run, which show how nodes serve other clients meanwhile.
   *
   * @param rejected those that a node could not serve at the moment
   * @param slowest the longest time until a response
   */
  public record Writes(int acknowledged, long rejected, Duration slowest) {}

  public FuzzReport {
    lost = List.copyOf(lost);
    faults = List.copyOf(faults);
  }

  /** Whether the run found no fault, most valid writes succeeded, and none of these is lost. */
  public boolean isRight() {
    return writes.acknowledged() > writes.rejected() && lost.isEmpty() && faults.isEmpty();
  }

  @Override
  public String toString() {
    return ("%d requests, %d responses in time; %d values acknowledged, %d lost, %d rejected,"
                + " the slowest write took %d ms")
            .formatted(
                sent,
                answered,
                writes.acknowledged(),
                lost.size(),
                writes.rejected(),
                writes.slowest().toMillis())
        + (accepted.isEmpty() ? "" : "\nresponses without an error: " + accepted)
        + (faults.isEmpty() ? "" : "\n" + String.join("\n", faults));
  }
}
