package io.gramme.api.socket;

/** The connection to which the socket of a {@link SocketStage} belongs. */
public interface SocketOwner {

  /** Reports once, on any thread, that the socket is closed or has left the actor system. */
  void onReleased();

  /** The most bytes that the next read takes from the socket; at least 1. */
  default int maxReadBytes() {
    return Integer.MAX_VALUE;
  }

  /** Reports, on the thread of the stream, that the socket has no room for further bytes. */
  default void onBlocked() {}

  /**
   * Whether the received bytes still count after the connection has failed. Later output is
   * dropped.
   */
  default boolean outlastsClient() {
    return false;
  }

  /**
   * Reports to such an owner that the client has reset the connection. The end of the input
   * follows.
   */
  default void onReset() {}

  /** Whether the socket outlasts its stream, if no bytes are on their way. */
  default boolean isLeaving() {
    return false;
  }

  /** Takes the open socket of a leaving connection. */
  default void handOver() {}
}
