package io.gramme.service.overview;

import io.gramme.overview.Report;
import io.gramme.service.status.RingReport;
import io.gramme.stats.History;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleBinaryOperator;

/**
 * The history of a cluster: the sums of the members' rates, and the highest of their latencies.
 *
 * @param reports the reports of the members
 */
record HistorySum(List<Report> reports) {

  SortedMap<String, Object> tree() {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("step_seconds", History.STEP.toSeconds());
    for (String rate : List.of("reads_per_second", "writes_per_second", "errors_per_second"))
      tree.put(rate, joined(rate, Double::sum).stream().map(RingReport::rounded).toList());
    for (String latency : List.of("read_p99_micros", "write_p99_micros"))
      tree.put(latency, joined(latency, Math::max).stream().map(Math::round).toList());
    return tree;
  }

  /** Joins the lists at their ends, because the latest points of all members are current. */
  private List<Double> joined(String name, DoubleBinaryOperator join) {
    List<List<Double>> lists =
        reports.stream().map(report -> report.part("history").decimals(name)).toList();
    int length = lists.stream().mapToInt(List::size).max().orElse(0);
    List<Double> joined = new ArrayList<>();
    for (int age = Math.min(length, History.MAX_POINTS); age > 0; age--) {
      double value = 0;
      for (List<Double> each : lists)
        if (age <= each.size()) value = join.applyAsDouble(value, each.get(each.size() - age));
      joined.add(value);
    }
    return joined;
  }
}
