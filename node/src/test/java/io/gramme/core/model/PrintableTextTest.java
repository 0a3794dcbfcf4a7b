package io.gramme.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrintableTextTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "carts/ann",
        "a b",
        "C:\\temp",
        "\u4e2d\u6587",
        "\u05d0\u05d1",
        "\ud83d\ude00",
        "\u0645\u06cc\u200c\u062e",
        "\ud83d\udc69\u200d\ud83d\ude80",
        "e\u0301"
      })
  void keepsOrdinaryText(String text) {
    assertThat(PrintableText.of(text)).isEqualTo(text);
  }

  /** By code: escape, delete, C1's escape sequence, right-to-left override, line separator… */
  @ParameterizedTest
  @CsvSource({
    "0000, \\u0000",
    "0009, \\t",
    "000a, \\n",
    "000d, \\r",
    "001b, \\u001b",
    "007f, \\u007f",
    "009b, \\u009b",
    "061c, \\u061c",
    "200b, \\u200b",
    "200f, \\u200f",
    "202e, \\u202e",
    "2028, \\u2028",
    "2029, \\u2029",
    "2066, \\u2066",
    "2069, \\u2069",
    "feff, \\ufeff",
    "d800, \\ud800",
    "dc00, \\udc00",
    "e0001, \\udb40\\udc01"
  })
  void escapesControlAndDirectionCharacters(String code, String expected) {
    String text = "a" + Character.toString(Integer.parseInt(code, 16)) + "b";
    assertThat(PrintableText.of(text)).isEqualTo("a" + expected + "b");
  }

  @Test
  void escapesEachCharacter() {
    assertThat(PrintableText.of("\u001b[2J\nforged")).isEqualTo("\\u001b[2J\\nforged");
  }
}
