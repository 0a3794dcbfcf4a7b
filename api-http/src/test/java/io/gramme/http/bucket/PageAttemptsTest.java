package io.gramme.http.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.service.Watched;
import io.gramme.service.feed.Feeds;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PageAttemptsTest implements Feeds {

  private static final Bucket ORDERS = Key.of("orders", "k").bucket();

  private final Watched<Bucket> watched = new Watched<>();

  @Test
  void endsAnyPauseButFirstAtChange() {
    var request = new PageRequest(ORDERS, Optional.of("C"), 1, Duration.ofSeconds(1));
    PageAttempts attempts = new PageAttempts(this, request, null, () -> null);
    AtomicInteger signs = new AtomicInteger();
    attempts.attempt();
    attempts.listen(signs::incrementAndGet);
    watched.stored(ORDERS);
    assertThat(signs).hasValue(0);
    attempts.attempt();
    watched.stored(ORDERS);
    assertThat(signs).hasValue(1);
  }

  @Override
  public CompletionStage<Outcome> page(PageRequest request) {
    return new CompletableFuture<>();
  }

  @Override
  public Runnable whenChanged(Bucket bucket, Runnable listener) {
    return watched.add(bucket, listener);
  }
}
