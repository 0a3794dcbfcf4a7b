package io.gramme.service.status;

import io.gramme.documents.AntiEntropyStatus;
import io.gramme.documents.AntiEntropyStatus.Admission;
import io.gramme.documents.AntiEntropyStatus.Pair;
import io.gramme.documents.AntiEntropyStatus.Queue;
import io.gramme.documents.AntiEntropyStatus.Tombstones;
import io.gramme.platform.admission.AdmissionView;
import io.gramme.repair.antientropy.AntiEntropyView;
import io.gramme.repair.reaping.TombstonesView;
import io.gramme.service.NodeView;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Describes anti-entropy, reaping and admission control in one document.
 *
 * @param repairReasons why starts of this node need a full repair
 */
record AntiEntropyReport(NodeView view, Collection<String> repairReasons) {

  AntiEntropyStatus document() {
    AntiEntropyView now = view.antiEntropy();
    return new AntiEntropyStatus(
        now.running(),
        now.pendingRepairs(),
        repairReasons.stream().distinct().toList(),
        List.copyOf(now.unverified()),
        now.totals(),
        tombstones(view.reports().tombstones()),
        now.pairs().stream().map(AntiEntropyReport::pair).toList(),
        view.reports().admission().map(AntiEntropyReport::admission));
  }

  private static Tombstones tombstones(TombstonesView now) {
    return new Tombstones(
        now.count(),
        now.count() > 0 ? Optional.of(now.oldestMillis()) : Optional.empty(),
        now.blockedRounds(),
        now.lastBlockReason().toLowerCase(Locale.ROOT));
  }

  private static Pair pair(AntiEntropyView.PairView pair) {
    return new Pair(
        pair.partition(),
        pair.peer().value(),
        pair.running(),
        pair.isDue(),
        pair.lastEqualMillis());
  }

  private static Admission admission(AdmissionView now) {
    Map<String, Queue> work = new TreeMap<>();
    now.queues()
        .forEach((kind, queue) ->
            work.put(
                kind.name().toLowerCase(Locale.ROOT),
                new Queue(queue.waiting(), queue.granted(), queue.refused())));
    String reason = now.reason().toString().toLowerCase(Locale.ROOT);
    return new Admission(now.rate(), reason, now.throttledFor().toSeconds(), work);
  }
}
