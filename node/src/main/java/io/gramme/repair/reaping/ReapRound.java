package io.gramme.repair.reaping;

import io.gramme.core.machine.Step;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.repair.reaping.ReapEffect.AwaitAnswers;
import io.gramme.repair.reaping.ReapEffect.AwaitDrained;
import io.gramme.repair.reaping.ReapEffect.AwaitMark;
import io.gramme.repair.reaping.ReapEffect.Compare;
import io.gramme.repair.reaping.ReapEffect.Confirm;
import io.gramme.repair.reaping.ReapEffect.CountHints;
import io.gramme.repair.reaping.ReapEffect.ReadRoots;
import io.gramme.repair.reaping.ReapEffect.Reap;
import io.gramme.repair.reaping.ReapEffect.Report;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The protocol that reaps tombstones of one partition after it has proven that no deleted value can
 * return. It runs at the owner, which is the first primary of the partition.
 *
 * <pre>
 *   begin ─► Counting ─► Confirming ─► Marking ─► Draining ─► Rechecking ─► Reaping
 *               │           ▲  │                     ▲
 *               ▼           │  └─ without reap marks ┘
 *           Searching ──────┘
 *
 *   each state can go to Finished
 * </pre>
 *
 * <p>The round rules out five sources from which a deleted value could return:
 *
 * <ol>
 *   <li>A hint. No member stores hints for the partition, or old records from a time when it was a
 *       primary (Counting).
 *   <li>A replica that has missed the delete. Each of the N primaries stores exactly this
 *       tombstone, synced (Confirming). The round continues with the tombstones that all confirm.
 *   <li>An old disk, which stores the value but not the tombstone. All members store a new {@link
 *       ReapMark}, which that disk lacks (Marking).
 *   <li>A removed node that still runs. The requests of the round raise the fences of the members,
 *       which then reject messages from an earlier ring.
 *   <li>A delayed message. All messages that a replica sent before it stored the tombstone have
 *       passed their deadline (Draining).
 * </ol>
 *
 * <p>If {@code n_val} was lowered, a key can have had more replicas than its tombstone records. If
 * members store keys with a larger replica count, the round first compares the partition with all
 * of them (Searching). A node with an old copy then receives the tombstone, which takes the replica
 * count of that copy.
 *
 * <p>The owner's ring can be outdated, so the value can be on a new replica that the owner does not
 * know. Confirming therefore asks every member, and each refuses if the partition moves in its own
 * ring. A member that is no primary gets an empty list of tombstones, and checks only that. A move
 * can begin between two confirmations, and copy the value from the primary that confirms last. All
 * members are therefore asked again before the tombstones are reaped (Rechecking).
 *
 * <p>A member with a later ring ends Marking: a node that has joined would lack the mark too. The
 * rounds of a node share one mark ({@link SharedMarks}).
 *
 * <p>The same proof lets a long past lose its {@linkplain LeafEntry#ofSurplus surplus}. Its key is
 * still written, so a primary can have passed an old version on just before its confirmation.
 * Rechecking then counts the hints again.
 *
 * <p>A failure ends the round, and a later round tries again. Late and repeated replies have no
 * effect.
 */
public sealed interface ReapRound {

  /** A member reported the number of its hints for the partition. */
  default Step<ReapRound, ReapEffect> onHints(NodeId from, long count) {
    return Step.to(this);
  }

  /**
   * A member reported the replica counts of its records, including those that it no longer
   * replicates.
   *
   * @param replicas replica counts of its hash trees that are not empty
   */
  default Step<ReapRound, ReapEffect> onRoots(NodeId from, Set<Integer> replicas) {
    return Step.to(this);
  }

  /**
   * The owner's replica was compared with all others, as the round requested.
   *
   * @param now the tombstones that the owner stores after the comparison
   */
  default Step<ReapRound, ReapEffect> onCompared(List<DeletedKey> now) {
    return Step.to(this);
  }

  /** A primary reported which of the given entries it stores unchanged and synced. */
  default Step<ReapRound, ReapEffect> onConfirmed(NodeId from, List<LeafEntry> entries) {
    return Step.to(this);
  }

  /** All members agreed on a reap mark that began after the round asked for one. */
  default Step<ReapRound, ReapEffect> onMarked() {
    return Step.to(this);
  }

  /** A primary deleted the tombstones that it still stored unchanged. */
  default Step<ReapRound, ReapEffect> onReaped(NodeId from) {
    return Step.to(this);
  }

  /** A node rejected a request or became unreachable. */
  default Step<ReapRound, ReapEffect> onFailure(NodeId from) {
    return Step.to(this);
  }

  /** The time for replies, or for draining, has passed. */
  default Step<ReapRound, ReapEffect> onDeadline() {
    return Step.to(this);
  }

  /**
   * Starts with the hints and records of all members, if all are reachable.
   *
   * @param reachable the reachable nodes, including this one
   */
  static Step<ReapRound, ReapEffect> begin(ReapPlan plan, Set<NodeId> reachable) {
    if (plan.tombstones().isEmpty()) return end(ReapEnding.NOTHING_TO_DO, 0);
    List<NodeId> all = plan.participants();
    if (!reachable.containsAll(all)) return end(ReapEnding.MEMBER_UNREACHABLE, 0);
    List<ReapEffect> effects = new ArrayList<>();
    for (NodeId member : all) effects.add(new CountHints(member));
    for (NodeId member : all) effects.add(new ReadRoots(member));
    effects.add(new AwaitAnswers());
    return Step.to(new Counting(plan, Set.copyOf(all), Set.copyOf(all), Set.of()), effects);
  }

  /**
   * Asks every member for the number of its hints and the replica counts of its records. An old
   * replica can lack the tombstone and would send the value to the primaries during its cleanup.
   *
   * @param outstanding members that have not reported their hints
   * @param withoutRoots members that have not reported their records
   * @param holders members that store any records
   */
  record Counting(
      ReapPlan plan, Set<NodeId> outstanding, Set<NodeId> withoutRoots, Set<NodeId> holders)
      implements ReapRound {

    @Override
    public Step<ReapRound, ReapEffect> onHints(NodeId from, long count) {
      if (!outstanding.contains(from)) return Step.to(this);
      if (count > 0) return end(ReapEnding.HINTS_OUTSTANDING, 0);
      return new Counting(plan, without(outstanding, from), withoutRoots, holders).evaluate();
    }

    @Override
    public Step<ReapRound, ReapEffect> onRoots(NodeId from, Set<Integer> replicas) {
      if (!withoutRoots.contains(from)) return Step.to(this);
      if (replicas.stream().anyMatch(each -> plan.isLeftOver(from, each)))
        return end(ReapEnding.OLD_COPIES_LEFT, 0);
      Set<NodeId> more = new HashSet<>(holders);
      if (!replicas.isEmpty()) more.add(from);
      return new Counting(plan, outstanding, without(withoutRoots, from), Set.copyOf(more))
          .evaluate();
    }

    private Step<ReapRound, ReapEffect> evaluate() {
      if (!outstanding.isEmpty() || !withoutRoots.isEmpty()) return Step.to(this);
      return plan.mayHaveMoreReplicas(holders)
          ? Step.to(new Searching(plan), new Compare(), new AwaitDrained())
          : Confirming.begin(plan);
    }

    @Override
    public Step<ReapRound, ReapEffect> onFailure(NodeId from) {
      return end(ReapEnding.NO_ANSWER, 0);
    }

    @Override
    public Step<ReapRound, ReapEffect> onDeadline() {
      return end(ReapEnding.NO_ANSWER, 0);
    }
  }

  /**
   * Waits for the comparison of the owner's replica with all others that store records. A
   * comparison can take longer than a reply, so this state uses the long timer of {@link
   * AwaitDrained} as its timeout. It drains nothing.
   */
  record Searching(ReapPlan plan) implements ReapRound {

    @Override
    public Step<ReapRound, ReapEffect> onCompared(List<DeletedKey> now) {
      ReapPlan updated = plan.updated(now);
      return updated.tombstones().isEmpty()
          ? end(ReapEnding.NOTHING_TO_DO, 0)
          : Confirming.begin(updated);
    }

    @Override
    public Step<ReapRound, ReapEffect> onDeadline() {
      return end(ReapEnding.NO_ANSWER, 0);
    }
  }

  /**
   * Asks every primary which tombstones it stores, and every member whether the partition moves.
   *
   * @param outstanding members that have not replied
   * @param confirmed the tombstones that each of the others stores
   */
  record Confirming(ReapPlan plan, Set<NodeId> outstanding, Map<NodeId, Set<LeafEntry>> confirmed)
      implements ReapRound {

    public Confirming {
      outstanding = Set.copyOf(outstanding);
      confirmed = Map.copyOf(confirmed);
    }

    static Step<ReapRound, ReapEffect> begin(ReapPlan plan) {
      List<ReapEffect> effects = new ArrayList<>();
      Map<NodeId, List<LeafEntry>> asked = plan.byPrimary(plan.tombstones());
      for (NodeId node : plan.participants())
        effects.add(new Confirm(node, asked.getOrDefault(node, List.of())));
      effects.add(new AwaitAnswers());
      return Step.to(new Confirming(plan, Set.copyOf(plan.participants()), Map.of()), effects);
    }

    @Override
    public Step<ReapRound, ReapEffect> onConfirmed(NodeId from, List<LeafEntry> entries) {
      if (!outstanding.contains(from)) return Step.to(this);
      Map<NodeId, Set<LeafEntry>> more = new HashMap<>(confirmed);
      more.put(from, Set.copyOf(entries));
      return new Confirming(plan, without(outstanding, from), more).evaluate();
    }

    @Override
    public Step<ReapRound, ReapEffect> onFailure(NodeId from) {
      return outstanding.contains(from) ? end(ReapEnding.NO_ANSWER, 0) : Step.to(this);
    }

    @Override
    public Step<ReapRound, ReapEffect> onDeadline() {
      return end(ReapEnding.NO_ANSWER, 0);
    }

    private Step<ReapRound, ReapEffect> evaluate() {
      if (!outstanding.isEmpty()) return Step.to(this);
      List<DeletedKey> proven = plan.tombstones().stream().filter(this::isStoredByAll).toList();
      if (proven.isEmpty()) return end(ReapEnding.NOT_HELD_BY_ALL, 0);
      return Step.to(
          new Marking(plan.with(List.of()), PackedTombstones.of(proven)), new AwaitMark());
    }

    private boolean isStoredByAll(DeletedKey tombstone) {
      return plan.primaries(tombstone).stream()
          .allMatch(node -> confirmed.getOrDefault(node, Set.of()).contains(tombstone.entry()));
    }
  }

  /** Waits until all members have a reap mark that no disk without the tombstones has. */
  record Marking(ReapPlan plan, PackedTombstones packed) implements ReapRound {

    @Override
    public Step<ReapRound, ReapEffect> onMarked() {
      return Step.to(new Draining(plan, packed), new AwaitDrained());
    }

    @Override
    public Step<ReapRound, ReapEffect> onFailure(NodeId from) {
      return end(ReapEnding.NO_ANSWER, 0);
    }

    @Override
    public Step<ReapRound, ReapEffect> onDeadline() {
      return end(ReapEnding.NO_ANSWER, 0);
    }
  }

  /** Waits until all messages have expired that a replica sent before it stored the tombstone. */
  record Draining(ReapPlan plan, PackedTombstones packed) implements ReapRound {

    @Override
    public Step<ReapRound, ReapEffect> onDeadline() {
      List<ReapEffect> effects = new ArrayList<>();
      for (NodeId member : plan.participants()) effects.add(new Confirm(member, List.of()));
      List<NodeId> counting = packed.hasSurplus() ? plan.participants() : List.of();
      for (NodeId member : counting) effects.add(new CountHints(member));
      effects.add(new AwaitAnswers());
      return Step.to(
          new Rechecking(plan, packed, Set.copyOf(plan.participants()), Set.copyOf(counting)),
          effects);
    }
  }

  /**
   * Asks every member again whether the partition moves. A move that none of them knows now has
   * begun after all primaries stored the tombstones, so it copies no deleted value.
   *
   * @param outstanding members that have not replied
   * @param counting members that have not reported their hints again
   */
  record Rechecking(
      ReapPlan plan, PackedTombstones packed, Set<NodeId> outstanding, Set<NodeId> counting)
      implements ReapRound {

    @Override
    public Step<ReapRound, ReapEffect> onConfirmed(NodeId from, List<LeafEntry> entries) {
      return new Rechecking(plan, packed, without(outstanding, from), counting).evaluate();
    }

    @Override
    public Step<ReapRound, ReapEffect> onHints(NodeId from, long count) {
      if (!counting.contains(from)) return Step.to(this);
      if (count > 0) return end(ReapEnding.HINTS_OUTSTANDING, 0);
      return new Rechecking(plan, packed, outstanding, without(counting, from)).evaluate();
    }

    private Step<ReapRound, ReapEffect> evaluate() {
      return outstanding.isEmpty() && counting.isEmpty()
          ? Reaping.begin(plan, packed.unpack())
          : Step.to(this);
    }

    @Override
    public Step<ReapRound, ReapEffect> onFailure(NodeId from) {
      return outstanding.contains(from) ? end(ReapEnding.NO_ANSWER, 0) : Step.to(this);
    }

    @Override
    public Step<ReapRound, ReapEffect> onDeadline() {
      return end(ReapEnding.NO_ANSWER, 0);
    }
  }

  /**
   * Asks every primary to delete the tombstones. If a primary does not receive the request,
   * anti-entropy copies its tombstone to the others, and a later round reaps it.
   *
   * @param proven number of tombstones
   * @param outstanding primaries that have not replied
   */
  record Reaping(int proven, Set<NodeId> outstanding) implements ReapRound {

    static Step<ReapRound, ReapEffect> begin(ReapPlan plan, List<DeletedKey> proven) {
      List<ReapEffect> effects = new ArrayList<>();
      Map<NodeId, List<LeafEntry>> asked = plan.byPrimary(proven);
      asked.forEach((node, entries) -> effects.add(new Reap(node, entries)));
      effects.add(new AwaitAnswers());
      return Step.to(new Reaping(proven.size(), Set.copyOf(asked.keySet())), effects);
    }

    @Override
    public Step<ReapRound, ReapEffect> onReaped(NodeId from) {
      Set<NodeId> left = without(outstanding, from);
      return left.isEmpty() ? end(ReapEnding.REAPED, proven) : Step.to(new Reaping(proven, left));
    }

    @Override
    public Step<ReapRound, ReapEffect> onFailure(NodeId from) {
      return onReaped(from);
    }

    @Override
    public Step<ReapRound, ReapEffect> onDeadline() {
      return end(ReapEnding.REAPED, proven);
    }
  }

  /** Nothing more can happen; stragglers are ignored. */
  record Finished() implements ReapRound {}

  private static Step<ReapRound, ReapEffect> end(ReapEnding ending, int reapedCount) {
    return Step.to(new Finished(), new Report(ending, reapedCount));
  }

  private static Set<NodeId> without(Set<NodeId> nodes, NodeId node) {
    Set<NodeId> fewer = new HashSet<>(nodes);
    fewer.remove(node);
    return Set.copyOf(fewer);
  }
}
