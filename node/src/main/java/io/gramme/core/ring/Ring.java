package io.gramme.core.ring;

import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Partitions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A ring version with the progress of its transfers. It returns the replicas of each partition.
 * Immutable and thread-safe.
 *
 * <p>It computes each preference list once, so later calls cost an array access. A ring with more
 * transfer progress shares these lists.
 *
 * <p>For a moving partition, S(n) are the first n nodes of its preference list before the change,
 * and T(n) those after it. {@link Stage} defines which of them count.
 */
public final class Ring {

  /** The stamp of participants that a node outside the ring has. It is the lowest. */
  public static final long OUTSIDE = 1L << 62;

  private static final int BITS_OF_LEAVING_NODES = 16;

  /** The parts that transfer progress does not change. */
  private record Base(
      RingVersion version,
      RingId id,
      Partitions partitions,
      Map<NodeId, List<Integer>> owned,
      Map<NodeId, String> zones,
      PreferenceListCache lists) {

    static Base of(RingVersion version) {
      Map<NodeId, String> zones = new HashMap<>();
      for (Layout origin : version.previousLayouts().layouts()) {
        for (Member member : origin.members()) zones.put(member.id(), member.zone());
      }
      for (Member member : version.members()) zones.put(member.id(), member.zone());
      return new Base(
          version,
          version.id(),
          new Partitions(version.partitions()),
          ownedBy(version),
          Map.copyOf(zones),
          new PreferenceListCache(version));
    }

    private static Map<NodeId, List<Integer>> ownedBy(RingVersion version) {
      Map<NodeId, List<Integer>> owned = new HashMap<>();
      for (Member member : version.members()) owned.put(member.id(), new ArrayList<>());
      for (int p = 0; p < version.partitions(); p++) owned.get(version.owners().get(p)).add(p);
      owned.replaceAll((node, all) -> List.copyOf(all));
      return Map.copyOf(owned);
    }
  }

  private final Base base;
  private final RingProgress progress;
  private final Stage[] stages;
  private final boolean isSettled;
  private final Set<NodeId> participants;
  private final Set<NodeId> departing;

  private Ring(Base base, RingProgress progress) {
    if (!progress.of().equals(base.id()))
      throw new IllegalArgumentException(
          "transfer progress of ring " + progress.of() + " does not apply to ring " + base.id());
    this.base = base;
    this.progress = progress;
    this.stages = new Stage[base.version().partitions()];
    boolean settled = true;
    for (int p = 0; p < stages.length; p++) {
      stages[p] = stageOf(p);
      settled &= stages[p] == Stage.SETTLED;
    }
    this.isSettled = settled;
    this.participants = participants(settled);
    this.departing =
        participants.stream()
            .filter(it -> !isMember(it) && hasNoPendingPartition(it))
            .collect(Collectors.toUnmodifiableSet());
  }

  /** The ring of a version without transfer progress. */
  public static Ring of(RingVersion version) {
    Base base = Base.of(version);
    return new Ring(base, RingProgress.none(base.id()));
  }

  /**
   * The ring of a version with its transfer progress.
   *
   * @throws IllegalArgumentException if the progress belongs to another version
   */
  public static Ring of(RingVersion version, RingProgress progress) {
    return new Ring(Base.of(version), progress);
  }

  /**
   * This version with other transfer progress. It shares everything else with this ring, so it is
   * cheap.
   *
   * @throws IllegalArgumentException if the progress belongs to another version
   */
  public Ring with(RingProgress other) {
    return other.equals(progress) ? this : new Ring(base, other);
  }

  private Stage stageOf(int partition) {
    boolean ready = true;
    boolean complete = true;
    for (NodeId node : base.lists().gaining(partition)) {
      ready &= progress.has(partition, node, TransferProgress.READY);
      complete &= progress.has(partition, node, TransferProgress.COMPLETE);
    }
    if (complete) return Stage.SETTLED;
    return ready ? Stage.JOINT : Stage.PENDING;
  }

  private Set<NodeId> participants(boolean settled) {
    if (settled) return base.owned().keySet();
    PreviousLayouts previousLayouts = base.version().previousLayouts();
    Set<NodeId> all = new TreeSet<>(base.owned().keySet());
    boolean[] inUse = new boolean[previousLayouts.layouts().size() + 1];
    for (int p = 0; p < stages.length; p++)
      inUse[previousLayouts.at().get(p)] |= stages[p] != Stage.SETTLED;
    for (int i = 1; i < inUse.length; i++) {
      if (!inUse[i]) continue;
      for (Member member : previousLayouts.layouts().get(i - 1).members()) all.add(member.id());
    }
    all.removeAll(base.version().removed());
    return Collections.unmodifiableSet(all);
  }

  /** The version of this ring. */
  public RingVersion version() {
    return base.version();
  }

