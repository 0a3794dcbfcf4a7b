package io.gramme.cluster.buckets;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.catalog.Histories;
import io.gramme.cluster.catalog.Horizon;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Bucket;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** What is removed takes no room for good, never returns, and slows no change. */
class BucketRemovalsProperties implements Histories.Operations<BucketCatalog> {

  private static final HybridTime NOW = HybridTime.ofMillis(1_000);
  private static final HybridTime LATER = HybridTime.ofMillis(2_000);
  private static final Scope TYPE = Scope.ofType(Bucket.DEFAULT_TYPE);
  private static final List<Map<String, Object>> CHANGES =
      List.of(
          Map.of("n_val", 2),
          Map.of("r", 1),
          Map.of("note", "text"),
          Map.of("note", ""),
          Map.of("gramme_changes", true),
          Map.of("gramme_changes", false),
          Map.of("gramme_index a_bin", "/a"));

  @Property(tries = 200)
  void horizonsChangeNoProperty(@ForAll long seed) {
    List<Histories.Pair<BucketCatalog>> nodes =
        new Histories<>(BucketCatalog.EMPTY).run(seed, this);
    for (Histories.Pair<BucketCatalog> node : nodes) {
      assertThat(node.real().digest()).isEqualTo(nodes.get(0).real().digest());
      assertThat(BucketCatalog.EMPTY.with(node.real().encoded())).isEqualTo(node.real());
      for (int i = 0; i < 3; i++) {
        Bucket bucket = Bucket.of("b" + i);
        BucketProperties expected = node.twin().of(bucket).orElseThrow();
        assertThat(node.real().of(bucket).orElseThrow().asMap()).isEqualTo(expected.asMap());
        assertThat(node.real().declarations().of(bucket)).isEqualTo(expected.indexes());
        assertThat(node.real().hasFeed(bucket)).isEqualTo(expected.hasFeed());
      }
    }
  }

  @Override
  public UnaryOperator<BucketCatalog> anyChange(Random random, HybridTime now) {
    Scope scope = random.nextInt(8) == 0 ? TYPE : bucket("b" + random.nextInt(3));
    if (!scope.isType() && random.nextInt(3) == 0)
      return it -> it.with(scope, it.reset(scope, now, "ann"));
    Map<String, Object> change = CHANGES.get(random.nextInt(CHANGES.size()));
    return it -> it.with(scope, it.changed(scope, change, now, "ann"));
  }

  @Override
  public BucketCatalog withHorizon(BucketCatalog catalog, HybridTime settled, HybridTime now) {
    return catalog.with(catalog.horizonAt(settled, "at " + now, 1).stream().toList());
  }

  @Example
  void resetsTakeNoRoomOfPropertiesAndFreeTheirOwn() {
    BucketCatalog catalog = BucketCatalog.EMPTY;
    for (int i = 0; i < 4_100; i++) {
      Scope scope = bucket("%04096d".formatted(i));
      catalog = catalog.with(scope, catalog.reset(scope, NOW, "ann"));
    }
    Scope carts = bucket("carts");
    Entry entry = catalog.changed(carts, Map.of("r", 1), LATER, "ann");
    assertThat(catalog.isFullFor(carts, entry)).isFalse();
    assertThat(catalog.hasTooManyResetsFor(carts, entry)).isTrue();
    assertThat(catalog.horizonAt(NOW, "ann", Horizon.MIN_BYTES)).isEmpty();

    catalog = withHorizon(catalog, LATER, LATER);
    assertThat(catalog.entries()).isEmpty();
    assertThat(catalog.hasTooManyResetsFor(carts, entry)).isFalse();
  }

  @Example
  void bucketWhoseIndexIsRemovedIsNotInUse() {
    Scope carts = bucket("carts");
    BucketCatalog declared = changed(BucketCatalog.EMPTY, carts, "gramme_index a_bin", "/a");
    BucketCatalog removed = changed(declared, carts, "gramme_index a_bin", false);
    assertThat(withHorizon(removed, LATER, LATER).with(declared.encoded()).entries()).isEmpty();
  }

  @Example
  void feedKeepsItsIdAfterHorizon() {
    Scope carts = bucket("carts");
    BucketCatalog catalog = changed(BucketCatalog.EMPTY, TYPE, "gramme_changes", true);
    catalog = changed(catalog, carts, "gramme_changes", false);
    for (Scope scope : List.of(carts, bucket("other")))
      catalog = catalog.with(scope, catalog.reset(scope, NOW, "ann"));
    BucketCatalog after = withHorizon(catalog, LATER, LATER);
    assertThat(after.entries()).containsOnlyKeys(TYPE, carts);
    assertThat(after.feedOf(Bucket.of("carts"))).isEqualTo(catalog.feedOf(Bucket.of("carts")));
  }

  /** A node with an old disk changes a bucket before it hears of the horizon. */
  @Example
  void changeOfOutdatedEntryReturnsNoOtherProperty() {
    Scope carts = bucket("carts");
    BucketCatalog old = changed(BucketCatalog.EMPTY, carts, "r", 1);
    BucketCatalog ring = withHorizon(old.with(carts, old.reset(carts, NOW, "ann")), LATER, LATER);
    Entry late = old.changed(carts, Map.of("w", 1), LATER.next(), "bob");
    assertThat(ring.with(carts, late).ownProperties(carts)).containsOnlyKeys("w");
  }

  @Example
  void changeAllocatesLittleMoreInLargeCatalog() {
    assertThat(bytesOfChangesBeside(5_000)).isLessThan(2 * bytesOfChangesBeside(100));
  }

  private static long bytesOfChangesBeside(int buckets) {
    BucketCatalog catalog = BucketCatalog.EMPTY;
    Map<String, Object> all =
        Map.of("n_val", 2, "gramme_changes", true, "gramme_index a_bin", "/a");
    for (int i = 0; i < buckets; i++)
      catalog = catalog.with(bucket("b" + i), catalog.changed(bucket("b" + i), all, NOW, "ann"));
    long start = allocated();
    for (int i = 0; i < 100; i++) {
      Scope scope = i % 2 == 0 ? bucket("b0") : Scope.ofType(Bucket.DEFAULT_TYPE);
      Entry entry = catalog.changed(scope, Map.of("note", "text" + i), NOW, "ann");
      assertThat(catalog.isFullFor(scope, entry)).isFalse();
      BucketCatalog next = catalog.with(List.of(PlacedEntry.of(scope, entry)));
      assertThat(next.digest()).isNotEqualTo(catalog.digest());
      assertThat(next.hasSameFeedsAs(catalog)).isTrue();
      assertThat(next.declarations()).isSameAs(catalog.declarations());
      // The first entry of the type is new to the replicas.
      assertThat(next.hasSameReplicasAs(catalog)).isEqualTo(i != 1);
      catalog = next;
    }
    return allocated() - start;
  }

  private static BucketCatalog changed(
      BucketCatalog catalog, Scope scope, String name, Object value) {
    return catalog.with(scope, catalog.changed(scope, Map.of(name, value), NOW, "ann"));
  }

  private static Scope bucket(String name) {
    return Scope.of(Bucket.of(name));
  }

  private static long allocated() {
    return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
  }
}
