package io.gramme.api.access;

/** The result of an access check. */
public sealed interface Decision {

  /** The decision for a request that needs no check. */
  Allowed UNCHECKED = new Allowed(Caller.Unknown.NAMELESS, true, false);

  /**
   * The port performs the request.
   *
   * @param isObserver whether the sender may read the statistics of the node
   * @param isEnforced whether the levels made the requirement of the request binding
   */
  record Allowed(Caller caller, boolean isObserver, boolean isEnforced) implements Decision {}

  /**
   * The port rejects the request.
   *
   * @param sentence the text for the client, unless Riak has its own at the port
   */
  record Refused(Reason reason, String sentence) implements Decision {}

  /** The causes of a refusal. */
  enum Reason {
    /** The connection is plain. */
    NOT_ENCRYPTED(426),
    /** The credentials are missing or wrong. */
    UNKNOWN(401),
    /** The credentials have another encoding. */
    NOT_UTF8(401),
    /** The sender lacks a permission. */
    FORBIDDEN(403),
    /** The node cannot check credentials now. */
    BUSY(503),
    /** The node lacks the users and levels of its ring. */
    CLOSED(503);

    private final int status;

    Reason(int status) {
      this.status = status;
    }

    /** The number of the cause in the audit log, which is the same for all ports. */
    public int status() {
      return status;
    }
  }
}
