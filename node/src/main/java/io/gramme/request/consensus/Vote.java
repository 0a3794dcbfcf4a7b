package io.gramme.request.consensus;

import io.gramme.core.causality.Siblings;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;

/** The state of one replica in one phase. */
public sealed interface Vote {

  /** The replica has not responded. */
  enum Awaited implements Vote {
    REACHABLE,
    /**
     * It is much slower than the others, so a phase waits for it only if no attempt can do without.
     */
    LATE,
    /** It may still respond, but no phase waits for it only to save a write. */
    SUSPECTED
  }

  /**
   * The replica has granted a {@code Prepare}.
   *
   * @param siblings its record
   * @param isVoted whether it has accepted and synced that version, or has no record
   * @param omittedBytes size of the value if the response omits it, else 0
   */
  record Promised(Siblings siblings, boolean isVoted, long omittedBytes) implements Vote {}

  /** The replica has synced the proposal. */
  record Accepted() implements Vote {}

  /** The reason why a replica does not count in this phase. */
  enum Denied implements Vote {
    OUTBID("has promised a higher ballot"),
    RING_CHANGED("has another ring, or has just started"),
    NOT_ENROLLED("does not vote yet"),
    DOWN("is down"),
    OVERLOADED("is overloaded"),
    DISK_FULL("has a full disk"),
    DISK_FAILED("has a disk error"),
    LATE("received the request after its deadline"),
    OTHER("rejects the request");

    private final String text;

    Denied(String text) {
      this.text = text;
    }

    static Denied of(Reason why) {
      return switch (why) {
        case RING_CHANGED, RING_BEHIND -> RING_CHANGED;
        case NOT_ENROLLED -> NOT_ENROLLED;
        case OVERLOADED -> OVERLOADED;
        case DISK_FULL -> DISK_FULL;
        case STORE_FAILED, RECORD_DAMAGED -> DISK_FAILED;
        case DEADLINE_PASSED -> LATE;
        default -> OTHER;
      };
    }

    /** The predicate of a sentence about the replica. */
    String text() {
      return text;
    }
  }
}
