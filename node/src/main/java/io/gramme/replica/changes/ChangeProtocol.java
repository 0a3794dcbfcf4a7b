package io.gramme.replica.changes;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.WireMessage;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages with which a node reads the change log of a member. A read can be repeated. */
public interface ChangeProtocol {

  /**
   * Reads the log of a bucket.
   *
   * @param id the log of the sender's position, or {@link LogPage#NO_LOG}. A log with another id
   *     responds from its beginning
   * @param after the sender's position in that log
   * @param max the maximum number of entries, up to {@link LogPage#MAX_ENTRIES}; with 0, the
   *     response has only the id and the end of the log
   * @param deadlineMillis the time after which the sender needs no response
   */
  record ReadChanges(
      long request,
      Bucket bucket,
      long id,
      LogPosition after,
      int max,
      long deadlineMillis,
      ActorRef<Reply> replyTo)
      implements WireMessage {}

  sealed interface Reply extends WireMessage {

    long request();

    NodeId from();
  }

  /**
   * @param replicas the {@code n_val} of the bucket at that member; 0 if it has no confirmed
   *     properties yet
   */
  record ChangesRead(long request, NodeId from, int replicas, LogPage page) implements Reply {}

  record ChangesRefused(long request, NodeId from, Reason why) implements Reply {}

  /** The ordinals are on the wire. */
  enum Reason {
    /** The bucket has no feed, as far as the member knows. */
    NOT_LOGGED,
    /** The member cannot read or sync its log now. */
    STORE_FAILED
  }
}
