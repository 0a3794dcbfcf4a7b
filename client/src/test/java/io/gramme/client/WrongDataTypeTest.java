package io.gramme.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.client.FakeNode.Answer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that do not fit the datatype of their bucket type. */
class WrongDataTypeTest {

  private static final BucketName CARTS = BucketName.of("carts").inType("shop");

  @AutoClose private final FakeNode node = FakeNode.start();
  @AutoClose private final GrammeClient client = GrammeClient.connect(node.address());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          403 | the bucket type has no datatype; create one with this property
          403 | buckets of this type contain a set per key
          409 | the key contains another datatype, or a value, that its bucket type does not have
          """)
  void blamesNeitherPermissionsNorSiblings(int status, String reason) {
    node.answering(Answer.of(status, reason + "\n"));
    assertThatThrownBy(() -> client.set(CARTS, "ann").add("bread"))
        .isExactlyInstanceOf(RefusedRequestException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void doesNotReadASetAsAnEmptyValueOfAnotherType() {
    node.answering(Answer.of(200, "{\"type\":\"set\",\"value\":[\"bread\"]}"));
    assertThatThrownBy(() -> client.counter(CARTS, "ann").value())
        .isInstanceOf(UnreadableValueException.class)
        .hasMessage("the bucket type has the datatype set, not counter");
    node.answering(Answer.of(404, "{\"type\":\"set\",\"error\":\"notfound\"}"));
    assertThatThrownBy(() -> client.map(CARTS, "bob").read())
        .isInstanceOf(UnreadableValueException.class);
  }
}
