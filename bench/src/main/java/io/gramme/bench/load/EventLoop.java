package io.gramme.bench.load;

import io.gramme.bench.load.Outcomes.Failure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One thread that sends requests over many connections and receives the responses.
 *
 * <p>A single thread uses the least CPU time of the machine, which the nodes share. Other threads
 * may only call {@link #stop}.
 */
final class EventLoop implements AutoCloseable {

  private static final int PIECE_BYTES = 1 << 16;
  private static final long WAIT_MILLIS = 50;
  private static final long SHORT_WAIT_NANOS = 1_200_000;
  private static final long PARK_NANOS = 100_000;
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Selector selector;
  private final List<Connection> all = new ArrayList<>();
  private final ArrayDeque<Connection> idle = new ArrayDeque<>();
  private final ArrayDeque<Connection> broken = new ArrayDeque<>();
  private final ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);
  private final long timeoutNanos;
  private final RequestSequence work;
  private final ArrivalSchedule schedule;
  private final Outcomes outcomes;
  private long lastCheck;
  private int inFlight;
  private volatile boolean isStopping;

  /**
   * Opens connections to the nodes in turn.
   *
   * @param nodes at least one
   * @param scenario the number of connections and the format of requests
   * @param timeoutNanos the longest time of a request
   * @param work the requests
   * @param schedule their start times
   * @param outcomes receives the results
   */
  EventLoop(
      List<LoadedNode> nodes,
      Scenario scenario,
      long timeoutNanos,
      RequestSequence work,
      ArrivalSchedule schedule,
      Outcomes outcomes)
      throws IOException {
    List<InetSocketAddress> addresses = new ArrayList<>();
    for (LoadedNode node : nodes) addresses.add(node.address(scenario.protocol()));
    this.selector = Selector.open();
    this.timeoutNanos = timeoutNanos;
    this.work = work;
    this.schedule = schedule;
    this.outcomes = outcomes;
    Bodies bodies = scenario.bodies();
    for (int i = 0; i < scenario.connections(); i++) {
      LoadedNode node = nodes.get(i % nodes.size());
      Conversation conversation =
          switch (scenario.protocol()) {
            case HTTP ->
                scenario.records().isJson()
                    ? new RecordConversation(scenario, node.access())
                    : new HttpConversation(scenario, bodies, node.access());
            case PB -> new FrameConversation(scenario, bodies);
            case REDIS, REDIS_SERVER -> new RedisConversation(scenario, bodies);
            case CASSANDRA -> new CqlConversation(scenario, bodies, node.access().isPresent());
            case ETCD -> new EtcdConversation(scenario, bodies);
          };
      var connection =
          new Connection(node, addresses.get(i % nodes.size()), selector, conversation);
      all.add(connection);
      if (connection.open()) idle.add(connection);
    }
  }

  /** Starts no more requests. {@link #run} returns when the last one has ended. Thread-safe. */
  void stop() {
    isStopping = true;
    selector.wakeup();
  }

  /** Sends the requests until the sequence ends or {@link #stop} is called. */
  void run() throws IOException {
    while (!isStopping && !work.isDone()) {
      await(startAllDue());
      checkConnections();
    }
    if (schedule.isOpen()) {
      startAllDue();
      failDueRequests();
    }
    while (inFlight > 0) {
      selector.select(this::ready, WAIT_MILLIS);
      checkConnections();
    }
  }

  @Override
  public void close() throws IOException {
    for (Connection connection : all) connection.close();
    selector.close();
  }

  /**
   * Starts the due requests for which connections are available. Returns the time of the next one.
   */
  private long startAllDue() {
    long now = System.nanoTime();
    while (!idle.isEmpty()) {
      long due = schedule.due(now);
      if (due > now) return due;
      Optional<Request> next = work.next();
      if (next.isEmpty()) break;
      schedule.take();
      start(idle.poll(), next.get(), due, now);
    }
    return Long.MAX_VALUE;
  }

  private void start(Connection connection, Request request, long due, long now) {
    inFlight++;
    try {
      connection.send(request, due, now);
    } catch (IOException e) {
      lose(connection, Failure.BROKEN_CONNECTION);
    }
  }

  /**
   * Waits for the next event. A selector only supports whole milliseconds, which is too imprecise
   * for an open loop. Shortly before the next start time, the thread therefore parks for short
   * times.
   */
  private void await(long due) throws IOException {
    long left = due == Long.MAX_VALUE ? Long.MAX_VALUE : due - System.nanoTime();
    if (left >= SHORT_WAIT_NANOS) {
      long millis = TimeUnit.NANOSECONDS.toMillis(left) - 1;
      selector.select(this::ready, Math.max(1, Math.min(millis, WAIT_MILLIS)));
      return;
    }
    if (left > 0) LockSupport.parkNanos(Math.min(left, PARK_NANOS));
    selector.selectNow(this::ready);
  }

  private void ready(SelectionKey key) {
    Connection connection = (Connection) key.attachment();
    if (!key.isValid()) return;
    try {
      if (key.isConnectable()) {
        connection.finishConnecting();
        idle.add(connection);
        return;
      }
    } catch (IOException e) {
      lose(connection, Failure.NO_CONNECTION);
      return;
    }
    try {
      if (key.isWritable()) connection.write();
      if (key.isReadable()) read(connection);
    } catch (IOException e) {
      lose(connection, Failure.BROKEN_CONNECTION);
    }
  }

  private void read(Connection connection) throws IOException {
    switch (connection.read(piece)) {
      case MORE, AGAIN -> {}
      case MALFORMED -> lose(connection, Failure.MALFORMED_ANSWER);
      case WHOLE -> {
        inFlight--;
        count(connection);
        if (connection.conversation().closes()) reopen(connection);
        else idle.add(connection);
      }
    }
  }

  private void count(Connection connection) {
    Request request = connection.request();
    long nanos = System.nanoTime() - connection.intended();
    Optional<String> error = connection.conversation().error();
    if (error.isEmpty()) outcomes.succeeded(request.kind(), nanos);
    else outcomes.failed(request.kind(), error.get(), nanos);
    work.ended(request, error.isEmpty());
  }

  /** Reopens a broken connection and counts its request as failed. */
  private void lose(Connection connection, Failure failure) {
    if (connection.isBusy()) {
      inFlight--;
      long nanos = System.nanoTime() - connection.intended();
      outcomes.failed(connection.request().kind(), failure.text(), nanos);
      work.ended(connection.request(), false);
    } else {
      idle.remove(connection);
      if (failure == Failure.NO_CONNECTION) {
        outcomes.failed(failure);
        work.unreachable();
      }
    }
    reopen(connection);
  }

  private void reopen(Connection connection) {
    try {
      connection.close();
    } catch (IOException e) {
      // The connection is unusable in any case.
    }
    broken.add(connection);
  }

  /** Handles events without a selection key: timeouts and broken connections. */
  private void checkConnections() {
    long now = System.nanoTime();
    if (now - lastCheck < CHECK_NANOS) return;
    lastCheck = now;
    for (Connection connection : all) {
      if (connection.isBusy() && now - connection.sent() > timeoutNanos) {
        lose(connection, Failure.TIMED_OUT);
      }
    }
    for (int left = broken.size(); left > 0; left--) {
      Connection connection = broken.poll();
      try {
        if (connection.open()) idle.add(connection);
      } catch (IOException e) {
        lose(connection, Failure.NO_CONNECTION);
      }
    }
  }

  /** Counts due requests that could not start as failures, with the time that they waited. */
  private void failDueRequests() {
    long now = System.nanoTime();
    while (schedule.due(now) <= now) {
      long waited = now - schedule.due(now);
      Optional<Request> next = work.next();
      if (next.isEmpty()) return;
      outcomes.failed(next.get().kind(), Failure.NEVER_SENT.text(), waited);
      schedule.take();
    }
  }
}
