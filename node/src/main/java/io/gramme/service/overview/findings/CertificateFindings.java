package io.gramme.service.overview.findings;

import io.gramme.core.model.PrintableText;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import java.util.List;

/** Finds certificates that others reject. No count shows them: a handshake precedes requests. */
record CertificateFindings(ClusterState cluster) {

  List<Problem> problems() {
    return cluster.members().stream()
        .filter(member -> !member.report().certificateFault().isEmpty())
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
        "New connections with TLS fail. " + PrintableText.of(member.report().certificateFault()),
        "Replace the files on " + member.host() + ". Then show the state of the node:",
        cluster.commandLine().commandAt(member, "status"));
  }
}
