package io.gramme.api.socket;

/** Resets a connection. It has no stack trace, because clients can cause it at any rate. */
public final class ConnectionAbortedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public ConnectionAbortedException() {
    super("the connection was aborted", null, false, false);
  }
}
