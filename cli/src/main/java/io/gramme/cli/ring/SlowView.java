package io.gramme.cli.ring;

import io.gramme.cli.terminal.Quantity;
import io.gramme.cli.terminal.Table;
import io.gramme.documents.SlowList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the slow requests of all members as lines for a terminal. */
record SlowView(List<MemberResponse<SlowList>> members) {

  private static final int MAX_ROWS = 30;
  private static final long MILLIS_PER_SECOND = 1_000;

  /** A slow request, and the node that received it. */
  private record Row(String node, SlowList.Request request) {

    long atMillis() {
      return request.atMillis();
    }
  }

  /**
   * Formats the latest requests of all members, the latest first.
   *
   * @param nowMillis the current time, in milliseconds since 1970
   */
  List<String> lines(long nowMillis) {
    List<Row> rows = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (MemberResponse<SlowList> member : members) {
      member.failure().ifPresent(notes::add);
      for (SlowList.Request request : member.document().map(SlowList::requests).orElse(List.of()))
        rows.add(new Row(member.id(), request));
    }

    rows.sort(Comparator.comparingLong(Row::atMillis).reversed());
    Table table = Table.of("node", "ago", "operation", "type", "ms", "waited for, in ms");
    for (Row row : rows.subList(0, Math.min(MAX_ROWS, rows.size())))
      table = table.row(cells(row, nowMillis));
    List<String> lines = new ArrayList<>(table.lines());
    if (lines.isEmpty() && notes.isEmpty()) lines.add("No request was slow.");
    if (rows.size() > MAX_ROWS)
      lines.add((rows.size() - MAX_ROWS) + " earlier ones: use --json to see them.");
    lines.addAll(notes);
    return lines;
  }

  private static Object[] cells(Row row, long nowMillis) {
    SlowList.Request request = row.request();
    long seconds = Math.max(0, nowMillis - row.atMillis()) / MILLIS_PER_SECOND;
    return new Object[] {
      row.node(),
      new Quantity(seconds).time(),
      request.operation() + (request.isRefused() ? ", refused" : ""),
      request.type(),
      rounded(request.tookMillis()),
      waits(request)
    };
  }

  /** The causes, the longest first, with the name of the slowest peer. */
  private static String waits(SlowList.Request request) {
    String peer = request.slowestPeer().orElse("");
    return request.waitedMillis().entrySet().stream()
        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
        .map(it -> {
          boolean isNamed = it.getKey().equals("peer") && !peer.isEmpty();
          return it.getKey() + (isNamed ? " " + peer : "") + " " + rounded(it.getValue());
        })
        .collect(Collectors.joining(", "));
  }

  private static String rounded(double millis) {
    return String.format(Locale.ROOT, "%.0f", millis);
  }
}
