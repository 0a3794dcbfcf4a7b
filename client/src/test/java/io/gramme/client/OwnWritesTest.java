package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.gramme.client.FakeNode.Answer;
import io.gramme.client.FakeNode.Asked;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The tokens that a client keeps and sends with {@link Options#readingOwnWrites}. */
class OwnWritesTest {

  private static final Answer BREAD = Answer.of(200, "bread");
  private static final Answer UNSATISFIED = Answer.error(503, "token_unsatisfied");
  private static final Options OWN = Options.DEFAULTS.readingOwnWrites();

  private final FakeNode ann = FakeNode.start();
  private final GrammeClient client = ann.connect();
  private final Bucket<String> plain = client.bucket("notes", Codec.text());
  private final Bucket<String> notes = plain.with(OWN);

  @AfterEach
  void stop() {
    client.close();
    ann.close();
  }

  @Test
  void readSendsTokenOfLastWriteOfItsKey() {
    write("monday", "one");
    write("tuesday", "two");
    assertThat(sentByRead(client.bucket("notes", Codec.text()).with(OWN.r(1)), "monday"))
        .isEqualTo("one");
    assertThat(sentByRead(client.bucket("other", Codec.text()).with(OWN), "monday")).isEmpty();
    assertThat(ann.asked).extracting(Asked::path).allMatch(path -> path.endsWith("token=true"));
  }

  @Test
  void sendsNothingWithoutOption() {
    write("monday", "one");
    assertThat(sentByRead(plain, "monday")).isEmpty();
    assertThat(ann.asked.get(1).path()).doesNotContain("token");
  }

  @Test
  void eachResponseReplacesTokenOfItsRequest() {
    write("monday", "one");
    ann.answering(with(FakeNode.NOT_FOUND, "two"), with(BREAD, "three"));
    notes.delete("monday");
    assertThat(after()).isEqualTo("one");
    notes.get("monday");
    assertThat(after()).isEqualTo("two");
    assertThat(sentByRead(notes, "monday")).isEqualTo("three");
  }

  @Test
  void keepsTokenWhenResponseHasNone() {
    write("monday", "one");
    ann.answering(FakeNode.DONE);
    notes.put("monday", "milk");
    assertThat(sentByRead(notes, "monday")).isEqualTo("one");
  }

  @Test
  void readOfUnwrittenKeyLeavesNoToken() {
    ann.answering(with(BREAD, "one"));
    notes.get("monday");
    assertThat(sentByRead(notes, "monday")).isEmpty();
  }

  @Test
  void keepsTokensOfBothConcurrentWrites() {
    write("monday", "first");
    var arrived = new CompletableFuture<Void>();
    var overtaken = new CompletableFuture<Void>();
    ann.answering(asked -> {
      if (asked.body().equals("slow") && arrived.complete(null)) overtaken.join();
      return with(FakeNode.DONE, asked.body());
    });
    var slow = notes.async().put(Name.of("monday"), "slow", Context.NONE);
    arrived.join();
    notes.put("monday", "fast");
    overtaken.complete(null);
    slow.join();
    assertThat(sentByRead(notes, "monday")).isEqualTo("fast,slow");
  }

  @Test
  void retriesDeleteWithoutContextWhenTokenIsUnsatisfied() {
    write("monday", "one");
    ann.answering(UNSATISFIED, with(FakeNode.DONE, "two"));
    notes.delete("monday");
    assertThat(after()).isEqualTo("one");
    assertThat(sentByRead(notes, "monday")).isEqualTo("two");
  }

  @Test
  void readFailsAndKeepsTokenWhileNoNodeSatisfiesIt() {
    write("monday", "one");
    ann.answering(UNSATISFIED);
    assertThatExceptionOfType(UnavailableException.class)
        .isThrownBy(() -> notes.get("monday"))
        .withMessageContaining("token unsatisfied");
    assertThat(sentByRead(notes, "monday")).isEqualTo("one");
  }

  @Test
  void readOfDataTypeSendsTokenOfUpdate() {
    RemoteCounter views =
        client.counter(BucketName.of("pages").inType("counters"), "start").readingOwnWrites();
    ann.answering(with(FakeNode.DONE, "one"), Answer.of(200, "{\"value\":1}"));
    views.increment(1);
    assertThat(views.value()).isEqualTo(1);
    assertThat(after()).isEqualTo("one");
    assertThat(ann.asked).extracting(Asked::path).allMatch(path -> path.endsWith("?token=true"));
  }

  @Test
  void removesLeastRecentlyUsedKeyAtLimit() {
    OwnWrites own = new OwnWrites();
    for (int i = 0; i < OwnWrites.MAX_KEYS; i++) own.replace(key(i), List.of(), "token");
    assertThat(own.of(key(0))).containsExactly("token");
    own.replace(key(-1), List.of(), "token");
    assertThat(own.of(key(1))).isEmpty();
    assertThat(List.of(key(-1), key(0), key(2))).noneMatch(key -> own.of(key).isEmpty());
  }

  @Test
  void removesOldestTokensOfKeyThatExceedHeader() {
    OwnWrites own = new OwnWrites();
    String large = "x".repeat(OwnWrites.MAX_CHARACTERS / 3);
    for (String end : List.of("a", "b", "c")) own.replace(key(0), List.of(), large + end);
    assertThat(own.of(key(0))).containsExactly(large + "b", large + "c");
  }

  private static KeyLocation key(int number) {
    return BucketName.of("notes").at(Name.of("key" + number));
  }

  private void write(String key, String token) {
    ann.answering(with(FakeNode.DONE, token));
    notes.put(key, "bread");
  }

  private String sentByRead(Bucket<String> bucket, String key) {
    ann.answering(BREAD);
    bucket.get(key);
    return after();
  }

  private String after() {
    return ann.headers.getOrDefault("X-Gramme-After", List.of("")).get(0);
  }

  private static Answer with(Answer answer, String token) {
    return answer.with("X-Gramme-Token", token);
  }
}
