package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;

/**
 * The rates and latencies of the last minutes, oldest first. The last elements of all lists are
 * current.
 *
 * @param stepSeconds the time between two elements; only an overview states it
 */
public record RequestHistory(
    @JsonInclude(Include.NON_DEFAULT) long stepSeconds,
    List<Double> readsPerSecond,
    List<Double> writesPerSecond,
    List<Double> errorsPerSecond,
    List<Long> readP99Micros,
    List<Long> writeP99Micros) {

  static final RequestHistory NONE =
      new RequestHistory(0, List.of(), List.of(), List.of(), List.of(), List.of());

  public RequestHistory {
    readsPerSecond = List.copyOf(readsPerSecond);
    writesPerSecond = List.copyOf(writesPerSecond);
    errorsPerSecond = List.copyOf(errorsPerSecond);
    readP99Micros = List.copyOf(readP99Micros);
    writeP99Micros = List.copyOf(writeP99Micros);
  }

  /** The higher p99 latency of reads and writes, some steps ago; 0 before the first step. */
  public long p99Micros(int age) {
    return Math.max(at(readP99Micros, age), at(writeP99Micros, age));
  }

  private static long at(List<Long> steps, int age) {
    return age < steps.size() ? steps.get(steps.size() - 1 - age) : 0;
  }
}
