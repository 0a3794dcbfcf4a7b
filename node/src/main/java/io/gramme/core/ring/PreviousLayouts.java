package io.gramme.core.ring;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.claim.PreferenceOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The layouts from which the partitions of a ring version move. Partitions that move in the same
 * change share one layout. Forced changes during a transfer add more.
 *
 * @param layouts each different, and used by at least one partition
 * @param at one number per partition: 0 if it does not move, i if it moves from the i-th layout,
 *     counted from 1
 */
public record PreviousLayouts(List<Layout> layouts, List<Integer> at) {

  /** The highest number of layouts, and so of forced changes before the transfers end. */
  public static final int MAX_LAYOUTS = 16;

  /** Rejects layouts that are unused, equal, of another ring, or too many. */
  public PreviousLayouts {
    layouts = List.copyOf(layouts);
    at = List.copyOf(at);
    if (layouts.size() > MAX_LAYOUTS)
      throw new IllegalArgumentException(
          "%d unfinished membership changes exceed the limit of %d; wait until transfers end"
              .formatted(layouts.size(), MAX_LAYOUTS));
    Set<Integer> used = new HashSet<>();
    for (int number : at) {
      if (number < 0 || number > layouts.size())
        throw new IllegalArgumentException(
            "previous layout " + number + " of only " + layouts.size());
      if (number > 0) used.add(number);
    }
    if (used.size() != layouts.size() || new HashSet<>(layouts).size() != layouts.size())
      throw new IllegalArgumentException("a previous layout is unused or listed twice");
    for (Layout layout : layouts) {
      if (layout.partitions() != at.size())
        throw new IllegalArgumentException(
            "previous layout has " + layout.partitions() + " partitions, the ring " + at.size());
    }
  }

  /** The value for a ring in which no partition moves. */
  public static PreviousLayouts none(int partitions) {
    return new PreviousLayouts(List.of(), Collections.nCopies(partitions, 0));
  }

  /**
   * The previous layouts of a change to {@code target}. A partition moves if a node gains keys of
   * it. Another one moves for a leaving node that these layouts would lack: a node takes part only
   * while a partition moves from a layout that has it.
   *
   * @param layouts the layouts before the change
   * @param from the number of each partition's layout among {@code layouts}, counted from 0
   * @param replicas the highest number of replicas of any key, and at least N
   * @param removed nodes that no longer participate
   * @param leaving nodes that must take part until they have delivered their hints
   */
  static PreviousLayouts leading(
      Layout target,
      List<Layout> layouts,
      List<Integer> from,
      int replicas,
      Set<NodeId> removed,
      Set<NodeId> leaving) {
    PreferenceOrder after = target.order();
    List<PreferenceOrder> before = layouts.stream().map(Layout::order).toList();
    BitSet moving = new BitSet();
    for (int p = 0; p < from.size(); p++) {
      List<NodeId> origin = before.get(from.get(p)).first(p, replicas);
      var change = new ReplicaSetChange(origin, after.first(p, replicas), replicas, removed);
      moving.set(p, !change.gaining().isEmpty());
    }
    for (NodeId node : leaving) {
      IntPredicate hasNode = p -> layouts.get(from.get(p)).has(node);
      if (moving.stream().noneMatch(hasNode))
        IntStream.range(0, from.size()).filter(hasNode).findFirst().ifPresent(moving::set);
    }
    List<Layout> used = new ArrayList<>();
    List<Integer> at = new ArrayList<>(from.size());
    for (int p = 0; p < from.size(); p++) {
      if (!moving.get(p)) {
        at.add(0);
        continue;
      }
      Layout layout = layouts.get(from.get(p));
      if (!used.contains(layout)) used.add(layout);
      at.add(used.indexOf(layout) + 1);
    }
    return new PreviousLayouts(used, at);
  }

  /** Whether a partition moves. */
  public boolean moves(int partition) {
    return at.get(partition) > 0;
  }

  /** Whether no partition moves. */
  public boolean isEmpty() {
    return layouts.isEmpty();
  }

  /** The layout of a moving partition before the change. */
  Layout of(int partition) {
    return layouts.get(at.get(partition) - 1);
  }

  /** Writes the layouts, then one number per partition. */
  void writeTo(ByteWriter out) {
    out.writeVarLong(layouts.size());
    for (Layout layout : layouts) layout.writeTo(out);
    for (int number : at) out.writeVarLong(number);
  }

  /**
   * Reads what {@link #writeTo} wrote.
   *
   * @throws IllegalArgumentException if the bytes are no valid layouts
   */
  static PreviousLayouts readFrom(ByteReader in, int partitions) {
    int count = in.readCount(2);
    if (count > MAX_LAYOUTS)
      throw new IllegalArgumentException(
          count + " previous layouts exceed the limit of " + MAX_LAYOUTS);
    List<Layout> layouts = new ArrayList<>(count);
    for (int i = 0; i < count; i++) layouts.add(Layout.readFrom(in));
    List<Integer> at = new ArrayList<>(partitions);
    for (int p = 0; p < partitions; p++) at.add(in.readVarInt());
    return new PreviousLayouts(layouts, at);
  }
}
