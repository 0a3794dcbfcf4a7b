package io.gramme.cluster.buckets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.SilentListeners;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.catalog.CatalogRules;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.Nodes;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.model.Bucket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class StoredIndexesTest {

  private static final Bucket PEOPLE = Bucket.of("people");
  private static final Scope BUCKET = Scope.of(PEOPLE);
  private static final Scope TYPE = Scope.ofType(PEOPLE.type());

  private long millis;

  @Test
  void keepsChangesOfBothSidesOfSplit() {
    BucketCatalog before = asOneValue(BucketCatalog.EMPTY, BUCKET, "old_bin", "kept_bin");
    BucketCatalog left = declare(before, BUCKET, "kept_bin", "left_num");
    BucketCatalog right = declare(before, BUCKET, "old_bin", "kept_bin", "right_text");

    assertThat(merge(left, right)).isEqualTo(merge(right, left));
    assertThat(names(merge(left, right))).containsExactly("kept_bin", "left_num", "right_text");
  }

  @Test
  void statusNamesNoDeclarationOrRemovalAsIneffective() {
    BucketCatalog catalog = declare(BucketCatalog.EMPTY, TYPE, "hidden_bin");
    catalog = declare(catalog, BUCKET, "own_bin", "removed_bin");

    assertThat(IneffectiveProperty.in(declare(catalog, BUCKET, "own_bin"))).isEmpty();
  }

  @Test
  void bucketFollowsItsTypeApartFromWhatItHasRemoved() {
    BucketCatalog catalog = declare(BucketCatalog.EMPTY, TYPE, "ends_bin", "hidden_bin");
    catalog = declare(catalog, BUCKET, "ends_bin", "own_bin", "later_bin");
    catalog = declare(catalog, BUCKET, "ends_bin", "own_bin");

    assertThat(names(declare(catalog, TYPE, "hidden_bin", "later_bin")))
        .containsExactly("later_bin", "own_bin");
  }

  @Test
  void releasedDeclarationsKeepTheirMeaningAndReceiveLaterOnes() {
    BucketCatalog released =
        asOneValue(asOneValue(BucketCatalog.EMPTY, TYPE, "type_bin"), BUCKET, "own_bin");
    assertThat(names(released)).containsExactly("own_bin");
    assertThat(declare(released, BUCKET, "own_bin").entries().get(BUCKET).values())
        .containsOnlyKeys(BucketProperties.INDEXES);

    BucketCatalog changed = declare(released, TYPE, "type_bin", "later_bin");
    assertThat(names(changed)).containsExactly("later_bin", "own_bin");
  }

  @Test
  void keepsAllIndexesWhenMergeExceedsLimitOfRequest() {
    String[] many =
        IntStream.range(0, FieldIndexes.MAX_COUNT).mapToObj(i -> i + "_bin").toArray(String[]::new);
    assertThat(
            names(
                merge(
                    declare(BucketCatalog.EMPTY, BUCKET, many),
                    declare(BucketCatalog.EMPTY, BUCKET, "a_bin"))))
        .hasSize(many.length + 1);
  }

  @Test
  void storesLimitedNumberOfRemovals() {
    BucketCatalog own = BucketCatalog.EMPTY;
    BucketCatalog peer = own;
    for (int i = 0; i < 2 * StoredIndexes.MAX_REMOVED; i++) {
      own = declare(own, BUCKET, i + "_bin");
      peer = merge(peer, own);
    }
    assertThat(peer).isEqualTo(own);
    assertThat(own.entries().get(BUCKET).values()).hasSize(StoredIndexes.MAX_REMOVED + 1);
  }

  @Test
  void noRemovedIndexReturnsWithAMemberThatWasAway() {
    BucketCatalog away = declare(BucketCatalog.EMPTY, BUCKET, "first_bin");
    BucketCatalog own = away;
    for (int i = 0; i < StoredIndexes.MAX_REMOVED; i++) own = request(own, false, i + "_bin");
    own = request(own, false);
    assertThat(names(merge(own, away))).containsExactly("99_bin");
    assertThat(names(request(own, false, "99_bin", "more_bin"))).hasSize(2);
    assertThat(names(request(own, true))).isEmpty();
  }

  /** The catalog after the keeper has accepted or rejected these declarations. */
  private BucketCatalog request(BucketCatalog catalog, boolean reachesAll, String... all) {
    var keeper =
        new BucketKeeper(
            new BucketKeeper.Dependencies(
                Nodes.ANN,
                new HybridClock(() -> ++millis, 0),
                () -> false,
                true,
                new SilentListeners.OfBucketKeeper()));
    var change =
        new BucketKeeper.Change(
            BUCKET,
            StoredIndexes.change(
                catalog.of(PEOPLE).orElseThrow().indexes(), FieldIndexes.of(fields(all))),
            Nodes.LATER,
            TestInbox.<CatalogKeeper.Outcome>create().getRef());
    var status = new CatalogRules.Status(true, true, Peers.NONE, reachesAll);
    return keeper.decide(catalog, change, status) instanceof CatalogRules.Write<PlacedEntry> write
        ? catalog.with(List.of(write.entry()))
        : catalog;
  }

  private BucketCatalog declare(BucketCatalog catalog, Scope scope, String... all) {
    BucketProperties before =
        (scope.isType() ? catalog.ofType(scope.type()) : catalog.of(PEOPLE)).orElseThrow();
    return change(
        catalog, scope, StoredIndexes.change(before.indexes(), FieldIndexes.of(fields(all))));
  }

  private BucketCatalog asOneValue(BucketCatalog catalog, Scope scope, String... all) {
    return change(catalog, scope, Map.of(BucketProperties.INDEXES, fields(all)));
  }

  private BucketCatalog change(BucketCatalog catalog, Scope scope, Map<String, Object> change) {
    return catalog.with(
        scope, catalog.changed(scope, change, HybridTime.ofMillis(++millis), "ann"));
  }

  private static BucketCatalog merge(BucketCatalog own, BucketCatalog other) {
    return own.with(own.wanted(other.encoded()));
  }

  private static Map<String, String> fields(String... names) {
    return Stream.of(names).collect(Collectors.toMap(name -> name, name -> "/a"));
  }

  private static Set<String> names(BucketCatalog catalog) {
    FieldIndexes ofQueries = catalog.of(PEOPLE).orElseThrow().indexes();
    assertThat(catalog.declarations().of(PEOPLE)).as("those of the replicas").isEqualTo(ofQueries);
    return ofQueries.toProperty().keySet();
  }
}
