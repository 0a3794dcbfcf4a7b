package io.gramme.simulation.values;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.StoredIndexes;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.model.Bucket;
import io.gramme.simulation.Machine;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Changes the declared indexes of buckets, and checks that no change undoes another. */
final class Declarer {

  private record Declared(Machine at, Bucket bucket, String index) {}

  private final World world;
  private final Set<Declared> lasting = new LinkedHashSet<>();

  Declarer(World world) {
    this.world = world;
  }

  /**
   * Sets the index of {@link Tags}. During a split, each side also declares an index of its own.
   */
  void declare(Machine machine, Bucket bucket, Map<String, String> ofTags) {
    // These histories store all declarations as one value, as a ring with members of 0.3.0 does.
    if (world.scenario.seed % 4 == 0) {
      world.operator.set(machine, bucket, BucketProperties.INDEXES, ofTags);
      return;
    }
    world.operator.change(
        machine,
        bucket,
        before -> StoredIndexes.change(Tags.declaredIn(before), FieldIndexes.of(ofTags)));
    world.members.inService().stream()
        .filter(other -> other.isAwake() && !machine.isJoinedTo(other))
        .findFirst()
        .ifPresent(other -> {
          world.count(ValueEvent.DECLARATIONS_DURING_SPLITS, 1);
          add(new Declared(machine, bucket, "left_num"));
          add(new Declared(other, bucket, "right_text"));
        });
  }

  private void add(Declared added) {
    world.operator.change(
        added.at(),
        added.bucket(),
        before -> {
          lasting.add(added);
          Map<String, String> all = before.indexes().toProperty();
          all.put(added.index(), "/a/0");
          return StoredIndexes.change(before.indexes(), FieldIndexes.of(all));
        });
  }

  /** Checks the healed ring. Row "any write": a removed node can take its change with it. */
  void check() {
    for (Declared each : lasting)
      if (!each.at().isRemoved()
          && !world
              .members
              .latestCatalog()
              .declarations()
              .of(each.bucket())
              .toProperty()
              .containsKey(each.index()))
        throw new ViolationException("I9: the declared index " + each.index() + " is lost");
  }
}
