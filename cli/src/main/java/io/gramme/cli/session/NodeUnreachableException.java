package io.gramme.cli.session;

/** A node does not answer. The message has its address and the cause. */
public final class NodeUnreachableException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean isSent;

  public NodeUnreachableException(String message) {
    this(message, false);
  }

  NodeUnreachableException(String message, boolean isSent) {
    super(message);
    this.isSent = isSent;
  }

  /** Whether a connection was open, so that the node may have received the request. */
  public boolean isSent() {
    return isSent;
  }
}
