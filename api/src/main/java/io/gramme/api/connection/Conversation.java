package io.gramme.api.connection;

import javax.net.ssl.SSLException;
import org.apache.pekko.util.ByteString;

/** The requests and responses of one connection. Only the thread of its stream calls it. */
public interface Conversation {

  /** Begins the conversation of a client in an actor system. */
  @FunctionalInterface
  interface Factory<S extends ClientState> {
    Conversation begin(Connection<S> connection, Deadline deadline, Shell shell);
  }

  /** The stream of a conversation. */
  interface Shell {

    /** Sends bytes. The next step follows when the socket has accepted them. */
    void write(ByteString bytes);

    /** Requests bytes. Returns false if it has done so before. */
    boolean read();

    /** Whether bytes are requested, and none have arrived. */
    boolean isReading();

    /** Whether the client has closed its side. */
    boolean isAtEnd();

    /**
     * Ends the transport, and closes the connection after its last byte. The conversation takes no
     * further step, and receives no more bytes, deadlines or orders.
     */
    void close();

    /** Ends the stream, and resets a connection that does not leave it. */
    void abort();

    /** Runs an action on the thread of the stream, then the next step. Thread-safe. */
    void execute(Runnable action);
  }

  /** Takes a step while the socket has room. Returns whether another one is possible. */
  boolean step() throws SSLException;

  /** Follows each event while the socket has no room, in place of steps. It may request bytes. */
  default void whileBlocked() {}

  /** Whether the node performs a request, or has reserved the memory for one. */
  boolean isServed();

  /** Takes the requested bytes of the socket. */
  void onBytes(ByteString bytes);

  /** Reports that the {@link Deadline} has passed. */
  void onDeadline();

  /** Takes an order of the server other than {@link Order#RESET}, which needs no conversation. */
  void onOrder(Order order);

  /** Releases the requests in flight when the stream has ended. */
  void onStopped();
}
