package io.gramme.drill;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The states that a key may have. A state is a set of texts, and empty for a key without a value.
 * There are several only after a request with an unknown outcome, until an audit has seen one.
 */
record Permitted(Set<Set<String>> states) {

  static final Permitted ABSENT = of(Set.of());
  static final Permitted NOTHING = new Permitted(Set.of());

  static Permitted of(Set<String> state) {
    return new Permitted(Set.of(Set.copyOf(state)));
  }

  Permitted or(Permitted other) {
    return from(Stream.concat(states.stream(), other.states.stream()));
  }

  Permitted map(UnaryOperator<Set<String>> change) {
    return from(states.stream().map(change));
  }

  Permitted filter(Predicate<Set<String>> condition) {
    return from(states.stream().filter(condition));
  }

  /** The states in which one sibling has won. */
  Permitted winners() {
    return from(
        states.stream()
            .flatMap(state -> state.isEmpty() ? Stream.of(state) : state.stream().map(Set::of)));
  }

  /** These states, the others, and those in which the texts of two meet as concurrent writes. */
  Permitted mergedWith(Key key, Permitted other) {
    return or(other).or(joinedWith(key, other));
  }

  /** The states in which the texts of one of these and of one of the others meet. */
  Permitted joinedWith(Key key, Permitted other) {
    boolean adds = key.bucket().form == Bucket.Form.COUNTER;
    Permitted all = NOTHING;
    for (Set<String> theirs : other.states)
      all = all.or(map(own -> adds ? sum(own, theirs) : union(own, theirs)));
    return all;
  }

  static Set<String> union(Set<String> one, Set<String> other) {
    return Stream.concat(one.stream(), other.stream()).collect(Collectors.toSet());
  }

  /** The sum of two totals of a counter. */
  static Set<String> sum(Set<String> one, Set<String> other) {
    long sum = Stream.concat(one.stream(), other.stream()).mapToLong(Long::parseLong).sum();
    return sum == 0 ? Set.of() : Set.of(String.valueOf(sum));
  }

  /** These states, with others in place of the one without a value. */
  Permitted ifAbsent(Permitted other) {
    return mayBeAbsent() ? filter(state -> !state.isEmpty()).or(other) : this;
  }

  boolean mayBeAbsent() {
    return states.contains(Set.<String>of());
  }

  boolean isAbsent() {
    return equals(ABSENT);
  }

  int mostTexts() {
    return states.stream().mapToInt(Set::size).max().orElse(0);
  }

  private static Permitted from(Stream<Set<String>> states) {
    return new Permitted(states.collect(Collectors.toUnmodifiableSet()));
  }

  @Override
  public String toString() {
    return states.stream()
        .map(state -> state.isEmpty() ? "no value" : new TreeSet<>(state).toString())
        .sorted()
        .collect(Collectors.joining(" or "));
  }
}
