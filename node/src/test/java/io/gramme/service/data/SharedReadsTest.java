package io.gramme.service.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedReadsTest {

  private static final ReadOutcome NOTHING = new ReadOutcome.NotFound();

  private final List<CompletableFuture<ReadOutcome>> started = new ArrayList<>();
  private final SharedReads reads =
      new SharedReads((key, options) -> {
        started.add(new CompletableFuture<>());
        return started.get(started.size() - 1);
      });

  private CompletableFuture<ReadOutcome> read(String name, int seconds) {
    Key key = new Key(Bucket.of("config"), Blob.utf8(name));
    return reads.read(key, ReadOptions.defaults(Duration.ofSeconds(seconds))).toCompletableFuture();
  }

  @Test
  void callsDuringReadShareTheNextOne() {
    var first = read("a", 1);
    var later = Stream.generate(() -> read("a", 1)).limit(200).toList();
    started.get(0).complete(NOTHING);
    assertThat(first).isCompletedWithValue(NOTHING);
    assertThat(later).noneMatch(CompletableFuture::isDone);
    started.get(1).complete(NOTHING);
    assertThat(later).allMatch(CompletableFuture::isDone);
    assertThat(started).hasSize(2);
    read("a", 1);
    assertThat(started).hasSize(3);
  }

  @Test
  void otherKeysAndOptionsShareNothing() {
    read("a", 1);
    read("b", 1);
    read("a", 2);
    assertThat(started).hasSize(3);
  }

  @Test
  void noCallWaitsForTwoTimeouts() {
    ReadOutcome timedOut = new ReadOutcome.Refused(new Refusal.TimedOut());
    read("a", 1);
    var second = read("a", 1);
    started.get(0).complete(timedOut);
    assertThat(second).isCompletedWithValue(timedOut);
    read("a", 1);
    assertThat(started).hasSize(2);
  }

  @Test
  void continuesAfterException() {
    var first = read("a", 1);
    var second = read("a", 1);
    started.get(0).completeExceptionally(new IllegalStateException());
    started.get(1).complete(NOTHING);
    assertThat(first).isCompletedExceptionally();
    assertThat(second).isCompletedWithValue(NOTHING);
  }
}
