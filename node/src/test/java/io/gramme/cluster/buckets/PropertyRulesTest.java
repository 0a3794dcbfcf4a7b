package io.gramme.cluster.buckets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.PropertyRules.Problem;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PropertyRulesTest {

  private static final String HALF_A_PAIR = "\udc00";

  static List<Arguments> accepted() {
    return List.of(
        Arguments.of("n_val", 1),
        Arguments.of("n_val", 100),
        Arguments.of("r", 0),
        Arguments.of("w", 3),
        Arguments.of("pr", "one"),
        Arguments.of("pw", "all"),
        Arguments.of("rw", "quorum"),
        Arguments.of("dw", "quorum"),
        Arguments.of("node_confirms", 2),
        Arguments.of("allow_mult", true),
        Arguments.of("last_write_wins", false),
        Arguments.of("sync_on_write", "all"),
        Arguments.of("gramme_durability", "sync"),
        Arguments.of("gramme_expires_in", 0),
        Arguments.of("gramme_expires_in", 3_153_600_000L),
        Arguments.of("gramme_strict_quorum", true),
        Arguments.of("of_another_store", "anything"),
        Arguments.of("precommit", List.of(Map.of("mod", "m", "fun", "f"))),
        Arguments.of("control \u0000 and \u2028", "\n\u001b[31m\ud83d\ude00"),
        Arguments.of("large", new BigInteger("9".repeat(40))));
  }

  static List<Arguments> refused() {
    return List.of(
        Arguments.of("n_val", 0, "not_integer"),
        Arguments.of("n_val", 101, "not_integer"),
        Arguments.of("n_val", "3", "not_integer"),
        Arguments.of("n_val", 3.0, "not_integer"),
        Arguments.of("n_val", 3L << 33, "not_integer"),
        Arguments.of("r", 4, "not_valid_quorum"),
        Arguments.of("r", -1, "not_valid_quorum"),
        Arguments.of("w", "default", "not_valid_quorum"),
        Arguments.of("dw", "2", "not_valid_quorum"),
        Arguments.of("pr", "most", "not_valid_quorum"),
        Arguments.of("pw", true, "not_valid_quorum"),
        Arguments.of("rw", List.of(), "not_valid_quorum"),
        Arguments.of("node_confirms", 4, "not_valid_quorum"),
        Arguments.of("allow_mult", "true", "not_boolean"),
        Arguments.of("basic_quorum", 1, "not_boolean"),
        Arguments.of("notfound_ok", "no", "not_boolean"),
        Arguments.of("last_write_wins", 0, "not_boolean"),
        Arguments.of("gramme_strict_quorum", "yes", "not_boolean"),
        Arguments.of("sync_on_write", "perhaps", "not_valid_sync_on_write"),
        Arguments.of("sync_on_write", true, "not_valid_sync_on_write"),
        Arguments.of("gramme_expires_in", -1, "not_seconds"),
        Arguments.of("gramme_expires_in", 3_153_600_001L, "not_seconds"),
        Arguments.of("gramme_expires_in", "60", "not_seconds"),
        Arguments.of("gramme_expires_in", 1.5, "not_seconds"),
        Arguments.of("gramme_durability", "SYNC", "not_buffered_os_or_sync"),
        Arguments.of("gramme_durability", 1, "not_buffered_os_or_sync"),
        Arguments.of("gramme_expires", 60, "unknown_property"),
        Arguments.of("x", HALF_A_PAIR, "not_text"),
        Arguments.of("x", "\ud800\ud800\udc00", "not_text"),
        Arguments.of(HALF_A_PAIR, 1, "not_text"),
        Arguments.of("x", List.of(Map.of("y", List.of(HALF_A_PAIR))), "not_text"),
        Arguments.of("x", Map.of(HALF_A_PAIR, 1), "not_text"),
        Arguments.of("x", Double.POSITIVE_INFINITY, "out_of_range"),
        Arguments.of("x", List.of(1, Double.NEGATIVE_INFINITY), "out_of_range"),
        Arguments.of("n".repeat(1_025), 1, "name_too_long"),
        Arguments.of("x", Map.of("n".repeat(1_025), 1), "name_too_long"));
  }

  @ParameterizedTest
  @MethodSource("accepted")
  void acceptsValidValues(String name, Object value) {
    assertThat(problems(BucketProperties.DEFAULT_TYPE, Map.of(name, value))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("refused")
  void rejectionNamesPropertyAndPermittedValues(String name, Object value, String code) {
    List<Problem> problems = problems(BucketProperties.DEFAULT_TYPE, Map.of(name, value));
    assertThat(problems).hasSize(1);
    assertThat(problems.get(0).property()).isEqualTo(name);
    assertThat(problems.get(0).code()).isEqualTo(code);
    assertThat(problems.get(0).permitted()).isNotEmpty();
  }

  @Test
  void rejectsNullAtAnyDepth() {
    Map<String, Object> change = new HashMap<>();
    change.put("x", null);
    change.put("y", List.of(change));
    assertThat(problems(BucketProperties.DEFAULT_TYPE, change))
        .extracting(Problem::code)
        .containsExactly("not_a_value", "not_a_value");
  }

  @Test
  void checksQuorumsAgainstReplicasOfSameChange() {
    BucketProperties bucket = BucketProperties.DEFAULT_TYPE;
    assertThat(problems(bucket, Map.of("n_val", 5, "r", 4))).isEmpty();
    assertThat(problems(bucket, Map.of("n_val", 2, "r", 3)))
        .extracting(Problem::property)
        .containsExactly("r");
  }

  @Test
  void rejectsFewerReplicasThanStoredQuorum() {
    BucketProperties bucket = BucketProperties.DEFAULT_TYPE.with(Map.of("pw", 3));
    assertThat(problems(bucket, Map.of("n_val", 2)))
        .containsExactly(new Problem("n_val", "below_quorum", "3 or more while pw is 3"));
    assertThat(problems(bucket, Map.of("n_val", 2, "pw", 2))).isEmpty();
  }

  /** A released node accepts these values. A client that reads a bucket may send them back. */
  @Test
  void acceptsEffectiveValues() {
    BucketProperties bucket =
        BucketProperties.DEFAULT_TYPE.with(
            Map.of("r", 4, "gramme_expires", 60, "sync_on_write", "perhaps"));
    assertThat(problems(bucket, bucket.asMap())).isEmpty();
    assertThat(problems(bucket, Map.of("allow_mult", true))).isEmpty();
    assertThat(problems(bucket, Map.of("r", 5))).hasSize(1);
  }

  private static List<Problem> problems(BucketProperties current, Map<String, Object> change) {
    return PropertyRules.problemsIn(change, current);
  }
}
