package io.gramme.core.datatypes;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.CoreRule;
import io.gramme.core.causality.State;
import io.gramme.core.causality.StateBytes;
import io.gramme.core.datatypes.DataTypeSimulation.Fault;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Compares convergent data types with an oracle that stores the true history of all updates. */
@CoreRule
class DataTypeOracleProperties {

  private static final int STEPS = 50;
  private static final int HISTORIES_UNTIL_FOUND = 500;

  @Property(tries = 1_000, shrinking = ShrinkingMode.OFF)
  void replicasShowWhatFollowsFromTheirUpdates(
      @ForAll long seed, @ForAll @IntRange(min = 5, max = STEPS) int steps) {
    new DataTypeSimulation(seed, Fault.NONE).run(steps);
  }

  @Property(tries = 300, shrinking = ShrinkingMode.OFF)
  void mergingObeysItsLaws(@ForAll long seed) {
    DataTypeSimulation history = new DataTypeSimulation(seed, Fault.NONE).run(STEPS);
    State one = history.anyState();
    State two = history.anyState();
    State three = history.anyState();
    State both = one.merge(two);
    assertSame("commutative", two.merge(one), both);
    assertSame("associative", one.merge(two.merge(three)), both.merge(three));
    assertSame("idempotent", both.merge(one), both);
  }

  /** Equal states have equal bytes, which a replica can read. */
  private static void assertSame(String law, State merged, State expected) {
    assertThat(merged).as(law).isEqualTo(expected);
    byte[] bytes = StateBytes.of(merged);
    assertThat(bytes).as(law).isEqualTo(StateBytes.of(expected));
    assertThat(StateBytes.read(bytes, merged.seen())).as("after encoding").isEqualTo(merged);
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void oracleDetectsFault(Fault fault) {
    assertThat(isDetected(fault)).as("%s in %d histories", fault, HISTORIES_UNTIL_FOUND).isTrue();
  }

  private static boolean isDetected(Fault fault) {
    for (long seed = 1; seed <= HISTORIES_UNTIL_FOUND; seed++) {
      try {
        new DataTypeSimulation(seed, fault).run(STEPS);
      } catch (AssertionError | StackOverflowError found) {
        return true;
      }
    }
    return false;
  }

  @Test
  void oracleAcceptsTheSameHistoriesWithoutFault() {
    assertThat(isDetected(Fault.NONE)).isFalse();
  }
}
