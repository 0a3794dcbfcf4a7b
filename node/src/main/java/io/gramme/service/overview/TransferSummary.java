package io.gramme.service.overview;

import io.gramme.model.NodeId;
import io.gramme.overview.Move;
import io.gramme.overview.Report;
import io.gramme.ring.Ring;
import io.gramme.ring.Stage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The transfers of a cluster.
 *
 * @param ring empty without a ring
 * @param reports the reports of the members
 * @param moves the transfers in progress
 */
record TransferSummary(Optional<Ring> ring, List<Report> reports, List<Move> moves) {

  SortedMap<String, Object> tree() {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("paused", reports.stream().anyMatch(each -> each.part("transfers").has("paused")));
    tree.put(
        "receivers",
        ring.filter(known -> !known.isSettled()).map(this::receivers).orElse(List.of()));
    tree.put(
        "moves",
        moves.stream().sorted(Comparator.comparing(Move::partition)).map(this::move).toList());
    return tree;
  }

  private SortedMap<String, Object> move(Move move) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("partition", move.partition());
    tree.put("from", move.from());
    tree.put("to", move.to());
    tree.put("stage", move.stage());
    tree.put("bytes", move.bytes());
    tree.put("bytes_total", bytesTotal(move));
    tree.put("last_error", move.lastError());
    return tree;
  }

  private long bytesTotal(Move move) {
    return Math.max(move.bytes(), sizeOf(move.partition()));
  }

  /** The size of the largest replica, because the others may have begun or ended to store it. */
  private long sizeOf(int partition) {
    String name = String.valueOf(partition);
    return reports.stream()
        .mapToLong(each -> each.part("partition_bytes").number(name))
        .max()
        .orElse(0);
  }

  /** The planned transfers of each receiver, with the complete ones. */
  private List<SortedMap<String, Object>> receivers(Ring moving) {
    SortedMap<NodeId, List<Integer>> planned = new TreeMap<>();
    for (int partition = 0; partition < moving.partitions(); partition++)
      for (NodeId node : moving.receivers(partition))
        planned.computeIfAbsent(node, any -> new ArrayList<>()).add(partition);
    return planned.entrySet().stream()
        .map(each -> receiver(moving, each.getKey(), each.getValue()))
        .toList();
  }

  private SortedMap<String, Object> receiver(Ring moving, NodeId to, List<Integer> partitions) {
    List<Move> own = moves.stream().filter(each -> each.to().equals(to.value())).toList();
    List<Integer> left =
        partitions.stream().filter(each -> moving.stage(each) != Stage.SETTLED).toList();
    long total = partitions.stream().mapToLong(this::sizeOf).sum();
    long missing =
        left.stream().mapToLong(this::sizeOf).sum()
            - own.stream()
                .mapToLong(each -> Math.min(each.bytes(), sizeOf(each.partition())))
                .sum();
    long rate = own.stream().mapToLong(Move::bytesPerSecond).sum();
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("to", to.value());
    tree.put("partitions", partitions.size());
    tree.put("partitions_left", left.size());
    tree.put("bytes", total - missing);
    tree.put("bytes_total", total);
    tree.put("eta_seconds", rate == 0 ? null : missing / rate);
    return tree;
  }
}
