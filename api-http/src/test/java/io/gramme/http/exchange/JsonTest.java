package io.gramme.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gramme.core.model.Blob;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON as people write and save it. */
class JsonTest {

  private static String error(Blob bytes) {
    return catchIllegalArgumentException(() -> Json.parseOperation(bytes)).getMessage();
  }

  private static String error(String text) {
    return error(Blob.utf8(text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          ~~                   |  1 | the body is empty
          {"a":["b"],}         | 11 | a trailing comma stands before }
          [1, 2, ]             |  6 | a trailing comma stands before ]
          {"a":1 "b":2}        |  8 | expected a comma
          [1}                  |  3 | this bracket closes no object
          {"a":[1]             |  9 | the body ends too early
          {"a"=1}              |  5 | expected a colon
          {a:1}                |  2 | expected a name in double quotes
          {'a':1}              |  2 | texts and names need straight double quotes
          {"a":\u201cb\u201d}  |  6 | texts and names need straight double quotes
          {"a":True}           |  6 | expected a value
          {"a":escape}         |  6 | expected a value
          {"a":NaN}            |  9 | expected a value
          {"a":1 /* one */}    |  8 | JSON has no comments
          {"a":\u00a01}        |  6 | remove the invisible character U+00A0
          {"a":"b}             |  9 | the body ends too early; a quote or bracket is not closed
          "C:\\data"           |  5 | invalid escape
          "C:\\users"          |  6 | invalid escape
          "a\tb"               |  3 | a text is not closed, or has a line break or control
          "a\\ud83d"           |  1 | an unpaired surrogate
          "\\ude00\\ud83d"     |  1 | an unpaired surrogate
          {"\\ud83dx":1}       |  9 | an unpaired surrogate
          [007]                |  3 | a number has a leading zero
          [1.]                 |  3 | a number has a leading zero or plus, or lacks a digit
          {"a":1,"\\u0061":2}  | 16 | a name stands more than once
          {"a":1}{"a":2}       |  8 | more follows after the end
          ["\ud83d\ude00" 1]   |  6 | expected a comma
          """)
  void namesCauseAndColumn(String text, int column, String cause) {
    assertThat(error(text)).startsWith("invalid JSON at line 1, column " + column + ": " + cause);
  }

  @Test
  void namesThePlaceOfEachFaultThatOneCharacterCauses() {
    String valid = "{\"a\": [0, -1.5e+3, true, null],\n\"b\":{\"a\":\"x\\n\\u00e9\",\"c\":[]}}";
    for (int at = 0; at < valid.length(); at++) {
      String before = valid.substring(0, at);
      assertThat(error(before)).startsWith("invalid JSON at line ");
      for (String c : "{}[],:\"'\\/ \n\0-+.0eau\u00a0".split("")) {
        String text = before + c + valid.substring(at + 1);
        Throwable fault = catchThrowable(() -> Json.parseOperation(Blob.utf8(text)));
        if (fault != null)
          assertThat(fault).as(text).hasMessageStartingWith("invalid JSON at line ");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void countsLinesWithEachLineEnd(String end) {
    assertThat(error(String.join(end, "{", "", "  \"a\": 1,", "}"))).contains("line 3, column 9:");
  }

  /** Latin-1, two overlong forms of a slash, a surrogate, no character, and a part of one. */
  @ParameterizedTest
  @ValueSource(strings = {"F6", "C0AF", "E080AF", "EDA080", "F4908080", "E282"})
  void rejectsBytesThatAreNotUtf8(String hex) {
    Blob bytes = Blob.wrap(HexFormat.of().parseHex("5B0A22C3A4" + hex + "225D"));
    assertThat(error(bytes))
        .contains("line 2, column 3: the body is not UTF-8 (byte 0x" + hex.substring(0, 2) + ")");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void readsUnicodeWithAndWithoutByteOrderMark(String charset) {
    String text = "Z\u00fcrich \ud83d\ude00";
    for (String mark : new String[] {"", "\ufeff"}) {
      byte[] bytes = (mark + "{\"a\":\"" + text + "\"}").getBytes(Charset.forName(charset));
      assertThat(Json.parseStrictly(Blob.wrap(bytes))).contains(Map.of("a", text));
    }
  }

  @Test
  void rejectsASurrogateWithoutItsPairInUtf16() {
    byte[] bytes = "\"ab\"".getBytes(StandardCharsets.UTF_16BE);
    bytes[2] = (byte) 0xd8;
    assertThat(error(Blob.wrap(bytes))).contains("column 2: the body is not UTF-16BE");
  }

  @Test
  void namesTheLimitThatADocumentExceeds() {
    String name = "n".repeat(Json.MAX_NAME_CHARACTERS);
    assertThat(Json.parseOperation(Blob.utf8("{\"" + name + "\":1}"))).isEqualTo(Map.of(name, 1));
    assertThat(error("{\"" + name + "n\":1}")).contains("a name at most 50000 characters");
    assertThat(Json.parseOperation(Blob.utf8("[".repeat(40) + "]".repeat(40)))).isNotNull();
    assertThat(error("[".repeat(100_000))).contains("column 41: ", "nested at most 40 deep");
    assertThat(Json.parseOperation(Blob.utf8("-" + "9".repeat(40)))).isNotNull();
    assertThat(error("9".repeat(41))).contains("column 41: a number has at most 40 digits");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"password\":swordfish}", "{\"swordfish\":1,\"swordfish\":2}"})
  void repeatsNoContent(String text) {
    assertThat(error(text)).doesNotContain("sword");
  }
}
