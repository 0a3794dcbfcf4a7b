package io.gramme.service.log;

import static io.gramme.cluster.ringstate.Nodes.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HintLinesTest {

  private final HintLines hints = new HintLines(BOB);

  @Test
  void reportsDeliveryOnceWhenNoHintIsLeft() {
    assertThat(hints.next(5, 7, true, 0)).isEmpty();
    assertThat(hints.next(0, 12, true, 0)).containsExactly(Line.info("Delivered 12 hints to bob."));
    assertThat(hints.next(0, 12, true, HintLines.PAUSE_MILLIS)).isEmpty();
  }

  @Test
  void sumsDeliveriesThatFollowEachOther() {
    hints.next(0, 1, true, 0);
    assertThat(hints.next(0, 2, true, 1_000)).isEmpty();
    assertThat(hints.next(0, 3, true, HintLines.PAUSE_MILLIS))
        .containsExactly(Line.info("Delivered 2 hints to bob."));
  }

  @Test
  void doesNotNameUnreachableTargetAsReceiver() {
    assertThat(hints.next(0, 1, false, 0)).containsExactly(Line.info("Delivered 1 hint for bob."));
  }
}
