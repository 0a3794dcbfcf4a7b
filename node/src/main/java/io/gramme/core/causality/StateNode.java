package io.gramme.core.causality;

import io.gramme.core.causality.VersionVector.Entry;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of a {@link State}: the key, a field, an element of a set, or the content of a field.
 *
 * @param dots writes that created the node, each with its payload
 * @param pending removed writes that the state has not seen yet; they are deleted when they arrive,
 *     here and in all nodes below
 * @param below nodes below this one, by name
 */
public record StateNode(
    SortedEntries<Dot, Blob> dots, VersionVector pending, SortedEntries<Blob, StateNode> below) {

  public static final StateNode EMPTY =
      new StateNode(SortedEntries.none(), VersionVector.EMPTY, SortedEntries.none());

  /** The name of the node with the content of a counter, register, flag or HyperLogLog. */
  public static final Blob CONTENT = Blob.EMPTY;

  /** More levels than the deepest nested map has. */
  private static final int MAX_DEPTH = 64;

  private static final int MIN_NODE_BYTES = 2;
  private static final int MIN_PENDING_BYTES = 10;

  /** Whether a write created the node and no write has removed it. */
  public boolean exists() {
    return !dots.isEmpty();
  }

  /** The node with this name below this one; {@link #EMPTY} if there is none. */
  public StateNode child(Blob name) {
    return below.getOrDefault(name, EMPTY);
  }

  /** Whether the node contains nothing, not even a pending remove. */
  boolean isEmpty() {
    return dots.isEmpty() && pending.isEmpty() && below.isEmpty();
  }

  /** The number of nodes that wait for removed writes: this one and those below. */
  int pendingNodes() {
    int nodes = pending.isEmpty() ? 0 : 1;
    for (StateNode child : below.values()) nodes += child.pendingNodes();
    return nodes;
  }

  /** The writes for which a remove waits, here or below. */
  VersionVector allPending() {
    VersionVector all = pending;
    for (StateNode child : below.values()) all = all.join(child.allPending());
    return all;
  }

  void writeTo(ByteWriter out, WriterTable writers) {
    out.writeVarLong((long) dots.size() << 2 | (pending.isEmpty() ? 0 : 2) | (hasBelow() ? 1 : 0));
    dots.forEach((dot, payload) ->
        out.writeVarLong(writers.indexOf(dot.writerId()))
            .writeVarLong(dot.counter())
            .writeBlob(payload));
    if (!pending.isEmpty()) {
      out.writeVarLong(pending.size());
      for (Entry entry : pending.entries())
        out.writeVarLong(writers.indexOf(entry.writerId()))
            .writeVarLong(entry.counter())
            .writeLong(entry.time().packed());
    }
    if (hasBelow()) {
      out.writeVarLong(below.size());
      below.forEach((name, node) -> node.writeTo(out.writeBlob(name), writers));
    }
  }

  private boolean hasBelow() {
    return !below.isEmpty();
  }

  static StateNode readFrom(ByteReader in, WriterTable writers, int depth) {
    if (depth > MAX_DEPTH) throw new MalformedBytesException("a state of too many levels");
    return read(in.readVarLong(), in, writers, depth);
  }

  /** Reads a node without those below it. */
  static StateNode readAlone(ByteReader in, WriterTable writers) {
    return read(in.readVarLong() & ~1L, in, writers, 0);
  }

  private static StateNode read(long head, ByteReader in, WriterTable writers, int depth) {
    try {
      return new StateNode(
          readDots(in, writers, head >>> 2),
          (head & 2) == 0 ? VersionVector.EMPTY : readPending(in, writers),
          (head & 1) == 0 ? EMPTY.below : readBelow(in, writers, depth + 1));
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("invalid state: " + e.getMessage());
    }
  }

  private static SortedEntries<Dot, Blob> readDots(ByteReader in, WriterTable writers, long count) {
    if (count == 0) return EMPTY.dots;
    if (count == 1) return SortedEntries.of(readDot(in, writers), in.readBlob());
    // Each dot reads bytes, so a forged count ends with the input.
    SortedEntries.Builder<Dot, Blob> dots = new SortedEntries.Builder<>(2);
    for (long i = 0; i < count; i++) dots.add(readDot(in, writers), in.readBlob());
    return dots.build();
  }

  private static Dot readDot(ByteReader in, WriterTable writers) {
    return new Dot(writers.writerId(in.readVarLong()), in.readVarLong());
  }

  private static VersionVector readPending(ByteReader in, WriterTable writers) {
    int count = in.readCount(MIN_PENDING_BYTES);
    List<Entry> entries = new ArrayList<>(count);
    for (int i = 0; i < count; i++)
      entries.add(
          new Entry(
              writers.writerId(in.readVarLong()), in.readVarLong(), new HybridTime(in.readLong())));
    return new VersionVector(entries);
  }

  private static SortedEntries<Blob, StateNode> readBelow(
      ByteReader in, WriterTable writers, int depth) {
    int count = in.readCount(MIN_NODE_BYTES);
    SortedEntries.Builder<Blob, StateNode> below = new SortedEntries.Builder<>(count);
    for (int i = 0; i < count; i++) below.add(in.readBlob(), readFrom(in, writers, depth));
    return below.build();
  }
}
