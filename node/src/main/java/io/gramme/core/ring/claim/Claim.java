package io.gramme.core.ring.claim;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Partitions;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The assignment of partitions to members (Dynamo §6.2, strategy 3). Every node computes the same
 * one.
 *
 * <p>An assignment has these properties, in order of priority:
 *
 * <ol>
 *   <li>Any N successive partitions have N distinct owners, also across the end of the ring. With
 *       fewer members, they have all of them.
 *   <li>Any N successive partitions lie in N distinct zones. With fewer zones, or zones of few
 *       members, the fullest zone has no more of them than in the most even distribution.
 *   <li>A member owns its {@link #ideal} number of partitions, rounded down or up. For the next two
 *       properties, up to one partition in 64 (at least one) may have another owner.
 *   <li>If one member joins or leaves, the old replicas of each partition are a majority of its new
 *       ones, as far as a {@link MajoritySearch} finds such owners.
 *   <li>Few partitions move: hardly more than necessary, if each N successive partitions have at
 *       least 2N possible owners.
 * </ol>
 *
 * <p>The first two can fail where N does not divide Q and no spare member or zone exists: for
 * example with three members, N = 3 and Q = 64. The violations are then at the end of the ring, and
 * {@link #violations} marks them as unavoidable. Preference lists remain correct, because they skip
 * repeated nodes and alternate zones. Such rings, and those with one spare member or zone, may need
 * a complete reassignment when a member leaves. With at most N members, each member stores all
 * partitions, so a new owner moves no data.
 *
 * @param members sorted by id
 * @param partitions Q, a power of two
 * @param replicas N
 */
public record Claim(List<Member> members, int partitions, int replicas) {

  /** The highest number of members. */
  public static final int MAX_MEMBERS = 4096;

  /** The highest N for which partitions are assigned. */
  public static final int MAX_REPLICAS = 100;

  /** Rejects duplicate members and numbers out of range. */
  public Claim {
    partitions = new Partitions(partitions).count();
    members = members.stream().sorted(Comparator.comparing(Member::id)).toList();
    if (members.isEmpty() || members.size() > MAX_MEMBERS)
      throw new IllegalArgumentException(
          "a ring has 1 to " + MAX_MEMBERS + " members, not " + members.size());
    Set<NodeId> ids = new HashSet<>();
    for (Member member : members) {
      if (!ids.add(member.id()))
        throw new IllegalArgumentException("member " + member.id() + " is listed twice");
    }
    if (replicas < 1 || replicas > MAX_REPLICAS)
      throw new IllegalArgumentException(
          "N of a ring is 1 to " + MAX_REPLICAS + ", not " + replicas);
  }

  /** The owners in a new ring. */
  public List<NodeId> first() {
    int[] none = new int[partitions];
    Arrays.fill(none, -1);
    return idsOf(new PartitionAssigner(placement(), none).owners());
  }

  /**
   * The owners after a membership change, with few moves from {@code previous}. Former members own
   * nothing.
   *
   * @param was the claim before the change
   * @throws IllegalArgumentException if the number of partitions differs
   */
  public List<NodeId> next(Claim was, List<NodeId> previous) {
    PlacementRule rule = placement();
    int[] before = rule.indexesOf(checked(previous));
    int[] assigned = new PartitionAssigner(rule, before).owners();
    if (!canKeepMajorities(was, rule)) return idsOf(assigned);
    PreferenceOrder order = new PreferenceOrder(was.members, previous);
    int[][] oldReplicas = new int[partitions][];
    Arrays.setAll(oldReplicas, p -> rule.indexesOf(order.first(p, replicas)));
    return idsOf(MajoritySearch.improve(rule, before, oldReplicas, assigned));
  }

  /**
   * Exactly one member joins or leaves, one replica is a minority, and the owners select the
   * replicas.
   */
  private boolean canKeepMajorities(Claim was, PlacementRule rule) {
    long staying = was.members.stream().filter(it -> rule.indexOf(it.id()) >= 0).count();
    return was.members.size() + members.size() - 2 * staying == 1
        && replicas > 2
        && replicas < Math.min(members.size(), partitions);
  }

  /**
   * The violations of the first two properties, in the order of the ring.
   *
   * @throws IllegalArgumentException if the list has no member for each partition
   */
  public List<PlacementViolation> violations(List<NodeId> owners) {
    PlacementRule rule = placement();
    int[] indexes = rule.indexesOf(checked(owners));
    for (int p = 0; p < indexes.length; p++) {
      if (indexes[p] < 0)
        throw new IllegalArgumentException(
            "partition " + p + " is owned by " + owners.get(p) + ", which is not a member");
    }
    return rule.violations(indexes);
  }

  /**
   * The number of partitions that each member should own, as a fraction. It is proportional to
   * capacity, up to the limits that the first two properties set for members and zones: about Q / N
   * for a member, and as many for each partition that a zone can have among N successive ones. The
   * limits are an eighth lower if other members can take the difference, because a ring at its
   * limits has no alternatives. The other members share what exceeds a limit. With at most N
   * members, capacity has no effect.
   */
  public Map<NodeId, Double> ideal() {
    PartitionQuotas quotas = PartitionQuotas.of(placement());
    Map<NodeId, Double> ideal = new HashMap<>();
    for (int m = 0; m < members.size(); m++) ideal.put(members.get(m).id(), quotas.ideal(m));
    return ideal;
  }

  /** The number of partitions whose owners differ. */
  public int moves(List<NodeId> before, List<NodeId> after) {
    checked(before);
    checked(after);
    return (int)
        IntStream.range(0, partitions).filter(p -> !before.get(p).equals(after.get(p))).count();
  }

  /**
   * The number of partitions that may have another owner than intended, to avoid a reassignment.
   */
  public static int tolerance(int partitions) {
    return Math.max(1, partitions / 64);
  }

  private List<NodeId> idsOf(int[] owners) {
    return Arrays.stream(owners).mapToObj(m -> members.get(m).id()).toList();
  }

  private List<NodeId> checked(List<NodeId> owners) {
    if (owners.size() != partitions)
      throw new IllegalArgumentException(
          owners.size() + " owners do not fit a ring of " + partitions + " partitions");
    return owners;
  }

  private PlacementRule placement() {
    return new PlacementRule(members, partitions, replicas);
  }
}
