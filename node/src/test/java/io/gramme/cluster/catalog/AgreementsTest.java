package io.gramme.cluster.catalog;

import static io.gramme.cluster.catalog.Agreements.MARGIN_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.model.NodeId;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AgreementsTest {

  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final long NOW = 9 * MARGIN_MILLIS;

  @Test
  void memberThatIsAwayHoldsTimeBackUntilItIsRemoved() {
    Agreements agreements = new Agreements();
    agreements.onRing(Set.of(BOB, CAT));
    agreements.onEqualCatalog(BOB, NOW);
    assertThat(agreements.settledTime(NOW).millis()).isZero();
    agreements.onEqualCatalog(CAT, 3 * MARGIN_MILLIS);
    assertThat(agreements.settledTime(NOW).millis()).isEqualTo(2 * MARGIN_MILLIS);
    agreements.onRing(Set.of(BOB));
    agreements.onEqualCatalog(CAT, 4 * MARGIN_MILLIS);
    assertThat(agreements.settledTime(NOW).millis()).isEqualTo(NOW - MARGIN_MILLIS);
  }

  @Test
  void resetStaysWhileItsBucketMayHaveNewReplicas() {
    assertThat(MARGIN_MILLIS).isGreaterThanOrEqualTo(RaisedReplicas.FILL_MILLIS);
  }
}
