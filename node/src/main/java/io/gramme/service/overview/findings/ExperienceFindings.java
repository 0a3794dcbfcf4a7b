package io.gramme.service.overview.findings;

import io.gramme.documents.overview.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the problems that clients experience, whatever the conditions of the members are: disks
 * that reject writes, invalid certificates, failed requests and high latency. Each of them affects
 * clients, or can.
 */
record ExperienceFindings(ClusterState cluster) {
  private static final Set<String> OVERLOAD = Set.of("overload", "timeout");

  /** The problems, causes before their effects. */
  List<Problem> problems() {
    List<Problem> found = faults(any -> true);
    found.addAll(new LatencyFindings(cluster).problems());
    return found;
  }

  /** The problems that too many requests do not cause. */
  List<Problem> apartFromOverload() {
    return faults(cause -> !OVERLOAD.contains(cause));
  }

  private List<Problem> faults(Predicate<String> causes) {
    List<Problem> found = new ArrayList<>(new DiskFindings(cluster).problems());
    found.addAll(new CertificateFindings(cluster).problems());
    found.addAll(new FailureFindings(cluster).problems(causes));
    return found;
  }

  /** The problems for a headline, each sentence after a blank; empty if there are none. */
  String sentence() {
    List<String> disks = members(new DiskFindings(cluster).problems());
    List<String> invalid = members(new CertificateFindings(cluster).problems());
    List<String> failing = members(new FailureFindings(cluster).problems(any -> true));
    List<String> slow = members(new LatencyFindings(cluster).problems());
    StringBuilder text = new StringBuilder();
    if (disks.size() == 1) text.append(" The disk of " + Names.first(disks) + " stores no writes.");
    if (disks.size() > 1) text.append(" The disks of " + Names.first(disks) + " store no writes.");
    if (!invalid.isEmpty()) text.append(" TLS fails at " + Names.first(invalid) + ".");
    if (!failing.isEmpty()) text.append(" Requests fail at " + Names.first(failing) + ".");
    else if (!slow.isEmpty()) text.append(" Requests are slow at " + Names.first(slow) + ".");
    return text.toString();
  }

  private static List<String> members(List<Problem> problems) {
    return problems.stream().flatMap(each -> each.members().stream()).distinct().sorted().toList();
  }
}
