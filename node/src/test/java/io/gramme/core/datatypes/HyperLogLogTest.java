package io.gramme.core.datatypes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gramme.core.model.Blob;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HyperLogLogTest {

  @ParameterizedTest
  @CsvSource({"14, 0", "14, 1", "14, 5", "14, 7", "14, 8"})
  void countsFewElementsExactly(int precision, int count) {
    assertThat(HyperLogLog.of(precision, elements(0, count)).estimate()).isEqualTo(count);
  }

  /** The standard error is 1.04 divided by the square root of the number of registers. */
  @ParameterizedTest
  @CsvSource({"14, 1000", "14, 200000", "10, 200000", "16, 50000", "4, 1000"})
  void estimatesManyElements(int precision, int count) {
    double error = 4 * 1.04 / Math.sqrt(1 << precision);
    assertThat((double) HyperLogLog.of(precision, elements(0, count)).estimate())
        .isCloseTo(count, within(count * error));
  }

  @Test
  void unionEqualsSketchOfAllElements() {
    HyperLogLog one = HyperLogLog.of(12, elements(0, 3_000));
    HyperLogLog two = HyperLogLog.of(12, elements(2_000, 5_000));
    assertThat(one.merge(two)).isEqualTo(HyperLogLog.of(12, elements(0, 5_000)));
    assertThat(HyperLogLog.EMPTY.merge(one)).isEqualTo(one);
  }

  @Test
  void unionOfTwoPrecisionsHasTheLowerOne() {
    HyperLogLog fine = HyperLogLog.of(16, elements(0, 3_000));
    HyperLogLog coarse = HyperLogLog.of(5, elements(2_000, 5_000));
    assertThat(fine.merge(coarse)).isEqualTo(HyperLogLog.of(5, elements(0, 5_000)));
  }

  @Test
  void survivesEncoding() {
    HyperLogLog sketch = HyperLogLog.of(14, elements(0, 1_000));
    assertThat(HyperLogLog.unionOf(List.of(sketch.encoded()))).isEqualTo(sketch);
  }

  private static List<Blob> elements(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> Blob.utf8("element " + i)).toList();
  }
}
