package io.gramme.platform.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class CoveredTimeProperties {
  @Property(tries = 200)
  void countsEachCoveredMomentOnce(
      @ForAll @Size(max = 12) List<@IntRange(max = 99) Integer> starts,
      @ForAll @IntRange(max = 60) int from) {
    List<Delays.Period> periods =
        starts.stream().map(it -> new Delays.Period(Wait.DISK, it, it + 1 + it * 7 % 20)).toList();
    long expected =
        IntStream.range(from, from + 40)
            .filter(
                at -> periods.stream().anyMatch(it -> it.startNanos() <= at && at < it.endNanos()))
            .count();
    assertThat(new CoveredTime(periods, Set.of(Wait.DISK)).between(from, from + 40))
        .isEqualTo(expected);
  }
}
