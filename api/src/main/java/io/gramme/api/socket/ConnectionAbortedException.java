package io.gramme.api.socket;

/** Resets a connection. It has no stack trace, because clients can cause it at any rate. */
final class ConnectionAbortedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  ConnectionAbortedException() {
    super("the connection was aborted", null, false, false);
  }
}
