package io.gramme.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExcerptTest {

  @Test
  void repeatsShortTextAsItIs() {
    assertThat(new Excerpt("café 'x' <b>")).hasToString("café 'x' <b>");
    assertThat(new Excerpt("x".repeat(64))).hasToString("x".repeat(64));
  }

  @Test
  void cutsLongText() {
    assertThat(new Excerpt("x".repeat(60_000))).hasToString("x".repeat(64) + "...");
    assertThat(new Excerpt("\0".repeat(60_000)).toString()).hasSizeLessThan(75);
  }

  @Test
  void escapesTerminalControlCharacters() {
    assertThat(new Excerpt("a\n\u001b[31m\u202eb\ud800"))
        .hasToString("a\\n\\u001b[31m\\u202eb\\ud800");
  }
}
