package io.gramme.service.bulk;

import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeRead;
import io.gramme.replica.vnode.protocol.RangeProtocol.ReadRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Consecutive keys of one bucket in one partition, by a quorum of its primaries. It has each key
 * that may have a value, and omits the versions of a large key and of one whose replicas differ.
 *
 * @param partitions the number of partitions of the ring
 * @param entries in the order of their names
 * @param last the name after which the next range begins; {@link Blob#EMPTY} if none follows
 */
public record Range(int partitions, List<RangeEntry> entries, Blob last) {

  /** The memory of a full range: its records, and as much again for the objects of its entries. */
  public static final int MEMORY_BYTES = 2 * ReadRange.MAX_BYTES;

  private static final int FORMAT = 1;

  public Range {
    entries = List.copyOf(entries);
  }

  /**
   * Joins the responses of a quorum. The range ends with the shortest unfinished one, because that
   * replica has said nothing about later keys.
   *
   * @param asRead gives stored versions the form in which a read returns them
   */
  static Range of(int partitions, List<RangeRead> responses, UnaryOperator<Siblings> asRead) {
    Optional<Blob> last = lastOf(responses);
    List<RangeEntry> first = responses.get(0).entries();
    List<RangeEntry> entries = new ArrayList<>(first.size());
    if (responses.stream().allMatch(it -> it.entries().equals(first)))
      for (RangeEntry entry : first) agreed(entry, asRead).ifPresent(entries::add);
    else
      for (List<RangeEntry> copies : copiesUpTo(last, responses).values())
        joined(copies, responses.size(), asRead).ifPresent(entries::add);
    return new Range(partitions, entries, last.orElse(Blob.EMPTY));
  }

  public List<Blob> names() {
    return entries.stream().map(RangeEntry::name).toList();
  }

  static Optional<Blob> lastOf(List<RangeRead> responses) {
    return responses.stream()
        .filter(it -> !it.isEnd())
        .map(it -> it.entries().get(it.entries().size() - 1).name())
        .min(Comparator.naturalOrder());
  }

  static SortedMap<Blob, List<RangeEntry>> copiesUpTo(
      Optional<Blob> last, List<RangeRead> responses) {
    SortedMap<Blob, List<RangeEntry>> copies = new TreeMap<>();
    for (RangeRead response : responses)
      for (RangeEntry entry : response.entries())
        copies.computeIfAbsent(entry.name(), name -> new ArrayList<>()).add(entry);
    return last.map(name -> copies.headMap(name.successor())).orElse(copies);
  }

  /** Replicas reap and expire at different moments. That is no difference for a reader. */
  private static Optional<RangeEntry> joined(
      List<RangeEntry> copies, int quorum, UnaryOperator<Siblings> asRead) {
    RangeEntry first = copies.get(0);
    if (copies.size() == quorum && copies.stream().allMatch(first::equals))
      return agreed(first, asRead);
    return copies.stream().allMatch(it -> agreed(it, asRead).isEmpty())
        ? Optional.empty()
        : Optional.of(RangeEntry.omitted(first.name()));
  }

  private static Optional<RangeEntry> agreed(RangeEntry entry, UnaryOperator<Siblings> asRead) {
    if (entry.isOmitted()) return Optional.of(entry);
    Siblings stored = entry.siblings();
    Siblings read = asRead.apply(stored);
    if (read.isDeleted()) return Optional.empty();
    return Optional.of(read == stored ? entry : RangeEntry.of(entry.name(), read));
  }

  public boolean isEnd() {
    return last.size() == 0;
  }

  /** The number of keys that need a read of their own. */
  public int omitted() {
    return (int) entries.stream().filter(RangeEntry::isOmitted).count();
  }

  /** The encoded range: a format number and the components. */
  public byte[] toBytes() {
    ByteWriter out = ByteWriter.growing(ReadRange.MAX_BYTES).writeByte(FORMAT);
    out.writeVarLong(partitions).writeList(entries, entry -> entry.writeTo(out));
    return out.writeBlob(last).toByteArray();
  }

  /**
   * Parses the result of {@link #toBytes}.
   *
   * @throws MalformedBytesException for any other bytes
   */
  public static Range fromBytes(byte[] bytes) {
    ByteReader in = ByteReader.of(bytes);
    if (in.readByte() != FORMAT) throw new MalformedBytesException("a range of another format");
    Range range = new Range(in.readVarInt(), in.readList(RangeEntry::readFrom), in.readBlob());
    in.expectEnd();
    return range;
  }
}
