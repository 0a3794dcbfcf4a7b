package io.gramme.http.connection;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;

/** The connections that wait for a stream. Only the thread of the {@link Acceptor} uses it. */
final class StreamQueue {

  /** The number of streams that start at once. More would delay the requests in flight. */
  private static final int MAX_STARTING = 64;

  private final Executor thread;
  private final Queue<NewConnection> queued = new ArrayDeque<>();

  /** A {@link StreamStarter}; empty during a pause. */
  private Optional<ActorRef> starter;

  private int starting;
  private CompletableFuture<Done> paused = new CompletableFuture<>();

  /**
   * @param thread runs a task on the thread of the acceptor
   */
  StreamQueue(ActorRef starter, Executor thread) {
    this.starter = Optional.of(starter);
    this.thread = thread;
  }

  void add(NewConnection connection) {
    connection.leave();
    queued.add(connection);
    startNext();
  }

  /**
   * Starts no more streams.
   *
   * @param whenPaused completes when the last stream has started
   */
  void pause(CompletableFuture<Done> whenPaused) {
    starter = Optional.empty();
    paused = whenPaused;
    if (starting == 0) paused.complete(Done.getInstance());
  }

  /** Starts streams in another actor system. */
  void resume(ActorRef next) {
    starter = Optional.of(next);
    startNext();
  }

  /** Closes the connections that wait. */
  void close() {
    queued.forEach(NewConnection::close);
  }

  boolean isPaused() {
    return starter.isEmpty();
  }

  /** Whether a stream starts, or a connection waits for one. */
  boolean isBusy() {
    return starting > 0 || !queued.isEmpty();
  }

  int size() {
    return queued.size();
  }

  private void startNext() {
    while (starter.isPresent() && starting < MAX_STARTING && !queued.isEmpty()) {
      NewConnection next = queued.remove();
      starting++;
      starter
          .get()
          .tell(
              new StreamStarter.Start(
                  next.socket(), next.bytes(), () -> thread.execute(this::onStarted)),
              ActorRef.noSender());
    }
  }

  private void onStarted() {
    if (--starting == 0 && isPaused()) paused.complete(Done.getInstance());
    startNext();
  }
}
