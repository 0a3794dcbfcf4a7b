package io.gramme.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Sends requests on the calling thread: retries along the route with pauses, and hedges of slow
 * reads. Thread-safe.
 */
final class RequestExecutor {

  private static final int MAX_HEDGES_IN_FLIGHT = 64;
  private static final String LATE_HEADER = "x-gramme-late";
  private static final String INTERRUPTED = "the waiting thread was interrupted";

  /** In a fast ring, a hedge costs more than the few milliseconds that it can save. */
  private static final Duration MIN_HEDGE_DELAY = Duration.ofMillis(10);

  private static final long MIN_TIMEOUT_NANOS = Duration.ofMillis(1).toNanos();

  /** The time in which the slower of two reads may end, so that its connection can be reused. */
  private static final Duration SLOWER_READ_TIMEOUT = Duration.ofSeconds(1);

  private final ClientSettings settings;
  private final Transport transport;
  private final ClientThreads threads;
  private final RingRefresher ring;
  private final ClientStats.Counters counters;
  private final SuspectNodes suspects = new SuspectNodes();
  private final OwnWrites ownWrites = new OwnWrites();
  private final RingClock clock = RingClock.ofMachine();
  private final ReadLatencies readLatencies;
  private final Semaphore hedges = new Semaphore(MAX_HEDGES_IN_FLIGHT);
  private final int firstTurn = ThreadLocalRandom.current().nextInt();
  private final long operationNanos;
  private final long attemptNanos;

  /** The types that responses have shown to be consistent. The ring limits their number. */
  private final Set<String> consistentTypes = ConcurrentHashMap.newKeySet();

  RequestExecutor(
      ClientSettings settings,
      Transport transport,
      ClientThreads threads,
      RingRefresher ring,
      ClientStats.Counters counters) {
    this.settings = settings;
    this.transport = transport;
    this.threads = threads;
    this.ring = ring;
    this.counters = counters;
    this.readLatencies = new ReadLatencies(settings.hedging(), MIN_HEDGE_DELAY);
    this.operationNanos = settings.timeouts().operation().toNanos();
    this.attemptNanos = settings.timeouts().attempt().toNanos();
  }

  /**
   * Sends a request for a key.
   *
   * @return a response with any status except 408, 500, and 502 or higher; for an optional request
   *     also 503
   * @throws GrammeException if there is none
   */
  Response send(KeyLocation location, PreparedRequest prepared) {
    Response response = operation(location, prepared).run();
    if (response.isConsistent()) consistentTypes.add(location.type());
    return response;
  }

  private Operation operation(KeyLocation location, PreparedRequest prepared) {
    boolean isHedged = prepared.isRead() && prepared.waitNanos() == 0;
    return new Operation(prepared, routeTo(location, prepared), isHedged);
  }

  /** A write that needs a vote goes to the first primary, to which other nodes would forward it. */
  private Route routeTo(KeyLocation location, PreparedRequest prepared) {
    boolean isClientDriven = settings.coordination() == Coordination.CLIENT_DRIVEN;
    RingView view = isClientDriven ? ring.view() : RingView.UNKNOWN;
    return prepared.isConditional()
            || !prepared.isRead() && consistentTypes.contains(location.type())
        ? route(view.preferenceListOf(location), 1, prepared)
        : route(view.membersFor(location), view.replicas(), prepared);
  }

  /** Sends a request with the tokens of its key, and keeps the token of the response. */
  Response sendWithTokens(KeyLocation location, PreparedRequest prepared) {
    return ownWrites.send(this, location, prepared);
  }

  /**
   * Sends a request that concerns all partitions to a seed, or if these fail, to another member. A
   * hedge would double the work of every node.
   */
  Response sendAnywhere(PreparedRequest prepared) {
    return anywhere(prepared).run();
  }

  /** The response to a batch of writes, and the identity that its keys had in the last attempt. */
  record Sent(Response response, WriteIdentity identity) {}

