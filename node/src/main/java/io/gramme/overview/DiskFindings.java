package io.gramme.overview;

import io.gramme.model.PrintableText;
import io.gramme.overview.Problem.Severity;
import java.util.List;
import java.util.Optional;

/** Finds the disks that have room, but store no writes. */
record DiskFindings(ClusterState cluster) {

  /** At most one problem per member. Its hints are on the disk of its records. */
  List<Problem> problems() {
    return cluster.members().stream()
        .flatMap(
            member ->
                problem(member, "write_fault", "writes")
                    .or(() -> problem(member, "hint_write_fault", "hints"))
                    .stream())
        .toList();
  }

  private Optional<Problem> problem(MemberState member, String field, String what) {
    Report fault = member.report().part(field);
    boolean isStalled = fault.text("kind").equals("stalled");
    if (!isStalled && !fault.text("kind").equals("failing")) return Optional.empty();
    String error = isStalled ? "" : " Error: " + PrintableText.of(fault.text("error"));
    String others = cluster.members().size() == 1 ? "" : " They depend on the other members.";
    return Optional.of(
        new Problem(
            Severity.CRITICAL,
            isStalled ? "disk_stalled" : "disk_failing",
            List.of(member.id()),
            fault.number("since_millis"),
            "The disk of "
                + member.id()
                + (isStalled ? " does not respond." : " rejects " + what + "."),
            member.id() + " stores no " + what + "." + others + error,
            "Repair the disk on "
                + member.host()
                + "; dmesg shows its errors. If the problem remains after that, restart the node:",
            member.installation().restart()));
  }
}
