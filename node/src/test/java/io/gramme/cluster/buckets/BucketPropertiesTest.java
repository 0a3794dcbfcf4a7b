package io.gramme.cluster.buckets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Durability;
import io.gramme.core.quorum.Quorum;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BucketPropertiesTest {

  @Test
  void acceptsAndParsesEveryDefault() {
    assertThat(
            PropertyRules.problemsIn(
                BucketProperties.NEW_TYPE.asMap(), BucketProperties.DEFAULT_TYPE))
        .isEmpty();
    for (String name : List.of("r", "w", "rw", "dw")) {
      assertThat(BucketProperties.DEFAULT_TYPE.quorum(name)).isEqualTo(Quorum.QUORUM);
    }
    for (String name : List.of("pr", "pw", "node_confirms")) {
      assertThat(BucketProperties.DEFAULT_TYPE.quorum(name)).isEqualTo(Quorum.of(0));
    }
    assertThat(BucketProperties.DEFAULT_TYPE.durability()).isEqualTo(Durability.SYNC);
    assertThat(BucketProperties.DEFAULT_TYPE.notfoundOk()).isTrue();
    assertThat(BucketProperties.DEFAULT_TYPE.basicQuorum()).isFalse();
    assertThat(BucketProperties.DEFAULT_TYPE.strictQuorum()).isFalse();
  }

  @Test
  void lastWriteWinsOverridesSiblings() {
    assertThat(BucketProperties.NEW_TYPE.keepsSiblings()).isTrue();
    assertThat(BucketProperties.NEW_TYPE.with(Map.of("last_write_wins", true)).keepsSiblings())
        .isFalse();
  }

  /** A released node may have stored such a quorum, or the type's N may be lower now. */
  @Test
  void quorumAboveNMeansAllReplicas() {
    BucketProperties bucket = BucketProperties.DEFAULT_TYPE.with(Map.of("r", 4, "w", 3));
    assertThat(bucket.quorum("r")).isEqualTo(Quorum.ALL);
    assertThat(bucket.quorum("w")).isEqualTo(Quorum.of(3));
    assertThat(bucket.with(Map.of("n_val", 2)).quorum("w")).isEqualTo(Quorum.ALL);
    assertThat(bucket.with(Map.of("n_val", 5)).quorum("r")).isEqualTo(Quorum.of(4));
  }
}
