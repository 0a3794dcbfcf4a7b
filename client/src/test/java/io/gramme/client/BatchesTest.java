package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.client.FakeNode.Answer;
import io.gramme.client.FakeNode.Asked;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Which keys of a batch the client repeats, and how. */
class BatchesTest {

  private static final String STORED = "{'status':204}";
  private static final String UNKNOWN = "{'status':503,'error':'request timed out'}";
  private static final String NOT_BEGUN =
      "{'status':503,'begun':false,'error':'overloaded: not begun'}";
  private static final String TEA =
      "{'status':200,'context':'c','siblings':[{'value_encoding':'text','value':'tea'}]}";

  @AutoClose private final FakeNode node = FakeNode.start();
  @AutoClose private final GrammeClient client = node.connect();
  private final Bucket<String> bucket = client.bucket(BucketName.of("b"), Codec.text());
  private final Map<String, String> values = new TreeMap<>(Map.of("a", "1", "b", "2", "c", "3"));

  private static Answer results(String... results) {
    return Answer.of(200, ("{'results':[" + String.join(",", results) + "]}").replace('\'', '"'));
  }

  @Test
  void repeatsFailedAndUnbegunReads() {
    node.answering(
        FakeNode.CUT,
        results(TEA, UNKNOWN, NOT_BEGUN, NOT_BEGUN),
        Answer.of(200, "jam"),
        results("{'status':404}", TEA));

    assertThat(bucket.getAll(List.of("a", "b", "a", "c", "d")).values())
        .map(Found::siblings)
        .containsExactly(List.of("tea"), List.of("jam"), List.of(), List.of("tea"));
    assertThat(node.asked.get(3).body()).isEqualTo("{\"get\":[\"c\",\"d\"]}");
  }

  @Test
  void repeatsNoBlindWriteThatMayBeStored() {
    node.answering(results(STORED, UNKNOWN, NOT_BEGUN), results(STORED));

    assertUnknown("b");
    assertThat(node.asked)
        .hasSize(2)
        .last()
        .extracting(Asked::body)
        .asString()
        .contains("\"c\"")
        .doesNotContain("\"b\"");
  }

  @Test
  void reportsAllBlindWritesAfterLostResponse() {
    node.answering(FakeNode.CUT);

    assertUnknown("a", "b", "c");
    assertThat(node.asked).hasSize(1);
  }

  @Test
  void repeatsWriteWithContextUnderIdentityOfItsBatch() {
    node.answering(results(TEA, TEA, TEA));
    Map<String, Found<String>> reads = bucket.getAll(values.keySet());
    List<String> identities = new CopyOnWriteArrayList<>();
    node.answering(asked -> {
      identities.add(node.headers.getFirst("X-Gramme-Write"));
      return asked.method().equals("POST") ? results(STORED, UNKNOWN, STORED) : FakeNode.DONE;
    });

    bucket.putAll(values, reads);

    assertThat(node.asked.get(2))
        .isEqualTo(new Asked("PUT", "/types/default/buckets/b/keys/b", "c", "", "2"));
    assertThat(identities.get(1))
        .endsWith("repeat")
        .isEqualTo(identities.get(0).replace("first", "repeat"));
  }

  @Test
  void beginsBlindWriteAgainWhoseTimeWasRejected() {
    node.answering(
        results(STORED, STORED, "{'status':503,'error':'too early','write_time':7}"),
        FakeNode.DONE);

    bucket.putAll(values);

    assertThat(node.asked).map(Asked::method).containsExactly("POST", "PUT");
  }

  @Test
  void raisesWriteThatHasLostByItsTime() {
    node.answering(results(STORED, STORED, "{'status':204,'write_time':7}"), FakeNode.DONE);

    bucket.putAll(values);

    assertThat(node.asked).map(Asked::method).containsExactly("POST", "PUT");
    assertThat(node.headers.getFirst("X-Gramme-Write")).startsWith("7 ").endsWith("raised");
  }

  @Test
  void rejectsPageWithoutValuesOrCount() {
    node.answering(results("{'Oslo':'ann'}"));

    assertThatThrownBy(() -> bucket.queryValues(Query.allKeys()).toList())
        .isInstanceOf(MalformedAnswerException.class);
    assertThatThrownBy(() -> bucket.count(Query.allKeys()))
        .isInstanceOf(MalformedAnswerException.class);
  }

  private void assertUnknown(String... keys) {
    assertThatThrownBy(() -> bucket.putAll(values))
        .isInstanceOfSatisfying(
            IncompleteBatchException.class,
            e -> {
              assertThat(e.failures().keySet()).map(Name::text).containsExactly(keys);
              assertThat(e.failures().values())
                  .allMatch(it ->
                      it instanceof UnavailableException failure && failure.mayHaveSucceeded());
            });
  }
}
