package io.gramme.simulation;

import io.gramme.cluster.buckets.BucketCatalog;
import java.util.Map;
import java.util.Optional;

/**
 * One kind of key: its buckets, the clients that use them, and the checks of their results. A new
 * function of the store implements this interface, and a history adds it to its {@link World}.
 */
public interface Clients extends Observer {

  /** The properties of its types and buckets at the start. No other kind uses these buckets. */
  Map<BucketCatalog.Scope, Map<String, Object>> buckets();

  /** The number of members below which the ring must not shrink. */
  default int minMembers() {
    return 1;
  }

  /** Whether its requests need the votes of a majority, although its types are not consistent. */
  default boolean needsVotes() {
    return false;
  }

  /** Runs the history until the faults may begin. */
  default void prepare() {}

  /** Begins the work, at the same time as the faults. */
  void begin();

  /** Whether the work has ended. The faults end when that holds for all kinds. */
  boolean isDone();

  /** Injects a fault that concerns a bucket, such as {@link Fault#CHANGE_N_VAL}. */
  default void inject(Fault fault, Machine machine) {}

  /**
   * Runs the history until the ring has healed, and checks the result. This method and any callback
   * report a broken promise by a {@link ViolationException}.
   */
  void check();

  /** Judges the recorded results, also after another violation, which they may explain. */
  default Optional<String> violation() {
    return Optional.empty();
  }
}
