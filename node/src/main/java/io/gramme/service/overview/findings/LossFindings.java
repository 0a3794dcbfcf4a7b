package io.gramme.service.overview.findings;

import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.storage.KeptData;
import io.gramme.storage.LostDataFile;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/** Finds the losses of keys and of deletes that no repair undoes. Each shows for a day. */
record LossFindings(ClusterState cluster, RingHealth ring) {

  private static final long LOSS_MILLIS = TimeUnit.DAYS.toMillis(1);

  List<Problem> problems() {
    List<Problem> found = new ArrayList<>();
    for (MemberState member : recent(MemberReport::lostDataMillis)) {
      List<String> buckets = ring.lostBuckets().getOrDefault(member.id(), List.of());
      if (!buckets.isEmpty()) found.add(lostKeys(member, buckets));
    }
    for (MemberState member : recent(MemberReport::keptOutdatedMillis))
      found.add(lostDeletes(member));
    return found;
  }

  private List<MemberState> recent(ToLongFunction<MemberReport> time) {
    return cluster.members().stream()
        .filter(member -> {
          long atMillis = time.applyAsLong(member.report());
          return atMillis != 0 && cluster.nowMillis() - atMillis <= LOSS_MILLIS;
        })
        .toList();
  }

  /** The repair of the other keys ends without a trace of these. */
  private Problem lostKeys(MemberState member, List<String> buckets) {
    boolean areSingle = buckets.equals(ring.buckets().singleReplica());
    boolean wasEmpty = member.report().hadEmptyDisk();
    return new Problem(
        Severity.WARNING,
        "keys_lost",
        List.of(member.id()),
        member.report().lostDataMillis(),
        member.id() + " has returned with an " + (wasEmpty ? "empty" : "older") + " disk.",
        "Keys %s may be lost, in %s.%s"
            .formatted(
                areSingle ? "with one replica" : "whose replicas all lacked data at once",
                Names.first(buckets),
                wasEmpty
                    ? ""
                    : " They can also have older values, and deleted keys can have returned."),
        "Write them again, or take them from a backup with export --from-backup and import"
            + " --add-missing. That also brings back the keys that were deleted since the backup. "
            + (wasEmpty
                ? ""
                : "It leaves older values: import --verify lists the keys that differ, and"
                    + " --overwrite replaces them, also those written since the backup. Delete the"
                    + " keys that have returned: an export of the bucket shows them beside one from"
                    + " a newer backup. ")
            + end(LostDataFile.NAME, member)
            + " Show how to export:",
        cluster.commandLine().program() + " help export");
  }

  private Problem lostDeletes(MemberState member) {
    return new Problem(
        Severity.WARNING,
        "outdated_data_kept",
        List.of(member.id()),
        member.report().keptOutdatedMillis(),
        member.id()
            + " has started from a backup or disk that is older than those of other members.",
        "It has kept the partitions of which no member had current data. Keys that were deleted since can have returned.",
        "Delete them again, or restore all members from one run of backup --all. "
            + end(KeptData.OUTDATED, member)
            + " Show how to restore:",
        cluster.commandLine().program() + " help restore");
  }

  private static String end(String file, MemberState member) {
    return "This warning ends after a day, or when you delete the file %s in the data directory of %s."
        .formatted(file, member.id());
  }
}
