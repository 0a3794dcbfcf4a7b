package io.gramme.redis.command;

import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;
import io.gramme.core.model.Blob;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A hash or a set. Its bytes are the byte 1, and then each {@link Entry}. The names ascend as
 * unsigned bytes. A lookup or a change takes logarithmic time, and an entry that none has touched
 * is only an offset. Not thread-safe.
 *
 * <p>A sorted set is a hash whose values are scores: eight bytes of IEEE 754, the highest first.
 */
final class Entries implements Content {

  private static final byte FORMAT = 1;

  private final ValueType type;
  private final Rope<Entry> byName;
  private final int bytes;

  /** The bytes, until the first change. */
  private final Optional<Blob> stored;

  /** The first range of a sorted set creates it, and all later changes maintain it. */
  private Optional<Rope<ScoredMember>> byScore = Optional.empty();

  private Entries(ValueType type, Rope<Entry> byName, int bytes, Optional<Blob> stored) {
    this.type = type;
    this.byName = byName;
    this.bytes = bytes;
    this.stored = stored;
  }

  static Entries empty(ValueType type) {
    return new Entries(type, Rope.of(List.of()), 1, Optional.empty());
  }

  /** Empty unless the bytes have the format, and at least one entry. */
  static Optional<Entries> parse(ValueType type, Blob data) {
    byte[] bytes = data.bytes();
    if (bytes.length < 2 || bytes[0] != FORMAT) return Optional.empty();
    ImmutableIntArray.Builder offsets = ImmutableIntArray.builder();
    Entry earlier = new Entry(type, bytes);
    Entry later = new Entry(type, bytes);
    for (int offset = 1; offset < bytes.length; offset += earlier.bytes()) {
      if (!later.moveTo(offset)
          || (offset > 1 && !earlier.precedes(later))
          || (type == ValueType.ZSET && Double.isNaN(later.score()))) return Optional.empty();
      offsets.add(offset);
      Entry free = earlier;
      earlier = later;
      later = free;
    }
    List<Entry> all = Lists.transform(offsets.build().asList(), it -> Entry.at(type, bytes, it));
    return Optional.of(new Entries(type, Rope.of(all), bytes.length, Optional.of(data)));
  }

  @Override
  public ValueType type() {
    return type;
  }

  @Override
  public int bytes() {
    return bytes;
  }

  @Override
  public Blob data() {
    if (stored.isPresent()) return stored.get();
    ByteBuffer out = ByteBuffer.allocate(bytes).put(FORMAT);
    byName.forEachRun(run -> run.get(0).copyThrough(run.get(run.size() - 1), out));
    return Blob.wrap(out.array());
  }

  boolean isEmpty() {
    return byName.isEmpty();
  }

  int count() {
    return byName.size();
  }

  void forEach(Consumer<Entry> action) {
    byName.forEachRun(run -> run.forEach(action));
  }

  Optional<Entry> get(Blob name) {
    return at(indexOf(name), name);
  }

  /** The members of a sorted set, in ascending order. */
  Rope<ScoredMember> byScore() {
    if (byScore.isEmpty()) {
      List<ScoredMember> all = new ArrayList<>(count());
      forEach(each -> all.add(ScoredMember.of(each)));
      // The sort is stable, so equal scores keep the order of their names.
      all.sort(Comparator.comparingDouble(ScoredMember::score));
      byScore = Optional.of(Rope.of(all));
    }
    return byScore.get();
  }

  /** A copy with a new or changed entry. A set ignores the value. */
  Entries with(Blob name, Blob value) {
    return replaced(name, List.of(Entry.of(type, name, value)));
  }

  Entries without(Blob name) {
    return replaced(name, List.of());
  }

  private Entries replaced(Blob name, List<Entry> added) {
    int index = indexOf(name);
    List<Entry> removed = at(index, name).map(List::of).orElse(List.of());
    Entries next =
        new Entries(
            type,
            byName.spliced(index, index + removed.size(), added),
            bytes - bytesOf(removed) + bytesOf(added),
            Optional.empty());
    next.byScore = byScore.map(it -> reordered(it, removed, added));
    return next;
  }

  private static Rope<ScoredMember> reordered(
      Rope<ScoredMember> before, List<Entry> removed, List<Entry> added) {
    Rope<ScoredMember> order = before;
    for (Entry each : removed) {
      int rank = order.countWhile(ScoredMember.of(each)::follows);
      order = order.spliced(rank, rank + 1, List.of());
    }
    for (Entry each : added) {
      ScoredMember member = ScoredMember.of(each);
      int rank = order.countWhile(member::follows);
      order = order.spliced(rank, rank, List.of(member));
    }
    return order;
  }

  private static int bytesOf(List<Entry> atMostOne) {
    return atMostOne.isEmpty() ? 0 : atMostOne.get(0).bytes();
  }

  private int indexOf(Blob name) {
    return byName.countWhile(it -> it.compareName(name) < 0);
  }

  private Optional<Entry> at(int index, Blob name) {
    return index == count()
        ? Optional.empty()
        : Optional.of(byName.get(index)).filter(it -> it.compareName(name) == 0);
  }
}
