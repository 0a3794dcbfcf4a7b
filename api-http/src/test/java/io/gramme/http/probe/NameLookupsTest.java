package io.gramme.http.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class NameLookupsTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final CompletableFuture<Void> answer = new CompletableFuture<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();

  @AutoClose
  private final NameLookups names =
      new NameLookups(host -> {
        asked.add(host);
        if (host.startsWith("slow")) answer.join();
        if (host.equals("gone")) throw new UnknownHostException(host);
      });

  @Test
  void findsNameWhileOthersHang() {
    for (int i = 0; i < 16; i++) assertThat(exists("slow" + i % 8, Duration.ofMillis(1))).isFalse();

    assertThat(exists("fast", LONG)).isTrue();
    CompletionStage<Boolean> late = names.exists("slow0", LONG);
    answer.complete(null);
    assertThat(late.toCompletableFuture().join()).isTrue();
    assertThat(asked).doesNotHaveDuplicates();
  }

  @Test
  void asksAgainForNameAndNeverForAddress() {
    for (int i = 0; i < 2; i++) assertThat(exists("gone", LONG)).isFalse();
    for (String address : List.of("127.0.0.1", "[::1]")) assertThat(exists(address, LONG)).isTrue();

    assertThat(asked).containsExactly("gone", "gone");
  }

  private boolean exists(String host, Duration limit) {
    return names.exists(host, limit).toCompletableFuture().join();
  }
}
