package io.gramme.service.overview;

import io.gramme.cluster.ringstate.StagedChanges;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.ClusterOverview.RunningBackup;
import io.gramme.documents.overview.ClusterOverview.RunningImport;
import io.gramme.documents.overview.CurrentImport;
import io.gramme.documents.overview.LastBackup;
import io.gramme.documents.overview.MemberOverview;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.StoredHints;
import io.gramme.service.overview.findings.ClusterState;
import io.gramme.service.overview.findings.ClusterState.Staged;
import io.gramme.service.overview.findings.CommandLine;
import io.gramme.service.overview.findings.FailingRequests;
import io.gramme.service.overview.findings.Findings;
import io.gramme.service.overview.findings.Headline;
import io.gramme.service.overview.findings.MemberState;
import io.gramme.service.overview.findings.StopCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The overview of a cluster, from the reports of its members.
 *
 * @param asked the id of this node
 * @param nowMillis the time, in milliseconds since 1970
 * @param summary empty without a ring
 * @param members the members, or this node without a ring
 * @param staged the staged changes
 * @param commandLine the command line of the operator
 */
record ClusterSummary(
    NodeId asked,
    long nowMillis,
    Optional<RingSummary> summary,
    List<MemberReply> members,
    StagedChanges staged,
    CommandLine commandLine) {

  /**
   * @param tookMillis the time since the first request for a report
   */
  ClusterOverview overview(LongSupplier tookMillis) {
    List<MemberReport> reports = members.stream().map(MemberReply::reported).toList();
    ClusterState cluster = cluster();
    List<MemberState> states = cluster.members();
    return new ClusterOverview(
        asked.value(),
        nowMillis,
        commandLine.program() + commandLine.node(),
        new Headline(cluster).toString(),
        new Findings(cluster).problems(),
        stopCheck(cluster).verdict(),
        summary.map(known -> known.overview(cluster.ring().orElseThrow().availability(), states)),
        IntStream.range(0, states.size())
            .mapToObj(i -> member(members.get(i), states.get(i)))
            .toList(),
        new TransferSummary(ring(), reports, cluster.moves()).overview(),
        backups(),
        imports(),
        new HistorySum(reports).history(),
        tookMillis.getAsLong());
  }

  /** Whether this node can stop. */
  StopCheck stopCheck() {
    return stopCheck(cluster());
  }

  private ClusterState cluster() {
    List<MemberState> states = members.stream().map(this::state).toList();
    return new ClusterState(
        nowMillis,
        states,
        summary.map(known -> known.health(states)),
        members.stream().flatMap(each -> each.reported().transfers().moves().stream()).toList(),
        stagedChanges(),
        commandLine);
  }

  private Optional<Ring> ring() {
    return summary.map(RingSummary::ring);
  }

  private List<RunningBackup> backups() {
    List<RunningBackup> running = new ArrayList<>();
    for (MemberReply member : members) {
      LastBackup it = member.reported().backup();
      if (!it.isRunning()) continue;
      running.add(
          new RunningBackup(
              member.id(), it.bytes().orElse(0L), it.bytesTotal().orElse(0L), it.etaSeconds()));
    }
    return running;
  }

  private List<RunningImport> imports() {
    List<RunningImport> running = new ArrayList<>();
    for (MemberReply member : members) {
      CurrentImport it = member.reported().currentImport();
      if (!it.isRunning()) continue;
      running.add(
          new RunningImport(
              member.id(),
              it.partitions().orElse(0),
              it.partitionsTotal().orElse(0),
              it.etaSeconds()));
    }
    return running;
  }

  private MemberState state(MemberReply member) {
    return member.state(ring(), waiting(member.id(), StoredHints.Target::hints));
  }

  /** The hints that the other members store for a member. */
  private long waiting(String target, ToLongFunction<StoredHints.Target> measure) {
    return members.stream()
        .map(each -> each.reported().hints().target(target))
        .mapToLong(measure)
        .sum();
  }

  private Staged stagedChanges() {
    return new Staged(
        staged.inOrder().stream().map(String::valueOf).toList(),
        staged.changes().values().stream().mapToLong(each -> each.time().time()).min().orElse(0));
  }

  private StopCheck stopCheck(ClusterState cluster) {
    return new StopCheck(
        cluster,
        asked.value(),
        ring().map(Ring::isSettled).orElse(true),
        summary
            .map(known -> known.failing(known.views(cluster.members()).without(asked).conditions()))
            .orElse(FailingRequests.NONE),
        summary.map(known -> known.failingWithout(asked)).orElse(FailingRequests.NONE),
        summary.filter(known -> known.stopEndsMajority(asked, cluster.members())).isPresent());
  }

  private MemberOverview member(MemberReply member, MemberState state) {
    return new MemberOverview(
        state.id(),
        state.http(),
        member.reported().operatorPort(),
        commandLine.start(state),
        member.known().zone(),
        state.capacity(),
        member.hasAnswered(),
        state.condition().toString(),
        state.sinceMillis(),
        member.known().remark(),
        member.known().partitions(),
        summary.map(it -> it.idealPartitions(state.id())).orElse(0.0),
        Optional.of(state.version()).filter(version -> !version.isEmpty()),
        state.hintsWaiting(),
        waiting(state.id(), StoredHints.Target::bytes),
        member.reported().figures());
  }
}
