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
 * Nodes that received the same marks in any order are therefore equal (a state-based CRDT: Shapiro
 * et al. 2011).
 *
 * @param of the ring version
 * @param marks the greatest mark of each node, by partition
 */
public record TransferMarks(RingId of, SortedMap<Integer, SortedMap<NodeId, TransferMark>> marks) {

  private static final int FORMAT = 1;
  private static final int MIN_PARTITION_BYTES = 4;
  private static final int MIN_MARK_BYTES = 3;

  /** Rejects invalid partition numbers and drops partitions without marks. */
  public TransferMarks {
    SortedMap<Integer, SortedMap<NodeId, TransferMark>> copy = new TreeMap<>();
    marks.forEach(
        (partition, set) -> {
          if (partition < 0 || partition >= Partitions.MAX_COUNT)
            throw new IllegalArgumentException("mark for invalid partition " + partition);
          if (!set.isEmpty())
            copy.put(partition, Collections.unmodifiableSortedMap(new TreeMap<>(set)));
        });
    marks = Collections.unmodifiableSortedMap(copy);
  }

  /** No marks. */
  public static TransferMarks none(RingId of) {
    return new TransferMarks(of, new TreeMap<>());
  }

  /** Adds a mark. Returns this object if it includes the mark already. */
  public TransferMarks with(int partition, NodeId node, TransferMark mark) {
    if (has(partition, node, mark)) return this;
    return merge(
        new TransferMarks(of, new TreeMap<>(Map.of(partition, new TreeMap<>(Map.of(node, mark))))));
  }

  /**
   * The union of both. Returns this object if the other belongs to another version or adds nothing.
   */
  public TransferMarks merge(TransferMarks other) {
    if (!other.of.equals(of) || includes(other)) return this;
    SortedMap<Integer, SortedMap<NodeId, TransferMark>> all = new TreeMap<>(marks);
    other.marks.forEach((partition, set) -> all.merge(partition, set, TransferMarks::union));
    return new TransferMarks(of, all);
  }

  private static SortedMap<NodeId, TransferMark> union(
      SortedMap<NodeId, TransferMark> some, SortedMap<NodeId, TransferMark> others) {
    SortedMap<NodeId, TransferMark> union = new TreeMap<>(some);
    others.forEach((node, mark) -> union.merge(node, mark, (a, b) -> a.compareTo(b) >= 0 ? a : b));
    return union;
  }

  /** Whether this includes all marks of {@code other} and belongs to the same version. */
  public boolean includes(TransferMarks other) {
    return of.equals(other.of)
        && other.marks.entrySet().stream()
            .allMatch(
                partition ->
                    partition.getValue().entrySet().stream()
                        .allMatch(set -> has(partition.getKey(), set.getKey(), set.getValue())));
  }

  /** Whether a node has set this mark or a greater one. */
  public boolean has(int partition, NodeId node, TransferMark mark) {
    SortedMap<NodeId, TransferMark> set =
        marks.getOrDefault(partition, Collections.emptySortedMap());
    return set.containsKey(node) && set.get(node).compareTo(mark) >= 0;
  }

  /** Whether there is no mark. */
  public boolean isEmpty() {
    return marks.isEmpty();
  }

  /** A hash of the marks. Different marks have equal hashes with a probability of 2^-64. */
  public long digest() {
    ByteWriter out = ByteWriter.growing(64);
    writeTo(out);
    return Long.parseUnsignedLong(RingId.ofContent(out.toByteArray()).hex().substring(0, 16), 16);
  }

  /** Writes the format number, the version and the sorted marks. */
  public void writeTo(ByteWriter out) {
    out.writeByte(FORMAT).writeRaw(of.bytes()).writeVarLong(marks.size());
    marks.forEach(
        (partition, set) -> {
          out.writeVarLong(partition).writeVarLong(set.size());
          set.forEach((node, mark) -> out.writeNode(node).writeEnum(mark));
        });
  }

  /**
   * Reads what {@link #writeTo} wrote. Bytes that follow remain unread.
   *
   * @throws MalformedBytesException if the bytes are damaged or have a later format
   */
  public static TransferMarks readFrom(ByteReader in) {
    int format = in.readByte();
    if (format != FORMAT)
      throw new MalformedBytesException(
          "unknown format " + format + " of transfer marks; known is " + FORMAT);
    try {
      RingId of = RingId.readFrom(in);
      SortedMap<Integer, SortedMap<NodeId, TransferMark>> marks = new TreeMap<>();
      int count = in.readCount(MIN_PARTITION_BYTES);
      for (int i = 0; i < count; i++) {
        int partition = in.readVarInt();
        if (!marks.isEmpty() && partition <= marks.lastKey())
          throw new IllegalArgumentException("marks are not sorted at partition " + partition);
        marks.put(partition, readMarks(in));
      }
      return new TransferMarks(of, marks);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("invalid transfer marks: " + e.getMessage());
    }
  }

  private static SortedMap<NodeId, TransferMark> readMarks(ByteReader in) {
    SortedMap<NodeId, TransferMark> set = new TreeMap<>();
    int count = in.readCount(MIN_MARK_BYTES);
    if (count == 0) throw new IllegalArgumentException("a partition has no marks");
    for (int i = 0; i < count; i++) {
      NodeId node = in.readNode();
      if (!set.isEmpty() && node.compareTo(set.lastKey()) <= 0)
        throw new IllegalArgumentException("marks are not sorted at " + node);
      set.put(node, in.readEnum(TransferMark.values()));
    }
    return set;
  }
}
