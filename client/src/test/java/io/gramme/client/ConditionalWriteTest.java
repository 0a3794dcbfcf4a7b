package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gramme.client.FakeNode.Answer;
import io.gramme.client.FakeNode.Asked;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Conditional writes whose condition fails or whose response is lost. */
class ConditionalWriteTest {

  private static final String TAG = "X-Riak-Meta-Gramme-Write";
  private static final Answer FAILED = Answer.error(412, "changed");

  private final FakeNode ann = FakeNode.start();
  private final GrammeClient client = ann.connect();
  private final Bucket<String> notes = client.bucket("notes", Codec.text());

  @AfterEach
  void stop() {
    client.close();
    ann.close();
  }

  @Test
  void writesWhenKeyIsAbsent() {
    ann.answering(FakeNode.DONE);
    assertThat(notes.putIfAbsent("monday", "milk")).isTrue();
    assertThat(sent("If-None-Match")).isEqualTo("*");
  }

  @Test
  void returnsFalseWhenKeyHasValue() {
    ann.answering(FAILED);
    assertThat(notes.putIfAbsent("monday", "milk")).isFalse();
    assertThat(notes.async().putIfAbsent(Name.of("monday"), "milk").join()).isFalse();
    assertThat(ann.asked).hasSize(2);
  }

  @Test
  void sendsContextOfReadAsCondition() {
    ann.answering(Answer.of(200, "bread").with("X-Riak-Vclock", "c1"), FakeNode.DONE);
    assertThat(notes.putIfUnchanged("monday", "milk", notes.get("monday"))).isTrue();
    assertThat(sent("X-Riak-If-Not-Modified")).isEqualTo("c1");
    assertThat(sent("X-Riak-Vclock")).isEqualTo("c1");
    assertThat(notes.deleteIfUnchanged("monday", found("c2"))).isTrue();
    assertThat(sent("X-Riak-If-Not-Modified")).isEqualTo("c2");
  }

  @Test
  void requiresAbsenceAfterEmptyRead() {
    ann.answering(FakeNode.NOT_FOUND.with("X-Riak-Vclock", "gone"), FakeNode.DONE);
    assertThat(notes.putIfUnchanged("monday", "milk", notes.get("monday"))).isTrue();
    assertThat(sent("If-None-Match")).isEqualTo("*");
    assertThat(sent("X-Riak-Vclock")).isEqualTo("gone");
    assertThat(ann.headers).doesNotContainKey("X-Riak-If-Not-Modified");
  }

  @Test
  void detectsOwnWriteAfterLostResponse() {
    AtomicReference<String> stored = new AtomicReference<>();
    ann.answering(asked -> {
      if (asked.method().equals("GET")) return siblings("another", stored.get());
      return stored.compareAndSet(null, sent(TAG)) ? FakeNode.CUT : FAILED;
    });
    assertThat(notes.putIfAbsent("monday", "milk")).isTrue();
    assertThat(ann.asked).extracting(Asked::method).containsExactly("PUT", "PUT", "GET");
  }

  /** A read also returns a write that only one replica has. */
  @Test
  void mayHaveSucceededWhenOnlyAReadShowsOwnWrite() {
    AtomicReference<String> stored = new AtomicReference<>();
    ann.answering(asked -> {
      if (asked.method().equals("GET")) return siblings(stored.get());
      return stored.compareAndSet(null, sent(TAG)) ? FakeNode.CUT : Answer.of(500, "failed\n");
    });
    assertThatExceptionOfType(UnavailableException.class)
        .isThrownBy(() -> notes.putIfAbsent("monday", "milk"))
        .matches(UnavailableException::mayHaveSucceeded);
  }

  private static Answer siblings(String... tags) {
    StringBuilder body = new StringBuilder();
    for (String each : tags) body.append("\r\n--X\r\n" + TAG + ": " + each + "\r\n\r\nmilk");
    return Answer.of(300, body.append("\r\n--X--\r\n").toString())
        .with("Content-Type", "multipart/mixed; boundary=X")
        .with("X-Riak-Vclock", "both");
  }

  @Test
  void mayHaveSucceededWhenAnotherWriteFollowedLostResponse() {
    ann.answering(FakeNode.CUT, FAILED, Answer.of(200, "milk").with(TAG, "another"));
    assertThatExceptionOfType(UnavailableException.class)
        .isThrownBy(() -> notes.putIfAbsent("monday", "milk"))
        .matches(UnavailableException::mayHaveSucceeded);
  }

  private String sent(String header) {
    return ann.headers.getOrDefault(header, List.of("")).get(0);
  }

  private static Found<String> found(String context) {
    return new Found<>(List.of("bread"), new Context(context), 0, Resolver.refusing());
  }
}
