package io.gramme.storage.backup;

import io.gramme.buckets.BucketCatalog;
import io.gramme.buckets.BucketCatalog.Scope;
import io.gramme.model.Bucket;
import io.gramme.model.NodeId;
import io.gramme.ring.Ring;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The partitions of each bucket of which a set of backups contains no replica.
 *
 * <p>A backup contains the replicas that its node had in its own ring, without those that it was
 * still receiving. A node with a pending full repair may lack records. Its backup counts only
 * together with those of all other replicas, because then the ring had no more. A replica that a
 * higher {@code n_val} has added counts only if it is known to be filled.
 *
 * <p>A backup does not count if it is much older than the newest or has an older ring, and not for
 * a bucket that is younger than it.
 *
 * @param partitions the number of partitions; 0 if there is no ring
 * @param membersWithoutBackup the members and leaving nodes that have no backup
 * @param formerMembers the nodes that have a backup, but are no longer in the ring
 * @param unrepaired the members whose backups may lack records
 * @param older the backups that are older than the others
 * @param gaps the partitions that are not covered, or only by older backups
 * @param missingByScope the number of those not covered for each type, and for each bucket with
 *     properties
 */
public record BackupCoverage(
    int partitions,
    List<NodeId> membersWithoutBackup,
    List<NodeId> formerMembers,
    List<NodeId> unrepaired,
    List<Source> older,
    List<Gap> gaps,
    Map<Scope, Integer> missingByScope) {

  /** The coverage of backups whose nodes had no ring. */
  static final BackupCoverage NO_RING =
      new BackupCoverage(0, List.of(), List.of(), List.of(), List.of(), List.of(), Map.of());

  /** The maximum number of buckets that a sentence names. It counts the others. */
  private static final int MAX_NAMED = 20;

  /**
   * The backup of a node.
   *
   * @param ring the ring that the node had at that time
   * @param needsRepair whether a full repair of the node was pending
   */
  public record Source(NodeId node, Ring ring, boolean needsRepair, BackupAge age) {

    boolean hasOlderRingThan(Ring newest) {
      return ring.version().epoch() < newest.version().epoch();
    }
  }

  /** The reason why partitions are not covered. */
  public enum Cause {
    /** No backup contains a replica. */
    NO_REPLICA("The backups do not cover %s."),
    /** The backups contain only replicas that a higher {@code n_val} has added. */
    UNFILLED(
        "The backups do not cover %s: n_val was raised, and nothing shows that the added replicas"
            + " are filled."),
    /** Like {@link #UNFILLED} if {@code n_val} was raised, which only the backups show. */
    UNCHECKED(
        "The backups contain only later replicas of %s. If n_val was raised, these can be empty:"
            + " check with gramme backup verify."),
    /** The backups with a replica are too old to count. */
    OUTDATED(
        "The backups do not cover %s: those with a replica are older than the bucket, the ring or"
            + " the last run."),
    /** The backups with a replica count, but are older than the others. */
    OLDER("Only older backups cover %s, so the writes since can be missing.");

    private final String sentence;

    Cause(String sentence) {
      this.sentence = sentence;
    }

    boolean isMissing() {
      return this != OLDER;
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

  /**
   * Computes the coverage without reading the backups. Each {@code n_val} that a client has set may
   * be a raised one.
   */
  public static BackupCoverage ofUnread(Ring ring, BucketCatalog catalog, List<Source> sources) {
    return of(
        ring,
        catalog,
        sources,
        scope ->
            maySetReplicas(catalog, scope) || maySetReplicas(catalog, Scope.ofType(scope.type()))
                ? BucketPast.UNKNOWN
                : BucketPast.UNCHANGED);
  }

  /** An entry without values can be a reset. */
  private static boolean maySetReplicas(BucketCatalog catalog, Scope scope) {
    BucketCatalog.Entry entry = catalog.entries().get(scope);
    return entry != null && (entry.values().isEmpty() || entry.values().containsKey("n_val"));
  }

  /**
   * Computes the coverage.
   *
   * @param ring the newest ring
   */
  static BackupCoverage of(
      Ring ring, BucketCatalog catalog, List<Source> sources, Function<Scope, BucketPast> pasts) {
    Map<Boolean, List<Source>> isInRing =
        sources.stream()
            .collect(Collectors.partitioningBy(each -> ring.participants().contains(each.node())));
    List<Source> counted = isInRing.get(true);
    GapSearch search = new GapSearch(ring, catalog, counted, pasts);
    SortedSet<NodeId> without = new TreeSet<>(ring.participants());
    counted.forEach(each -> without.remove(each.node()));
    return new BackupCoverage(
        ring.partitions(),
        List.copyOf(without),
        nodes(isInRing.get(false).stream()),
        nodes(counted.stream().filter(Source::needsRepair)),
        counted.stream()
            .filter(each -> each.age().isOlder() || each.hasOlderRingThan(ring))
            .toList(),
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
    for (Gap gap : gaps) if (gap.cause().isMissing()) missing.addAll(gap.partitions());
    return missing;
  }

  /** The number of partitions that are missing for a bucket. */
  public int missingPartitions(Bucket bucket) {
    int ofType = missingByScope.getOrDefault(Scope.ofType(bucket.type()), 0);
    return missingByScope.getOrDefault(Scope.of(bucket), ofType);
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
          "The backup of %s (ring epoch %d) is %s older than the newest."
              .formatted(each.node(), each.ring().version().epoch(), each.age().text()));
    for (Gap gap : gaps) sentences.add(sentence(gap));
    if (gaps.isEmpty())
      sentences.add("The backups cover all " + partitions + " partitions of every bucket.");
    if (isComplete() && !membersWithoutBackup.isEmpty())
      sentences.add("They lack any write that only members without a backup store.");
    if (isComplete() && !older.isEmpty())
      sentences.add("They lack any later write that only members with an older backup store.");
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

  /** The coverage as a JSON tree. */
  public SortedMap<String, Object> tree() {
    SortedMap<String, Object> tree = new TreeMap<>();
    tree.put("complete", isComplete());
    tree.put("partitions", partitions);
    tree.put("members_without_backup", membersWithoutBackup.stream().map(NodeId::value).toList());
    tree.put("gaps", gaps.stream().map(BackupCoverage::tree).toList());
    tree.put("sentences", sentences());
    return tree;
  }

  private static SortedMap<String, Object> tree(Gap gap) {
    return new TreeMap<>(
        Map.of(
            "cause",
            gap.cause().name().toLowerCase(Locale.ROOT),
            "n_val",
            gap.replicas(),
            "buckets",
            gap.buckets(),
            "partitions",
            gap.partitions()));
  }
}
