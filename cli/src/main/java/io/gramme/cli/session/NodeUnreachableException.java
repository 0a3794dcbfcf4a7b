package io.gramme.cli.session;

/** A node does not answer. The message has its address and the cause. */
public final class NodeUnreachableException extends Exception {

  private static final long serialVersionUID = 1L;

  public NodeUnreachableException(String message) {
    super(message);
  }
}
