package io.gramme.api.waiting;

import io.gramme.api.waiting.Attempts.Result;
import io.gramme.api.waiting.Waiter.Interruption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One waiting request. Attempts and pauses alternate, so at most one attempt is in flight. The
 * permissions are checked after each later attempt, so no result outlives its grant. Thread-safe.
 */
final class Wait<T> {

  private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(20).toNanos();

  /** Long pauses end together on a beat, because waking the threads costs more than a read. */
  private static final long BEAT_NANOS = Duration.ofSeconds(1).toNanos();

  private final WaitingRequests all;
  private final WaitingRequests.Timer timer;
  private final Attempts<T> attempts;
  private final Waiter<T> waiter;
  private final long endNanos;
  private final CompletableFuture<T> response = new CompletableFuture<>();

  private long pauseNanos = FIRST_PAUSE_NANOS;
  private boolean isPausing;
  private boolean hasHadSign;

  /** The number of the last timer. Earlier ones have no effect. */
  private long timers;

  /** A timer that stays would keep the response in memory, outside of every limit. */
  private Runnable cancelTimer = () -> {};

  Wait(
      WaitingRequests all,
      WaitingRequests.Timer timer,
      Attempts<T> attempts,
      Waiter<T> waiter,
      Duration time) {
    this.all = all;
    this.timer = timer;
    this.attempts = attempts;
    this.waiter = waiter;
    this.endNanos = timer.nanos() + time.toNanos();
  }

  CompletionStage<T> begin() {
    run(attempts::attempt, this::onFirstResult);
    return response;
  }

  /** Ends the request. The result of an attempt in flight is dropped. */
  void interrupt(Interruption why) {
    end(waiter.response(why));
  }

  private void onFirstResult(Result<T> result) {
    if (isLast(result)) {
      end(result.response());
      return;
    }
    Optional<Interruption> obstacle = all.add(this, waiter.requester());
    if (obstacle.isPresent()) {
      interrupt(obstacle.get());
      return;
    }
    // A change between the first attempt and this call is found after the first, short pause.
    Runnable removeListener = attempts.listen(this::onChange);
    response.whenComplete((done, failure) -> {
      removeListener.run();
      onEnd();
    });
    waiter.whenDisconnected().thenRun(() -> interrupt(Interruption.DISCONNECTED));
    pause();
  }

  private void onChecked(boolean isUnchanged) {
    if (isUnchanged) ifPermitted(this::pause);
    else run(attempts::attempt, this::onResult);
  }

  private void onResult(Result<T> result) {
    ifPermitted(() -> {
      if (isLast(result)) end(result.response());
      else pause();
    });
  }

  private void ifPermitted(Runnable next) {
    run(waiter::refusal, refusal -> refusal.ifPresentOrElse(this::end, next));
  }

  private boolean isLast(Result<T> result) {
    return result.isFinal() || isOver();
  }

  private boolean isOver() {
    return timer.nanos() - endNanos >= 0;
  }

  /** An attempt may miss the change, so the pauses also begin again with the shortest one. */
  private synchronized void onChange() {
    pauseNanos = FIRST_PAUSE_NANOS;
    hasHadSign = true;
    if (isPausing) attemptAfter(0);
  }

  private void pause() {
    long longestNanos = attempts.longestPause(all.count()).toNanos();
    boolean hasSigns = attempts.hasSigns();
    long nowNanos = timer.nanos();
    synchronized (this) {
      long nanos = Math.min(pauseNanos, longestNanos);
      pauseNanos =
          hasSigns && !hasHadSign ? Long.MAX_VALUE : Math.max(FIRST_PAUSE_NANOS, 2 * nanos);
      if (nanos > BEAT_NANOS) nanos -= Math.floorMod(nowNanos + nanos, BEAT_NANOS);
      isPausing = true;
      attemptAfter(Math.max(0, Math.min(nanos, endNanos - nowNanos)));
    }
  }

  private void attemptAfter(long nanos) {
    if (response.isDone()) return;
    long number = ++timers;
    cancelTimer.run();
    cancelTimer = timer.after(Duration.ofNanos(nanos), () -> onTimer(number));
  }

  private synchronized void onEnd() {
    cancelTimer.run();
  }

  private void onTimer(long number) {
    synchronized (this) {
      if (number != timers) return;
      isPausing = false;
    }
    if (isOver()) run(attempts::attempt, this::onResult);
    else run(attempts::isUnchanged, this::onChecked);
  }

  /** Runs a step unless the request has ended. An exception is a bug, and fails the request. */
  private <R> void run(Supplier<CompletionStage<R>> step, Consumer<R> then) {
    if (response.isDone()) return;
    CompletableFuture.completedStage(step)
        .thenCompose(Supplier::get)
        .thenAccept(then)
        .whenComplete((done, failure) -> {
          if (failure == null) return;
          all.remove(this);
          response.completeExceptionally(failure);
        });
  }

  /** Frees the place first, so that the client's next request finds it. */
  private void end(T last) {
    all.remove(this);
    response.complete(last);
  }
}
