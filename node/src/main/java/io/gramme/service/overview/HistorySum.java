package io.gramme.service.overview;

import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.RequestHistory;
import io.gramme.platform.stats.History;
import io.gramme.service.status.RingReport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * The history of a cluster: the sums of the members' rates, and the highest of their latencies.
 *
 * @param reports the reports of the members
 */
record HistorySum(List<MemberReport> reports) {

  RequestHistory history() {
    return new RequestHistory(
        History.STEP.toSeconds(),
        sums(RequestHistory::readsPerSecond),
        sums(RequestHistory::writesPerSecond),
        sums(RequestHistory::errorsPerSecond),
        joined(RequestHistory::readP99Micros, 0L, Math::max),
        joined(RequestHistory::writeP99Micros, 0L, Math::max));
  }

  private List<Double> sums(Function<RequestHistory, List<Double>> rates) {
    return joined(rates, 0.0, Double::sum).stream().map(RingReport::rounded).toList();
  }

  /** Joins the lists at their ends, because the latest points of all members are current. */
  private <T> List<T> joined(
      Function<RequestHistory, List<T>> part, T zero, BinaryOperator<T> join) {
    List<List<T>> lists = reports.stream().map(MemberReport::history).map(part).toList();
    int length = lists.stream().mapToInt(List::size).max().orElse(0);
    List<T> joined = new ArrayList<>();
    for (int age = Math.min(length, History.MAX_POINTS); age > 0; age--) {
      T value = zero;
      for (List<T> each : lists)
        if (age <= each.size()) value = join.apply(value, each.get(each.size() - age));
      joined.add(value);
    }
    return joined;
  }
}
