package io.gramme.core.datatypes;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.SortedEntries;
import io.gramme.core.causality.StateEdit.ContentChange;
import io.gramme.core.model.Blob;

/** Merges new elements into a HyperLogLog. */
record SketchUnion(HyperLogLog added) implements ContentChange {

  @Override
  public SortedEntries<Dot, Blob> apply(
      SortedEntries<Dot, Blob> sketches, Dot dot, HybridTime time) {
    Blob union = merge(sketches).merge(added).encoded();
    return SortedEntries.of(dot, union);
  }

  /** The union of all sketches of a value. */
  static HyperLogLog merge(SortedEntries<Dot, Blob> sketches) {
    return sketches.values().stream()
        .map(HyperLogLog::decode)
        .reduce(HyperLogLog::merge)
        .orElse(HyperLogLog.EMPTY);
  }
}
