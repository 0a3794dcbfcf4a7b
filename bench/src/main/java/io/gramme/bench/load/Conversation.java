package io.gramme.bench.load;

import java.nio.ByteBuffer;
import java.util.Optional;

/** The requests and responses of one {@link Connection}, in one protocol. Not thread-safe. */
sealed interface Conversation
    permits HttpConversation,
        RecordConversation,
        FrameConversation,
        RedisConversation,
        CqlConversation,
        EtcdConversation {

  /** The state of a response after a piece. */
  enum Progress {
    /** The response is incomplete. */
    MORE,
    /** The response is complete. */
    WHOLE,
    /** The response to a preliminary step is complete, and the same request begins again. */
    AGAIN,
    /** The response is invalid, and the connection cannot be reused. */
    MALFORMED
  }

  /** The next request is the first of a connection. */
  default void onOpened() {}

  /** Returns the bytes of the next request, and discards the rest of an earlier response. */
  ByteBuffer[] begin(Request request);

  /** Parses a piece up to the end of the response. */
  Progress read(ByteBuffer piece);

  /** The name of what is wrong with a whole response; empty if the request has succeeded. */
  Optional<String> error();

  /** Whether the node closes the connection after the response. */
  boolean closes();
}
