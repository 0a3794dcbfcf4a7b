package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A set of dots without gaps: for each writer id, all dots from 1 to a counter (Parker et al. 1983;
 * Dynamo §4.4). It also carries the {@link RequestEntries} of its recent dots.
 *
 * @param entries one per writer id and one per request entry, in the unsigned order of their ids
 */
public record VersionVector(List<Entry> entries) {

  /**
   * All dots of a writer id from 1 to {@code counter}.
   *
   * @param time latest time among them
   */
  public record Entry(long writerId, long counter, HybridTime time) {

    public Entry {
      if (counter < 1)
        throw new IllegalArgumentException("the counter of an entry is at least 1, not " + counter);
    }

    /** A write that ran late has a higher counter, but an earlier time. */
    private Entry join(Entry other) {
      Entry higher = counter >= other.counter ? this : other;
      HybridTime latest = HybridTime.latest(time, other.time);
      return latest.equals(higher.time) ? higher : new Entry(writerId, higher.counter, latest);
    }
  }

  public static final VersionVector EMPTY = new VersionVector(List.of());

  static final int MIN_ENTRY_BYTES = 17;
  static final int MAX_ENTRY_BYTES = 26;

  public VersionVector {
    entries = List.copyOf(entries);
    for (int i = 1; i < entries.size(); i++) {
      if (Long.compareUnsigned(entries.get(i - 1).writerId(), entries.get(i).writerId()) >= 0)
        throw new IllegalArgumentException("entries out of order: " + entries);
    }
  }

  /** This vector with one more dot, and all earlier dots of the same writer id. */
  public VersionVector with(Dot dot, HybridTime time) {
    return join(new VersionVector(List.of(new Entry(dot.writerId(), dot.counter(), time))));
  }

  /** The dots of both vectors. */
  public VersionVector join(VersionVector other) {
    if (other.isEmpty() || this == other) return this;
    if (isEmpty()) return other;
    List<Entry> joined = new ArrayList<>(entries.size() + other.entries.size());
    int i = 0;
    int j = 0;
    while (i < entries.size() && j < other.entries.size()) {
      Entry mine = entries.get(i);
      Entry theirs = other.entries.get(j);
      int order = Long.compareUnsigned(mine.writerId(), theirs.writerId());
      if (order == 0) joined.add(mine.join(theirs));
      else joined.add(order < 0 ? mine : theirs);
      if (order <= 0) i++;
      if (order >= 0) j++;
    }
    joined.addAll(entries.subList(i, entries.size()));
    joined.addAll(other.entries.subList(j, other.entries.size()));
    return new VersionVector(joined);
  }

  /** The requests that created the recent dots. */
  public RequestEntries requests() {
    if (!hasRequests()) return RequestEntries.NONE;
    List<RequestEntry> requests = new ArrayList<>(entries.size());
    for (Entry entry : entries)
      if (RequestEntry.isRequestEntry(entry)) requests.add(RequestEntry.of(entry));
    return new RequestEntries(requests);
  }

  /** The same dots with other request entries. */
  public VersionVector withRequests(RequestEntries requests) {
    if (requests.list().isEmpty()) return withoutRequests();
    SortedMap<Long, Entry> byId = new TreeMap<>(Long::compareUnsigned);
    for (RequestEntry request : requests.list()) {
      Entry entry = request.toEntry();
      byId.put(entry.writerId(), entry);
    }
    for (Entry entry : entries)
      if (!RequestEntry.isRequestEntry(entry)) byId.put(entry.writerId(), entry);
    return new VersionVector(List.copyOf(byId.values()));
  }

  /** The same dots without request entries. */
  public VersionVector withoutRequests() {
    return hasRequests()
        ? new VersionVector(
            entries.stream().filter(it -> !RequestEntry.isRequestEntry(it)).toList())
        : this;
  }

  boolean hasRequests() {
    for (Entry entry : entries) if (RequestEntry.isRequestEntry(entry)) return true;
    return false;
  }

