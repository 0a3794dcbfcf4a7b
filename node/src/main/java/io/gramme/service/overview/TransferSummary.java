package io.gramme.service.overview;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.Stage;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.Move;
import io.gramme.documents.overview.TransferOverview;
import io.gramme.documents.overview.TransferOverview.MoveProgress;
import io.gramme.documents.overview.TransferOverview.Receiver;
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
record TransferSummary(Optional<Ring> ring, List<MemberReport> reports, List<Move> moves) {

  TransferOverview overview() {
    return new TransferOverview(
        reports.stream().anyMatch(each -> each.transfers().isPaused()),
        ring.filter(known -> !known.isSettled()).map(this::receivers).orElse(List.of()),
        moves.stream().sorted(Comparator.comparing(Move::partition)).map(this::progress).toList());
  }

  private MoveProgress progress(Move move) {
    long total = Math.max(move.bytes(), sizeOf(move.partition()));
    return new MoveProgress(
        move.partition(),
        move.from(),
        move.to(),
        move.stage(),
        move.bytes(),
        total,
        move.lastError());
  }

  /** The size of the largest replica, because the others may have begun or ended to store it. */
  private long sizeOf(int partition) {
    return reports.stream().mapToLong(each -> each.bytesOf(partition)).max().orElse(0);
  }

  /** The planned transfers of each receiver, with the complete ones. */
  private List<Receiver> receivers(Ring moving) {
    SortedMap<NodeId, List<Integer>> planned = new TreeMap<>();
    for (int partition = 0; partition < moving.partitions(); partition++)
      for (NodeId node : moving.receivers(partition))
        planned.computeIfAbsent(node, any -> new ArrayList<>()).add(partition);
    return planned.entrySet().stream()
        .map(each -> receiver(moving, each.getKey(), each.getValue()))
        .toList();
  }

  private Receiver receiver(Ring moving, NodeId to, List<Integer> partitions) {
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
    Optional<Long> eta = rate == 0 ? Optional.empty() : Optional.of(missing / rate);
    return new Receiver(to.value(), partitions.size(), left.size(), total - missing, total, eta);
  }
}