  /** Sends a batch of writes, like {@link #sendAnywhere}. */
  Sent sendWrites(PreparedRequest prepared) {
    Operation operation = anywhere(prepared);
    return new Sent(operation.run(), operation.prepared.identity().orElseThrow());
  }

  /**
   * Continues the write of a key that has failed or lost in a batch, as a single request would.
   *
   * @param first the result of the key, and the identity of the batch
   */
  Response resume(KeyLocation location, PreparedRequest prepared, Sent first) {
    return operation(location, prepared.with(first.identity())).resume(first.response());
  }

  private Operation anywhere(PreparedRequest prepared) {
    List<Endpoint> nodes = new ArrayList<>(settings.seeds());
    RingView view = ring.view();
    if (settings.coordination() == Coordination.CLIENT_DRIVEN && !view.isUnknown())
      nodes.addAll(view.preference().get(0));
    return new Operation(prepared, route(nodes, settings.seeds().size(), prepared), false);
  }

  Timeouts timeouts() {
    return settings.timeouts();
  }

  /** The pauses of an atomic update. */
  Contention contention() {
    return new Contention(settings.backoff().cap(), settings.timeouts().operation());
  }

  /** Blocks between two requests of an operation that has had no effect so far. */
  void pause(Duration time) {
    counters.retries.increment();
    sleep(time);
  }

  /** Blocks before the repeat of an operation that has failed, and had earlier failures. */
  void backOff(int earlierFailures) {
    pause(settings.backoff().pause(earlierFailures, ThreadLocalRandom.current().nextDouble()));
  }

