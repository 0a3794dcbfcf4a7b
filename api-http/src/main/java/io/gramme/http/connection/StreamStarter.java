package io.gramme.http.connection;

import java.util.function.BiConsumer;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.util.ByteString;

/**
 * Starts the streams of accepted connections. An actor starts only a few in each of its turns, so
 * requests in flight continue between them.
 */
final class StreamStarter extends AbstractActor {

  /**
   * Starts the stream of a connection.
   *
   * @param first the bytes that were already read
   * @param started called once, also if the stream fails to start
   */
  record Start(ClientSocket socket, ByteString first, Runnable started) {}

  private final BiConsumer<ClientSocket, ByteString> streams;

  /**
   * @param streams starts a stream with its first bytes, or closes the channel
   */
  StreamStarter(BiConsumer<ClientSocket, ByteString> streams) {
    this.streams = streams;
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder().match(Start.class, this::onStart).build();
  }

  private void onStart(Start start) {
    try {
      streams.accept(start.socket(), start.first());
    } finally {
      start.started().run();
    }
  }
}
