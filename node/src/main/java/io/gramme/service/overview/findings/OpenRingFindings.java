package io.gramme.service.overview.findings;

import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import java.util.List;
import java.util.Optional;

/** Finds members that serve a network without a user. An operator has chosen that: no warning. */
record OpenRingFindings(ClusterState cluster) {

  Optional<Problem> problem() {
    List<String> open =
        cluster.members().stream().filter(it -> it.report().isOpen()).map(MemberState::id).toList();
    if (open.isEmpty()) return Optional.empty();
    return Optional.of(
        new Problem(
            Severity.INFO,
            "ring_open",
            open,
            0,
            "The ring is open, by gramme.open at " + new Names(open) + ".",
            "Every machine that reaches a member can read and change all data, and the ring.",
            "Show the next step toward TLS and users:",
            cluster.commandLine().command("secure")));
  }
}