  /** Blocks between two reads, of which the second is no retry. */
  void sleep(Duration time) {
    try {
      threads.pause(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException(INTERRUPTED, false);
    }
  }

  private Route route(List<Endpoint> preferenceList, int replicas, PreparedRequest prepared) {
    long now = System.nanoTime();
    Set<Endpoint> last = suspects.at(now, prepared.isRepeatable());
    int turn = Route.turn(firstTurn, Thread.currentThread().threadId(), now);
    return Route.of(preferenceList, replicas, settings.seeds(), turn, last);
  }

  private void onLate(String ids) {
    for (String id : ids.split(",", -1)) {
      Endpoint address = ring.view().addresses().get(id);
      if (address != null) suspects.late(address, System.nanoTime());
    }
  }

  /** One request with its retries. */
  private final class Operation implements Consumer<HedgedAttempt> {

    private final Route route;
    private final boolean isHedged;
    private final long begun = System.nanoTime();

    /** Changes only for writes, which have one thread. */
    private PreparedRequest prepared;

    /** Whether an attempt of a write has ended without a known outcome. */
    private boolean isUncertain;

    /** Whether an attempt may be in the log of a replica. This is never so in a consistent type. */
    private boolean mayBeLogged;

    Operation(PreparedRequest prepared, Route route, boolean isHedged) {
      this.prepared = prepared;
      this.route = route;
      this.isHedged = isHedged;
    }

    Response run() {
      boolean isBegun = false;
      try {
        if (Thread.interrupted()) throw new InterruptedException();
        isBegun = true;
        identify();
        Outcome outcome = attemptWithAccess(0);
        Response response =
            outcome instanceof Outcome.Answered answered ? answered.response() : retried(outcome);
        if (isHedged) readLatencies.add(System.nanoTime() - begun);
        return isUncertain ? response.repeated() : response;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        boolean mayHaveSucceeded = isBegun && !prepared.isRead();
        throw new UnavailableException(INTERRUPTED, mayHaveSucceeded);
      }
    }

    Response resume(Response first) {
      isUncertain = first.isRepeated();
      if (raises(first)) return run();
      boolean isUnperformed =
          first.isRejectedRepeat() || WriteIdentity.requiredMicros(first).isPresent();
      if (isUnperformed && !isUncertain) return run();
      mayBeLogged = !first.isConsistent() && leavesLogEntry(first);
      try {
        Response response = retried(Outcome.of("the node of the batch", first));
        return isUncertain ? response.repeated() : response;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new UnavailableException(INTERRUPTED, true);
      }
    }

    /** Repeats the request after a first failure. */
    private Response retried(Outcome first) throws InterruptedException {
      RetryState attempts =
          RetryState.begin(prepared.isRepeatable(), settings.backoff(), route.size());
      Outcome outcome = first;
      while (true) {
        if (outcome instanceof Outcome.Answered answered) return answered.response();
        if (threads.isClosed()) throw new ClosedClientException();
        if (outcome instanceof Outcome.Broken broken) throw broken.cause();
        if (Thread.interrupted()) throw new InterruptedException();
        attempts = retry(attempts, (Outcome.Failed) outcome);
        isUncertain |= attempts.mayHaveSucceeded() && !prepared.isRead();
        identify();
        outcome = attemptWithAccess(attempts.made());
      }
    }

    /** A write keeps its identity from the first attempt that may have an effect. */
    private void identify() {
      if (!prepared.needsIdentity()) return;
      prepared =
          isUncertain || mayBeLogged
              ? prepared.repeated()
              : prepared.with(WriteIdentity.first(clock.next()));
    }

    /**
     * Sends the request to one node, and if that denies access, to the next. A node that was
     * unreachable can lack a new user or grant for a moment.
     */
    private Outcome attemptWithAccess(int made) throws InterruptedException {
      Outcome first = attempt(made);
      boolean isDenied =
          first instanceof Outcome.Answered answered && answered.response().isDenied();
      if (!isDenied || route.size() == 1) return first;
      counters.retries.increment();
      if (isUncertain) identify();
      Outcome second = attempt(made + 1);
      return second instanceof Outcome.Failed failed && failed.isUndone() ? first : second;
    }

    /** Sends the request to one node. If a read is slow, also sends it to a second node. */
    private Outcome attempt(int made) throws InterruptedException {
      Endpoint node = route.at(made);
      Optional<Duration> slowAfter = isHedged ? readLatencies.slowAfter() : Optional.empty();
      if (slowAfter.isEmpty()) return sent(node, Deadline.in(timeout()));
      HedgedAttempt attempt = new HedgedAttempt(made, timeout(), slowAfter.get(), this);
      Outcome outcome = attempt.firstEnded(sent(node, attempt.first()));
      Optional<Deadline> slower = attempt.second();
      if (slower.isPresent()) threads.after(SLOWER_READ_TIMEOUT, slower.get()::cancel);
      return outcome;
    }

    /** Sends a slow read to another node, if there is one. */
    @Override
    public void accept(HedgedAttempt attempt) {
      if (route.size() == 1 || attempt.isOver()) return;
      if (!readLatencies.mayHedge() || !hedges.tryAcquire()) return;
      threads.helpers().execute(() -> runSecond(attempt, route.at(attempt.number() + 1)));
    }

    private void runSecond(HedgedAttempt attempt, Endpoint node) {
      try {
        Deadline deadline = Deadline.in(timeout());
        if (!attempt.join(deadline)) return;
        counters.hedges.increment();
        attempt.secondEnded(sent(node, deadline));
      } finally {
        hedges.release();
      }
    }

    /** Sends the request to a node. */
    private Outcome sent(Endpoint node, Deadline deadline) {
      counters.attempts.increment();
      try {
        Response response = exchange(node, deadline);
        if (response.isRefusal()) suspects.failed(node, System.nanoTime());
        else if (!response.isUnavailable()) suspects.succeeded(node);
        Optional<String> epoch = response.header(RingRefresher.EPOCH_HEADER);
        if (epoch.isPresent()) ring.onEpoch(node, epoch.get());
        response.header(LATE_HEADER).ifPresent(RequestExecutor.this::onLate);
        return prepared.isOptional() && response.lacksReplicas()
            ? new Outcome.Answered(response)
            : Outcome.of(node, response);
      } catch (IOException e) {
        if (!deadline.isCancelled()) suspects.failed(node, System.nanoTime());
        return Outcome.of(node, e);
      } catch (RuntimeException e) {
        return new Outcome.Broken(e);
      } catch (Error e) {
        // On a thread of the client, the error would be lost.
        return new Outcome.Broken(new IllegalStateException("the request could not be sent", e));
      }
    }

    /**
     * If the node rejects the time of a first attempt, sends it again with the node's time. If a
     * consistent type rejects a repeat that has followed only refusals, begins the write anew.
     */
    private Response exchange(Endpoint node, Deadline deadline) throws IOException {
      long sentNanos = System.nanoTime();
      boolean isWaiting = prepared.waitNanos() > 0;
      Response response =
          transport.send(node, isWaiting ? prepared.after(sentNanos - begun) : prepared, deadline);
      if (isWaiting) return response;
      Optional<String> date = response.header("date");
      if (date.isPresent()) clock.onResponse(date.get(), System.nanoTime() - sentNanos);
      if (prepared.isRead()) return response;
      isUncertain |= response.isRepeated();
      mayBeLogged = !response.isConsistent() && (mayBeLogged || leavesLogEntry(response));
      if (response.isRejectedRepeat() && prepared.isRepeat() && !isUncertain) {
        prepared = prepared.with(WriteIdentity.first(clock.next()));
        return exchange(node, Deadline.in(timeout()));
      }
      if (raises(response)) return exchange(node, Deadline.in(timeout()));
      OptionalLong required = WriteIdentity.requiredMicros(response);
      if (required.isEmpty() || response.isRepeated() || !prepared.isFirstAttempt())
        return response;
      clock.onWrittenAt(required.getAsLong());
      prepared = prepared.with(prepared.identity().orElseThrow().correctedTo(required.getAsLong()));
      return exchange(node, Deadline.in(timeout()));
    }

    /**
     * A replica whose store fails rejects a write, but its log may contain it. A conditional write
     * counts no other overload, because its repeat could not report a failed condition.
     */
    private boolean leavesLogEntry(Response response) {
      return prepared.isConditional() ? response.has(Reason.DISK_ERROR) : response.isOverloaded();
    }

    /** Gives a write that is stored and has lost by its time the one that wins, once. */
    private boolean raises(Response response) {
      OptionalLong micros = WriteIdentity.winningMicros(response);
      Optional<WriteIdentity> sent = prepared.identity();
      if (micros.isEmpty()
          || sent.isEmpty()
          || sent.get().attempt() == WriteIdentity.Attempt.RAISED) return false;
      clock.onWrittenAt(micros.getAsLong());
      prepared = prepared.with(sent.get().raisedTo(micros.getAsLong()));
      isUncertain = true;
      return true;
    }

    /** Pauses before the next attempt, or throws the failure of the operation. */
    private RetryState retry(RetryState attempts, Outcome.Failed failed)
        throws InterruptedException {
      double chance = ThreadLocalRandom.current().nextDouble();
      RetryState.Next next =
          attempts.onFailure(
              failed.failure(), failed.retryAfter(), chance, Duration.ofNanos(left()));
      if (next instanceof RetryState.Again again) {
        counters.retries.increment();
        threads.pause(again.pause());
        return again.attempts();
      }
      boolean mayHaveSucceeded =
          isUncertain || ((RetryState.GiveUp) next).mayHaveSucceeded() && !prepared.isRead();
      String reason = "after " + (attempts.made() + 1) + " attempts: " + failed.reason();
      throw new UnavailableException(reason, mayHaveSucceeded);
    }

    /**
     * The timeout of an attempt in nanoseconds. A request that cannot be repeated uses all
     * remaining time.
     */
    private long timeout() {
      if (!prepared.isRepeatable()) return left();
      return Math.min(left(), attemptNanos + prepared.waitNanosAfter(System.nanoTime() - begun));
    }

    /** The remaining time of the operation in nanoseconds, at least 1 ms. */
    private long left() {
      long elapsed = System.nanoTime() - begun;
      return Math.max(MIN_TIMEOUT_NANOS, operationNanos + prepared.waitNanos() - elapsed);
    }
  }
}
