package io.gramme.api.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.api.access.Requester;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Waiting requests in virtual time. */
class WaitingRequestsTest {

  private final VirtualTimer timer = new VirtualTimer();
  private final WaitingRequests waiting = new WaitingRequests(timer);
  private final Request request = new Request();

  @Test
  void doublesPauseAndMakesLastAttemptAtEnd() {
    CompletableFuture<String> response = request.await(1_000);
    timer.advance(5_000);
    assertThat(request.attemptMillis).containsExactly(0L, 20L, 60L, 140L, 300L, 550L, 800L, 1_000L);
    assertThat(response).isCompletedWithValue("unchanged");
    assertThat(waiting.count()).isZero();
    assertThat(request.listeners).isEmpty();
  }

  @Test
  void attemptsOnlyFirstAndLastWhileChecksFindNoChange() {
    request.isUnchanged = true;
    CompletableFuture<String> response = request.await(1_000);
    timer.advance(5_000);
    assertThat(request.attemptMillis).containsExactly(0L, 1_000L);
    assertThat(response).isCompletedWithValue("unchanged");
  }

  @Test
  void leavesNoTimerThatHoldsTheResponse() {
    request.hasSigns = true;
    CompletableFuture<String> response = request.await(60_000);
    timer.advance(100);
    request.next = CompletableFuture.completedFuture(new Attempts.Result<>("changed", true));
    request.signal();
    timer.advance(0);
    assertThat(response).isCompletedWithValue("changed");
    assertThat(timer.tasks).isEmpty();

    Request leaving = new Request();
    leaving.await(60_000);
    leaving.disconnected.complete(null);
    assertThat(timer.tasks).isEmpty();
  }

  @Test
  void attemptsOnceAtSignsOfChangeAndThenSoon() {
    request.await(60_000);
    timer.advance(400);
    request.attemptMillis.clear();
    request.signal();
    request.signal();
    timer.advance(160);
    assertThat(request.attemptMillis).containsExactly(400L, 420L, 460L, 540L);
  }

  @Test
  void pausesLongAndEndsOnBeatUntilExpectedSignArrives() {
    request.hasSigns = true;
    timer.advance(300);
    request.await(60_000);
    timer.advance(10_200);
    request.signal();
    timer.advance(100);
    assertThat(request.attemptMillis)
        .containsExactly(300L, 320L, 5_000L, 10_000L, 10_500L, 10_520L, 10_560L);
  }

  @Test
  void beginsNoSecondAttemptButRemembersSignOfChange() {
    request.await(60_000);
    timer.advance(400);
    request.attemptMillis.clear();
    request.next = new CompletableFuture<>();
    timer.advance(200);
    request.signal();
    timer.advance(100);
    request.next.complete(new Attempts.Result<>("unchanged", false));
    timer.advance(20);
    assertThat(request.attemptMillis).containsExactly(550L, 720L);
  }

  @Test
  void withholdsResultWhenGrantEndsDuringAttempt() {
    CompletableFuture<String> response = request.await(60_000);
    request.next = new CompletableFuture<>();
    timer.advance(20);
    request.refusal = Optional.of("forbidden");
    request.next.complete(new Attempts.Result<>("secret", true));
    assertThat(response).isCompletedWithValue("forbidden");
  }

  @Test
  void makesNoAttemptAfterDisconnect() {
    CompletableFuture<String> response = request.await(60_000);
    request.disconnected.complete(null);
    timer.advance(1_000);
    assertThat(response).isCompletedWithValue("DISCONNECTED");
    assertThat(request.attemptMillis).containsExactly(0L);
    assertThat(request.listeners).isEmpty();
  }

  @Test
  void stopsDuringAttemptAndLetsNoLaterRequestWait() {
    CompletableFuture<String> response = request.await(60_000);
    request.next = new CompletableFuture<>();
    timer.advance(20);
    waiting.stop();
    assertThat(response).isCompletedWithValue("STOP");
    assertThat(new Request().await(60_000)).isCompletedWithValue("STOP");
  }

  @Test
  void freesPlaceWhenAttemptFails() {
    CompletableFuture<String> response = request.await(60_000);
    request.next = CompletableFuture.failedFuture(new IllegalStateException("a planted bug"));
    timer.advance(20);
    assertThat(response).isCompletedExceptionally();
    assertThat(waiting.count()).isZero();
  }

  @Test
  void limitsPauseOfWatchByReplicaLoadAndExpiry() {
    OptionalLong never = OptionalLong.empty();
    assertThat(new WatchPause(true, never).longest(1)).hasMillis(5_000);
    assertThat(new WatchPause(false, never).longest(1)).hasMillis(250);
    assertThat(new WatchPause(false, never).longest(50)).hasMillis(1_000);
    assertThat(new WatchPause(false, never).longest(256)).hasMillis(2_000);
    assertThat(new WatchPause(true, OptionalLong.of(700)).longest(1)).hasMillis(700);
    assertThat(new WatchPause(true, OptionalLong.of(0)).longest(1)).hasMillis(250);
  }

  private final class Request implements Attempts<String>, Waiter<String> {

    final List<Long> attemptMillis = new ArrayList<>();
    final List<Runnable> listeners = new ArrayList<>();
    final CompletableFuture<Void> disconnected = new CompletableFuture<>();
    CompletableFuture<Result<String>> next =
        CompletableFuture.completedFuture(new Result<>("unchanged", false));
    Optional<String> refusal = Optional.empty();
    boolean hasSigns;
    boolean isUnchanged;

    CompletableFuture<String> await(long millis) {
      return waiting.await(this, Duration.ofMillis(millis), this).toCompletableFuture();
    }

    void signal() {
      listeners.forEach(Runnable::run);
    }

    @Override
    public CompletionStage<Result<String>> attempt() {
      attemptMillis.add(Duration.ofNanos(timer.nanos()).toMillis());
      return next;
    }

    @Override
    public CompletionStage<Boolean> isUnchanged() {
      return CompletableFuture.completedStage(isUnchanged);
    }

    @Override
    public boolean hasSigns() {
      return hasSigns;
    }

    @Override
    public Duration longestPause(int count) {
      return hasSigns ? Duration.ofSeconds(5) : LONGEST_PAUSE;
    }

    @Override
    public Runnable listen(Runnable listener) {
      listeners.add(listener);
      return () -> listeners.remove(listener);
    }

    @Override
    public Requester requester() {
      return new Requester.OfUser("shop");
    }

    @Override
    public CompletionStage<Optional<String>> refusal() {
      return CompletableFuture.completedStage(refusal);
    }

    @Override
    public CompletionStage<?> whenDisconnected() {
      return disconnected;
    }

    @Override
    public String response(Interruption why) {
      return why.name();
    }
  }

  private static final class VirtualTimer implements WaitingRequests.Timer {

    private record Task(long atNanos, Runnable action) {}

    private final Queue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::atNanos));
    private long nanos;

    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public Runnable after(Duration delay, Runnable action) {
      Task task = new Task(nanos + delay.toNanos(), action);
      tasks.add(task);
      return () -> tasks.remove(task);
    }

    void advance(long millis) {
      long endNanos = nanos + Duration.ofMillis(millis).toNanos();
      while (!tasks.isEmpty() && tasks.peek().atNanos() <= endNanos) {
        nanos = tasks.peek().atNanos();
        tasks.remove().action().run();
      }
      nanos = endNanos;
    }
  }
}
