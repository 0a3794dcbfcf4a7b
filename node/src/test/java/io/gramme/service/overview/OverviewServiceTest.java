package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.replica.hints.HintsView;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OverviewServiceTest {

  private static List<String> reasons(boolean isCounted, boolean isCounting) {
    var hints = new HintsView(isCounted, isCounting, new TreeMap<>(), new TreeMap<>(), 0, 0);
    return OverviewService.reasonsOutsideRing(new NodeId("ann"), hints);
  }

  @Test
  void nodeOutsideOfRingMayStopOnlyAfterItHasCountedItsHints() {
    assertThat(reasons(false, true))
        .containsExactly("ann still counts its hints. Repeat this check.");
    assertThat(reasons(false, false))
        .containsExactly("ann cannot count its hints. Its log has the cause.");
    assertThat(reasons(true, false)).isEmpty();
  }
}
