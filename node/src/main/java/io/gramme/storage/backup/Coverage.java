package io.gramme.storage.backup;

import io.gramme.buckets.BucketCatalog;
import io.gramme.model.Bucket;
import io.gramme.model.NodeId;
import io.gramme.model.PrintableText;
import io.gramme.ring.Ring;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The partitions of each bucket of which a set of backups contains no replica.
 *
 * <p>A backup contains the replicas that its node had in its own ring, without those that it was
 * still receiving. A node with a pending full repair may lack records. Its backup counts only
 * together with those of all other replicas, because then the ring had no more.
 *
 * @param partitions the number of partitions; 0 if there is no ring
 * @param membersWithoutBackup the members and leaving nodes that have no backup
 * @param formerMembers the nodes that have a backup, but are no longer in the ring
 * @param unrepaired the members whose backups may lack records
 * @param gaps one for each number of replicas that is not covered
 */
public record Coverage(
    int partitions,
    List<NodeId> membersWithoutBackup,
    List<NodeId> formerMembers,
    List<NodeId> unrepaired,
    List<Gap> gaps) {

  /** The coverage of backups whose nodes had no ring. */
  static final Coverage NO_RING = new Coverage(0, List.of(), List.of(), List.of(), List.of());

  /** The maximum number of buckets that a sentence names. It counts the others. */
  private static final int MAX_NAMED = 20;

  /**
   * The backup of a node.
   *
   * @param ring the ring that the node had at that time
   * @param needsRepair whether a full repair of the node was pending
   */
  public record Source(NodeId node, Ring ring, boolean needsRepair) {

    private boolean stores(int partition, int replicas) {
      return completeReplicas(ring, partition, replicas).anyMatch(node::equals);
    }
  }

  /**
   * Partitions without a replica in any backup.
   *
   * @param replicas the {@code n_val} for which they are missing
   * @param buckets the buckets and bucket types with this {@code n_val}, as text for operators
   */
  public record Gap(int replicas, List<String> buckets, List<Integer> partitions) {

    public Gap {
      buckets = List.copyOf(buckets);
      partitions = List.copyOf(partitions);
    }
  }

  public Coverage {
    membersWithoutBackup = List.copyOf(membersWithoutBackup);
    formerMembers = List.copyOf(formerMembers);
    unrepaired = List.copyOf(unrepaired);
    gaps = List.copyOf(gaps);
  }

  /**
   * Computes the coverage.
   *
   * @param ring the newest ring
   */
  public static Coverage of(Ring ring, BucketCatalog catalog, List<Source> sources) {
    Map<Boolean, List<Source>> isInRing =
        sources.stream()
            .collect(Collectors.partitioningBy(each -> ring.participants().contains(each.node())));
    List<Source> counted = isInRing.get(true);
    List<Gap> gaps = new ArrayList<>();
    byReplicas(catalog)
        .forEach(
            (replicas, buckets) -> {
              List<Integer> missing =
                  IntStream.range(0, ring.partitions())
                      .filter(partition -> !isCovered(ring, counted, partition, replicas))
                      .boxed()
                      .toList();
              if (!missing.isEmpty()) gaps.add(new Gap(replicas, List.copyOf(buckets), missing));
            });
    SortedSet<NodeId> without = new TreeSet<>(ring.participants());
    counted.forEach(each -> without.remove(each.node()));
    return new Coverage(
        ring.partitions(),
        List.copyOf(without),
        nodes(isInRing.get(false).stream()),
        nodes(counted.stream().filter(Source::needsRepair)),
        gaps);
  }

  private static List<NodeId> nodes(Stream<Source> sources) {
    return sources.map(Source::node).distinct().sorted().toList();
  }

  private static boolean isCovered(Ring ring, List<Source> sources, int partition, int replicas) {
    List<Source> storing =
        sources.stream().filter(each -> each.stores(partition, replicas)).toList();
    if (storing.stream().anyMatch(each -> !each.needsRepair())) return true;
    List<NodeId> all =
        completeReplicas(ring, partition, replicas).filter(ring.participants()::contains).toList();
    return !all.isEmpty() && nodes(storing.stream()).containsAll(all);
  }

  /** During a transfer, these are the old replicas. */
  private static Stream<NodeId> completeReplicas(Ring ring, int partition, int replicas) {
    return ring.originList(partition).stream().limit(replicas);
  }

  /** All types, and the buckets that differ from their type. */
  private static SortedMap<Integer, SortedSet<String>> byReplicas(BucketCatalog catalog) {
    SortedMap<Integer, SortedSet<String>> names = new TreeMap<>();
    for (String type : catalog.types())
      names
          .computeIfAbsent(catalog.ofType(type).orElseThrow().replicas(), any -> new TreeSet<>())
          .add("type " + type);
    for (BucketCatalog.Scope scope : catalog.entries().keySet()) {
      if (scope.isType()) continue;
      Bucket bucket = new Bucket(scope.type(), scope.bucket());
      int replicas = catalog.replicasOf(bucket);
      if (catalog.ofType(scope.type()).filter(type -> type.replicas() == replicas).isEmpty())
        names.computeIfAbsent(replicas, any -> new TreeSet<>()).add(nameOf(bucket));
    }
    return names;
  }

  private static String nameOf(Bucket bucket) {
    String name = "bucket " + PrintableText.of(bucket.name().text());
    return bucket.type().equals(Bucket.DEFAULT_TYPE) ? name : name + " of type " + bucket.type();
  }

  /** Whether the backups contain a replica of every partition of every bucket. */
  public boolean isComplete() {
    return partitions > 0 && gaps.isEmpty();
  }

  /** The partitions that are missing for any bucket. */
  public SortedSet<Integer> missingPartitions() {
    SortedSet<Integer> missing = new TreeSet<>();
    gaps.forEach(gap -> missing.addAll(gap.partitions()));
    return missing;
  }

  /** The number of partitions that are missing for the buckets with this {@code n_val}. */
  public int missingPartitions(int replicas) {
    return gaps.stream()
        .filter(gap -> gap.replicas() == replicas)
        .mapToInt(gap -> gap.partitions().size())
        .sum();
  }

  /** The coverage in sentences for operators. */
  public List<String> sentences() {
    if (partitions == 0) return List.of("No backup contains a ring, so they cover no partition.");
    List<String> sentences = new ArrayList<>();
    if (!membersWithoutBackup.isEmpty())
      sentences.add("Members without a backup: " + listed(membersWithoutBackup) + ".");
    if (!formerMembers.isEmpty())
      sentences.add("Former members, whose backups do not count: " + listed(formerMembers) + ".");
    if (!unrepaired.isEmpty() && !gaps.isEmpty())
      sentences.add(
          "Members that were not repaired yet, whose backups count only with those of all other"
              + " replicas: "
              + listed(unrepaired)
              + ".");
    for (Gap gap : gaps)
      sentences.add(
          "The backups do not cover %d of %d partitions of %s (n_val %d)."
              .formatted(
                  gap.partitions().size(), partitions, listed(gap.buckets()), gap.replicas()));
    if (gaps.isEmpty())
      sentences.add("The backups cover all " + partitions + " partitions of every bucket.");
    if (gaps.isEmpty() && !membersWithoutBackup.isEmpty())
      sentences.add("They lack any write that only members without a backup store.");
    return sentences;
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
    tree.put("gaps", gaps.stream().map(Coverage::tree).toList());
    tree.put("sentences", sentences());
    return tree;
  }

  private static SortedMap<String, Object> tree(Gap gap) {
    return new TreeMap<>(
        Map.of("n_val", gap.replicas(), "buckets", gap.buckets(), "partitions", gap.partitions()));
  }
}
