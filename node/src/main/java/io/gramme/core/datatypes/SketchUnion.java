package io.gramme.core.datatypes;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Floors;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.SketchPart;
import io.gramme.core.causality.SortedEntries;
import io.gramme.core.causality.StateEdit.ContentChange;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adds elements to a HyperLogLog, whose dots are {@link SketchPart}s. */
record SketchUnion(HyperLogLog added) implements ContentChange {

  /** The newest additions that keep their dots. At twice as many, an update folds the others. */
  static final int KEPT_ADDITIONS = 64;

  /** The same for their size. */
  private static final int KEPT_BYTES = 8 << 10;

  @Override
  public SortedEntries<Dot, Blob> apply(
      SortedEntries<Dot, Blob> sketches, Dot dot, HybridTime time) {
    return SortedEntries.of(dot, merge(sketches, Floors.NONE).merge(added).encoded());
  }

  @Override
  public SortedEntries<Dot, Blob> applyInFormat6(
      SortedEntries<Dot, Blob> sketches, Floors floors, Dot dot, HybridTime time) {
    SortedMap<Dot, SketchPart> old = new TreeMap<>();
    sketches.forEach((it, payload) -> old.put(it, SketchPart.of(it, payload)));
    old.keySet().removeAll(kept(old));
    SketchPart own =
        old.isEmpty()
            ? new SketchPart(time, added.encoded(), Blob.EMPTY, List.of())
            : folding(old, floors.deleted(), time);
    return sketches.only(it -> !old.containsKey(it)).with(SortedEntries.of(dot, own.payload()));
  }

  private static Set<Dot> kept(Map<Dot, SketchPart> parts) {
    Set<Dot> kept = new HashSet<>();
    long all = parts.values().stream().mapToLong(it -> it.added().size()).sum();
    if (parts.size() < 2 * KEPT_ADDITIONS && all < 2 * KEPT_BYTES)
      return Set.copyOf(parts.keySet());
    List<Dot> newestFirst = new ArrayList<>(parts.keySet());
    newestFirst.sort(Comparator.comparing((Dot it) -> parts.get(it).time()).reversed());
    long bytes = 0;
    for (Dot dot : newestFirst) {
      bytes += parts.get(dot).added().size();
      if (kept.size() == KEPT_ADDITIONS || bytes > KEPT_BYTES) break;
      // A folded sketch is large, so a key keeps only those of concurrent updates.
      if (!parts.get(dot).hasFolded()) kept.add(dot);
    }
    return kept;
  }

  private SketchPart folding(Map<Dot, SketchPart> old, VersionVector deleted, HybridTime time) {
    List<Blob> sketches = new ArrayList<>();
    List<Dot> additions = new ArrayList<>();
    boolean areKnown = true;
    for (var entry : old.entrySet()) {
      SketchPart part = entry.getValue();
      collect(part, deleted, sketches);
      if (part.added().size() > 0) additions.add(entry.getKey());
      if (!part.hasFolded() || part.hasFoldedAnyOf(deleted)) continue;
      additions.addAll(part.firsts());
      areKnown &= !part.firsts().isEmpty();
    }
    SortedMap<Long, Dot> firsts = new TreeMap<>();
    additions.stream().sorted().forEach(it -> firsts.putIfAbsent(it.writerId(), it));
    return new SketchPart(
        time,
        added.encoded(),
        HyperLogLog.unionOf(sketches).encoded(),
        areKnown ? List.copyOf(firsts.values()) : List.of());
  }

  /** The union of all sketches of a value that no delete has voided. */
  static HyperLogLog merge(SortedEntries<Dot, Blob> parts, Floors floors) {
    VersionVector deleted = floors.deleted();
    List<Blob> sketches = new ArrayList<>();
    parts.forEach((dot, payload) -> collect(SketchPart.of(dot, payload), deleted, sketches));
    return HyperLogLog.unionOf(sketches);
  }

  private static void collect(SketchPart part, VersionVector deleted, List<Blob> sketches) {
    if (part.added().size() > 0) sketches.add(part.added());
    if (part.hasFolded() && !part.hasFoldedAnyOf(deleted)) sketches.add(part.folded());
  }
}