  /**
   * The newest {@code limit} entries, with that of the {@link Proposals}. A past is shortened by
   * {@link Pasts} instead.
   */
  public VersionVector pruned(int limit) {
    if (entries.size() <= limit) return this;
    return new VersionVector(
        entries.stream()
            .sorted(
                Comparator.comparing((Entry it) -> it.writerId() == Proposals.WRITER_ID)
                    .thenComparing(Entry::time)
                    .thenComparing(Entry::writerId)
                    .reversed())
            .limit(limit)
            .sorted((a, b) -> Long.compareUnsigned(a.writerId(), b.writerId()))
            .toList());
  }

  /** The vector without a dot, and without the later ones of its writer id. */
  VersionVector before(Dot dot) {
    List<Entry> kept = new ArrayList<>(entries.size());
    for (Entry entry : entries) {
      if (entry.writerId() != dot.writerId() || entry.counter() < dot.counter()) kept.add(entry);
      else if (dot.counter() > 1)
        kept.add(new Entry(entry.writerId(), dot.counter() - 1, entry.time()));
    }
    return new VersionVector(kept);
  }

  /** The entries, also those of requests, with dots that {@code other} does not contain. */
  public VersionVector beyond(VersionVector other) {
    if (isEmpty() || other.covers(this)) return EMPTY;
    return new VersionVector(entries.stream().filter(entry -> !other.covers(entry)).toList());
  }

  /** The dots that {@code other} contains too, without request entries. */
  VersionVector within(VersionVector other) {
    List<Entry> common = new ArrayList<>(entries.size());
    for (Entry entry : withoutRequests().entries) {
      long counter = Math.min(entry.counter(), other.counterOf(entry.writerId()));
      if (counter > 0) common.add(new Entry(entry.writerId(), counter, entry.time()));
    }
    return new VersionVector(common);
  }

  /** Whether the vector contains the dot. */
  public boolean covers(Dot dot) {
    return counterOf(dot.writerId()) >= dot.counter();
  }

  /** Whether the vector contains all dots of {@code other}. */
  public boolean covers(VersionVector other) {
    for (Entry entry : other.entries) if (!covers(entry)) return false;
    return true;
  }

  private boolean covers(Entry entry) {
    return RequestEntry.isRequestEntry(entry)
        ? covers(RequestEntry.of(entry).dot())
        : counterOf(entry.writerId()) >= entry.counter();
  }

  /** The highest counter of a writer id; 0 if there is none. */
  public long counterOf(long writerId) {
    int low = 0;
    int high = entries.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = Long.compareUnsigned(entries.get(middle).writerId(), writerId);
      if (order == 0) return entries.get(middle).counter();
      if (order < 0) low = middle + 1;
      else high = middle - 1;
    }
    return 0;
  }

  /** The latest time of all entries; {@link HybridTime#ZERO} if there is none. */
  public HybridTime latestTime() {
    HybridTime latest = HybridTime.ZERO;
    for (Entry entry : entries)
      if (!RequestEntry.isRequestEntry(entry)) latest = HybridTime.latest(latest, entry.time());
    return latest;
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  public int size() {
    return entries.size();
  }

  public void writeTo(ByteWriter out) {
    out.writeVarLong(entries.size());
    for (Entry entry : entries) {
      out.writeLong(entry.writerId())
          .writeVarLong(entry.counter())
          .writeLong(entry.time().packed());
    }
  }

  /**
   * Reads what {@link #writeTo} wrote.
   *
   * @throws MalformedBytesException if the bytes are not a version vector
   */
  public static VersionVector readFrom(ByteReader in) {
    int count = in.readCount(MIN_ENTRY_BYTES);
    if (count == 0) return EMPTY;
    List<Entry> entries = new ArrayList<>(count);
    try {
      for (int i = 0; i < count; i++) {
        entries.add(new Entry(in.readLong(), in.readVarLong(), new HybridTime(in.readLong())));
      }
      return new VersionVector(entries);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("invalid version vector: " + e.getMessage());
    }
  }
}
