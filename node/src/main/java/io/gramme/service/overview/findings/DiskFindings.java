package io.gramme.service.overview.findings;

import io.gramme.core.model.PrintableText;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.documents.overview.WriteFault;
import java.util.List;
import java.util.Optional;

/** Finds the disks that have room, but store no writes. */
record DiskFindings(ClusterState cluster) {

  /** At most one problem per member. Its hints are on the disk of its records. */
  List<Problem> problems() {
    return cluster.members().stream()
        .flatMap(member ->
            problem(member, member.report().writeFault(), "writes")
                .or(() -> problem(member, member.report().hintWriteFault(), "hints"))
                .stream())
        .toList();
  }

  private Optional<Problem> problem(MemberState member, Optional<WriteFault> fault, String what) {
    return fault
        .filter(it -> it.isStalled() || it.isFailing())
        .map(it -> problem(member, it, what));
  }

  private Problem problem(MemberState member, WriteFault fault, String what) {
    boolean isStalled = fault.isStalled();
    String error = isStalled ? "" : " Error: " + PrintableText.of(fault.error());
    return new Problem(
        Severity.CRITICAL,
        isStalled ? "disk_stalled" : "disk_failing",
        List.of(member.id()),
        fault.sinceMillis(),
        "The disk of "
            + member.id()
            + (isStalled ? " does not respond." : " rejects " + what + "."),
        member.id() + " stores no " + what + "." + effect() + error,
        "Repair the disk on "
            + member.host()
            + "; dmesg shows its errors. If the problem remains after that, restart the node:",
        cluster.commandLine().restart(member));
  }

  /** The requests that fail, with their buckets. */
  private String effect() {
    return cluster
        .ring()
        .filter(RingHealth::isAffected)
        .map(ring -> " " + new ClientEffect(cluster, ring))
        .orElse(cluster.members().size() == 1 ? "" : " They depend on the other members.");
  }
}
