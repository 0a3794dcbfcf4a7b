package io.gramme.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.gramme.client.FakeNode.Answer;
import io.gramme.client.FakeNode.Asked;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an update sends to an ordinary bucket. */
class UpdateTest {

  private static final String CONDITION = "X-Riak-If-Not-Modified";
  private static final String KEEP_EXPIRY = "X-Gramme-Keep-Expiry";
  private static final String LINK = "</buckets/b/keys/a>; riaktag=\"x, y\"";
  private static final Answer CHANGED = Answer.error(412, "changed");

  @AutoClose private final FakeNode ann = FakeNode.start();
  @AutoClose private final GrammeClient client = ann.connect();
  private final Bucket<String> notes = client.bucket("notes", Codec.text());

  record Item(String id, int n) implements Comparable<Item> {
    @Override
    public int compareTo(Item other) {
      return id.compareTo(other.id);
    }
  }

  record Cart(
      @JsonAlias("user") String name, List<Item> list, TreeSet<Item> set, Map<String, Item> map) {}

  @Test
  void changesValueOfLatestReadAfterConflict() {
    ann.answering(
        FakeNode.NOT_FOUND,
        Answer.error(412, "exists"),
        value("a"),
        CHANGED,
        value("b"),
        FakeNode.DONE);
    assertThat(notes.update("k", "", text -> text + "x")).isEqualTo("bx");
    assertThat(ann.asked).extracting(Asked::body).containsExactly("", "x", "", "ax", "", "bx");
    assertThat(ann.headers.get(CONDITION)).containsExactly("of-b");
  }

  @Test
  void hasNoConditionWithSiblingsUnlessItIsAtomic() {
    reading(value("a").with("X-Gramme-Siblings", "true"));
    notes.update("k", "", text -> "b");
    assertThat(ann.headers.containsKey(CONDITION)).isFalse();
    notes.updateAtomically("k", "", text -> "b");
    assertThat(ann.headers.containsKey(CONDITION)).isTrue();
  }

  @Test
  void reportsWhetherAFailureMayHaveHadAnEffect() {
    for (String reason : List.of("not_ready", "outcome_unknown")) {
      ann.answering(it -> it.method().equals("GET") ? value("a") : Answer.error(503, reason));
      assertThatExceptionOfType(UnavailableException.class)
          .isThrownBy(() -> notes.update("k", "", text -> "b"))
          .matches(it -> it.mayHaveSucceeded() == reason.equals("outcome_unknown"));
    }
  }

  @Test
  void takesNoOtherRefusalForAConflict() {
    ann.answering(Answer.error(412, "other"));
    assertThatExceptionOfType(RefusedRequestException.class)
        .isThrownBy(() -> notes.putIfAbsent("k", "a"));
  }

  /** A node never reports a failed condition to a repeat. */
  @Test
  void sendsNoRepeatAfterOverload() {
    ann.answering(value("a"), Answer.error(503, "overloaded"), FakeNode.DONE);
    notes.update("k", "", text -> "b");
    assertThat(ann.headers.getFirst("X-Gramme-Write")).endsWith("first");
  }

  @Test
  void sendsBackMetadataLinksContentTypeAndExpiry() {
    reading(
        value("a")
            .with("Content-Type", "text/html")
            .with("X-Riak-Meta-Owner", "shop")
            .with("X-Riak-Meta-Gramme-Write", "earlier")
            .with("Link", LINK + ", </buckets/notes>; rel=\"up\"")
            .with(KEEP_EXPIRY, "4711"));
    notes.update("k", "", text -> "b");
    assertThat(ann.headers.get("Content-Type")).containsExactly("text/html");
    assertThat(ann.headers.get("X-Riak-Meta-Owner")).containsExactly("shop");
    assertThat(ann.headers.get("X-Riak-Meta-Gramme-Write")).hasSize(1).doesNotContain("earlier");
    assertThat(ann.headers.get("Link")).containsExactly(LINK);
    assertThat(ann.headers.get(KEEP_EXPIRY)).containsExactly("4711");
    notes.with(Options.DEFAULTS.expiring(Duration.ofHours(1))).update("k", "", text -> "b");
    assertThat(ann.headers.containsKey(KEEP_EXPIRY)).isFalse();
  }

  @Test
  void keepsWhatEachSiblingHas() {
    String part = "\r\n--X\r\nLink: " + LINK + "\r\nX-Riak-Meta-%s: 1\r\n\r\n{\"n\":%d,\"%1$s\":1}";
    reading(
        Answer.of(300, part.formatted("a", 1) + part.formatted("b", 2) + "\r\n--X--\r\n")
            .with("Content-Type", "multipart/mixed; boundary=X")
            .with("X-Riak-Vclock", "both"));
    client
        .bucket("items", Codec.json(Item.class))
        .resolving(Resolver.merging((one, other) -> new Item(null, one.n + other.n)))
        .update("k", new Item("", 0), it -> it);
    assertThat(ann.asked.get(1).body()).isEqualTo("{\"n\":3,\"b\":1,\"a\":1}");
    assertThat(ann.headers.keySet()).contains("X-riak-meta-a", "X-riak-meta-b");
    assertThat(ann.headers.get("Link")).containsExactly(LINK);
  }

  /** The class lacks {@code u}. An empty result stands for the encoded new value. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"u":0.10000000000000000010,"name":"a"} | {"name":"b"} | {"u":0.10000000000000000010,"name":"b"}
          {"u":1,"name":"a"} | {} | {"u":1,"name":null}
          {"map":{"a":{"n":1,"u":1},"b":{"u":2}}} | {"map":{"a":{"n":2}}} | {"map":{"a":{"n":2,"u":1}}}
          {"map":{"a":{"u":1},"b":{"u":2}}} | {"map":{"b":{},"a":{}}} | {"map":{"b":{"u":2},"a":{"u":1}}}
          {"list":[{"id":"a","u":1},{"id":"b","u":2}]} | {"list":[{"id":"b","n":5}]} | {"list":[{"id":"b","u":2,"n":5}]}
          {"list":[{"id":"a","u":1}]} | {"list":[{"id":"b"},{"id":"a"}]} | {"list":[{"id":"b","n":0},{"id":"a","u":1}]}
          {"set":[{"id":"b","u":2},{"id":"a","u":1}]} | {"set":[{"id":"b"}]} | {"set":[{"id":"b","u":2}]}
          {"name":"a","user":"a"} | {"name":"b"} |
          """)
  void keepsFieldsThatTheClassLacks(String stored, String changed, String result)
      throws IOException {
    Codec<Cart> codec = Codec.json(Cart.class);
    Cart cart = codec.decode(changed.getBytes(UTF_8));
    reading(Answer.of(200, stored).with("X-Riak-Vclock", "c"));
    client.bucket("carts", codec).update("k", cart, any -> cart);
    assertThat(ann.asked.get(1).body())
        .isEqualTo(result == null ? new String(codec.encode(cart), UTF_8) : result);
  }

  private void reading(Answer read) {
    ann.answering(asked -> asked.method().equals("GET") ? read : FakeNode.DONE);
  }

  private static Answer value(String text) {
    return Answer.of(200, text).with("X-Riak-Vclock", "of-" + text);
  }
}
