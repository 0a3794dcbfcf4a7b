package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.client.FakeNode.Answer;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class DeclaredIndexesTest {

  @AutoClose private final FakeNode node = FakeNode.start();
  @AutoClose private final GrammeClient client = node.connect();
  private final Bucket<String> bucket = client.bucket("b", Codec.text());

  private static Answer index(String name, String field, boolean isBuilt) {
    return Answer.of(
        200,
        "{\"indexes\":[{\"name\":\"%s\",\"field\":\"%s\",\"built\":%s}]}"
            .formatted(name, field, isBuilt));
  }

  @Test
  void keepsOtherIndexesAndWaitsForItsOwnField() {
    node.answering(
        index("a_int", "/a", true),
        Answer.of(404, "no such resource"),
        Answer.of(204, ""),
        index("c_bin", "/old", true),
        index("c_bin", "/c", false),
        index("c_bin", "/c", true));

    assertThat(bucket.declareIndex("C_bin", "/c", Duration.ofMinutes(1))).isTrue();
    assertThat(node.asked).hasSize(6);
    assertThat(node.asked.get(1).body()).isEqualTo("{\"field\":\"/c\"}");
    assertThat(node.asked.get(2).body())
        .as("for a node of 0.3.0")
        .isEqualTo("{\"props\":{\"gramme_indexes\":{\"a_int\":\"/a\",\"c_bin\":\"/c\"}}}");
  }

  @Test
  void endsWaitAndStoresNoDeclarationTwice() {
    node.answering(index("c_bin", "/c", false), index("c_bin", "/c", false));

    assertThat(bucket.declareIndex("c_bin", "/c", Duration.ZERO)).isFalse();
    assertThat(node.asked).hasSize(2);
  }

  @Test
  void removesIndexThatListLacksOrLetsNodeConfirmItsAbsence() {
    Answer other = index("a_int", "/a", true);
    node.answering(
        other,
        Answer.of(204, ""),
        other,
        Answer.of(404, "not found"),
        other,
        Answer.of(404, "no such resource"));

    assertThat(bucket.removeIndex("c_bin")).isTrue();
    assertThat(bucket.removeIndex("c_bin")).isFalse();
    assertThat(bucket.removeIndex("c_bin")).as("at a node of 0.3.0").isFalse();
    assertThat(node.asked).hasSize(6);
  }

  @Test
  void namesNodeOfEarlierVersion() {
    node.answering(Answer.of(404, "no such resource"));

    assertThatThrownBy(bucket::declaredIndexes).isInstanceOf(UnsupportedRequestException.class);
  }
}
