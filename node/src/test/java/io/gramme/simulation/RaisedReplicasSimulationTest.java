package io.gramme.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.causality.Context;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.WriteOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The records keep their lower N if {@code n_val} rises while all members already store them. */
class RaisedReplicasSimulationTest {
  private static final Bucket BUCKET = Key.of("raised", "any").bucket();
  private static final List<Key> KEYS =
      IntStream.range(0, 16).mapToObj(it -> new Key(BUCKET, Blob.utf8("k" + it))).toList();

  @Test
  void fillsAllReplicasWhenRingGrowsAfterRise() {
    Scenario scenario = Scenario.of(2).nodes(3).faults();
    scenario.partitions = 8;
    World world = World.of(scenario);
    assertThat(world.add(new RiseAndJoin(world)).runUntilHealed().violation()).isEmpty();
  }

  private record RiseAndJoin(World world) implements Clients {
    @Override
    public Map<BucketCatalog.Scope, Map<String, Object>> buckets() {
      return Map.of();
    }

    @Override
    public void begin() {
      Machine first = world.members.all().get(0);
      WriteOptions options = WriteOptions.defaults(Duration.ofSeconds(2));
      for (Key key : KEYS)
        first.deliver(
            it -> new KeyValue(it).put(key, Context.NONE, Value.text("milk"), options, any -> {}));
      world.runFor(1_000);
      world.operator.set(first, BUCKET, "n_val", 4);
      world.runFor(30_000);
      world.operator.join(1);
    }

    @Override
    public boolean isDone() {
      return world.members.areSettled();
    }

    @Override
    public void check() {
      world.runFor(60_000);
      assertThat(world.members.participants()).hasSize(4);
      for (Machine member : world.members.participants())
        assertThat(KEYS)
            .as("keys at %s", member.id)
            .noneMatch(key -> member.record(key).siblings().isEmpty());
    }
  }
}
