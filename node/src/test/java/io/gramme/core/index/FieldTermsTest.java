package io.gramme.core.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldTermsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"a":"Oslo"}                     | /a     | [Oslo]                | []
          {"a":"-007"}                     | /a     | [-007]                | [-7]
          {"a":[1.50,2.0,1e3,true]}        | /a     | [1.50, 2.0, 1e3, true] | [2, 1000]
          {"a":123456789012345678901}      | /a     | [123456789012345678901] | [123456789012345678901]
          {"a":[1e999999999,1e9999999999]} | /a     | [1e999999999, 1e9999999999] | []
          {"a":[null,{"a":1},[2,[3]]]}     | /a     | [2, 3]                | [2, 3]
          {"b":{"a":1},"a":{"b":2}}        | /a/b   | [2]                   | [2]
          {"a":[{"b":1},{"b":2}]}          | /a/1/b | [2]                   | [2]
          {"a":[{"b":1}]}                  | /a/b   | []                    | []
          {"a/~":1}                        | /a~1~0 | [1]                   | [1]
          7                                | ``     | [7]                   | [7]
          {"a":1                           | /a     | []                    | []
          {"a":1} 2                        | /a     | []                    | []
          """)
  void derivesTermsFromField(String json, String field, String texts, String integers) {
    List<IndexTerm> terms =
        FieldReader.read(Blob.utf8(json), FieldIndexes.of(Map.of("t_bin", field, "t_int", field)))
            .terms();

    assertThat(textsOf("t_bin", terms)).hasToString(texts);
    assertThat(textsOf("t_int", terms)).hasToString(integers);
  }

  @Test
  void reportsMissAtEachLimit() {
    assertThat(read("[\"" + "é".repeat(512) + "\"]").miss()).isEmpty();
    for (String json :
        List.of("\"" + "é".repeat(513) + "\"", "[".repeat(101) + 1 + "]".repeat(101), ""))
      assertThat(read(json)).matches(it -> it.terms().isEmpty() && it.miss().isPresent());
    assertThat(read(numbers(0, 1_001)).terms()).hasSize(1_000);
    assertThat(read(numbers(0, 1_001)).miss()).contains(FieldMiss.TOO_MANY);
  }

  @ParameterizedTest
  @CsvSource({"1, 2000", "4096, 31"})
  void boundsEntriesOfAllSiblingsInEachIndex(int keyBytes, int entries) {
    FieldTerms terms =
        new FieldTerms(
            Key.of("b", "k".repeat(keyBytes)), FieldIndexes.of(Map.of("a_bin", "", "b_bin", "")));
    List<IndexTerm> found = new ArrayList<>();
    for (int sibling = 0; sibling < 5; sibling++)
      terms.forEach(Blob.utf8(numbers(1_000 * sibling, 1_000)), found::add);

    assertThat(textsOf("a_bin", found)).hasSize(entries).isEqualTo(textsOf("b_bin", found));
    assertThat(terms.miss()).contains(FieldMiss.TOO_MANY);
  }

  @Test
  void rejectsInvalidDeclarations() {
    Map<String, String> many =
        IntStream.range(0, 17).boxed().collect(Collectors.toMap(i -> i + "_bin", i -> "/a"));
    assertThat(FieldIndexes.NONE.problemIn(many)).isPresent();
    assertThat(FieldIndexes.of(many).problemIn(many)).as("after a merge").isEmpty();
    for (Object property :
        List.of(
            "/a",
            Map.of("a", "/a"),
            Map.of("A_bin", "/a"),
            Map.of("$key", "/a"),
            Map.of("a_bin", "a"),
            Map.of("a_bin", "/~"),
            Map.of("a_bin", 1))) {
      assertThat(FieldIndexes.NONE.problemIn(property)).as("%s", property).isPresent();
      assertThat(FieldIndexes.of(property)).isEqualTo(FieldIndexes.NONE);
    }
  }

  @Test
  void namesTheIndexWhoseLimitsAValueExceeds() {
    FieldIndexes declared = FieldIndexes.of(Map.of("a_int", "/a", "b_num", "/b", "c_bin", "/c"));
    Function<String, Optional<String>> excess =
        json -> declared.excessIn(Key.of("shop", "cart"), Blob.utf8(json));
    String tooLong = "\"" + "x".repeat(1_025) + "\"";
    assertThat(excess.apply("{\"a\":2.5,\"b\":\"x\",\"d\":" + tooLong + "}")).isEmpty();
    assertThat(excess.apply("{\"c\":" + tooLong)).as("no JSON").isEmpty();
    assertThat(excess.apply("{\"a\":" + numbers(0, 1_000) + "}")).isEmpty();
    assertThat(excess.apply("{\"a\":" + numbers(0, 1_001) + "}").orElseThrow()).contains("a_int");
    assertThat(excess.apply("{\"a\":2.5,\"b\":1e1001}").orElseThrow()).contains("b_num");
    assertThat(excess.apply("{\"c\":" + tooLong + "}").orElseThrow()).contains("c_bin");
    assertThat(excess.apply("[".repeat(101) + "]".repeat(101)).orElseThrow()).contains("levels");
  }

  @Test
  void countsEqualElementsOnce() {
    assertThat(textsOf("t_bin", read("[" + "\"ok\",".repeat(2_000) + "\"failed\"]").terms()))
        .containsExactly("ok", "failed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "t_int | {\"a\":2.5} | DECIMAL",
        "t_int | {\"a\":\"2.0\"} | DECIMAL",
        "t_num | {\"a\":\"1,5\"} | NO_NUMBER",
        "t_num | {\"a\":1e1001} | OUT_OF_RANGE",
        "t_bin | {\"a\":\"\\ud83d\"} | BROKEN_TEXT",
        "t_text | {\"b\":1} | NO_FIELD",
        "t_text | tea | NO_JSON"
      })
  void namesWhyValueHasNoTerm(String index, String json, FieldMiss why) {
    FieldSurvey survey = new FieldSurvey(IndexName.of(index), "/a");
    survey.add(Key.of("b", "k"), Blob.utf8(json));
    assertThat(survey.withTerm()).isZero();
    assertThat(survey.withoutTerm()).isEqualTo(Map.of(why, 1L));
  }

  private static FieldReader.Found read(String json) {
    return FieldReader.read(Blob.utf8(json), FieldIndexes.of(Map.of("t_bin", "")));
  }

  private static String numbers(int from, int count) {
    return Arrays.toString(IntStream.range(from, from + count).toArray());
  }

  private static List<String> textsOf(String index, List<IndexTerm> terms) {
    return terms.stream()
        .filter(it -> it.index().equals(IndexName.of(index)))
        .map(it -> it.index().text(it.term()).text())
        .toList();
  }
}
