package io.gramme.simulation.vnodes;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The values of a bucket, as a consumer has received them. */
final class Mirror {

  private final World world;
  private final Map<Blob, Set<String>> values = new HashMap<>();
  private final Map<Blob, Long> revisions = new HashMap<>();

  Mirror(World world) {
    this.world = world;
  }

  /** The values that a GET shows. */
  static Set<String> valuesOf(Siblings siblings) {
    Set<String> texts = new TreeSet<>();
    siblings.distinct().values().forEach(it -> texts.add(((Value) it.payload()).data().text()));
    return texts;
  }

  void clear() {
    values.clear();
  }

  void apply(Blob key, Siblings siblings) {
    world.note(() -> "the mirror has %s = %s".formatted(key.text(), valuesOf(siblings)));
    values.put(key, valuesOf(siblings));
    if (!world.scenario.isConsistent() || siblings.isEmpty()) return;
    long revision = Ballots.revisionOf(siblings);
    if (revisions.merge(key, revision, Math::max) > revision)
      throw new ViolationException("the consistent key " + key.text() + " goes back");
  }

  void check(Key key, Set<String> ofBucket) {
    Set<String> own = values.getOrDefault(key.name(), Set.of());
    if (!own.equals(ofBucket))
      throw new ViolationException(
          "the mirror has %s = %s, the bucket %s".formatted(key.name().text(), own, ofBucket));
  }
}
