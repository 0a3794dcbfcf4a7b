package io.gramme.storage.commit;

import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Receives the result of a write: exactly one call of one method.
 *
 * <p>The thread that writes makes the call. This may be the caller's own thread, before {@link
 * GroupCommit#submit} returns. The method must be fast, for example send a message to an actor or
 * complete a future. Rejections and the acknowledgement of buffered writes always arrive before
 * that return.
 */
public interface WriteListener {

  /** The write is as durable as requested. */
  void stored();

  /** The write is not stored, and reads no longer include it. */
  void failed(WriteFailure reason);

  /**
   * Runs a task after the caller's queued work, whose writes can then share the batch of this one.
   * The writer asks in the caller's thread. A caller that blocks for the result must return none.
   */
  default Optional<Executor> afterQueuedWork() {
    return Optional.empty();
  }
}
