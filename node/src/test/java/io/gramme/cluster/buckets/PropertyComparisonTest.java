package io.gramme.cluster.buckets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.PropertyComparison.Conflict;
import io.gramme.cluster.buckets.PropertyComparison.Side;
import io.gramme.core.model.DataType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PropertyComparisonTest {

  private static final BucketProperties DEFAULTS = BucketProperties.DEFAULT_TYPE;
  private static final Side UNSET = Side.inheriting(DEFAULTS);

  @Test
  void replacesDefaultsWhenRingHasNoKeys() {
    var comparison = new PropertyComparison(bucket(Map.of("n_val", 1, "team", "shop")), UNSET);
    assertThat(comparison.conflicts(() -> false)).isEmpty();
    assertThat(comparison.change(Set.of())).isEqualTo(Map.of("n_val", 1, "team", "shop"));
    assertThat(comparison.change(Set.of("n_val"))).isEqualTo(Map.of("team", "shop"));
  }

  @Test
  void reportsDefaultWhenRingHasKeys() {
    var comparison = new PropertyComparison(bucket(Map.of("gramme_expires_in", 60)), UNSET);
    assertThat(descriptions(comparison, true))
        .containsExactly(
            "gramme_expires_in is 60 in the backup, but 0 in the ring, which stores keys there");
  }

  @Test
  void reportsValueThatOnlyRingSets() {
    var comparison = new PropertyComparison(UNSET, bucket(Map.of("n_val", 5, "team", "shop")));
    assertThat(descriptions(comparison, false))
        .containsExactly("n_val is 3 in the backup, but 5 in the ring");
  }

  @Test
  void reportsNoConflictForPropertyWithoutEffect() {
    Side backup = bucket(Map.of("ttl", 1800, "team", "shop", "gramme_typo", 1));
    var comparison = new PropertyComparison(backup, bucket(Map.of("ttl", 5, "old_vclock", 1)));
    assertThat(descriptions(comparison, true)).isEmpty();
    assertThat(comparison.change(Set.of())).isEqualTo(Map.of("team", "shop"));
  }

  @Test
  void doesNotRepeatConflictOfType() {
    Side inherited = Side.inheriting(DEFAULTS.with(Map.of("n_val", 2)));
    assertThat(descriptions(new PropertyComparison(inherited, UNSET), true)).isEmpty();
  }

  @Test
  void sendsAllForQuorumAboveReplicas() {
    BucketProperties type = DEFAULTS.with(Map.of("w", 3));
    Side backup = new Side(type.with(Map.of("n_val", 1)), type);
    var first = new PropertyComparison(backup, Side.inheriting(type));
    assertThat(first.conflicts(() -> false)).isEmpty();
    assertThat(first.change(Set.of())).isEqualTo(Map.of("n_val", 1, "w", "all"));

    var second = new PropertyComparison(backup, new Side(type.with(first.change(Set.of())), type));
    assertThat(second.conflicts(() -> true)).isEmpty();
    assertThat(second.change(Set.of())).isEmpty();
  }

  @Test
  void reportsValueThatRingRejects() {
    var comparison = new PropertyComparison(bucket(Map.of("sync_on_write", "often")), UNSET);
    assertThat(descriptions(comparison, false)).singleElement().asString().contains("accepts");
  }

  @Test
  void createsOrdinaryTypeWhenDataTypeHadNoEffect() {
    assertThat(creation(BucketProperties.NEW_TYPE.with(Map.of("datatype", "set")))).isEmpty();
  }

  @Test
  void createsSketchesWithTheirPrecision() {
    for (int precision : List.of(4, 14, 16))
      assertThat(creation(typeOf(DataType.HLL).with(Map.of("hll_precision", precision))))
          .isEqualTo(Map.of("datatype", "hll", "hll_precision", precision));
  }

  @Test
  void losesDataWithOtherDataType() {
    var comparison =
        new PropertyComparison(
            Side.ofType("tags", typeOf(DataType.SET)), Side.ofType("tags", typeOf(DataType.GSET)));
    assertThat(comparison.change(Set.of())).isEmpty();
    assertThat(comparison.conflicts(() -> false))
        .singleElement()
        .matches(conflict -> conflict.losesDataOf(typeOf(DataType.SET)));
  }

  @Test
  void losesDataOnlyWhenBackupKeepsSiblings() {
    Conflict conflict = new Conflict("allow_mult", "");
    assertThat(conflict.losesDataOf(BucketProperties.NEW_TYPE)).isTrue();
    assertThat(conflict.losesDataOf(DEFAULTS)).isFalse();
    assertThat(new Conflict("n_val", "").losesDataOf(BucketProperties.NEW_TYPE)).isFalse();
  }

  private static Map<String, Object> creation(BucketProperties type) {
    var comparison = new PropertyComparison(Side.ofType("t", type), Side.ofNewType(type));
    assertThat(comparison.conflicts(() -> false)).isEmpty();
    return comparison.creation(Set.of());
  }

  private static BucketProperties typeOf(DataType type) {
    return BucketProperties.NEW_TYPE.with(BucketProperties.ownOf(type));
  }

  private static Side bucket(Map<String, Object> own) {
    return new Side(DEFAULTS.with(own), DEFAULTS);
  }

  private static List<String> descriptions(PropertyComparison comparison, boolean hasKeys) {
    return comparison.conflicts(() -> hasKeys).stream().map(Conflict::description).toList();
  }
}
