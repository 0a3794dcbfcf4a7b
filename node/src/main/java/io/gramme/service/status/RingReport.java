package io.gramme.service.status;

import io.gramme.liveness.NodeAddress;
import io.gramme.model.Member;
import io.gramme.model.NodeId;
import io.gramme.ring.Ring;
import io.gramme.ring.RingId;
import io.gramme.ring.RingVersion;
import io.gramme.ring.Stage;
import io.gramme.ring.claim.PlacementViolation;
import io.gramme.ringstate.RingState;
import io.gramme.ringstate.StagedChanges;
import io.gramme.service.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The JSON trees about the ring and its staged changes, for operators. */
public record RingReport(NodeView view) {

  private static final double TENTHS = 10;

  /** The current ring with its members, stages and history; empty without a ring. */
  SortedMap<String, Object> ring() {
    SortedMap<String, Object> tree = new TreeMap<>();
    if (view.ring().isEmpty()) return tree;
    Ring ring = view.ring().get();
    RingVersion version = ring.version();
    tree.put("epoch", version.epoch());
    tree.put("id", ring.id().hex());
    tree.put("parent", version.parent().hex());
    tree.put("author", version.author().value());
    tree.put("time_millis", version.time());
    tree.put("replicas", version.replicas());
    tree.put("partitions", version.partitions());
    tree.put("members", ids(version));
    tree.put("owners", version.owners().stream().map(NodeId::value).toList());
    tree.put("violations", avoidable(version.violations()));
    tree.put("settled", ring.isSettled());
    tree.put("stages", stages(ring));
    tree.put("nodes", nodes(ring));
    tree.put("history", history());
    return tree;
  }

  private static SortedMap<String, Object> stages(Ring ring) {
    SortedMap<String, Object> counts = new TreeMap<>();
    for (Stage stage : Stage.values()) {
      long count = 0;
      for (int p = 0; p < ring.partitions(); p++) if (ring.stage(p) == stage) count++;
      counts.put(stage.name().toLowerCase(Locale.ROOT), count);
    }
    return counts;
  }

  private List<SortedMap<String, Object>> nodes(Ring ring) {
    Map<NodeId, Double> ideal = ring.version().claim().ideal();
    List<SortedMap<String, Object>> nodes = new ArrayList<>();
    for (Member member : ring.version().members()) {
      SortedMap<String, Object> tree = new TreeMap<>();
      tree.put("id", member.id().value());
      tree.put("capacity", member.capacity());
      tree.put("zone", member.zone());
      tree.put("http", http(member.id()));
      tree.put("partitions", ring.partitionsOf(member.id()).size());
      tree.put("ideal", rounded(ideal.get(member.id())));
      nodes.add(tree);
    }
    return nodes;
  }

  private List<SortedMap<String, Object>> history() {
    RingState state = view.state();
    Set<RingId> superseded =
        state.superseded().stream().map(RingVersion::id).collect(Collectors.toSet());
    List<SortedMap<String, Object>> history = new ArrayList<>();
    for (RingVersion version : state.versions()) {
      SortedMap<String, Object> tree = new TreeMap<>();
      tree.put("epoch", version.epoch());
      tree.put("id", version.id().hex());
      tree.put("author", version.author().value());
      tree.put("time_millis", version.time());
      tree.put("members", ids(version));
      tree.put("superseded", superseded.contains(version.id()));
      history.add(tree);
    }
    return history;
  }

  /** The HTTP address of a node; empty if it is unknown. */
  String http(NodeId node) {
    return view.state().addresses().of(node).map(NodeAddress::http).orElse("");
  }

  /** The staged changes. */
  public SortedMap<String, Object> staged() {
    List<SortedMap<String, Object>> changes = new ArrayList<>();
    for (StagedChanges.Entry each : view.state().staged().changes().values()) {
      SortedMap<String, Object> tree = new TreeMap<>();
      tree.put("node", each.change().subject().value());
      tree.put("text", each.change().toString());
      tree.put("author", each.time().author().value());
      tree.put("time_millis", each.time().time());
      changes.add(tree);
    }
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("changes", changes);
    return tree;
  }

  /** The violations that another assignment could avoid. Small rings always have some others. */
  public static List<String> avoidable(List<PlacementViolation> violations) {
    return violations.stream()
        .filter(PlacementViolation::avoidable)
        .map(PlacementViolation::message)
        .toList();
  }

  /** Rounds to one decimal. */
  public static double rounded(double number) {
    return Math.round(number * TENTHS) / TENTHS;
  }

  /** The ids of the members. */
  static List<String> ids(RingVersion version) {
    return version.members().stream().map(member -> member.id().value()).toList();
  }
}
