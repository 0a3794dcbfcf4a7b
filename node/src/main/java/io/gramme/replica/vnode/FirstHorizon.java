package io.gramme.replica.vnode;

import io.gramme.core.causality.HybridTime;
import java.util.Optional;

/**
 * A time that no tombstone exceeds which a node has confirmed for reaping before it wrote format 6.
 * Earlier formats store no horizon for each partition. Thread-safe.
 */
@FunctionalInterface
public interface FirstHorizon {

  /** Empty until the node writes format 6. The call never waits. */
  Optional<HybridTime> get();

  /**
   * A peer uses format 6, so this node may too. The call can wait for the disk.
   *
   * @return whether this node writes format 6 now
   */
  default boolean follow() {
    return get().isPresent();
  }

  /**
   * The node is about to confirm tombstones. The call can wait for the disk.
   *
   * @return whether the first horizon will cover them, because it is not stored yet
   */
  default boolean coverConfirmation() {
    return get().isEmpty();
  }
}
