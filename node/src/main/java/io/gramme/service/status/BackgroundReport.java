package io.gramme.service.status;

import io.gramme.admission.AdmissionView;
import io.gramme.admission.WorkKind;
import io.gramme.antientropy.AntiEntropyView;
import io.gramme.antientropy.AntiEntropyView.PairView;
import io.gramme.hints.HintsView;
import io.gramme.reaping.TombstonesView;
import io.gramme.service.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The JSON trees about a node's background work, for operators. */
record BackgroundReport(NodeView view) {

  SortedMap<String, Object> antiEntropy() {
    AntiEntropyView now = view.antiEntropy();
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("running", now.running());
    tree.put("pending_repair_starts", now.pendingRepairs());
    tree.put("partitions_unverified", List.copyOf(now.unverified()));
    tree.put("totals", totals(now.totals()));
    tree.put("tombstones", tombstones(view.tombstones()));
    tree.put("pairs", pairs(now.pairs()));
    view.admission().ifPresent(admission -> tree.put("admission", admission(admission)));
    return tree;
  }

  SortedMap<String, Object> hints() {
    HintsView now = view.hints();
    SortedMap<String, Object> targets = new TreeMap<>();
    now.targets().forEach((node, target) -> targets.put(node.value(), target(target)));
    SortedMap<String, Object> pendingRepairs = new TreeMap<>();
    now.pendingRepairs()
        .forEach((node, partitions) -> pendingRepairs.put(node.value(), List.copyOf(partitions)));
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("counted", now.isCounted());
    tree.put("hints", now.hints());
    tree.put("bytes", now.bytes());
    tree.put("bytes_limit", now.bytesLimit());
    tree.put("targets", targets);
    tree.put("partitions_pending_repair", pendingRepairs);
    return tree;
  }

  private static SortedMap<String, Object> target(HintsView.Target target) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("hints", target.hints());
    tree.put("bytes", target.bytes());
    tree.put("oldest_since_millis", target.oldestSinceMillis());
    tree.put("delivered", target.delivered());
    tree.put("damaged", target.damaged());
    tree.put("delivering", target.isDelivering());
    tree.put("last_error", target.lastError());
    tree.put("next_attempt_millis", target.nextAttemptMillis());
    return tree;
  }

  private static SortedMap<String, Object> totals(AntiEntropyView.Totals totals) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("sessions", totals.sessions());
    tree.put("complete", totals.complete());
    tree.put("keys_compared", totals.keysCompared());
    tree.put("keys_sent", totals.keysSent());
    tree.put("keys_received", totals.keysReceived());
    tree.put("bytes_sent", totals.bytesSent());
    tree.put("bytes_received", totals.bytesReceived());
    return tree;
  }

  private static SortedMap<String, Object> tombstones(TombstonesView tombstones) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("count", tombstones.count());
    if (tombstones.count() > 0) tree.put("oldest_millis", tombstones.oldestMillis());
    tree.put("rounds_blocked", tombstones.blockedRounds());
    tree.put("last_block_reason", tombstones.lastBlockReason().toLowerCase(Locale.ROOT));
    return tree;
  }

  private static List<SortedMap<String, Object>> pairs(List<PairView> pairs) {
    List<SortedMap<String, Object>> trees = new ArrayList<>();
    for (PairView pair : pairs) {
      SortedMap<String, Object> tree = new TreeMap<>();
      tree.put("partition", pair.partition());
      tree.put("peer", pair.peer().value());
      tree.put("running", pair.running());
      tree.put("is_due", pair.isDue());
      tree.put("last_equal_millis", pair.lastEqualMillis());
      trees.add(tree);
    }
    return trees;
  }

  private static SortedMap<String, Object> admission(AdmissionView admission) {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("slices_per_second", admission.rate());
    tree.put("reason", admission.reason().toString().toLowerCase(Locale.ROOT));
    tree.put("throttled_seconds", admission.throttledFor().toSeconds());
    SortedMap<String, Object> queues = new TreeMap<>();
    for (Map.Entry<WorkKind, AdmissionView.Queue> each : admission.queues().entrySet()) {
      SortedMap<String, Object> queue = new TreeMap<>();
      queue.put("waiting", each.getValue().waiting());
      queue.put("granted", each.getValue().granted());
      queue.put("refused", each.getValue().refused());
      queues.put(each.getKey().name().toLowerCase(Locale.ROOT), queue);
    }
    tree.put("work", queues);
    return tree;
  }
}
