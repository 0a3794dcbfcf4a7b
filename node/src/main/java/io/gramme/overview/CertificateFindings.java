package io.gramme.overview;

import io.gramme.model.PrintableText;
import io.gramme.overview.Problem.Severity;
import java.util.List;

/** Finds certificates that others reject. No count shows them: a handshake precedes requests. */
record CertificateFindings(ClusterState cluster) {

  private static final String FAULT = "certificate_fault";

  List<Problem> problems() {
    return cluster.members().stream()
        .filter(member -> !member.report().text(FAULT).isEmpty())
        .map(this::problem)
        .toList();
  }

  private Problem problem(MemberState member) {
    return new Problem(
        Severity.CRITICAL,
        "certificate_invalid",
        List.of(member.id()),
        0,
        "The certificate of " + member.id() + " is not valid.",
        "New connections with TLS fail. " + PrintableText.of(member.report().text(FAULT)),
        "Replace the files on " + member.host() + ". Then show the state of the node:",
        cluster.commandLine().commandAt(member, "status"));
  }
}
