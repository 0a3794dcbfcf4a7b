package io.gramme.core.machine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * The result of one input to a state machine: the next state, and the effects that the actor
 * performs.
 *
 * @param <S> the states of the machine
 * @param <E> the effects of the machine
 */
public record Step<S, E>(S next, List<E> effects) {

  public Step {
    effects = List.copyOf(effects);
  }

  @SafeVarargs
  @SuppressWarnings("varargs")
  public static <S, E> Step<S, E> to(S next, E... effects) {
    return new Step<>(next, Arrays.asList(effects));
  }

  public static <S, E> Step<S, E> to(S next, List<E> effects) {
    return new Step<>(next, effects);
  }

  /** This step, with one more effect before the others. */
  public Step<S, E> after(E first) {
    List<E> all = new ArrayList<>(effects.size() + 1);
    all.add(first);
    all.addAll(effects);
    return new Step<>(next, all);
  }

  /** This step, followed by a step from its next state. The result has the effects of both. */
  public <T> Step<T, E> and(Function<? super S, Step<T, E>> more) {
    Step<T, E> further = more.apply(next);
    if (effects.isEmpty()) return further;
    List<E> all = new ArrayList<>(effects.size() + further.effects.size());
    all.addAll(effects);
    all.addAll(further.effects);
    return new Step<>(further.next, all);
  }
}
