package io.gramme.service.overview;

import io.gramme.documents.OperatorAddress;
import io.gramme.model.NodeId;
import io.gramme.overview.ClusterState;
import io.gramme.overview.ClusterState.Staged;
import io.gramme.overview.CommandLine;
import io.gramme.overview.FailingRequests;
import io.gramme.overview.Findings;
import io.gramme.overview.Headline;
import io.gramme.overview.MemberState;
import io.gramme.overview.Move;
import io.gramme.overview.Problem;
import io.gramme.overview.Report;
import io.gramme.overview.StopCheck;
import io.gramme.ring.Ring;
import io.gramme.ringstate.StagedChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The JSON document about a cluster, from the reports of its members.
 *
 * @param asked the id of this node
 * @param nowMillis the time, in milliseconds since 1970
 * @param summary empty without a ring
 * @param members the members, or this node without a ring
 * @param staged the staged changes
 * @param commandLine the command line of the operator
 */
record OverviewDocument(
    NodeId asked,
    long nowMillis,
    Optional<RingSummary> summary,
    List<MemberReply> members,
    StagedChanges staged,
    CommandLine commandLine) {

  SortedMap<String, Object> tree() {
    List<Report> reports = members.stream().map(MemberReply::reported).toList();
    List<Move> moves = reports.stream().flatMap(each -> Move.in(each).stream()).toList();
    List<MemberState> states = members.stream().map(this::state).toList();
    ClusterState cluster =
        new ClusterState(
            nowMillis,
            states,
            summary.map(known -> known.health(views(known, states))),
            moves,
            stagedChanges(),
            commandLine);
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("asked", asked.value());
    tree.put("time_millis", nowMillis);
    tree.put("command_line", commandLine.program() + commandLine.node());
    tree.put("headline", new Headline(cluster).toString());
    tree.put("problems", new Findings(cluster).problems().stream().map(Problem::tree).toList());
    tree.put("stop_check", stopCheck(cluster).tree());
    tree.put("ring", summary.map(it -> it.tree(cluster.ring().orElseThrow())).orElse(null));
    List<SortedMap<String, Object>> described = new ArrayList<>();
    for (int i = 0; i < states.size(); i++) described.add(member(members.get(i), states.get(i)));
    tree.put("members", described);
    tree.put("transfers", new TransferSummary(ring(), reports, moves).tree());
    tree.put("backups", backups());
    tree.put("imports", imports());
    tree.put("history", new HistorySum(reports).tree());
    return tree;
  }

  private Optional<Ring> ring() {
    return summary.map(RingSummary::ring);
  }

  /** The backups in progress. */
  private List<SortedMap<String, Object>> backups() {
    List<SortedMap<String, Object>> running = new ArrayList<>();
    for (MemberReply member : members) {
      Report backup = member.reported().part("backup");
      if (!backup.text("state").equals("running")) continue;
      SortedMap<String, Object> tree = new TreeMap<>();
      tree.put("member", member.id());
      tree.put("bytes", backup.number("bytes"));
      tree.put("bytes_total", backup.number("bytes_total"));
      tree.put("eta_seconds", backup.fields().get("eta_seconds"));
      running.add(tree);
    }
    return running;
  }

  /** The imports in progress. */
  private List<SortedMap<String, Object>> imports() {
    List<SortedMap<String, Object>> running = new ArrayList<>();
    for (MemberReply member : members) {
      Report current = member.reported().part("import");
      if (current.number("partitions_total") == 0) continue;
      SortedMap<String, Object> tree = new TreeMap<>();
      tree.put("member", member.id());
      tree.put("partitions", current.number("partitions"));
      tree.put("partitions_total", current.number("partitions_total"));
      tree.put("eta_seconds", current.fields().get("eta_seconds"));
      running.add(tree);
    }
    return running;
  }

  private MemberState state(MemberReply member) {
    return member.state(ring(), waiting(member.id(), "hints"));
  }

  /** The hints that the other members store for a member. */
  private long waiting(String target, String field) {
    return members.stream()
        .mapToLong(each -> each.reported().part("hints").part("targets").part(target).number(field))
        .sum();
  }

  private Staged stagedChanges() {
    return new Staged(
        staged.inOrder().stream().map(String::valueOf).toList(),
        staged.changes().values().stream().mapToLong(each -> each.time().time()).min().orElse(0));
  }

  private static MemberViews views(RingSummary known, List<MemberState> states) {
    return MemberViews.of(states, known.ring().partitions());
  }

  private StopCheck stopCheck(ClusterState cluster) {
    return new StopCheck(
        cluster,
        asked.value(),
        ring().map(Ring::isSettled).orElse(true),
        summary
            .map(
                known -> known.failing(views(known, cluster.members()).without(asked).conditions()))
            .orElse(FailingRequests.NONE),
        summary.map(known -> known.failingWithout(asked)).orElse(FailingRequests.NONE));
  }

  private SortedMap<String, Object> member(MemberReply member, MemberState state) {
    SortedMap<String, Object> tree = new TreeMap<>(member.reported().part("figures").fields());
    tree.put("id", state.id());
    tree.put("http", state.http());
    tree.put(OperatorAddress.FIELD, member.reported().number(OperatorAddress.FIELD));
    tree.put("start_command", state.installation().start());
    tree.put("zone", member.known().text("zone"));
    tree.put("capacity_percent", state.capacity());
    tree.put("answered", member.hasAnswered());
    tree.put("state", state.condition().toString());
    if (state.sinceMillis() > 0) tree.put("since_millis", state.sinceMillis());
    tree.put("remark", member.known().text("remark"));
    tree.put("partitions", member.known().number("partitions"));
    tree.put("partitions_ideal", summary.map(it -> it.idealPartitions(state.id())).orElse(0.0));
    if (!state.version().isEmpty()) tree.put("version", state.version());
    tree.put("hints_waiting", state.hintsWaiting());
    tree.put("hints_waiting_bytes", waiting(state.id(), "bytes"));
    return tree;
  }
}
