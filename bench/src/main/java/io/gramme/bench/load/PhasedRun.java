package io.gramme.bench.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The requests of a run with an ill member. Each belongs to the phase of its planned start.
 *
 * @param phases the names by their start, in milliseconds since 1970; the last one is the end
 */
record PhasedRun(String name, NavigableMap<Long, String> phases, List<LoggedRequest> requests) {

  /** Omits the requests before the first phase and after the end. */
  static PhasedRun read(Path folder) throws IOException {
    NavigableMap<Long, String> phases = new TreeMap<>();
    for (String line : Files.readAllLines(folder.resolve("phases"))) {
      String[] parts = line.split(" ", 2);
      phases.put(Long.parseLong(parts[0]), parts[1]);
    }
    List<LoggedRequest> requests =
        Files.readAllLines(folder.resolve(LoggedRequest.FILE)).stream()
            .flatMap(line -> LoggedRequest.parse(line).stream())
            .filter(it ->
                it.plannedMillis() >= phases.firstKey() && it.plannedMillis() < phases.lastKey())
            .toList();
    if (requests.isEmpty()) throw new IOException(folder + " has no requests");
    return new PhasedRun(folder.getFileName().toString(), phases, requests);
  }

  /** A Markdown table with one row for each name of a phase. */
  String table() {
    StringBuilder table =
        new StringBuilder(
            "| "
                + name
                + " | requests | failed | failed or above 300 ms | slowest, ms | these are |\n|---|---|---|---|---|---|\n");
    for (String phase : new LinkedHashSet<>(phases.headMap(phases.lastKey()).values()))
      table.append(
          row(
              phase,
              requests.stream()
                  .filter(it -> phases.floorEntry(it.plannedMillis()).getValue().equals(phase))
                  .toList()));
    return table.append(row("all", requests)).toString();
  }

  /** The milliseconds of the slowest request, by the second of the run. */
  SortedMap<Double, Double> slowestBySecond() {
    SortedMap<Double, Double> slowest = new TreeMap<>();
    for (LoggedRequest it : requests)
      slowest.merge(
          Math.floor((it.plannedMillis() - phases.firstKey()) / 1e3), it.micros() / 1e3, Math::max);
    return slowest;
  }

  /** The seconds at which the phases begin and end. */
  List<Double> boundaries() {
    return phases.keySet().stream().map(it -> Math.rint((it - phases.firstKey()) / 1e3)).toList();
  }

  private static String row(String phase, List<LoggedRequest> requests) {
    List<LoggedRequest> missed = requests.stream().filter(LoggedRequest::missesSla).toList();
    Map<String, Integer> kinds = new TreeMap<>();
    for (LoggedRequest it : missed) kinds.merge(it.kind(), 1, Integer::sum);
    return String.format(
        Locale.ROOT,
        "| %s | %d | %d | %d (%.2f %%) | %d | %s |\n",
        phase,
        requests.size(),
        missed.stream().filter(LoggedRequest::hasFailed).count(),
        missed.size(),
        100.0 * missed.size() / requests.size(),
        requests.stream().mapToLong(LoggedRequest::micros).max().orElse(0) / 1_000,
        kinds.entrySet().stream()
            .map(it -> it.getValue() + " " + it.getKey())
            .collect(Collectors.joining(", ")));
  }
}
