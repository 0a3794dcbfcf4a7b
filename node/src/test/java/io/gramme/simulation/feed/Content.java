package io.gramme.simulation.feed;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.core.ring.Ring;
import io.gramme.simulation.Machine;
import io.gramme.simulation.Messages;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.util.List;
import java.util.Set;

/** What the replicas of a bucket with a feed store. It reads their stores directly. */
final class Content {

  /** The time without faults in which the replicas must become equal. */
  static final long RECOVERY_MILLIS = 240_000;

  private final World world;
  private final FeedScenario feed;
  private final List<Key> keys;

  Content(World world, FeedScenario feed) {
    this.world = world;
    this.feed = feed;
    this.keys = feed.keys;
  }

  void awaitEqualReplicas() {
    try {
      world.await(RECOVERY_MILLIS, "the replicas do not become equal", this::areReplicasEqual);
    } catch (ViolationException e) {
      world.members.participants().forEach(machine -> world.note(() -> textOf(machine)));
      throw e;
    }
  }

  private String textOf(Machine machine) {
    List<String> records =
        keys.stream()
            .map(machine::record)
            .map(it -> Messages.valuesOf(it.siblings()) + " N=" + it.policy().replicas())
            .toList();
    return "%s stores %s and %d hints".formatted(machine.id, records, machine.hints().size());
  }

  /** The values of each key at the owner of its partition, without the surplus twins. */
  List<Set<String>> values() {
    Ring ring = world.members.latestRing();
    return keys.stream()
        .map(key -> world.members.get(ring.owner(ring.partitionOf(key))).record(key).siblings())
        .map(stored -> Messages.valuesOf(stored.distinct()))
        .toList();
  }

  boolean areReplicasEqual() {
    Ring ring = world.members.latestRing();
    BucketCatalog catalog = world.members.latestCatalog();
    if (!world.members.areSettled() || !catalog.hasFeed(feed.bucket)) return false;
    for (Machine each : world.members.inService())
      if (each.isDamaged() || !each.hints().isEmpty()) return false;
    return keys.stream().allMatch(key -> isEqual(key, ring, catalog.replicasOf(key.bucket())));
  }

  /** After {@code n_val} has fallen, a record keeps its former replicas. */
  private boolean isEqual(Key key, Ring ring, int nVal) {
    List<Machine> all =
        ring.preferenceList(ring.partitionOf(key)).stream().map(world.members::get).toList();
    int replicas = nVal;
    for (Machine each : all) replicas = Math.max(replicas, each.record(key).policy().replicas());
    Siblings first = all.get(0).record(key).siblings();
    return first.firstExpiryMillis().isEmpty()
        && all.stream()
            .limit(replicas)
            .map(it -> it.record(key).siblings())
            .allMatch(it -> it.hasSameVersionsAs(first) && it.firstExpiryMillis().isEmpty());
  }
}
