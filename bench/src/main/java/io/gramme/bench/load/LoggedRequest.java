package io.gramme.bench.load;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One request as a line in the raw format of YCSB, so that one report reads both programs: the
 * name, the end in milliseconds since 1970, and the microseconds since the planned start.
 */
record LoggedRequest(String kind, boolean hasFailed, long endMillis, long micros) {
  /** The name of the file in the folder of a run. */
  static final String FILE = "requests";

  private static final long SLA_MICROS = 300_000;
  private static final Pattern LINE =
      Pattern.compile("(?:Intended-)?(.+?)(-FAILED)?,(\\d+),(\\d+)");

  /** Empty for a heading, and for the steps of YCSB that send no request. */
  static Optional<LoggedRequest> parse(String line) {
    Matcher it = LINE.matcher(line);
    if (!it.matches() || Set.of("VERIFY", "CLEANUP").contains(it.group(1))) return Optional.empty();
    return Optional.of(
        new LoggedRequest(
            it.group(1),
            it.group(2) != null,
            Long.parseLong(it.group(3)),
            Long.parseLong(it.group(4))));
  }

  String line() {
    return kind + (hasFailed ? "-FAILED," : ",") + endMillis + "," + micros;
  }

  long plannedMillis() {
    return endMillis - micros / 1_000;
  }

  boolean missesSla() {
    return hasFailed || micros > SLA_MICROS;
  }
}
