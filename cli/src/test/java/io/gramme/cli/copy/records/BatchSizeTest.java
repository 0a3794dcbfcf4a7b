package io.gramme.cli.copy.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchSizeTest {

  private final AtomicLong nanos = new AtomicLong();
  private final BatchSize size = new BatchSize(nanos::get);

  @Test
  void doublesUpToItsMaximumAndShrinksAtOnceWhenBatchesAreSlow() {
    assertThat(IntStream.of(0, 10, 500, 10, 10, 1_000, 4_000, 60_000).map(this::afterBatchOf))
        .containsExactly(128, 256, 512, 1_024, 1_024, 1_024, 256, 64);
  }

  private int afterBatchOf(int millis) {
    size.timing(() -> {
      nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
      return Collections.nCopies(size.keys(), "copied");
    });
    return size.keys();
  }
}
