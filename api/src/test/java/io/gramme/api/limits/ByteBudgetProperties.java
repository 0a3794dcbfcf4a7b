package io.gramme.api.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.access.Requester;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Reservations of one client that change and end in any order. */
class ByteBudgetProperties {

  private static final int ALL = 100_000;
  private static final int MAX = 50_000;

  private final ByteBudget budget = new ByteBudget(ALL);
  private final List<ByteBudget.Reservation> reservations = new ArrayList<>();

  private Optional<ByteBudget.Reservation> take(long bytes) {
    return Optional.of(budget.open(() -> new Requester.OfUser("shop")))
        .filter(it -> it.resize(bytes));
  }

  @Property
  void staysWithinLimitAndEndsWithNoReservation(
      @ForAll @Size(max = 100) List<@IntRange(min = -9, max = MAX) Integer> steps) {
    for (int step : steps) {
      if (step < 0 && !reservations.isEmpty())
        reservations.get(-step % reservations.size()).release();
      else if (step % 3 == 0 && !reservations.isEmpty())
        reservations.get(step % reservations.size()).resize(step);
      else take(step).ifPresent(reservations::add);
      assertThat(budget.taken()).isBetween(0L, (long) ALL);
    }
    reservations.forEach(ByteBudget.Reservation::release);
    reservations.forEach(ByteBudget.Reservation::release);
    reservations.forEach(reservation -> reservation.resize(MAX));
    assertThat(budget.taken()).isZero();
  }

  @Property
  void countsOnlyLargeReservations(@ForAll @IntRange(max = ALL) int bytes) {
    ByteBudget.Reservation reservation = take(bytes).orElseThrow();
    assertThat(budget.taken()).isEqualTo(bytes > ByteBudget.LARGE_BYTES ? bytes : 0);
    reservation.release();
    assertThat(budget.taken()).isZero();
  }

  @Property
  void acceptsSingleReservationAboveLimit(@ForAll @IntRange(min = ALL, max = 9 * ALL) int bytes) {
    ByteBudget.Reservation reservation = take(bytes).orElseThrow();
    assertThat(reservation.resize(2L * bytes)).isTrue();
    assertThat(take(ByteBudget.LARGE_BYTES + 1)).isEmpty();
    assertThat(budget.rejected()).isPositive();
    reservation.release();
    take(ByteBudget.LARGE_BYTES + 1).orElseThrow().release();
  }

  @Property
  void keepsSizeWhenResizeIsRejected(@ForAll @IntRange(min = MAX, max = ALL) int bytes) {
    ByteBudget.Reservation first = take(MAX).orElseThrow();
    ByteBudget.Reservation second = take(ALL - MAX).orElseThrow();
    assertThat(second.resize(bytes + 1)).isFalse();
    assertThat(budget.taken()).isEqualTo(ALL);
    first.release();
    assertThat(second.resize(bytes + 1)).isTrue();
    assertThat(budget.taken()).isEqualTo(bytes + 1);
    second.release();
  }
}
