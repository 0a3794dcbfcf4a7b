package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gramme.client.FakeNode.Answer;
import io.gramme.client.FakeNode.Asked;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The lifetime of values in requests and responses. */
class ExpiringTest {

  private static final Context SEEN = new Context("seen");

  private final FakeNode ann = FakeNode.start();
  private final GrammeClient client = ann.connect();
  private final Bucket<String> notes = client.bucket("notes", Codec.text());

  @AfterEach
  void stop() {
    client.close();
    ann.close();
  }

  @Test
  void writeSendsLifetimeInSecondsRoundedUp() {
    ann.answering(FakeNode.DONE);
    put(Options.DEFAULTS);
    put(Options.DEFAULTS.expiring(Duration.ofMinutes(1)).w(3));
    put(Options.DEFAULTS.expiring(Duration.ofMillis(1)));
    put(Options.DEFAULTS.w(3).expiring(Duration.ofMillis(1_001)).timeout(Duration.ofSeconds(1)));
    put(Options.DEFAULTS.expiring(Options.LONGEST_LIFETIME).repeatingBlindWrites());
    put(Options.DEFAULTS.expiring(Duration.ofMinutes(1)).neverExpiring().r(1));
    assertThat(ann.asked)
        .extracting(Asked::expiresIn)
        .containsExactly("", "60", "1", "2", "3153600000", "0");
  }

  @Test
  void repeatedWriteSendsSameLifetime() {
    ann.answering(FakeNode.CUT, FakeNode.DONE);
    put(Options.DEFAULTS.expiring(Duration.ofSeconds(9)));
    assertThat(ann.asked).extracting(Asked::expiresIn).containsExactly("9", "9");
  }

  @Test
  void deleteAndReadSendNoLifetime() {
    ann.answering(FakeNode.DONE, Answer.of(200, "bread"));
    Bucket<String> brief = notes.with(Options.DEFAULTS.expiring(Duration.ofSeconds(9)));
    brief.delete("monday", SEEN);
    brief.get("monday");
    assertThat(ann.asked).extracting(Asked::expiresIn).containsExactly("", "");
  }

  @Test
  void rejectsInvalidLifetime() {
    for (Duration wrong :
        new Duration[] {
          Duration.ZERO, Duration.ofSeconds(-1), Options.LONGEST_LIFETIME.plusNanos(1)
        })
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Options.DEFAULTS.expiring(wrong))
          .withMessageContaining("TTL");
  }

  @Test
  void readReturnsRemainingTime() {
    ann.answering(Answer.of(200, "bread").with("X-Gramme-Expires-In", "42"));
    assertThat(notes.get("monday").expiresIn()).contains(Duration.ofSeconds(42));
  }

  @Test
  void valueWithoutLifetimeHasNoRemainingTime() {
    ann.answering(
        Answer.of(200, "bread"),
        Answer.of(200, "bread").with("X-Gramme-Expires-In", "soon"),
        FakeNode.NOT_FOUND);
    for (int i = 0; i < 3; i++) assertThat(notes.get("monday").expiresIn()).isEmpty();
  }

  @Test
  void usesLongestLifetimeOfSiblings() {
    ann.answering(
        siblings("X-Gramme-Expires-In: 5", "X-Gramme-Expires-In: 70", "X-Riak-Deleted: true"),
        siblings("X-Gramme-Expires-In: 5", "X-Other: 1"));
    assertThat(notes.get("monday").expiresIn()).contains(Duration.ofSeconds(70));
    assertThat(notes.get("monday").expiresIn()).as("one does not expire").isEmpty();
  }

  @Test
  void updateSendsLifetimeOfBucketOptions() {
    ann.answering(asked ->
        asked.method().equals("GET")
            ? Answer.of(200, "bread").with("X-Gramme-Expires-In", "42").with("X-Riak-Vclock", "c")
            : FakeNode.DONE);
    notes.update("monday", "", value -> value + ", milk");
    notes
        .with(Options.DEFAULTS.expiring(Duration.ofHours(1)))
        .update("monday", "", value -> value + ", milk");
    assertThat(ann.asked)
        .filteredOn(asked -> asked.method().equals("PUT"))
        .extracting(Asked::expiresIn)
        .containsExactly("", "3600");
  }

  private void put(Options options) {
    notes.with(options).put("monday", "milk", SEEN);
  }

  private static Answer siblings(String... headers) {
    StringBuilder body = new StringBuilder();
    for (int i = 0; i < headers.length; i++)
      body.append("\r\n--X\r\nContent-Type: text/plain\r\n")
          .append(headers[i])
          .append("\r\n\r\nvalue ")
          .append(i);
    return Answer.of(300, body.append("\r\n--X--\r\n").toString())
        .with("Content-Type", "multipart/mixed; boundary=X")
        .with("X-Riak-Vclock", "both");
  }
}
