package io.gramme.cluster.buckets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.PropertyComparison.Conflict;
import io.gramme.cluster.buckets.PropertyComparison.Side;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.quorum.Quorum;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConsistentRulesTest {

  private static final Scope TYPE = Scope.ofType("names");
  private static final Bucket USERS = new Bucket("names", Blob.utf8("users"));
  private static final BucketProperties CONSISTENT = BucketProperties.newConsistentType(3);
  private static final Entry CREATED = entry(1, BucketProperties.ownOfConsistent(3));

  /** What the first release stores if a client sends these names. */
  private static final Map<String, Object> WITHOUT_EFFECT =
      Map.of("consistent", true, "gramme_consistent", true);

  private static Entry entry(long time, Map<String, Object> values) {
    return new Entry(new HybridTime(time), "ann", values);
  }

  @Test
  void keepsTypeOrdinaryWhenAnEarlierVersionStoredTheNames() {
    BucketCatalog catalog = BucketCatalog.EMPTY.with(TYPE, entry(1, WITHOUT_EFFECT));
    BucketProperties type = catalog.ofType("names").orElseThrow();

    assertThat(type.isConsistent()).isFalse();
    assertThat(catalog.hasConsistentTypes()).isFalse();
    assertThat(PropertyRules.problemsIn(type.asMap(), type)).isEmpty();
    assertThat(PropertyRules.problemsIn(BucketProperties.CONSISTENT_FLAGS, type)).isNotEmpty();
    assertThat(IneffectiveProperty.among(WITHOUT_EFFECT, type)).hasSize(2);
    assertThat(creationOf(type)).doesNotContainKeys("gramme_consistent", "gramme_consensus");
  }

  @Test
  void consistentTypeWinsInAnyOrderWhenTwoNodesCreateOneName() {
    Entry later = entry(2, Map.of("n_val", 5));

    BucketCatalog one = BucketCatalog.EMPTY.with(TYPE, CREATED).with(TYPE, later);
    BucketCatalog other = BucketCatalog.EMPTY.with(TYPE, later).with(TYPE, CREATED);

    assertThat(one).isEqualTo(other);
    assertThat(one.ofType("names")).contains(CONSISTENT);
  }

  @Test
  void ignoresFixedPropertiesThatWereCheckedAgainstTheLosingType() {
    Map<String, Object> change = Map.of("n_val", 5, "allow_mult", true, "note", "kept");
    BucketCatalog catalog =
        BucketCatalog.EMPTY.with(Scope.of(USERS), entry(2, change)).with(TYPE, CREATED);
    BucketProperties expected = CONSISTENT.with(Map.of("note", "kept"));

    assertThat(catalog.of(USERS)).contains(expected);
    assertThat(catalog.maxReplicas()).isEqualTo(3);
    Entry changed = catalog.changed(TYPE, change, new HybridTime(3), "bob");
    assertThat(catalog.with(TYPE, changed).ofType("names")).contains(expected);
  }

  @Test
  void queriesReadAMajorityWhateverTheStoredQuorumIs() {
    assertThat(CONSISTENT.with(Map.of("r", 1)).quorum("r")).isEqualTo(Quorum.QUORUM);
  }

  @Test
  void restoresTypeWithTheReplicasOfItsNewRing() {
    BucketProperties five = BucketProperties.newConsistentType(5);

    assertThat(creationOf(five)).isEqualTo(BucketProperties.CONSISTENT_FLAGS);
    assertThat(comparison(five, CONSISTENT).conflicts(() -> true)).isEmpty();
  }

  @Test
  void restoresRuleForPutsOnlyInANewType() {
    BucketProperties once = CONSISTENT.with(Map.of(BucketProperties.PUT_ONCE, true));

    assertThat(BucketProperties.requestsPutOnce(creationOf(once))).isTrue();
    assertThat(BucketProperties.requestsPutOnce(creationOf(CONSISTENT))).isFalse();
    assertThat(comparison(once, CONSISTENT).change(Set.of())).isEmpty();
  }

  @Test
  void conflictsWhenOnlyOneSideIsConsistent() {
    BucketProperties ordinary = BucketProperties.DEFAULT_TYPE.with(WITHOUT_EFFECT);

    assertThat(comparison(CONSISTENT, ordinary).conflicts(() -> false))
        .singleElement()
        .matches(conflict -> conflict.losesDataOf(CONSISTENT))
        .extracting(Conflict::description)
        .isEqualTo(
            "gramme_consistent is true in the backup, but false in the ring, where it cannot change");
    assertThat(comparison(ordinary, CONSISTENT).conflicts(() -> false)).hasSize(1);
  }

  private static Map<String, Object> creationOf(BucketProperties type) {
    return new PropertyComparison(Side.ofType("names", type), Side.ofNewType(type))
        .creation(Set.of());
  }

  private static PropertyComparison comparison(BucketProperties backup, BucketProperties ring) {
    return new PropertyComparison(Side.ofType("names", backup), Side.ofType("names", ring));
  }
}
