package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gramme.client.FakeNode.Answer;
import io.gramme.client.FakeNode.Asked;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages of changes and their follower, with nodes whose responses the test defines. */
class ChangesTest {

  private static final Answer BUSY = Answer.of(503, "try again");
  private static final Answer GONE = Answer.of(410, "too old");

  private final FakeNode ann = FakeNode.start();
  private final GrammeClient client = ann.connect();
  private final Bucket<String> notes = client.bucket("notes", Codec.text());
  private final Recorder recorder = new Recorder();

  /** Records its calls, and stops after the cursor {@code end}. */
  private static class Recorder implements Follower<String> {
    final List<String> calls = new CopyOnWriteArrayList<>();

    @Override
    public void beginAgain() {
      calls.add("begin");
    }

    @Override
    public void apply(Change<String> change) {
      calls.add(change.key() + "=" + change.found().siblings());
    }

    @Override
    public void commit(String cursor) {
      calls.add(cursor);
    }

    @Override
    public void onRetry(GrammeException failure) {
      calls.add(failure.getClass().getSimpleName());
    }

    @Override
    public boolean isStopped() {
      return calls.contains("end");
    }
  }

  @AfterEach
  void stop() {
    client.close();
    ann.close();
  }

  private static Answer page(String cursor, String... changes) {
    String list = String.join(",", changes);
    return Answer.of(200, "{\"changes\":[" + list + "],\"cursor\":\"" + cursor + "\"}");
  }

  private static String change(String key, String encoding, String value) {
    return """
    {"key":"%s","deleted":false,"siblings":[{"value_encoding":"%s","value":%s}]}\
    """
        .formatted(key, encoding, value);
  }

  private static String deleted(String key) {
    return "{\"key\":\"" + key + "\",\"deleted\":true,\"siblings\":[]}";
  }

  private static <T> Change<T> first(Bucket<T> bucket) {
    return bucket.changes("c", 10, Duration.ZERO).changes().get(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        " {\n \"value\": 1.10, \"value\": \"\u00e9\ud83d\ude00}\", \"b\": [1e999]}\n",
        "0.1000000000000000000001",
        "7 ",
        "\"a\\u0041\"",
        "null"
      })
  void returnsStoredTextOfJsonValue(String json) {
    ann.answering(page("d", change("k", "json", json)));
    assertThat(first(notes).found().value()).contains(json);
  }

  @Test
  void returnsKeyAndValueOfAnyBytes() {
    ann.answering(page("d", change("%FF+a", "base64", "\"AP8=\"")));
    Change<byte[]> change = first(client.bucket("notes", Codec.bytes()));
    assertThat(change.key().bytes()).containsExactly(0xFF, ' ', 'a');
    assertThat(change.found().value().orElseThrow()).containsExactly(0, 0xFF);
  }

