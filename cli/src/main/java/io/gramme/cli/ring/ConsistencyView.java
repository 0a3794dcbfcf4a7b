package io.gramme.cli.ring;

import io.gramme.cli.terminal.Table;
import io.gramme.documents.Consistency;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Formats the share of stale reads of all members as lines for a terminal. */
record ConsistencyView(List<MemberResponse<Consistency>> members) {

  private static final double PERCENT = 100;

  /** The numbers of replicas that a bucket has, and that reads and writes wait for. */
  private record Quorum(int n, int r, int w) implements Comparable<Quorum> {

    @Override
    public int compareTo(Quorum other) {
      if (n != other.n) return Integer.compare(n, other.n);
      return r == other.r ? Integer.compare(w, other.w) : Integer.compare(r, other.r);
    }
  }

  /** Shares of stale reads, added up by the number of samples behind them. */
  private static final class Sum {

    private double samples;
    private double[] stale = {};

    void add(double count, List<Double> shares) {
      if (stale.length == 0) stale = new double[shares.size()];
      for (int i = 0; i < Math.min(stale.length, shares.size()); i++)
        stale[i] += count * shares.get(i);
      samples += count;
    }

    String share(int time) {
      return String.format(Locale.ROOT, "%.1f %%", PERCENT * stale[time] / samples);
    }
  }

  List<String> lines() {
    Map<Quorum, Sum> sums = new TreeMap<>();
    List<String> notes = new ArrayList<>();
    List<Long> afterMillis = List.of();
    for (MemberResponse<Consistency> member : members) {
      member.failure().ifPresent(notes::add);
      if (member.document().isEmpty()) continue;
      Consistency document = member.document().get();
      if (afterMillis.isEmpty()) afterMillis = document.afterMillis();
      for (Consistency.Estimate estimate : document.byNVal()) add(estimate, sums);
    }

    List<String> lines = new ArrayList<>();
    if (sums.isEmpty() && notes.isEmpty())
      lines.add("There are no samples yet: each node samples one of 16 requests.");
    if (!sums.isEmpty()) {
      lines.add("Reads that miss the latest acknowledged write, by the time since then:");
      lines.addAll(table(sums, afterMillis).lines());
    }
    lines.addAll(notes);
    return lines;
  }

  private static void add(Consistency.Estimate estimate, Map<Quorum, Sum> sums) {
    double samples = Math.min(estimate.reads(), estimate.writes());
    for (Consistency.Quorums each : estimate.quorums()) {
      Quorum quorum = new Quorum(estimate.nVal(), each.r(), each.w());
      sums.computeIfAbsent(quorum, any -> new Sum()).add(samples, each.stale());
    }
  }

  private static Table table(Map<Quorum, Sum> sums, List<Long> afterMillis) {
    List<String> headings = new ArrayList<>(List.of("n_val", "r", "w"));
    for (long each : afterMillis) headings.add(each + " ms");
    Table table = Table.of(headings.toArray(String[]::new));
    for (Map.Entry<Quorum, Sum> each : sums.entrySet()) {
      Quorum quorum = each.getKey();
      List<Object> cells = new ArrayList<>(List.of(quorum.n(), quorum.r(), quorum.w()));
      for (int i = 0; i < afterMillis.size(); i++) cells.add(each.getValue().share(i));
      table = table.row(cells.toArray());
    }
    return table;
  }
}
