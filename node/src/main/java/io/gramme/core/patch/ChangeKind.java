package io.gramme.core.patch;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import java.util.Optional;

/**
 * A function that changes a consistent key inside its consensus round. Every node registers the
 * same kinds at its start.
 *
 * <p>The function must be pure and thread-safe. It can run several times for one change, on
 * different values, and the result of at most one run takes effect. It runs in an actor, so it must
 * not block, and must limit its own work.
 */
public interface ChangeKind {

  /**
   * The result of one change.
   *
   * @param value the value afterwards, with an expiry time or none; empty for no value. A result
   *     that equals the argument writes nothing, unless the change has taken a unique time
   * @param reply what the sender of the change receives once the value is chosen
   */
  record Result(Optional<Value> value, Blob reply) {}

  /** The name of the kind in messages. It never changes. */
  String name();

  /**
   * Whether the sender holds back later requests for the key until a change ends. Such a change
   * does not wait for a suspected coordinator, and its outcome is then unknown.
   */
  default boolean isBlocking() {
    return false;
  }

  /**
   * Applies one change. After an exception, the change is rejected and has no effect.
   *
   * @param bytes all that the sender has put into the change
   * @param value the value of the key; empty if it has none, or if that has expired
   */
  Result apply(Blob bytes, Optional<Value> value, ChangeTime time);
}
