package io.gramme.service.overview;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.documents.overview.MemberReport;
import io.gramme.service.overview.findings.MemberState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the buckets that can have lost keys, because all primaries of a partition lacked their data
 * at once. Disks that were replaced one after another lose nothing.
 */
record LostReplicas(Ring ring, BucketQuorums quorums) {

  /** The time from the start with an empty or older disk until the end of its repair. */
  private record Gap(long fromMillis, long untilMillis) {

    static Gap of(MemberReport report) {
      long refilled = report.refilledMillis();
      return new Gap(report.lostDataMillis(), refilled == 0 ? Long.MAX_VALUE : refilled);
    }

    /**
     * A repair needs all other primaries. It therefore ends after the start of each one whose disk
     * was gone too, however late that start is.
     */
    Gap sharedWith(Gap other) {
      return new Gap(
          Math.max(fromMillis, other.fromMillis), Math.min(untilMillis, other.untilMillis));
    }

    boolean isEmpty() {
      return untilMillis < fromMillis;
    }
  }

  /** The names of these buckets, for each member that has lost data. */
  Map<String, List<String>> bucketsOf(List<MemberState> members) {
    Map<NodeId, Gap> gaps = new HashMap<>();
    for (MemberState member : members)
      if (member.report().lostDataMillis() != 0)
        gaps.put(new NodeId(member.id()), Gap.of(member.report()));
    if (gaps.isEmpty()) return Map.of();
    // The owner of a partition can have changed since the loss.
    Map<NodeId, Integer> replicas = new HashMap<>();
    gaps.keySet().forEach(id -> replicas.put(id, 1));
    for (int partition = 0; partition < ring.partitions(); partition++) {
      List<NodeId> lacking = lackingAtOnce(ring.preferenceList(partition), gaps);
      lacking.forEach(id -> replicas.merge(id, lacking.size(), Math::max));
    }
    int size = ring.version().members().size();
    Map<String, List<String>> buckets = new HashMap<>();
    replicas.forEach((id, lost) ->
        buckets.put(id.value(), quorums.withReplicas(own -> Math.min(own, size) <= lost)));
    return buckets;
  }

  /** The longest beginning of a preference list whose members have lacked data at one moment. */
  private static List<NodeId> lackingAtOnce(List<NodeId> preference, Map<NodeId, Gap> gaps) {
    Gap shared = new Gap(0, Long.MAX_VALUE);
    int count = 0;
    for (NodeId id : preference) {
      if (!gaps.containsKey(id)) break;
      shared = shared.sharedWith(gaps.get(id));
      if (shared.isEmpty()) break;
      count++;
    }
    return preference.subList(0, count);
  }
}
