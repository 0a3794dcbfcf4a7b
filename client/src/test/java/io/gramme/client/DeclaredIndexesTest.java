package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThat;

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
  void declaresOneIndexAndWaitsForItsOwnField() {
    node.answering(
        index("a_int", "/a", true),
        Answer.of(204, ""),
        index("c_bin", "/old", true),
        index("c_bin", "/c", false),
        index("c_bin", "/c", true));

    assertThat(bucket.declareIndex("C_bin", "/c", Duration.ofMinutes(1))).isTrue();
    assertThat(node.asked).hasSize(5);
    assertThat(node.asked.get(1).path()).endsWith("/indexes/c_bin");
    assertThat(node.asked.get(1).body()).isEqualTo("{\"field\":\"/c\"}");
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
        FakeNode.NOT_FOUND,
        index("c_bin", "/c", true),
        FakeNode.CUT,
        FakeNode.NOT_FOUND);

    assertThat(bucket.removeIndex("c_bin")).isTrue();
    assertThat(bucket.removeIndex("c_bin")).isFalse();
    assertThat(bucket.removeIndex("c_bin")).as("after a lost response").isTrue();
    assertThat(node.asked).hasSize(7);
  }
}
