package io.gramme.api.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.access.Requester;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Clients that take their parts of a limit. */
class SharedLimitProperties {

  private static final int LIMIT = 64;

  private final SharedLimit shared = new SharedLimit(LIMIT);

  private static Requester client(int number) {
    return new Requester.OfUser("user " + number);
  }

  private int takeAll(int client) {
    int count = 0;
    while (shared.tryAdd(client(client), 1)) count++;
    return count;
  }

  @Example
  void givesLimitToFirstClientAndHalfOfTheRestToEachFurtherOne() {
    assertThat(List.of(takeAll(0), takeAll(1), takeAll(2), takeAll(0)))
        .containsExactly(64, 16, 8, 0);
  }

  @Example
  void leavesMarginBesideRequestAboveLimitWhichStillGrows() {
    assertThat(shared.tryGrow(client(0), 5 * LIMIT, 0)).isTrue();
    assertThat(takeAll(1)).isEqualTo(16);
    assertThat(shared.tryGrow(client(0), 1, 5 * LIMIT)).isTrue();
    assertThat(shared.tryGrow(client(0), 1, 0)).isFalse();
    assertThat(shared.tryGrow(client(2), LIMIT, 0)).isFalse();
  }

  @Property
  void acceptsAllBelowLimitAndNothingAboveMarginAndForgetsClients(
      @ForAll @Size(max = 200) List<@IntRange(min = -9, max = 400) Integer> steps) {
    long[] held = new long[10];
    for (int step : steps) {
      int number = Math.abs(step) % held.length;
      int amount = 1 + step / held.length;
      boolean isBelowLimit = shared.taken() + amount <= LIMIT;
      if (step < 0) {
        shared.remove(client(number), held[number]);
        held[number] = 0;
      } else if (shared.tryAdd(client(number), amount)) {
        held[number] += amount;
      } else {
        assertThat(isBelowLimit).isFalse();
      }
      assertThat(shared.taken()).isLessThan(LIMIT + LIMIT / 2);
    }
    for (int i = 0; i < held.length; i++) shared.remove(client(i), held[i]);
    assertThat(shared.taken()).isZero();
    assertThat(shared.clients()).isZero();
  }
}
