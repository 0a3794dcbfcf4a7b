package io.gramme.soak.check;

import io.gramme.soak.check.Violation.Type;
import io.gramme.soak.history.Entry.Write;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules for last-write-wins: one write wins, and no acknowledged write is certainly later. */
record LastWriteRules(Observation read) {

  /** The largest difference between the clocks of two nodes on one machine. */
  private static final long SKEW_MICROS = 50_000;

  /** {@code gramme.requests.clock-tolerance}. */
  private static final long CLOCK_TOLERANCE_MICROS = 2_000_000;

  Stream<Violation> violations() {
    List<String> values = read.content().values();
    if (values.size() > 1)
      return Stream.of(read.violation(Type.SEVERAL_WINNERS, "one write must win"));
    if (values.isEmpty()) return unexplainedAbsence().stream();
    return read.writeOf(values.get(0)).flatMap(this::olderWinner).stream();
  }

  private Optional<Violation> olderWinner(Write winner) {
    return laterThan(winner)
        .map(later -> Evidence.of(later) + " began after " + Evidence.of(winner))
        .map(reason -> read.violation(Type.OLDER_WRITE_WINS, reason));
  }

  /** A key with an acknowledged value can be absent only if a delete can be the last write. */
  private Optional<Violation> unexplainedAbsence() {
    if (read.possible().stream().anyMatch(it -> !it.change().hasValue() && laterThan(it).isEmpty()))
      return Optional.empty();
    return read.required().stream()
        .filter(write -> write.change().hasValue())
        .reduce((first, second) -> second)
        .map(write -> read.violation(Type.LOST, "no delete can follow " + Evidence.of(write)));
  }

  private Optional<Write> laterThan(Write write) {
    return read.required().stream().filter(other -> isOlder(write, other)).findFirst();
  }

  /** Row "one of two concurrent writes", and limit "Late writes". */
  private static boolean isOlder(Write write, Write other) {
    long gapMicros = other.span().beginMicros() - write.span().endMicros();
    boolean isSameNode = write.exchange().node() == other.exchange().node();
    return switch (write.exchange().outcome()) {
      case SUCCEEDED -> gapMicros > SKEW_MICROS;
      case FAILED -> gapMicros > (isSameNode ? 0 : CLOCK_TOLERANCE_MICROS);
      case UNKNOWN, INVALID, REJECTED, CONFLICT, NOT_FOUND, GONE -> false;
    };
  }
}
