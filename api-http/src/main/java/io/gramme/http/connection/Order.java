package io.gramme.http.connection;

/** An order to a connection. */
enum Order {
  /** Read no request after the current one. */
  FINISH,
  /** Reject the incomplete request. */
  TIME_OUT,
  /** Close, unless a request is in flight. */
  CLOSE,
  /** Reset the connection, unless a request is in flight. */
  RESET,
  /** Reset the connection. */
  ABORT,
  /** End the stream and keep the socket open, if the connection is idle. */
  LEAVE,
  /** Respond with 503 to the request in flight. */
  GIVE_UP,
  /** Read ahead during the current request, to detect that the client disconnects. */
  WATCH;

  /** A connection, for those that only send it orders. */
  interface Receiver {

    /** Sends an order, from any thread. A closed connection ignores it. */
    void order(Order order);
  }
}
