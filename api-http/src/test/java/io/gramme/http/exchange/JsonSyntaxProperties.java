package io.gramme.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class JsonSyntaxProperties {

  private static final String VALID =
      "{\"a\": [0, -1.5e+3, 20E2, true, false, null],\n\"b\":{\"a\":\"x\\n\\u00e9\\\\\",\"c\":[]},"
          + "\t\"c\":{}}";

  private static final JsonMapper LIBRARY =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();

  /** Replaces some characters at an index. */
  private record Edit(int index, int removed, String inserted) {

    String applyTo(String text) {
      int from = index % text.length();
      return text.substring(0, from)
          + inserted
          + text.substring(Math.min(text.length(), from + removed));
    }
  }

  @Property(tries = 3_000)
  void acceptsTheSameDocumentsAsTheLibrary(@ForAll("edited") String text) {
    Throwable ours = catchThrowable(() -> JsonSyntax.check(new JsonText(text), 40));
    Throwable theirs = catchThrowable(() -> LIBRARY.readValue(text, Object.class));
    if (theirs == null) assertThat(ours).isNull();
    else assertThat(ours).hasMessageStartingWith("invalid JSON at line ");
  }

  @Provide
  Arbitrary<String> edited() {
    return Combinators.combine(
            Arbitraries.integers().between(0, 10 * VALID.length()),
            Arbitraries.integers().between(0, 2),
            Arbitraries.strings().withChars("{}[],:\"\\/ \n\t\0-+.019eEabu").ofMaxLength(2))
        .as(Edit::new)
        .list()
        .ofMaxSize(2)
        .map(JsonSyntaxProperties::applied);
  }

  private static String applied(List<Edit> edits) {
    String text = VALID;
    for (Edit edit : edits) text = edit.applyTo(text);
    return text;
  }
}