  /** The id of the version, computed once. */
  public RingId id() {
    return base.id();
  }

  /** The transfer progress of this ring. */
  public RingProgress progress() {
    return progress;
  }

  /** The number of partitions. */
  public int partitions() {
    return stages.length;
  }

  /** The partition of a key: 0 to {@code partitions() - 1}. */
  public int partitionOf(Key key) {
    return base.partitions().of(key);
  }

  /**
   * The progress of a partition's move; {@link Stage#SETTLED} if it does not move.
   *
   * @throws IndexOutOfBoundsException if there is no such partition
   */
  public Stage stage(int partition) {
    return stages[checked(partition)];
  }

  /**
   * The ring stamp of a partition: epoch and stage in one number, which only grows. It is less than
   * {@link Long#MAX_VALUE}.
   */
  public long stamp(int partition) {
    return version().epoch() << 2 | stage(partition).ordinal();
  }

  /** Whether the ring stamp of a partition is from a later version than this. */
  public boolean isBefore(long stamp) {
    return version().epoch() < stamp >> 2;
  }

  /**
   * The stamp of the participants, which grows whenever a node stops being one. It is above all
   * stamps of partitions, so that messages have one field for both.
   */
  public long participantsStamp() {
    int leaving = participants.size() - version().members().size();
    return OUTSIDE + (version().epoch() << BITS_OF_LEAVING_NODES) - leaving;
  }

  /** The stamp with which a node sends its records and hints in the background. */
  public long senderStamp(NodeId node) {
    return participants.contains(node) ? participantsStamp() : OUTSIDE;
  }

  /**
   * Whether a node may take over the only copy of a write with {@code n} replicas. An old replica
   * may while the partition is pending, because the last comparison of its transfer is still to
   * come.
   */
  public boolean takesHandoff(NodeId node, int partition, int n) {
    return stage(partition) == Stage.PENDING
        ? isPrimary(node, partition, n)
        : position(targetList(partition), node) < n;
  }

  /** Whether all partitions have settled. */
  public boolean isSettled() {
    return isSettled;
  }

  /**
   * All members in the order in which they store the partition now, with distinct nodes and
   * alternating zones. Until the partition settles, this is the order before the change, followed
   * by the new members.
   *
   * @throws IndexOutOfBoundsException if there is no such partition
   */
  public List<NodeId> preferenceList(int partition) {
    return stage(partition) == Stage.SETTLED
        ? base.lists().target(partition)
        : base.lists().united(partition);
  }

  /** The first nodes of each {@link #preferenceList}, as many as the ring has replicas. */
  public List<List<NodeId>> primaries() {
    return IntStream.range(0, partitions())
        .mapToObj(it -> preferenceList(it).stream().limit(version().replicas()).toList())
        .toList();
  }

  /** The preference list after the partition has settled. */
  public List<NodeId> targetList(int partition) {
    return base.lists().target(checked(partition));
  }

  /**
   * The preference list before the change; equal to the target's after the partition has settled.
   */
  public List<NodeId> originList(int partition) {
    return stage(partition) == Stage.SETTLED
        ? base.lists().target(partition)
        : base.lists().origin(partition);
  }

  /**
   * The nodes that must set {@link TransferProgress#COMPLETE} before the partition settles, in the
   * order of the target; empty after that. An old replica can be among them, if its position
   * improves or if it collects the keys of leaving nodes or for further replicas.
   */
  public List<NodeId> gaining(int partition) {
    return stage(partition) == Stage.SETTLED ? List.of() : base.lists().gaining(partition);
  }

  /** The nodes that gain keys of a partition in this version, also after it has settled. */
  public List<NodeId> receivers(int partition) {
    return base.lists().gaining(checked(partition));
  }

  /**
   * The keys that a node gains from a partition; empty if there are none or the partition settled.
   */
  public Optional<ReplicaCountRange> range(int partition, NodeId node) {
    if (!gaining(partition).contains(node)) return Optional.empty();
    int target = targetList(partition).indexOf(node);
    int origin = originList(partition).indexOf(node);
    boolean movesForward = origin < 0 || target < origin;
    boolean collects = target == 0 && base.lists().ownerCollects(partition);
    int min = movesForward ? target + 1 : targetList(partition).size() + 1;
    return Optional.of(
        new ReplicaCountRange(min, collects || origin < 0 ? Integer.MAX_VALUE : origin));
  }

  /**
   * The nodes that store keys of {@code n} replicas now: S(n), then the other nodes of T(n). After
   * the partition has settled, T(n) only.
   */
  public List<NodeId> replicaNodes(int partition, int n) {
    List<NodeId> after = first(targetList(partition), n);
    if (stage(partition) == Stage.SETTLED) return after;
    return PreferenceListCache.union(first(originList(partition), n), after);
  }

