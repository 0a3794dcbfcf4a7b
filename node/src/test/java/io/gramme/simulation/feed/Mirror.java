package io.gramme.simulation.feed;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.simulation.Messages;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The values of a bucket, as a consumer has received them. */
final class Mirror {

  private final World world;
  private final FeedScenario feed;
  private final Map<Blob, Set<String>> values = new HashMap<>();
  private final Map<Blob, Long> revisions = new HashMap<>();

  Mirror(World world, FeedScenario feed) {
    this.world = world;
    this.feed = feed;
  }

  void clear() {
    values.clear();
  }

  void apply(Blob key, Siblings siblings) {
    world.note(
        new Key(feed.bucket, key),
        () -> "the mirror has %s = %s".formatted(key.text(), Messages.valuesOf(siblings)));
    values.put(key, Messages.valuesOf(siblings));
    if (!feed.isConsistent || siblings.isEmpty()) return;
    long revision = Ballots.revisionOf(siblings);
    if (revisions.merge(key, revision, Math::max) > revision)
      throw new ViolationException("the consistent key " + key.text() + " goes back");
  }

  void check(Key key, Set<String> ofBucket) {
    Set<String> own = values.getOrDefault(key.name(), Set.of());
    if (!own.equals(ofBucket))
      throw new ViolationException(
          key, "the mirror has %s = %s, the bucket %s".formatted(key.name().text(), own, ofBucket));
  }
}
