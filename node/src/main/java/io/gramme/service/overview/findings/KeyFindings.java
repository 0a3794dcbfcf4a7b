package io.gramme.service.overview.findings;

import io.gramme.documents.overview.FailingKey;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the keys at which background work fails again and again. Each key is one problem. */
record KeyFindings(ClusterState cluster) {

  /** Further keys appear when these are repaired. */
  private static final int MAX_PROBLEMS = 8;

  private record Report(String member, FailingKey key) {}

  List<Problem> problems() {
    Map<String, List<Report>> byKey = new TreeMap<>();
    for (MemberState member : cluster.members())
      for (FailingKey key : member.report().failingKeys())
        if (key.isDamaged() || !hasFault(member.id()) && !hasFault(key.node()))
          byKey
              .computeIfAbsent(key.type() + "/" + key.path(), first -> new ArrayList<>())
              .add(new Report(member.id(), key));
    return byKey.values().stream().limit(MAX_PROBLEMS).map(this::problem).toList();
  }

  /** All keys fail at such a member, and it has a problem of its own. */
  private boolean hasFault(String id) {
    return cluster.members().stream()
        .filter(member -> member.id().equals(id))
        .anyMatch(member -> !member.isServing() || member.report().rejectsWrites());
  }

  private Problem problem(List<Report> reports) {
    FailingKey key = reports.get(0).key();
    List<String> ids =
        reports.stream()
            .flatMap(it -> Stream.of(it.member(), it.key().node()))
            .distinct()
            .sorted()
            .toList();
    List<String> work = reports.stream().map(it -> it.key().work()).distinct().sorted().toList();
    return new Problem(
        Severity.WARNING,
        "key_failing",
        ids,
        reports.stream().mapToLong(it -> it.key().sinceMillis()).min().orElseThrow(),
        "Background work (%s) fails again and again at the key %s of the type %s."
            .formatted(new Names(work), key.path(), key.type()),
        "The replicas of this key differ. No transfer, enrolment or cleanup of its partition"
            + " completes without it.",
        advice(key, ids) + " Read the key:",
        cluster
            .commandLine()
            .command("get --type " + key.type() + " --siblings --r 1 --encoded -- " + key.path()));
  }

  private static String advice(FailingKey key, List<String> ids) {
    if (key.isDamaged())
      return key.node()
          + " cannot read its record. Check that disk, and replace the member if it fails.";
    return "The record does not travel in time, probably because of its size. Merge its siblings or"
        + " delete it. Or give "
        + new Names(ids)
        + " the current version and more memory.";
  }
}