  /**
   * The quorum groups of keys with {@code n} replicas. A request must reach its quorum in each
   * group. The groups are S(n) while the partition is pending, S(n) and T(n) while it is joint, and
   * T(n) after it has settled.
   */
  public List<List<NodeId>> groups(int partition, int n) {
    List<NodeId> before = first(originList(partition), n);
    if (stage(partition) != Stage.JOINT) return List.of(before);
    return List.of(before, first(targetList(partition), n));
  }

  /**
   * The participants in the quorum groups of consistent keys, which have the ring's number of
   * replicas. Each of them votes, once it has enrolled.
   */
  public List<NodeId> voters(int partition) {
    return groups(partition, version().replicas()).stream()
        .flatMap(List::stream)
        .distinct()
        .filter(participants::contains)
        .toList();
  }

  /** The partitions among whose {@link #voters} a node is, ascending. */
  public List<Integer> votingPartitionsOf(NodeId node) {
    return IntStream.range(0, partitions())
        .filter(p -> isPrimary(node, p, version().replicas()) && voters(p).contains(node))
        .boxed()
        .toList();
  }

  private static List<NodeId> first(List<NodeId> nodes, int n) {
    return nodes.subList(0, Math.min(n, nodes.size()));
  }

  /**
   * The lower of a node's positions in the old and the new preference list, from 0. The node is one
   * of {@link #replicaNodes} if and only if this is less than n. {@link Integer#MAX_VALUE} if it is
   * in neither list.
   */
  public int rank(int partition, NodeId node) {
    int target = position(targetList(partition), node);
    if (stage(partition) == Stage.SETTLED) return target;
    return Math.min(target, position(originList(partition), node));
  }

  private static int position(List<NodeId> nodes, NodeId node) {
    int position = nodes.indexOf(node);
    return position < 0 ? Integer.MAX_VALUE : position;
  }

  /** Whether a node stores keys of {@code n} replicas now. */
  public boolean isPrimary(NodeId node, int partition, int n) {
    return rank(partition, node) < n;
  }

  /** The owner of a partition after it has settled: the first node of its preference list. */
  public NodeId owner(int partition) {
    return version().owners().get(partition);
  }

  /** The partitions that a node owns, ascending; empty for a node that is not a member. */
  public List<Integer> partitionsOf(NodeId node) {
    return base.owned().getOrDefault(node, List.of());
  }

  /** Whether a node is a member. A leaving node is not. */
  public boolean isMember(NodeId node) {
    return base.owned().containsKey(node);
  }

  /** Whether a node is no longer a member, but participates until its partitions have settled. */
  public boolean isLeaving(NodeId node) {
    return participants.contains(node) && !isMember(node);
  }

  /** Whether a node is outside the ring, or only fences are left of its leave. */
  public boolean isDeparting(NodeId node) {
    return departing.contains(node) || !participants.contains(node);
  }

  /**
   * The leaving nodes that a moving partition must fence although they store none of the partitions
   * that move. A node confirms that fence only after it has delivered its hints.
   */
  public List<NodeId> leavingWithoutPartition(int partition) {
    if (stage(partition) == Stage.SETTLED) return List.of();
    return departing.stream()
        .filter(node -> !base.lists().isOldReplica(node) && originList(partition).contains(node))
        .sorted()
        .toList();
  }

  private boolean hasNoPendingPartition(NodeId node) {
    return IntStream.range(0, stages.length)
        .noneMatch(p -> stages[p] == Stage.PENDING && isPrimary(node, p, version().replicas()));
  }

  /**
   * The participants without which some transfer cannot end: the old and the new replicas of the
   * partitions that have not settled, and the nodes that leave without a partition.
   *
   * @param n the highest number of replicas of any key
   */
  public Set<NodeId> awaited(int n) {
    Set<NodeId> awaited = new TreeSet<>();
    for (int p = 0; p < stages.length; p++) {
      if (stages[p] != Stage.SETTLED) awaited.addAll(replicaNodes(p, n));
      awaited.addAll(leavingWithoutPartition(p));
    }
    awaited.retainAll(participants);
    return awaited;
  }

  /**
   * The members, and the leaving nodes until all their partitions have settled. Removed nodes are
   * not included.
   */
  public Set<NodeId> participants() {
    return participants;
  }

  /** A node's zone; empty if it has none or does not participate. */
  public String zoneOf(NodeId node) {
    return base.zones().getOrDefault(node, "");
  }

  private int checked(int partition) {
    if (partition < 0 || partition >= stages.length)
      throw new IndexOutOfBoundsException(
          "partition " + partition + " does not exist; the ring has " + stages.length);
    return partition;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Ring ring && id().equals(ring.id()) && progress.equals(ring.progress);
  }

  @Override
  public int hashCode() {
    return id().hashCode();
  }

  @Override
  public String toString() {
    return version().summary();
  }
}
