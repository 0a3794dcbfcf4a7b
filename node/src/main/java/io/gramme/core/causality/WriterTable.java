package io.gramme.core.causality;

import io.gramme.core.causality.VersionVector.Entry;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import java.util.Arrays;

/** The writer ids of an encoded state, so that each of its many dots needs only an index. */
final class WriterTable {

  /** In their unsigned order. */
  private long[] writerIds;

  private WriterTable(long[] writerIds) {
    this.writerIds = writerIds;
  }

  /** All writer ids of a node and those below. */
  static WriterTable of(StateNode root) {
    WriterTable all = new WriterTable(new long[0]);
    all.addFrom(root);
    return all;
  }

  private void addFrom(StateNode node) {
    for (Dot dot : node.dots().keys()) add(dot.writerId());
    for (Entry entry : node.pending().entries()) add(entry.writerId());
    for (StateNode child : node.below().values()) addFrom(child);
  }

  private void add(long writerId) {
    int place = indexOf(writerId);
    if (place < writerIds.length && writerIds[place] == writerId) return;
    long[] more = Arrays.copyOf(writerIds, writerIds.length + 1);
    System.arraycopy(writerIds, place, more, place + 1, writerIds.length - place);
    more[place] = writerId;
    writerIds = more;
  }

  /** The index of a writer id, or the one that it would have. */
  int indexOf(long writerId) {
    int from = 0;
    int to = writerIds.length;
    while (from < to) {
      int middle = (from + to) >>> 1;
      if (Long.compareUnsigned(writerIds[middle], writerId) < 0) from = middle + 1;
      else to = middle;
    }
    return from;
  }

  long writerId(long index) {
    if (index < 0 || index >= writerIds.length)
      throw new MalformedBytesException("unknown writer " + index);
    return writerIds[(int) index];
  }

  /** Whether a vector has an entry for each writer id. */
  boolean isWithin(VersionVector vector) {
    return Arrays.stream(writerIds).allMatch(id -> vector.counterOf(id) > 0);
  }

  void writeTo(ByteWriter out) {
    out.writeVarLong(writerIds.length);
    for (long writerId : writerIds) out.writeLong(writerId);
  }

  static WriterTable readFrom(ByteReader in) {
    long[] writerIds = new long[in.readCount(Long.BYTES)];
    for (int i = 0; i < writerIds.length; i++) writerIds[i] = in.readLong();
    return new WriterTable(writerIds);
  }
}
