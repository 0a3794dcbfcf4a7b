package io.gramme.api.connection;

/** What a server requires of a connection. Each order can arrive more than once. */
public enum Order {
  /** Close after the requests in flight. */
  FINISH,
  /** Leave the actor system between two requests, and stay open. */
  LEAVE,
  /** Close now, with an error for the requests in flight. */
  GIVE_UP,
  /** Close now without an error, for which the client could make the node wait. */
  RESET
}
