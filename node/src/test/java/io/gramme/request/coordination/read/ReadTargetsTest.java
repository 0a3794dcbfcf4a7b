package io.gramme.request.coordination.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.request.coordination.RequestPlanner;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadTargetsTest {

  private static final Key CART = Key.of("carts", "ann");
  private static final List<Member> MEMBERS =
      Stream.of("ann", "bob", "cat", "dan", "eve").map(id -> Member.of(new NodeId(id))).toList();
  private static final Ring RING = Ring.of(RingVersion.first(MEMBERS, 16, 3));
  private static final int PARTITION = RING.partitionOf(CART);
  private static final List<NodeId> ORDER = RING.preferenceList(PARTITION);

  @Test
  void namesOnlyPrimariesWhenAllAreReachable() {
    assertThat(targets(Map.of())).isEqualTo(new ReadTargets(PARTITION, at(0, 1, 2), at()));
    assertThat(targets(Map.of("n_val", 1))).isEqualTo(new ReadTargets(PARTITION, at(0), at()));
  }

  @Test
  void namesNextReachableFallbackForEachUnreachablePrimary() {
    assertThat(targets(Map.of(), 0)).isEqualTo(new ReadTargets(PARTITION, at(1, 2), at(3)));
    assertThat(targets(Map.of(), 1, 3)).isEqualTo(new ReadTargets(PARTITION, at(0, 2), at(4)));
    assertThat(targets(Map.of(), 0, 1, 2)).isEqualTo(new ReadTargets(PARTITION, at(), at(3, 4)));
  }

  @Test
  void namesNoFallbackWithStrictQuorum() {
    assertThat(targets(Map.of(BucketProperties.STRICT_QUORUM, true), 0))
        .isEqualTo(new ReadTargets(PARTITION, at(1, 2), at()));
  }

  /**
   * @param unreachable places in the preference list
   */
  private static ReadTargets targets(Map<String, Object> bucket, int... unreachable) {
    RequestPlanner planner = new RequestPlanner(RING, BucketProperties.DEFAULT_TYPE.with(bucket));
    Set<NodeId> reachable = new HashSet<>(ORDER);
    at(unreachable).forEach(reachable::remove);
    return ReadTargets.of(planner.readWithoutQuorums(CART), reachable);
  }

  private static List<NodeId> at(int... places) {
    return IntStream.of(places).mapToObj(ORDER::get).toList();
  }
}
