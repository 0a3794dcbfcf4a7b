package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadLatenciesTest {

  @Test
  void readIsSlowAbovePercentileOfRecentReads() {
    ReadLatencies latencies = new ReadLatencies(Hedging.ADAPTIVE);
    for (int i = 0; i < 10; i++) latencies.add(i);
    assertThat(latencies.slowAfter()).as("too few reads").isEmpty();
    for (int i = 0; i < 1024; i++) latencies.add(i % 100);
    assertThat(latencies.slowAfter())
        .hasValueSatisfying(is -> assertThat(is.toNanos()).isBetween(94L, 96L));
  }

  @Test
  void noReadIsSlowBeforeMinimum() {
    ReadLatencies latencies = new ReadLatencies(Hedging.ADAPTIVE, Duration.ofMillis(10));
    for (int i = 0; i < 64; i++) latencies.add(1_000_000);
    assertThat(latencies.slowAfter()).contains(Duration.ofMillis(10));
    for (int i = 0; i < 512; i++) latencies.add(30_000_000);
    assertThat(latencies.slowAfter()).contains(Duration.ofMillis(30));
  }

  @Test
  void usesFixedTime() {
    assertThat(new ReadLatencies(Hedging.after(Duration.ofMillis(7))).slowAfter())
        .contains(Duration.ofMillis(7));
    assertThat(new ReadLatencies(Hedging.OFF).slowAfter()).isEmpty();
  }

  @Test
  void hedgesAtMostOneReadInTen() {
    ReadLatencies latencies = new ReadLatencies(Hedging.ADAPTIVE);
    long hedged =
        IntStream.range(0, 1000)
            .filter(i -> {
              latencies.add(1_000_000_000L);
              return latencies.mayHedge();
            })
            .count();
    assertThat(hedged).isBetween(90L, 102L);
  }
}
