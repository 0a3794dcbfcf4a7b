package io.gramme.api.socket;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.Props;
import org.apache.pekko.io.BufferPool;
import org.apache.pekko.io.ChannelRegistry;
import org.apache.pekko.io.Inet;
import org.apache.pekko.io.SelectionHandler;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.io.TcpExt;
import org.apache.pekko.pattern.Patterns;
import org.slf4j.LoggerFactory;

/**
 * What the sockets of a listener share. Thread-safe.
 *
 * @param selector Pekko's selector, for which the threads of the actors wait
 * @param buffers the buffers for single reads and writes
 * @param options the options of each socket
 */
public record Sockets(
    ChannelRegistry selector, BufferPool buffers, Iterable<Inet.SocketOption> options) {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** Pekko has no public function for its selector, but gives it to the actors that it starts. */
  public static CompletionStage<Sockets> of(
      ActorSystem system, Iterable<Inet.SocketOption> options) {
    TcpExt tcp = Tcp.get(system);
    CompletableFuture<Sockets> sockets = new CompletableFuture<>();
    var start =
        new SelectionHandler.WorkerForCommand(
            () -> "no actor was started",
            system.deadLetters(),
            selector -> {
              sockets.complete(new Sockets(selector, tcp.bufferPool(), options));
              return Props.empty();
            });
    // Pekko's manager responds after it has created the actor with the selector.
    return Patterns.ask(tcp.manager(), new Identify("selectors"), TIMEOUT)
        .thenCompose(started -> {
          system
              .actorSelection(tcp.manager().path().child("selectors"))
              .tell(start, ActorRef.noSender());
          return sockets.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        });
  }

  /** Closes a channel or a selector that no stream uses. */
  public static void close(Closeable closeable) {
    try {
      closeable.close();
    } catch (IOException e) {
      LoggerFactory.getLogger(Sockets.class).debug("Closing failed", e);
    }
  }
}
