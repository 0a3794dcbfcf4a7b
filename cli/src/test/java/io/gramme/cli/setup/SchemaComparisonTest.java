package io.gramme.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SchemaComparisonTest {

  private static final Scope TYPE = Scope.ofType("shop");
  private static final Scope PEOPLE = new Scope("shop", Blob.utf8("people"));
  private static final String INDEXES = BucketProperties.INDEXES;
  private static final String EXPIRES_IN = BucketProperties.EXPIRES_IN;

  private static RingSchema ring(Map<String, Object> type, Map<String, Object> people) {
    return new RingSchema(
        Map.of("shop", BucketProperties.NEW_TYPE.with(type)),
        people.isEmpty() ? Map.of() : Map.of(PEOPLE, people));
  }

  private static List<String> changes(Schema wanted, RingSchema ring) {
    SchemaComparison comparison = new SchemaComparison(wanted, ring);
    assertThat(comparison.objections()).isEmpty();
    return comparison.changes().stream().map(Change::text).toList();
  }

  @Test
  void keepsIndexesThatSchemaDoesNotName() {
    Map<String, Object> old = Map.of(INDEXES, Map.of("age_int", "/age"));
    Map<String, Object> named = Map.of(INDEXES, Map.of("city_bin", "/city"));
    assertThat(changes(new Schema(Map.of(PEOPLE, named), false), ring(Map.of(), old)))
        .containsExactly("declare the index city_bin on '/city' in the bucket shop/people");
    assertThat(changes(new Schema(Map.of(TYPE, named), false), ring(old, Map.of())))
        .containsExactly(
            "set gramme_indexes={\"age_int\":\"/age\",\"city_bin\":\"/city\"} in the bucket type shop");
  }

  @Test
  void changesBucketFirstWhenItMustNotFollowItsType() {
    Schema wanted =
        new Schema(Map.of(TYPE, Map.of(EXPIRES_IN, 60), PEOPLE, Map.of(EXPIRES_IN, 0)), false);
    assertThat(changes(wanted, ring(Map.of(), Map.of())))
        .containsExactly(
            "set gramme_expires_in=0 in the bucket shop/people",
            "set gramme_expires_in=60 in the bucket type shop");
  }

  @Test
  void changesTypeFirstWhenBucketNeedsItsReplicas() {
    Schema wanted = new Schema(Map.of(TYPE, Map.of("n_val", 5), PEOPLE, Map.of("w", 4)), false);
    assertThat(changes(wanted, ring(Map.of(), Map.of())))
        .containsExactly(
            "set n_val=5 in the bucket type shop", "set w=4 in the bucket shop/people");
  }

  @Test
  void copyUndoesWhatSourceHasReset() {
    RingSchema target = ring(Map.of(), Map.of(EXPIRES_IN, 60, INDEXES, Map.of("age_int", "/age")));
    assertThat(changes(ring(Map.of("ttl", 5), Map.of()).copyFor(target), target))
        .containsExactly(
            "set gramme_expires_in=0 in the bucket shop/people",
            "remove the index age_int from the bucket shop/people");
  }

  @Test
  void copiesEachKindOfTypeOnce() {
    RingSchema none = new RingSchema(Map.of(), Map.of());
    Map.of(
            "",
            Map.<String, Object>of(),
            " with datatype=hll",
            BucketProperties.ownOf(DataType.HLL),
            " with gramme_consistent=true",
            BucketProperties.ownOfConsistent(5))
        .forEach((values, stored) -> {
          RingSchema source = ring(stored, Map.of());
          assertThat(changes(source.copyFor(none), none))
              .containsExactly("create the bucket type shop" + values);
          assertThat(changes(source.copyFor(source), source)).isEmpty();
          assertThat(changes(source.own(), source)).isEmpty();
        });
  }

  @Test
  void copyContradictsTypeOfAnotherKind() {
    RingSchema target = ring(BucketProperties.ownOf(DataType.MAP), Map.of());
    SchemaComparison comparison =
        new SchemaComparison(ring(Map.of(), Map.of("w", 1)).copyFor(target), target);
    assertThat(comparison.changes()).isEmpty();
    assertThat(comparison.objections())
        .singleElement()
        .matches(SchemaComparison.Objection::isContradiction);
  }

  @Test
  void createsMarkingTypeBeforeTypeThatMakesRingCreateIt() {
    Map<String, Object> expiring = Map.of(BucketProperties.DATA_TYPE, "counter", EXPIRES_IN, 1);
    Schema wanted =
        new Schema(
            Map.of(Scope.ofType("carts"), expiring, Scope.ofType("gramme-expiry"), expiring),
            false);
    assertThat(changes(wanted, new RingSchema(Map.of(), Map.of())).get(0))
        .contains("gramme-expiry");
  }
}
