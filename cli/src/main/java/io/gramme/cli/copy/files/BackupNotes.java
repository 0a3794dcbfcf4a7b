package io.gramme.cli.copy.files;

import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.StoppedException;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.model.NodeId;
import io.gramme.service.backup.files.BackupCoverage;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupSet;
import io.gramme.service.overview.findings.Names;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/** What the operator of an export has to know about its backups: their time, and what they lack. */
record BackupNotes(BackupSet backups, BackupCoverage coverage) {

  BackupNotes(BackupSet backups) {
    this(backups, backups.coverage());
  }

  /**
   * Requires a replica of every partition of some types and buckets.
   *
   * @throws StoppedException with the gaps
   */
  void requireCoverage(List<Scope> selected) {
    List<String> uncovered =
        selected.stream()
            .filter(scope -> coverage.partitions() == 0 || coverage.missingPartitions(scope) > 0)
            .map(Scope::label)
            .toList();
    if (uncovered.isEmpty()) return;
    List<String> lines = new ArrayList<>();
    lines.add("Nothing was exported: the backups can lack keys of " + Names.first(uncovered) + ".");
    lines.addAll(coverage.sentences());
    lines.addAll(backups.leftOut().sentences());
    lines.add("Name the backups of all members from one run of backup --all, or other buckets.");
    throw new StoppedException(
        NodeResponse.Exit.REFUSED, String.join(System.lineSeparator(), lines));
  }

  /** The time comes first: the newest backups can be later than a mistake. */
  List<String> sentences() {
    List<String> sentences = new ArrayList<>(List.of(time()));
    sentences.addAll(backups.leftOut().sentences());
    if (!coverage.membersWithoutBackup().isEmpty())
      sentences.add(
          "Warning: the export lacks any write that only the members without a backup store: %s."
              .formatted(listed(coverage.membersWithoutBackup().stream())));
    Stream<NodeId> earlier =
        Stream.concat(
            coverage.older().stream().map(BackupCoverage.Source::node),
            coverage.formerMembers().stream());
    if (!coverage.older().isEmpty() || !coverage.formerMembers().isEmpty())
      sentences.add(
          "Warning: backups of %s are outdated. The export can lack later writes, and have keys that were deleted since."
              .formatted(listed(earlier)));
    return sentences;
  }

  private String time() {
    Collection<BackupManifest> all = backups.backups().values();
    LongSummaryStatistics times =
        all.stream().mapToLong(BackupManifest::takenMillis).summaryStatistics();
    Instant first = Instant.ofEpochMilli(times.getMin()).truncatedTo(ChronoUnit.SECONDS);
    Instant last = Instant.ofEpochMilli(times.getMax()).truncatedTo(ChronoUnit.SECONDS);
    return "Reads the backups of %s from %s."
        .formatted(
            listed(all.stream().map(each -> each.origin().node())),
            first.equals(last) ? first : first + " to " + last);
  }

  private static Names listed(Stream<NodeId> nodes) {
    return Names.first(nodes.distinct().sorted().map(NodeId::value).toList());
  }
}