  @Test
  void failsOnlyForChangeThatCodecCannotDecode() {
    ann.answering(page("d", change("a", "text", "\"x\""), change("b", "json", "7")));
    List<Change<Integer>> changes =
        client.bucket("notes", Codec.json(Integer.class)).changes("c", 9, Duration.ZERO).changes();
    assertThatExceptionOfType(UnreadableValueException.class).isThrownBy(changes.get(0)::found);
    assertThat(changes.get(1).found().value()).contains(7);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<html>",
        "{\"changes\":[]}",
        "{\"cursor\":\"c\",\"changes\":[",
        "{\"cursor\":\"c\",\"changes\":[{\"key\":\"a\",\"deleted\":false}]}"
      })
  void rejectsMalformedPage(String body) {
    ann.answering(Answer.of(200, body));
    assertThatExceptionOfType(MalformedAnswerException.class).isThrownBy(() -> first(notes));
  }

  @Test
  void distinguishesMissingChangesFromMissingFeed() {
    ann.answering(GONE, Answer.of(409, "no feed"));
    assertThatExceptionOfType(MissingChangesException.class).isThrownBy(() -> first(notes));
    assertThatExceptionOfType(RefusedRequestException.class)
        .isThrownBy(() -> notes.follow("c", recorder))
        .withMessageContaining("409: no feed");
  }

  @Test
  void readsSmallerPageWhenResponseExceedsLimit() {
    ann.answering(page("d", change("a", "json", "1".repeat(900))), page("e", deleted("a")));
    ClientSettings settings = ClientSettings.of(ann.address()).with(new Limits(9, 500, 500));
    try (GrammeClient small = GrammeClient.connect(settings)) {
      assertThat(first(small.bucket("notes", Codec.text())).isDeleted()).isTrue();
    }
    assertThat(ann.asked.get(1).path()).contains("max=5&", "cursor=c");
  }

  @Test
  void pausesWhenPageWithoutChangesReturnsEarly() {
    ann.answering(page("d"));
    assertThat(notes.changes("c", 10, Duration.ofMillis(400)).cursor()).isEqualTo("d");
    assertThat(ann.asked).hasSizeBetween(1, 2);
  }

  @Test
  void takesCursorBeforeListAndCommitsItAfterAllKeys() {
    ann.answering(
        page("now"),
        Answer.of(200, "{\"keys\":[\"a\",\"b\"],\"continuation\":\"x\"}"),
        Answer.of(200, "bread"),
        FakeNode.NOT_FOUND,
        Answer.of(200, "{\"keys\":[\"c\"]}"),
        Answer.of(200, "milk"),
        page("end", deleted("a")));
    notes.follow("", recorder);
    assertThat(recorder.calls)
        .containsExactly("begin", "a=[bread]", "c=[milk]", "now", "a=[]", "end");
    assertThat(ann.asked.get(1).path()).contains("/index/%24bucket/", "&r=quorum");
    assertThat(ann.asked.get(2).path()).endsWith("/keys/a?pr=quorum&r=quorum");
    assertThat(ann.asked.get(6).path()).contains("cursor=now");
  }

  @Test
  void retriesWithSameCursorAndBeginsAgainWhenChangesAreMissing() {
    ann.answering(BUSY, BUSY, BUSY, BUSY, GONE, page("end"), Answer.of(200, "{\"keys\":[]}"));
    notes.follow("old", recorder);
    assertThat(recorder.calls)
        .containsExactly("UnavailableException", "MissingChangesException", "begin", "end");
    assertThat(ann.asked.subList(0, 5)).extracting(Asked::path).allMatch(it -> it.contains("=old"));
  }

  @Test
  void keepsMirrorWhenUserMayNotList() {
    ann.answering(
        page("now"),
        Answer.of(403, "Permission denied: index").with("X-Gramme-Reason", "permission_denied"));
    assertThatExceptionOfType(MissingPermissionException.class)
        .isThrownBy(() -> notes.follow("", recorder));
    assertThat(recorder.calls).isEmpty();
  }

  @Test
  void commitsNothingWhenFollowerFails() {
    ann.answering(page("end", deleted("a")));
    Recorder failing =
        new Recorder() {
          @Override
          public void apply(Change<String> change) {
            throw new UnavailableException("another store is down", false);
          }
        };
    assertThatExceptionOfType(UnavailableException.class)
        .isThrownBy(() -> notes.follow("c", failing));
    assertThat(failing.calls).isEmpty();
  }

  @Test
  void returnsWhenThreadIsInterruptedDuringWait() throws InterruptedException {
    CompletableFuture<Answer> never = new CompletableFuture<>();
    ann.answering(any -> never.join());
    Thread thread =
        new Thread(() -> {
          notes.follow("c", recorder);
          recorder.calls.add("interrupted " + Thread.interrupted());
        });
    thread.start();
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !ann.asked.isEmpty());
    thread.interrupt();
    thread.join();
    never.complete(FakeNode.CUT);
    assertThat(recorder.calls).containsExactly("interrupted true");
  }

  @Test
  void continuesAtAnotherMemberWhenOnlySeedFails() {
    try (FakeNode bob = FakeNode.start().answering(page("end", deleted("a")))) {
      ann.answering(FakeNode.CUT).setRing(ClientDrivenTest.ring(1, 1, ann, bob));
      try (GrammeClient routing = GrammeClient.connect(ann.address())) {
        routing.refreshRing().join();
        routing.bucket("notes", Codec.text()).follow("c", recorder);
      }
      assertThat(recorder.calls).containsExactly("a=[]", "end");
    }
  }
}
