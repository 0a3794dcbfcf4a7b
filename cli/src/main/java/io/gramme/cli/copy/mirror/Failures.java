package io.gramme.cli.copy.mirror;

import io.gramme.cli.copy.records.OrderedWork;
import io.gramme.cli.session.StoppedException;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The failed requests of work whose parts are independent. A bucket with one replica is unavailable
 * while its member is down, and must not stop the others. Thread-safe.
 */
final class Failures {

  private final AtomicReference<Optional<StoppedException>> first =
      new AtomicReference<>(Optional.empty());

  /** Runs some work, and returns whether it has succeeded. */
  boolean attempt(Runnable work) {
    try {
      work.run();
      return true;
    } catch (StoppedException e) {
      add(e);
      return false;
    }
  }

  /** Attempts the work for several items at once. */
  <T> void forEach(Collection<T> items, Consumer<T> work) {
    try (OrderedWork<Boolean> threads = new OrderedWork<>(hasSucceeded -> {})) {
      for (T item : items) threads.submit(() -> attempt(() -> work.accept(item)));
      threads.finish();
    }
  }

  void add(StoppedException failure) {
    first.updateAndGet(earlier -> earlier.or(() -> Optional.of(failure)));
  }

  Optional<StoppedException> first() {
    return first.get();
  }
}
