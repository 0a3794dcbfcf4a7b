package io.gramme.core.ring;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Partitions;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The progress of all transfers of one ring version. It only grows, and nodes merge it by union.
 * Nodes that received the same progress in any order are therefore equal (a state-based CRDT:
 * Shapiro et al. 2011).
 *
 * @param of the ring version
 * @param byPartition the greatest progress of each node, by partition
 */
public record RingProgress(
    RingId of, SortedMap<Integer, SortedMap<NodeId, TransferProgress>> byPartition) {

  private static final int FORMAT = 1;
  private static final int MIN_PARTITION_BYTES = 4;
  private static final int MIN_NODE_BYTES = 3;

  /** Rejects invalid partition numbers and drops partitions without progress. */
  public RingProgress {
    SortedMap<Integer, SortedMap<NodeId, TransferProgress>> copy = new TreeMap<>();
    byPartition.forEach((partition, set) -> {
      if (partition < 0 || partition >= Partitions.MAX_COUNT)
        throw new IllegalArgumentException("progress for invalid partition " + partition);
      if (!set.isEmpty())
        copy.put(partition, Collections.unmodifiableSortedMap(new TreeMap<>(set)));
    });
    byPartition = Collections.unmodifiableSortedMap(copy);
  }

  /** No progress. */
  public static RingProgress none(RingId of) {
    return new RingProgress(of, new TreeMap<>());
  }

  /** Adds the progress of a node. Returns this object if it includes that already. */
  public RingProgress with(int partition, NodeId node, TransferProgress reached) {
    if (has(partition, node, reached)) return this;
    return merge(
        new RingProgress(
            of, new TreeMap<>(Map.of(partition, new TreeMap<>(Map.of(node, reached))))));
  }

  /**
   * The union of both. Returns this object if the other belongs to another version or adds nothing.
   */
  public RingProgress merge(RingProgress other) {
    if (!other.of.equals(of) || includes(other)) return this;
    SortedMap<Integer, SortedMap<NodeId, TransferProgress>> all = new TreeMap<>(byPartition);
    other.byPartition.forEach((partition, set) -> all.merge(partition, set, RingProgress::union));
    return new RingProgress(of, all);
  }

  private static SortedMap<NodeId, TransferProgress> union(
      SortedMap<NodeId, TransferProgress> some, SortedMap<NodeId, TransferProgress> others) {
    SortedMap<NodeId, TransferProgress> union = new TreeMap<>(some);
    others.forEach(
        (node, reached) -> union.merge(node, reached, (a, b) -> a.compareTo(b) >= 0 ? a : b));
    return union;
  }

  /** Whether this includes all progress of {@code other} and belongs to the same version. */
  public boolean includes(RingProgress other) {
    return of.equals(other.of)
        && other.byPartition.entrySet().stream()
            .allMatch(partition ->
                partition.getValue().entrySet().stream()
                    .allMatch(set -> has(partition.getKey(), set.getKey(), set.getValue())));
  }

  /** Whether a node has reached this step or a later one. */
  public boolean has(int partition, NodeId node, TransferProgress reached) {
    SortedMap<NodeId, TransferProgress> set =
        byPartition.getOrDefault(partition, Collections.emptySortedMap());
    return set.containsKey(node) && set.get(node).compareTo(reached) >= 0;
  }

  /** Whether there is no progress. */
  public boolean isEmpty() {
    return byPartition.isEmpty();
  }

  /** A hash of the progress. Different values have equal hashes with a probability of 2^-64. */
  public long digest() {
    ByteWriter out = ByteWriter.growing(64);
    writeTo(out);
    return Long.parseUnsignedLong(RingId.ofContent(out.toByteArray()).hex().substring(0, 16), 16);
  }

  /** Writes the format number, the version and the sorted progress. */
  public void writeTo(ByteWriter out) {
    out.writeByte(FORMAT).writeRaw(of.bytes()).writeVarLong(byPartition.size());
    byPartition.forEach((partition, set) -> {
      out.writeVarLong(partition).writeVarLong(set.size());
      set.forEach((node, reached) -> out.writeNode(node).writeEnum(reached));
    });
  }

  /**
   * Reads what {@link #writeTo} wrote. Bytes that follow remain unread.
   *
   * @throws MalformedBytesException if the bytes are damaged or have a later format
   */
  public static RingProgress readFrom(ByteReader in) {
    int format = in.readByte();
    if (format != FORMAT)
      throw new MalformedBytesException(
          "unknown format " + format + " of transfer progress; known is " + FORMAT);
    try {
      RingId of = RingId.readFrom(in);
      SortedMap<Integer, SortedMap<NodeId, TransferProgress>> byPartition = new TreeMap<>();
      int count = in.readCount(MIN_PARTITION_BYTES);
      for (int i = 0; i < count; i++) {
        int partition = in.readVarInt();
        if (!byPartition.isEmpty() && partition <= byPartition.lastKey())
          throw new IllegalArgumentException("progress is not sorted at partition " + partition);
        byPartition.put(partition, readNodes(in));
      }
      return new RingProgress(of, byPartition);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("invalid transfer progress: " + e.getMessage());
    }
  }

  private static SortedMap<NodeId, TransferProgress> readNodes(ByteReader in) {
    SortedMap<NodeId, TransferProgress> set = new TreeMap<>();
    int count = in.readCount(MIN_NODE_BYTES);
    if (count == 0) throw new IllegalArgumentException("a partition has no progress");
    for (int i = 0; i < count; i++) {
      NodeId node = in.readNode();
      if (!set.isEmpty() && node.compareTo(set.lastKey()) <= 0)
        throw new IllegalArgumentException("progress is not sorted at " + node);
      set.put(node, in.readEnum(TransferProgress.values()));
    }
    return set;
  }
}
