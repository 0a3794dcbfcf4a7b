package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SharedResultTest {

  private final List<CompletableFuture<String>> begun = new ArrayList<>();
  private long nanos;
  private final SharedResult<String> shared =
      new SharedResult<>(this::begin, Duration.ofSeconds(1), () -> nanos);

  private CompletableFuture<String> begin() {
    begun.add(new CompletableFuture<>());
    return begun.get(begun.size() - 1);
  }

  private CompletableFuture<String> get() {
    return shared.get().toCompletableFuture();
  }

  @Test
  void concurrentCallersShareOneOperation() {
    CompletableFuture<String> first = get();
    CompletableFuture<String> second = get();
    begun.get(0).complete("a");
    assertThat(first).isCompletedWithValue("a");
    assertThat(second).isCompletedWithValue("a");
    assertThat(begun).hasSize(1);
  }

  @Test
  void resultServesForOneSecondAfterItsEnd() {
    get();
    nanos = TimeUnit.SECONDS.toNanos(7);
    begun.get(0).complete("a");
    nanos += TimeUnit.MILLISECONDS.toNanos(999);
    assertThat(get()).isCompletedWithValue("a");
    nanos += TimeUnit.MILLISECONDS.toNanos(1);
    assertThat(get()).isNotDone();
    assertThat(begun).hasSize(2);
  }

  @Test
  void beginsAgainAfterFailure() {
    get();
    begun.get(0).completeExceptionally(new IllegalStateException("a bug"));
    assertThat(get()).isNotDone();
  }
}
