package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class TurnsTest {

  @Test
  void sidesTakeFirstPlaceAlternately() throws IOException, InterruptedException {
    AtomicInteger place = new AtomicInteger();
    assertThat(Turns.take(new TurnCount(3), place::incrementAndGet, place::incrementAndGet))
        .isEqualTo(new Turns<>(List.of(1, 4, 5), List.of(2, 3, 6)));
  }

  @Test
  void ratioIsOwnToOther() throws IOException {
    Ratio ratio = new Turns<>(List.of(1, 3), List.of(2, 6)).ratio(Integer::doubleValue);
    assertThat(ratio.mean()).isCloseTo(0.5, within(1e-9));
  }

  @Test
  void hasNoRatioWhenTurnHasNoFigure() {
    Turns<Integer> turns = new Turns<>(List.of(1, 3), List.of(2, 0));
    assertThatIOException().isThrownBy(() -> turns.ratio(Integer::doubleValue));
  }
}
