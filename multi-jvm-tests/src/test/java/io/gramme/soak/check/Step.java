package io.gramme.soak.check;

import io.gramme.soak.history.Entry.Exchanged;
import io.gramme.soak.history.Span;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;

/**
 * A request as a step of a register.
 *
 * @param span the time in which it takes effect; without an end if its outcome is unknown
 * @param guard the test of the revision that the register must have before the step
 * @param revision the revision that the step creates; not positive if it creates none that a client
 *     has seen
 * @param effect the function from the state before the step to that after it; empty if it changes
 *     nothing
 */
record Step(
    Exchanged request,
    Span span,
    LongPredicate guard,
    long revision,
    Optional<UnaryOperator<State>> effect) {

  static final long NEVER = Long.MAX_VALUE;

  /**
   * The state of the register.
   *
   * @param revision that of the value; 0 for no value, or {@link #UNSEEN}
   * @param earliestEndMicros time before which the value must not expire
   * @param latestEndMicros time after which no request that begins may find the value
   */
  record State(long revision, long earliestEndMicros, long latestEndMicros) {

    /** The revision of a value that no client has seen, so that no condition names it. */
    static final long UNSEEN = -1;

    static final State EMPTY = lasting(0);

    /** The state with a value that does not expire. */
    static State lasting(long revision) {
      return new State(revision, NEVER, NEVER);
    }
  }

  /** The state after this step. */
  State after(State before) {
    return effect.map(it -> it.apply(before)).orElse(before);
  }

  /** Whether the step can follow a state, if all unfinished steps last at least until a time. */
  boolean canFollow(State state, long horizonMicros) {
    return span.beginMicros() <= Math.min(horizonMicros, state.latestEndMicros())
        && guard.test(state.revision());
  }
}
