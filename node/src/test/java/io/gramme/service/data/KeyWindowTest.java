package io.gramme.service.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyWindowTest {

  private record Sized(int place, long bytes) implements KeyWindow.Result {}

  private final List<CompletableFuture<Sized>> begun = new ArrayList<>();
  private final Semaphore places = new Semaphore(64);
  private long nanos;
  private long freeBytes = Long.MAX_VALUE;

  @Test
  void returnsFirstResultsUpToTheLimitInAnyOrderOfArrival() {
    for (int seed = 0; seed < 100; seed++) {
      begun.clear();
      var results = run(100, 395);
      Random random = new Random(seed);
      while (!results.isDone()) {
        assertThat(begun.stream().filter(it -> !it.isDone()).count()).isBetween(1L, 16L);
        end(random.nextInt(begun.size()), 10);
      }
      assertThat(results.join())
          .map(Sized::place)
          .isEqualTo(IntStream.range(0, 40).boxed().toList());
      assertThat(places.availablePermits()).isEqualTo(64);
    }
  }

  @Test
  void reportsEachBegunWriteAndBeginsNoneShortlyBeforeTheTimeout() {
    var results = run(100, 1);
    freeBytes = -1;
    nanos = Duration.ofMillis(9_500).toNanos();
    for (int place = 0; place < begun.size(); place++) end(place, 0);

    assertThat(results.join()).hasSameSizeAs(begun).hasSize(16);
  }

  @Test
  void beginsMoreKeysInWideWindowAsFarAsItHasPlaces() {
    var bounds = new KeyWindow.Bounds(200, 1, Duration.ofSeconds(10), KeyWindow.WIDE);
    var room = new KeyWindow.Room(places, bytes -> true, () -> nanos);
    var results = new KeyWindow<>(bounds, room, this::begin).run().toCompletableFuture();
    assertThat(begun).hasSize(65);
    for (int place = 0; place < begun.size(); place++) end(place, 0);
    assertThat(results.join()).hasSize(200);
    assertThat(places.availablePermits()).isEqualTo(64);
  }

  @Test
  void dropsLastResultsWithoutMemory() {
    freeBytes = 25;
    var results = run(5, 1_000);
    for (int place = 4; place >= 0; place--) end(place, 10);

    assertThat(results.join()).map(Sized::place).containsExactly(0, 1);
  }

  @Test
  void runsOneKeyAtATimeWithoutSharedPlaces() {
    places.drainPermits();
    run(5, 1_000);
    end(0, 1);

    assertThat(begun).hasSize(2);
  }

  @Test
  void runsManyKeysThatEndAtOnce() {
    var window =
        window(
            100_000, 1, (place, timeout) -> CompletableFuture.completedStage(new Sized(place, 0)));

    assertThat(window.run().toCompletableFuture().join()).hasSize(100_000);
  }

  @Test
  void failsAndReleasesItsPlacesAfterException() {
    var results = run(100, 1_000);
    begun.get(3).completeExceptionally(new IllegalStateException());
    for (int place = 0; place < begun.size(); place++) end(place, 0);

    assertThat(results).isCompletedExceptionally();
    assertThat(places.availablePermits()).isEqualTo(64);
  }

  private void end(int place, long bytes) {
    begun.get(place).complete(new Sized(place, bytes));
  }

  private CompletableFuture<Queue<Sized>> run(int keys, long maxBytes) {
    return window(keys, maxBytes, this::begin).run().toCompletableFuture();
  }

  private CompletableFuture<Sized> begin(int place, Duration timeout) {
    begun.add(new CompletableFuture<>());
    return begun.get(place);
  }

  private KeyWindow<Sized> window(int keys, long maxBytes, KeyWindow.Request<Sized> request) {
    return new KeyWindow<>(
        new KeyWindow.Bounds(keys, maxBytes, Duration.ofSeconds(10)),
        new KeyWindow.Room(places, bytes -> bytes <= freeBytes, () -> nanos),
        request);
  }
}
