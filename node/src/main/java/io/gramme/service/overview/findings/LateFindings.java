package io.gramme.service.overview.findings;

import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the members that keep responding late. Requests avoid them, so no other figure may show it.
 * One observer is enough, because all clients may use one node.
 */
record LateFindings(ClusterState cluster) {
  /** The value of a report for a member whose reads are in time. */
  private static final String ONLY_WRITES = "write";

  List<Problem> problems() {
    Map<String, List<MemberState>> observers = new HashMap<>();
    for (MemberState member : cluster.members())
      for (String late : member.report().late().keySet())
        observers.computeIfAbsent(late, any -> new ArrayList<>()).add(member);
    return cluster.members().stream()
        .filter(it -> observers.containsKey(it.id()))
        // Other problems name these members, with a more exact cause.
        .filter(it -> it.isServing() && !it.report().rejectsWrites())
        .map(it -> problem(it, observers.get(it.id())))
        .toList();
  }

  private Problem problem(MemberState late, List<MemberState> observers) {
    boolean isDisk =
        observers.stream().allMatch(it -> ONLY_WRITES.equals(it.report().late().get(late.id())));
    return new Problem(
        Severity.WARNING,
        "member_late",
        List.of(late.id()),
        0,
        late.id()
            + (isDisk ? " writes" : " responds")
            + " much more slowly than the other members, as measured by "
            + Names.first(observers.stream().map(MemberState::id).toList())
            + ".",
        "Requests ask it last. Its own clients can be slow, and so can requests whose quorum needs it.",
        isDisk
            ? "The likely cause is its disk. Show the waits for the disk on its host:"
            : "The likely cause is its network, its processors or pauses of its process. Show the load on its host:",
        cluster.commandLine().beside(late, "vmstat 1 5"));
  }
}
