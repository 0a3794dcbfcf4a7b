package io.gramme.service.backup.files;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.documents.CoverageReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The partitions of each bucket of which a set of backups contains no replica.
 *
 * <p>A backup contains the replicas that its node had in its own ring, without those that it was
 * still receiving. A node with a pending full repair may lack records. Its backup counts only
 * together with those of all other replicas, because then the ring had no more. The same holds for
 * a replica that a higher {@code n_val} has added, until all backups state that it is filled.
 *
 * <p>A backup does not count if it is {@linkplain BackupAge outdated} or has an older ring, and not
 * for a bucket that is younger than it.
 *
 * @param partitions the number of partitions; 0 if there is no ring
 * @param membersWithoutBackup the members and leaving nodes that have no backup
 * @param formerMembers the nodes that have a backup, but are no longer in the ring
 * @param unrepaired the members whose backups may lack records
 * @param older the backups that are outdated, or have an older ring
 * @param since the start of the oldest backup that counts, if it is known
 * @param gaps the partitions that are not covered
 * @param missingByScope the number of those not covered for each type, and for each bucket with
 *     properties
 */
public record BackupCoverage(
    int partitions,
    List<NodeId> membersWithoutBackup,
    List<NodeId> formerMembers,
    List<NodeId> unrepaired,
    List<Source> older,
    Optional<Instant> since,
    List<Gap> gaps,
    Map<Scope, Integer> missingByScope) {

  /** The coverage of backups whose nodes had no ring. */
  static final BackupCoverage NO_RING =
      new BackupCoverage(
          0, List.of(), List.of(), List.of(), List.of(), Optional.empty(), List.of(), Map.of());

  /** The maximum number of buckets that a sentence names. It counts the others. */
  private static final int MAX_NAMED = 20;

  /**
   * The backup of a node.
   *
   * @param ring the ring that the node had at that time
   * @param needsRepair whether a full repair of the node was pending
   * @param filled what the node knew about the replicas at that time
   */
  public record Source(
      NodeId node, Ring ring, boolean needsRepair, FilledReplicas filled, BackupAge age) {

    boolean isOutdatedIn(Ring newest) {
      return age.isOutdated() || ring.version().epoch() < newest.version().epoch();
    }

    private String whyOutdated() {
      return switch (age.standing()) {
        case EARLIER_RUN -> "it belongs to an earlier run of backup --all";
        case BEFORE_PAUSE ->
            "it is "
                + BackupAge.text(age.behind())
                + " older than the newest, and not from the same run of backup --all";
        case CURRENT -> "another backup has a newer ring";
      };
    }
  }

  /** The reason why partitions are not covered. */
  public enum Cause {
    /** No backup contains a replica. */
    NO_REPLICA("The backups do not cover %s."),
    /** The backups contain only replicas that a higher {@code n_val} has added. */
    UNFILLED(
        "The backups do not cover %s: the replicas that a higher n_val adds were not known to be"
            + " filled."),
    /** Like {@link #UNFILLED}, but a backup does not state which replicas were filled. */
    UNCHECKED(
        "The backups contain only later replicas of %s. If n_val was raised, these can lack keys,"
            + " and nothing shows that they are filled."),
    /** The backups with a replica are too old to count. */
    OUTDATED(
        "The backups do not cover %s: those with a replica are older than the bucket, the ring or"
            + " the last run.");

    private final String sentence;

    Cause(String sentence) {
      this.sentence = sentence;
    }
  }

  /**
   * Partitions that the backups do not cover.
   *
   * @param replicas the {@code n_val} for which they are missing
   * @param buckets the buckets and bucket types with this {@code n_val}, as text for operators
   */
  public record Gap(Cause cause, int replicas, List<String> buckets, List<Integer> partitions) {

    public Gap {
      buckets = List.copyOf(buckets);
      partitions = List.copyOf(partitions);
    }
  }

  public BackupCoverage {
    membersWithoutBackup = List.copyOf(membersWithoutBackup);
    formerMembers = List.copyOf(formerMembers);
    unrepaired = List.copyOf(unrepaired);
    older = List.copyOf(older);
    gaps = List.copyOf(gaps);
    missingByScope = Map.copyOf(missingByScope);
  }

  /** Computes the coverage of backups that are younger than all buckets. */
  public static BackupCoverage of(Ring ring, BucketCatalog catalog, List<Source> sources) {
    return of(ring, catalog, sources, scope -> 0);
  }

  /**
   * Computes the coverage.
   *
   * @param ring the newest ring
   * @param createdMillis see {@link BucketHistory#createdMillis}
   */
  static BackupCoverage of(
      Ring ring, BucketCatalog catalog, List<Source> sources, ToLongFunction<Scope> createdMillis) {
    Map<Boolean, List<Source>> isInRing =
        sources.stream()
            .collect(Collectors.partitioningBy(each -> ring.participants().contains(each.node())));
    List<Source> counted = isInRing.get(true);
    GapSearch search = new GapSearch(ring, catalog, counted, createdMillis);
    SortedSet<NodeId> without = new TreeSet<>(ring.participants());
    counted.forEach(each -> without.remove(each.node()));
    return new BackupCoverage(
        ring.partitions(),
        List.copyOf(without),
        nodes(isInRing.get(false).stream()),
        nodes(counted.stream().filter(Source::needsRepair)),
        counted.stream().filter(each -> each.isOutdatedIn(ring)).toList(),
        counted.stream()
            .filter(each -> !each.isOutdatedIn(ring) && !each.age().equals(BackupAge.NEW))
            .map(each -> Instant.ofEpochMilli(each.age().takenMillis()))
            .min(Instant::compareTo),
        search.gaps(),
        search.missingByScope());
  }

  private static List<NodeId> nodes(Stream<Source> sources) {
    return sources.map(Source::node).distinct().sorted().toList();
  }

  /** Whether the backups contain a replica of every partition of every bucket. */
  public boolean isComplete() {
    return partitions > 0 && missingPartitions().isEmpty();
  }

  /** The partitions that are missing for any bucket. */
  public SortedSet<Integer> missingPartitions() {
    SortedSet<Integer> missing = new TreeSet<>();
    for (Gap gap : gaps) missing.addAll(gap.partitions());
    return missing;
  }

  /** The number of partitions that are missing for a bucket. */
  public int missingPartitions(Bucket bucket) {
    return missingPartitions(Scope.of(bucket));
  }

  /** The same for a bucket, or for those buckets of a type that have no properties. */
  public int missingPartitions(Scope scope) {
    int ofType = missingByScope.getOrDefault(Scope.ofType(scope.type()), 0);
    return missingByScope.getOrDefault(scope, ofType);
  }

  /** The coverage in sentences for operators. */
  public List<String> sentences() {
    if (partitions == 0) return List.of("No backup contains a ring, so they cover no partition.");
    List<String> sentences = new ArrayList<>();
    if (!membersWithoutBackup.isEmpty())
      sentences.add("Members without a backup: " + listed(membersWithoutBackup) + ".");
    if (!formerMembers.isEmpty())
      sentences.add(
          "Former members, whose keys are included but cover no partition: "
              + listed(formerMembers)
              + ". Keys that were deleted since their backups can return.");
    if (!unrepaired.isEmpty() && !isComplete())
      sentences.add(
          "Members that were not repaired yet, whose backups count only with those of all other"
              + " replicas: "
              + listed(unrepaired)
              + ".");
    for (Source each : older)
      sentences.add(
          "The backup of %s (ring epoch %d) does not count: %s."
              .formatted(each.node(), each.ring().version().epoch(), each.whyOutdated()));
    for (Gap gap : gaps) sentences.add(sentence(gap));
    if (gaps.isEmpty())
      sentences.add("The backups cover all " + partitions + " partitions of every bucket.");
    if (isComplete() && !membersWithoutBackup.isEmpty())
      sentences.add("They lack any write that only members without a backup store.");
    if (isComplete() && !older.isEmpty())
      sentences.add("They lack any later write that only members with an older backup store.");
    if (isComplete())
      since.ifPresent(start -> sentences.add("Writes after " + start + " can be missing."));
    return sentences;
  }

  private String sentence(Gap gap) {
    String subject =
        "%d of %d partitions of %s (n_val %d)"
            .formatted(gap.partitions().size(), partitions, listed(gap.buckets()), gap.replicas());
    return gap.cause().sentence.formatted(subject);
  }

  private static String listed(Collection<?> names) {
    String named =
        names.stream().limit(MAX_NAMED).map(String::valueOf).collect(Collectors.joining(", "));
    int others = names.size() - MAX_NAMED;
    return others > 0 ? named + " and " + others + " more" : named;
  }

  /** The coverage as a document. */
  public CoverageReport report() {
    return new CoverageReport(
        isComplete(),
        partitions,
        membersWithoutBackup.stream().map(NodeId::value).toList(),
        gaps.stream().map(BackupCoverage::report).toList(),
        sentences());
  }

  private static CoverageReport.Gap report(Gap gap) {
    String cause = gap.cause().name().toLowerCase(Locale.ROOT);
    return new CoverageReport.Gap(cause, gap.replicas(), gap.buckets(), gap.partitions());
  }
}
