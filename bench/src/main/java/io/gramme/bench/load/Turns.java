package io.gramme.bench.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The results of two sides that were measured alternately, so that changes of the machine's speed
 * affect both.
 *
 * @param own the results of the side that is compared, by turn
 * @param other those of the side that it is compared to
 */
record Turns<T>(List<T> own, List<T> other) {

  /** One side of a comparison. */
  @FunctionalInterface
  interface Side<T> {
    T measure() throws IOException, InterruptedException;
  }

  /** Measures both sides in each turn. They take the first place alternately. */
  static <T> Turns<T> take(TurnCount count, Side<T> own, Side<T> other)
      throws IOException, InterruptedException {
    Turns<T> turns = new Turns<>(new ArrayList<>(), new ArrayList<>());
    for (int turn = 0; turn < count.value(); turn++) {
      if (turn % 2 == 0) turns.own.add(own.measure());
      turns.other.add(other.measure());
      if (turn % 2 == 1) turns.own.add(own.measure());
    }
    return turns;
  }

  /**
   * The ratio of a figure of the own side to that of the other.
   *
   * @throws IOException if a figure is not positive
   */
  Ratio ratio(ToDoubleFunction<T> figure) throws IOException {
    return ratio(figure, figure);
  }

  /** The same, with a figure for each side. */
  Ratio ratio(ToDoubleFunction<T> ofOwn, ToDoubleFunction<T> ofOther) throws IOException {
    List<Double> pairs = new ArrayList<>();
    for (int turn = 0; turn < own.size(); turn++) {
      double one = ofOwn.applyAsDouble(own.get(turn));
      double another = ofOther.applyAsDouble(other.get(turn));
      if (one <= 0 || another <= 0)
        throw new IOException(
            "a turn has no CPU time or no successful request; use a longer length");
      pairs.add(one / another);
    }
    return Ratio.of(pairs);
  }

  double ownMean(ToDoubleFunction<T> figure) {
    return own.stream().mapToDouble(figure).average().orElseThrow();
  }

  double otherMean(ToDoubleFunction<T> figure) {
    return other.stream().mapToDouble(figure).average().orElseThrow();
  }
}
