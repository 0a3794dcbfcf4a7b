package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Token;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Key;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tokens over HTTP, on a whole node. */
class TokensTest {

  private static final String KEYS = "/buckets/b/keys/";
  private static final String AFTER = "X-Gramme-After";
  private static final Duration GRACE = Duration.ofHours(1);

  @TempDir static Path directory;

  private static WholeNode node;

  @BeforeAll
  static void start() throws Exception {
    node = WholeNode.start(directory, "gramme.tombstones.grace = " + GRACE.toSeconds() + "s");
    await().atMost(Duration.ofMinutes(1)).until(() -> node.get(KEYS + "none").statusCode() == 404);
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  @Test
  void returnsTokenOnlyOnRequest() throws Exception {
    for (String query : List.of("", "?token=false"))
      assertThat(node.put(KEYS + "plain" + query, "milk").headers().map())
          .doesNotContainKey("x-gramme-token");
    assertThat(node.get(KEYS + "plain?token=secret").statusCode()).isEqualTo(400);
  }

  @Test
  void readSatisfiesTokensOfWritesAndReads() throws Exception {
    String first = token(node.put(KEYS + "k?token=true", "milk"));
    String second = token(node.put(KEYS + "k?token=true", "bread"));
    HttpResponse<String> read = node.get(KEYS + "k?token=true", AFTER, first + ", " + second);
    assertThat(read.body()).isEqualTo("bread");
    String tag = read.headers().firstValue("ETag").orElseThrow();
    var unchanged = node.get(KEYS + "k?token=true", AFTER, token(read), "If-None-Match", tag);
    assertThat(unchanged.statusCode()).isEqualTo(304);
    assertThat(token(unchanged)).isEqualTo(token(read));
  }

  @Test
  void deleteThatFindsNothingReturnsTokenOfTombstone() throws Exception {
    node.put(KEYS + "gone", "milk");
    String deleted = token(node.delete(KEYS + "gone?token=true"));
    HttpResponse<String> again = node.delete(KEYS + "gone?token=true");
    assertThat(again.statusCode()).isEqualTo(404);
    Key key = Key.of("b", "gone");
    VersionVector first = Token.decode(deleted, key).dots();
    assertThat(first).isNotEqualTo(VersionVector.EMPTY);
    assertThat(Token.decode(token(again), key).dots().covers(first)).isTrue();
    assertThat(node.get(KEYS + "gone", AFTER, deleted).statusCode()).isEqualTo(404);
  }

  @Test
  void tokenOfGeneratedKeyFitsItsLocation() throws Exception {
    HttpResponse<String> created = node.post("/buckets/b/keys?token=true", "1");
    String location = created.headers().firstValue("Location").orElseThrow();
    assertThat(node.get(location, AFTER, token(created)).body()).isEqualTo("1");
  }

  @Test
  void rejectsWhatIsNoTokenOfTheKey() throws Exception {
    HttpResponse<String> written = node.put(KEYS + "one?token=true&returnbody=true", "milk");
    String context = written.headers().firstValue("X-Riak-Vclock").orElseThrow();
    for (String text : List.of(token(written), context, "?", "A".repeat(4_000))) {
      assertThat(node.get(KEYS + "other", AFTER, text).statusCode()).isEqualTo(400);
      assertThat(node.put(KEYS + "other", "milk", AFTER, text).statusCode()).isEqualTo(400);
    }
    assertThat(node.put(KEYS + "one", "egg", "X-Riak-Vclock", token(written)).statusCode())
        .isEqualTo(400);
  }

  @Test
  void missingWriteFailsReadsUntilItIsOld() throws Exception {
    String young = missing("lost", Duration.ZERO);
    HttpResponse<String> read = node.get(KEYS + "lost", AFTER, young, "X-Gramme-Explain", "true");
    assertThat(read.statusCode()).isEqualTo(503);
    assertThat(read.body()).startsWith("token unsatisfied: ");
    assertThat(read.headers().firstValue("Retry-After")).isPresent();
    assertThat(read.headers().firstValue("X-Gramme-Explain").orElseThrow()).contains("the token");
    String old = missing("lost", GRACE.multipliedBy(2));
    assertThat(node.get(KEYS + "lost", AFTER, old).statusCode()).isEqualTo(404);
  }

  @Test
  void missingWriteFailsOnlyWritesThatReadFirst() throws Exception {
    String young = missing("open", Duration.ZERO);
    assertThat(node.put(KEYS + "open", "milk", AFTER, young, "If-None-Match", "*").statusCode())
        .isEqualTo(503);
    assertThat(node.put(KEYS + "open", "milk", AFTER, young).statusCode()).isEqualTo(204);
  }

  @Test
  void readOfDataTypeSatisfiesTokenOfUpdate() throws Exception {
    node.post("/types/sets", "{\"props\":{\"datatype\":\"set\"}}");
    String set = "/types/sets/buckets/b/datatypes/k";
    String added = token(node.post(set + "?token=true", "{\"add\":\"milk\"}"));
    assertThat(node.get(set, AFTER, added).body()).contains("milk");
    assertThat(node.get(set + "2", AFTER, added).statusCode()).isEqualTo(400);
  }

  /** The token of a write that no node has. */
  private static String missing(String key, Duration age) {
    HybridTime time = HybridTime.ofMillis(System.currentTimeMillis() - age.toMillis());
    return new Token(VersionVector.EMPTY.with(new Dot(7, 1), time), List.of())
        .encoded(Key.of("b", key));
  }

  private static String token(HttpResponse<String> response) {
    return response
        .headers()
        .firstValue("X-Gramme-Token")
        .orElseThrow(() -> new AssertionError(response + " " + response.body()));
  }
}
