package io.gramme.core.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContinuationTest {

  /** Clients can keep a continuation during an upgrade. */
  @Test
  void hasStableText() {
    var position =
        new Continuation(new TermEntry(new Term(Blob.wrap(new byte[] {-1, -2})), Blob.utf8("ann")));
    assertThat(position.text()).isEqualTo("AQL__gNhbm4");
    assertThat(Continuation.parse("AQL__gNhbm4")).contains(position);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "!", "AQ", "AwL__gNhbm4", "AQL__gNhbg", "AQL__gNhbm4A", "g2gCYQFt"})
  void rejectsOtherTexts(String text) {
    assertThat(Continuation.parse(text)).isEmpty();
  }
}
