package io.gramme.cluster.buckets;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a node concludes at its start from the filled replicas that it has stored. */
class RaisedReplicasTest {

  private static final Scope LOGS = Scope.ofType("logs");
  private static final Scope CARTS = Scope.of(Bucket.of("carts"));

  private BucketCatalog catalog = BucketCatalog.EMPTY;

  @Test
  void doubtsOnlyScopesThatMayHaveRisenWhenNothingIsStored() {
    set(Scope.ofType("plain"), Map.of("w", 1));
    set(Scope.of(Bucket.of("cache")), Map.of("n_val", 1));
    set(LOGS, Map.of("n_val", 2));
    set(new Scope("logs", Blob.utf8("today")), Map.of("w", 1));
    set(CARTS, Map.of());
    assertThat(RaisedReplicas.since(FilledReplicas.UNKNOWN, catalog).former())
        .isEqualTo(Map.of(LOGS, 1, CARTS, 1));
  }

  @Test
  void findsRisesSinceStoredNumbers() {
    set(LOGS, Map.of("n_val", 2));
    FilledReplicas stored = FilledReplicas.of(catalog, RaisedReplicas.NONE);
    assertThat(RaisedReplicas.since(stored, catalog).isEmpty()).isTrue();
    set(LOGS, Map.of("n_val", 3));
    set(CARTS, Map.of("n_val", 5));
    assertThat(RaisedReplicas.since(stored, catalog).former()).isEqualTo(Map.of(LOGS, 2, CARTS, 3));
  }

  private void set(Scope scope, Map<String, Object> values) {
    catalog = catalog.with(scope, catalog.changed(scope, values, HybridTime.ZERO, "ann"));
  }
}
