package io.gramme.multijvm;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/**
 * Waits for a condition, with a deadline that only a fault can exceed.
 *
 * @param what the expected state, for the error message
 */
record Waiting(String what) {

  private static final Duration DEADLINE =
      Duration.ofSeconds(Integer.getInteger("gramme.multijvm.timeout-seconds", 90));

  /** A condition that can be evaluated repeatedly. An exception means false. */
  @FunctionalInterface
  interface Condition {
    boolean holds() throws Exception;
  }

  static Waiting that(String what) {
    return new Waiting(what);
  }

  /** Waits until a condition holds. */
  void until(Condition condition) {
    withDeadline().ignoreExceptions().until(condition::holds);
  }

  /** Waits until a result is accepted, and returns it. */
  <T> T until(Callable<T> result, Predicate<T> isAccepted) {
    return withDeadline().ignoreExceptions().until(result, isAccepted);
  }

  /** Waits until assertions pass. */
  void untilAsserted(ThrowingRunnable assertions) {
    withDeadline().ignoreExceptions().untilAsserted(assertions);
  }

  /** Waits until a condition holds, and fails immediately when {@code failed} holds. */
  void untilOrFailing(Condition condition, String failure, Condition failed) {
    withDeadline().ignoreExceptions().failFast(failure, failed::holds).until(condition::holds);
  }

  /** Tests wait for thousands of keys, and a thread for each would cost more than its request. */
  private ConditionFactory withDeadline() {
    return Awaitility.await(what)
        .pollInSameThread()
        .atMost(DEADLINE)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(100));
  }
}
