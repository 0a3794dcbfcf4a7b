package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.client.FakeNode.Answer;
import io.gramme.client.FakeNode.Asked;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Watches, with a node whose responses the test defines. */
class WatchTest {

  private static final Duration LONG = Duration.ofDays(400_000);
  private static final Answer BREAD = value("bread", "one");
  private static final Answer MILK = value("milk", "two");
  private static final Answer UNCHANGED = Answer.of(304, "");

  private final FakeNode ann = FakeNode.start();
  private final GrammeClient client = ann.connect();
  private final Bucket<String> notes = client.bucket("notes", Codec.text());

  @AfterEach
  void stop() {
    client.close();
    ann.close();
  }

  private static Answer value(String text, String version) {
    return Answer.of(200, text).with("X-Riak-Vclock", version).with("ETag", '"' + version + '"');
  }

  @Test
  void waitsWithTagOfKnownValue() {
    ann.answering(BREAD, BREAD, UNCHANGED, MILK);
    assertThat(notes.watch("k", notes.get("k"), LONG).value()).contains("milk");
    assertThat(ann.headers.getFirst("If-None-Match")).isEqualTo("\"one\"");
    assertThat(ann.asked.get(3).path()).matches(".*/keys/k\\?wait=[0-9]{1,5}");
  }

  @Test
  void returnsWithoutWaitWhenKeyHasChangedBefore() {
    ann.answering(BREAD, MILK);
    assertThat(notes.watch("k", notes.get("k"), LONG).value()).contains("milk");
    assertThat(ann.asked).extracting(Asked::path).noneMatch(path -> path.contains("wait"));
  }

  @Test
  void returnsNothingWhenValueExpiresWithItsContext() {
    ann.answering(BREAD, BREAD, FakeNode.NOT_FOUND.with("X-Riak-Vclock", "one"));
    assertThat(notes.watch("k", notes.get("k"), LONG).isEmpty()).isTrue();
  }

  @Test
  void waitsForValueAlsoWhenTombstoneIsReaped() {
    Answer deleted = FakeNode.NOT_FOUND.with("X-Riak-Vclock", "one");
    ann.answering(deleted, deleted, FakeNode.NOT_FOUND, MILK);
    assertThat(notes.watch("k", notes.get("k"), LONG).value()).contains("milk");
    assertThat(ann.headers).doesNotContainKey("If-none-match");
  }

  @Test
  void pausesWhenNodeIgnoresWaitOrCondition() {
    for (Answer[] turns :
        new Answer[][] {{BREAD, BREAD, UNCHANGED}, {BREAD}, {FakeNode.NOT_FOUND}}) {
      ann.asked.clear();
      ann.answering(turns);
      Found<String> known = notes.get("k");
      assertThat(notes.watch("k", known, Duration.ofMillis(400))).isSameAs(known);
      assertThat(ann.asked).hasSizeBetween(2, 4);
    }
  }

  @Test
  void neitherEndsNorHedgesRequestThatWaitsLongerThanAttempt() {
    Duration second = Duration.ofSeconds(1);
    CompletableFuture<Answer> late = new CompletableFuture<>();
    ann.answering(asked ->
        asked.path().contains("wait")
            ? late.completeOnTimeout(MILK, 1_300, TimeUnit.MILLISECONDS).join()
            : BREAD);
    Found<String> known = notes.get("k");
    ClientSettings settings =
        ClientSettings.of(ann.address(), ann.address().replace("127.0.0.1", "localhost"))
            .with(Coordination.SERVER_DRIVEN)
            .with(Hedging.after(Duration.ofMillis(100)))
            .with(new Timeouts(second, second, Duration.ofMinutes(1)));
    try (GrammeClient hasty = GrammeClient.connect(settings)) {
      Bucket<String> bucket = hasty.bucket("notes", Codec.text());
      assertThat(bucket.watch("k", known, LONG).value()).contains("milk");
    }
    assertThat(ann.asked).filteredOn(asked -> asked.path().contains("wait")).hasSize(1);
  }

  @Test
  void repeatsOnlyRestOfWait() {
    PreparedRequest read =
        PreparedRequest.get("/k?r=1", List.of(), 1).waiting(Duration.ofSeconds(3));
    assertThat(read.after(1).path()).isEqualTo("/k?r=1&wait=3000");
    assertThat(read.after(2_000_000_000L).path()).isEqualTo("/k?r=1&wait=1000");
    assertThat(read.after(4_000_000_000L).path()).isEqualTo("/k?r=1");
  }
}
