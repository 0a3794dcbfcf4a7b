package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class RatioTest {

  @Test
  void intervalContainsOneForRandomDifferences() {
    Ratio ratio = Ratio.of(List.of(0.95, 1 / 0.95, 1.02, 1 / 1.02));
    assertThat(ratio.mean()).isCloseTo(1, within(1e-9));
    assertThat(ratio.low()).isLessThan(1);
    assertThat(ratio.high()).isGreaterThan(1);
    assertThat(ratio.isAbove(0)).isFalse();
  }

  /** Logarithms 0.1 and 0.3: mean 0.2, standard error 0.1, t = 12.706 for one degree of freedom. */
  @Test
  void usesIntervalOfStudentsDistribution() {
    Ratio ratio = Ratio.of(List.of(Math.exp(0.1), Math.exp(0.3)));
    assertThat(Math.log(ratio.mean())).isCloseTo(0.2, within(1e-9));
    assertThat(Math.log(ratio.high())).isCloseTo(0.2 + 1.2706, within(1e-9));
  }

  @Test
  void isAboveLimitOnlyIfWholeIntervalIs() {
    assertThat(Ratio.of(List.of(1.10, 1.11, 1.10, 1.09)).isAbove(0.03)).isTrue();
    assertThat(Ratio.of(List.of(1.00, 1.20, 0.95, 1.15)).isAbove(0.03)).isFalse();
  }

  @Test
  void rejectsSinglePair() {
    assertThatThrownBy(() -> Ratio.of(List.of(1.0))).isInstanceOf(IllegalArgumentException.class);
  }
}
