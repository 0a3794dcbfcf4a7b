package io.gramme.cluster.buckets;

import static io.gramme.cluster.buckets.BucketProperties.CHANGES;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Bucket;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

class ChangeFeedsProperties {

  private static final Bucket ORDERS = Bucket.of("orders");
  private static final Scope BUCKET = Scope.of(ORDERS);
  private static final Scope TYPE = Scope.ofType(Bucket.DEFAULT_TYPE);

  enum Request {
    BUCKET_ON,
    BUCKET_OFF,
    BUCKET_OTHER,
    RESET,
    TYPE_ON,
    TYPE_OFF,
    TYPE_OTHER;

    /** The clock stands still, so that only the catalog makes the ids differ. */
    BucketCatalog after(BucketCatalog catalog) {
      return switch (this) {
        case BUCKET_ON -> change(catalog, BUCKET, CHANGES, true);
        case BUCKET_OFF -> change(catalog, BUCKET, CHANGES, false);
        case BUCKET_OTHER -> change(catalog, BUCKET, "r", 1);
        case RESET -> catalog.with(BUCKET, catalog.reset(BUCKET, HybridTime.ZERO, "ann"));
        case TYPE_ON -> change(catalog, TYPE, CHANGES, true);
        case TYPE_OFF -> change(catalog, TYPE, CHANGES, false);
        case TYPE_OTHER -> change(catalog, TYPE, "w", 1);
      };
    }
  }

  @Property(tries = 500)
  void feedKeepsItsIdWhileItRunsAndNeverRepeatsOne(@ForAll @Size(max = 30) List<Request> requests) {
    BucketCatalog catalog = BucketCatalog.EMPTY;
    Set<Long> used = new HashSet<>();
    for (Request request : requests) {
      OptionalLong before = catalog.feedOf(ORDERS);
      catalog = request.after(catalog);
      OptionalLong after = catalog.feedOf(ORDERS);
      if (before.isPresent() && after.isPresent()) assertThat(after).isEqualTo(before);
      else if (after.isPresent()) assertThat(used.add(after.getAsLong())).as("new id").isTrue();
    }
  }

  @Property(tries = 200)
  void bucketFollowsItsOwnValueOrThatOfItsType(@ForAll @Size(max = 12) List<Request> requests) {
    BucketCatalog catalog = BucketCatalog.EMPTY;
    Optional<Boolean> own = Optional.empty();
    boolean ofType = false;
    boolean wasOn = false;
    for (Request request : requests) {
      catalog = request.after(catalog);
      switch (request) {
        case BUCKET_ON, BUCKET_OFF -> own = Optional.of(request == Request.BUCKET_ON);
        case RESET -> own = Optional.empty();
        case TYPE_ON, TYPE_OFF -> ofType = request == Request.TYPE_ON;
        case BUCKET_OTHER, TYPE_OTHER -> {}
      }
      wasOn |= ofType || own.orElse(false);
      BucketProperties properties = catalog.of(ORDERS).orElseThrow();
      assertThat(catalog.hasFeed(ORDERS)).isEqualTo(own.orElse(ofType));
      assertThat(properties.hasFeed()).isEqualTo(own.orElse(ofType));
      assertThat(catalog.hasFeed(Bucket.of("others"))).isEqualTo(ofType);
      assertThat(catalog.hasHadFeeds()).isEqualTo(wasOn);
      assertThat(properties.asMap()).doesNotContainKey(ChangeFeeds.TAG);
      assertThat(IneffectiveProperty.in(catalog)).isEmpty();
    }
  }

  @Example
  void valueOfEarlierVersionHasNoEffectUntilItIsSetAgain() {
    Entry earlier = new Entry(new HybridTime(1), "bob", Map.of(CHANGES, true));
    BucketCatalog catalog = Request.BUCKET_OTHER.after(BucketCatalog.EMPTY.with(BUCKET, earlier));

    assertThat(catalog.hasFeed(ORDERS)).isFalse();
    assertThat(catalog.hasHadFeeds()).isFalse();
    assertThat(catalog.of(ORDERS).orElseThrow().asMap()).doesNotContainKey(CHANGES);
    assertThat(IneffectiveProperty.in(catalog).get(BUCKET))
        .extracting(IneffectiveProperty::sentence)
        .containsExactly(
            "gramme_changes has no effect: a version without change feeds has stored it; set it"
                + " again");
    assertThat(Request.BUCKET_ON.after(catalog).hasFeed(ORDERS)).isTrue();
  }

  @Example
  void resetThatLeavesTagMayStillRaiseReplicas() {
    BucketCatalog catalog = Request.RESET.after(Request.BUCKET_ON.after(BucketCatalog.EMPTY));

    assertThat(catalog.entries().get(BUCKET).values()).containsOnlyKeys(ChangeFeeds.TAG);
    assertThat(catalog.mayHaveNewReplicas(ORDERS, RaisedReplicas.FILL_MILLIS)).isTrue();
  }

  private static BucketCatalog change(
      BucketCatalog catalog, Scope scope, String name, Object value) {
    return catalog.with(scope, catalog.changed(scope, Map.of(name, value), HybridTime.ZERO, "ann"));
  }
}
