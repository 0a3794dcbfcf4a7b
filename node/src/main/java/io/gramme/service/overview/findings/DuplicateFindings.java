package io.gramme.service.overview.findings;

import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.documents.overview.RejectedProcess;
import java.util.List;

/** Finds running processes that have the id of another node. */
record DuplicateFindings(ClusterState cluster) {

  List<Problem> problems() {
    return cluster.members().stream()
        .flatMap(member -> member.report().rejected().stream())
        .distinct()
        .map(this::problem)
        .toList();
  }

  private Problem problem(RejectedProcess process) {
    return new Problem(
        Severity.WARNING,
        "duplicate_id",
        List.of(process.id()),
        0,
        "A second process with the id " + process.id() + " runs at " + process.http() + ".",
        "It rejects all requests for data. If it restarts while "
            + process.id()
            + " is down, it takes that place.",
        "Stop it, or give it another id and an empty data directory. If it has the right data, stop"
            + " the other process and then restart this one. Show the addresses of the members:",
        cluster.commandLine().command("members"));
  }
}
