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

  /** Whether the socket outlasts its stream, if no bytes are on their way. */
  default boolean isLeaving() {
    return false;
  }

  /** Takes the open socket of a leaving connection. */
  default void handOver() {}
}
