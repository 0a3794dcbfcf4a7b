package io.gramme.cluster.buckets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Bucket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class BucketCatalogProperties {

  private static final Scope CARTS = Scope.of(Bucket.of("carts"));

  record Placed(Scope scope, Entry entry) {}

  @Property
  void catalogsWithSameEntriesInAnyOrderAreEqual(
      @ForAll("placed") List<Placed> placed, @ForAll long seed) {
    List<Placed> otherwise = new ArrayList<>(placed);
    otherwise.addAll(placed.subList(0, placed.size() / 2));
    Collections.shuffle(otherwise, new Random(seed));
    assertThat(of(otherwise)).isEqualTo(of(placed));
    assertThat(of(otherwise).digest()).isEqualTo(of(placed).digest());
  }

  @Property
  void laterEntryWins(@ForAll("placed") List<Placed> placed) {
    Map<Scope, Entry> latest = new HashMap<>();
    for (Placed each : placed) {
      latest.merge(each.scope(), each.entry(), (a, b) -> order(a, b) >= 0 ? a : b);
    }
    assertThat(of(placed).entries()).isEqualTo(latest);
  }

  private static int order(Entry a, Entry b) {
    int byTime = a.time().compareTo(b.time());
    return byTime != 0 ? byTime : a.author().compareTo(b.author());
  }

  @Property
  void digestsAreEqualIfAndOnlyIfEntriesAreEqual(
      @ForAll("placed") List<Placed> some, @ForAll("placed") List<Placed> others) {
    boolean isSame = of(some).entries().equals(of(others).entries());
    assertThat(of(some).digest() == of(others).digest()).isEqualTo(isSame);
  }

  /** Two nodes that received two changes in different order must detect the difference. */
  @Example
  void digestDependsOnScopeAndTimeOfEachChange() {
    Scope sales = Scope.of(Bucket.of("sales"));
    BucketCatalog one =
        of(List.of(new Placed(CARTS, entry(1, "ann")), new Placed(sales, entry(2, "ann"))));
    BucketCatalog other =
        of(List.of(new Placed(CARTS, entry(2, "ann")), new Placed(sales, entry(1, "ann"))));
    assertThat(one.digest()).isNotEqualTo(other.digest());
  }

  /** Peers with different versions of Java compare digests, so the value is fixed. */
  @Example
  void digestIsStableAcrossJvms() {
    assertThat(BucketCatalog.EMPTY.digest()).isZero();
    assertThat(of(List.of(new Placed(CARTS, entry(1, "ann")))).digest())
        .isEqualTo(2680945508781809518L);
  }

  /** A node that receives only the first page can use the buckets that it contains. */
  @Example
  void sendsTypesBeforeTheirBuckets() {
    BucketCatalog catalog =
        of(
            List.of(
                new Placed(CARTS, entry(3, "ann")),
                new Placed(Scope.of(Bucket.of("sales")), entry(4, "ann")),
                new Placed(Scope.ofType("logs"), entry(1, "ann"))));
    assertThat(catalog.encoded())
        .extracting(PlacedEntry::scope)
        .containsExactly(Scope.ofType("logs"), Scope.of(Bucket.of("sales")), CARTS);
  }

  @Example
  void detectsBucketWithMoreReplicas() {
    BucketCatalog few = BucketCatalog.EMPTY.with(CARTS, replicas(1, 1));
    assertThat(few.replicasOf(Bucket.of("carts"))).isEqualTo(1);
    assertThat(few.maxReplicas()).isEqualTo(3);
    assertThat(few.asksForMoreReplicasThan(BucketCatalog.EMPTY)).isFalse();
    assertThat(few.with(CARTS, replicas(2, 3)).asksForMoreReplicasThan(few)).isTrue();
    assertThat(few.with(CARTS, entry(2, "ann")).asksForMoreReplicasThan(few)).isTrue();
    BucketCatalog type = few.with(Scope.ofType(Bucket.DEFAULT_TYPE), replicas(2, 5));
    assertThat(type.asksForMoreReplicasThan(few)).isTrue();
    assertThat(type.maxReplicas()).isEqualTo(5);
    assertThat(type.replicasOf(Bucket.of("carts"))).isEqualTo(1);
    assertThat(type.replicasOf(Bucket.of("other"))).isEqualTo(5);
  }

  private static Entry replicas(long time, int count) {
    return new Entry(HybridTime.ofMillis(time), "ann", Map.of("n_val", count));
  }

  @Property
  void changeIsLaterThanPreviousEntryWithAnyClock(
      @ForAll("placed") List<Placed> placed, @ForAll("times") HybridTime now) {
    BucketCatalog catalog = of(placed);
    Entry changed = catalog.changed(CARTS, Map.of("r", "all"), now, "aaa");
    assertThat(catalog.wanted(List.of(PlacedEntry.of(CARTS, changed)))).hasSize(1);
    assertThat(catalog.with(CARTS, changed).entries()).containsEntry(CARTS, changed);
    assertThat(changed.values()).containsEntry("r", "all");
  }

  @Property
  void resetRemovesAllValuesAndSurvivesGossip(@ForAll("placed") List<Placed> placed) {
    BucketCatalog before = of(placed);
    BucketCatalog after = before.with(CARTS, before.reset(CARTS, HybridTime.ZERO, "ann"));
    for (Placed each : placed) after = after.with(each.scope(), each.entry());
    assertThat(after.of(Bucket.of("carts"))).isEqualTo(after.ofType("default"));
  }

  @Example
  void changeKeepsOtherValues() {
    BucketCatalog catalog = BucketCatalog.EMPTY;
    catalog = catalog.with(CARTS, catalog.changed(CARTS, Map.of("r", "all"), time(1), "ann"));
    catalog = catalog.with(CARTS, catalog.changed(CARTS, Map.of("w", "one"), time(2), "bob"));
    assertThat(catalog.of(Bucket.of("carts")).orElseThrow().asMap())
        .containsEntry("r", "all")
        .containsEntry("w", "one")
        .containsEntry("n_val", 3);
  }

  @Example
  void bucketUsesValuesOfTypeUnlessItSetsThem() {
    BucketCatalog catalog =
        BucketCatalog.EMPTY.with(
            Scope.ofType("default"), new Entry(time(1), "ann", Map.of("n_val", 5, "r", "one")));
    assertThat(catalog.of(Bucket.of("carts")).orElseThrow().replicas()).isEqualTo(5);
    catalog = catalog.with(CARTS, new Entry(time(1), "ann", Map.of("n_val", 2)));
    assertThat(catalog.of(Bucket.of("carts")).orElseThrow().replicas()).isEqualTo(2);
    assertThat(catalog.of(Bucket.of("carts")).orElseThrow().asMap()).containsEntry("r", "one");
  }

  @Example
  void emptyCatalogHasBuiltInTypes() {
    assertThat(BucketCatalog.EMPTY.ofType("default").orElseThrow().keepsSiblings()).isFalse();
    assertThat(BucketCatalog.EMPTY.ofType("siblings").orElseThrow().keepsSiblings()).isTrue();
    assertThat(BucketCatalog.EMPTY.ofType("other")).isEmpty();
  }

  @Example
  void fullCatalogRejectsOnlyNewScopes() {
    BucketCatalog full = withEntries(BucketCatalog.MAX_ENTRIES, Map.of("r", 1));
    assertThat(full.isFullFor(CARTS, entry(2, "ann"))).isTrue();
    assertThat(full.isFullFor(Scope.of(Bucket.of("b7")), entry(2, "ann"))).isFalse();
  }

  @Example
  void resetOfBucketFreesItsEntry() {
    BucketCatalog full = withEntries(BucketCatalog.MAX_ENTRIES, Map.of("r", 1));
    Scope seventh = Scope.of(Bucket.of("b7"));
    BucketCatalog reset = full.with(seventh, full.reset(seventh, time(9), "ann"));
    assertThat(reset.isFullFor(CARTS, entry(2, "ann"))).isFalse();
  }

  @Example
  void isFullAtByteLimit() {
    Map<String, Object> large = Map.of("note", "x".repeat(60_000));
    BucketCatalog full = withEntries(BucketCatalog.MAX_BYTES / 60_200, large);
    assertThat(full.isFullFor(CARTS, new Entry(time(1), "ann", large))).isTrue();
    assertThat(full.isFullFor(Scope.of(Bucket.of("b7")), entry(2, "ann"))).isFalse();
  }

  @Example
  void detectsBucketsWithRecentChangeOfReplicas() {
    Entry three = new Entry(time(5), "ann", Map.of("n_val", 3));
    BucketCatalog catalog = BucketCatalog.EMPTY.with(CARTS, three);
    assertThat(catalog.mayHaveNewReplicas(Bucket.of("carts"), RaisedReplicas.FILL_MILLIS + 5))
        .isTrue();
    assertThat(catalog.mayHaveNewReplicas(Bucket.of("carts"), RaisedReplicas.FILL_MILLIS + 6))
        .isFalse();
    assertThat(catalog.mayHaveNewReplicas(Bucket.of("other"), RaisedReplicas.FILL_MILLIS))
        .isFalse();
    BucketCatalog noted = BucketCatalog.EMPTY.with(CARTS, entry(5, "ann"));
    assertThat(noted.mayHaveNewReplicas(Bucket.of("carts"), RaisedReplicas.FILL_MILLIS + 5))
        .isFalse();
    BucketCatalog reset = noted.with(CARTS, noted.reset(CARTS, time(7), "ann"));
    assertThat(reset.mayHaveNewReplicas(Bucket.of("carts"), RaisedReplicas.FILL_MILLIS + 5))
        .isTrue();
    BucketCatalog ofType = BucketCatalog.EMPTY.with(Scope.ofType("default"), three);
    assertThat(ofType.mayHaveNewReplicas(Bucket.of("other"), RaisedReplicas.FILL_MILLIS + 5))
        .isTrue();
  }

  private static BucketCatalog withEntries(int number, Map<String, Object> values) {
    Map<Scope, Entry> many = new HashMap<>();
    for (int i = 0; i < number; i++)
      many.put(Scope.of(Bucket.of("b" + i)), new Entry(time(1), "ann", values));
    return BucketCatalog.EMPTY.with(many);
  }

  private static BucketCatalog of(List<Placed> placed) {
    BucketCatalog catalog = BucketCatalog.EMPTY;
    for (Placed each : placed) catalog = catalog.with(each.scope(), each.entry());
    return catalog;
  }

  private static HybridTime time(long millis) {
    return HybridTime.ofMillis(millis);
  }

  /** An author sets one value at a time. */
  private static Entry entry(long millis, String author) {
    return new Entry(time(millis), author, Map.of("note", author + millis));
  }

  /** Few scopes with equal hash codes and equal times, to provoke collisions. */
  @Provide
  Arbitrary<List<Placed>> placed() {
    Arbitrary<Scope> scopes =
        Arbitraries.of(
            CARTS, Scope.of(Bucket.of("Aa")), Scope.of(Bucket.of("BB")), Scope.ofType("siblings"));
    Arbitrary<Entry> entries =
        Combinators.combine(Arbitraries.longs().between(1, 4), Arbitraries.of("ann", "bob"))
            .as(BucketCatalogProperties::entry);
    return Combinators.combine(scopes, entries).as(Placed::new).list().ofMaxSize(8);
  }

  @Provide
  Arbitrary<HybridTime> times() {
    return Arbitraries.longs().between(0, 6).map(HybridTime::ofMillis);
  }
}
