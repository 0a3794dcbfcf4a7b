package io.gramme.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import org.junit.jupiter.api.Test;

/** Compares the check with the JSON library, for each change of one character in a document. */
class JsonSyntaxTest {

  private static final String VALID =
      "{\"a\": [0, -1.5e+3, 20E2, true, false, null],\n\"b\":{\"a\":\"x\\n\\u00e9\\\\\",\"c\":[]},"
          + "\t\"c\":{}}";
  private static final String CHARACTERS = "{}[],:\"'\\/ \n\r\t\f\0-+.019eEabu\u00a0";

  private static final JsonMapper LIBRARY =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();

  @Test
  void acceptsTheSameDocumentsAsTheLibrary() {
    for (int at = 0; at < VALID.length(); at++) {
      String before = VALID.substring(0, at);
      compare(before);
      compare(before + VALID.substring(at + 1));
      for (int i = 0; i < CHARACTERS.length(); i++) {
        compare(before + CHARACTERS.charAt(i) + VALID.substring(at));
        compare(before + CHARACTERS.charAt(i) + VALID.substring(at + 1));
      }
    }
  }

  private static void compare(String text) {
    Throwable ours = catchThrowable(() -> JsonSyntax.check(new JsonText(text), 40));
    Throwable theirs = catchThrowable(() -> LIBRARY.readValue(text, Object.class));
    if (theirs == null) assertThat(ours).as(text).isNull();
    else assertThat(ours).as(text).hasMessageStartingWith("invalid JSON at line ");
  }
}
