package io.gramme.core.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TermExpressionTest {

  @Test
  void findsMatchAnywhereAndTakesEachByteAsOneCharacter() {
    assertThat(parse("b+").matches(Blob.utf8("abbc"))).isTrue();
    assertThat(parse("^b").matches(Blob.utf8("abbc"))).isFalse();
    assertThat(parse("^..$").matches(Blob.utf8("ä"))).isTrue();
    assertThat(parse("ä").matches(Blob.utf8("Bär"))).isTrue();
    assertThat(parse("\\x{ff}\\x00").matches(Blob.wrap(new byte[] {-1, 0}))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$",
        "a{1000}b{1000}",
        "(a{10}){100}",
        "a{0,1000}",
        "(?:a?){990}",
        "(a|b?){0,500}",
        "[(]{1000}[]){]{1000}",
        "\\Q(a{1000}){1000}\\E",
        "[-[:alpha:]]{100}",
        "(?i)[^\\x{b5}-\\xff]\\p{Greek}\\PL[\\W\\P{Lu}]"
      })
  void acceptsExpressionWithinLimits(String text) {
    assertThat(parse(text).matches(Blob.utf8("ab".repeat(50))))
        .isEqualTo(text.startsWith("a{0") || text.contains("?){") || text.contains("alpha"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "((a{1000}){1000}){1000}",
        "(a{2,}|b){501}",
        "(?:(?P<n>a{40})b){1,26}",
        "a{100}(?i){100}",
        "a{100}\\Q\\E{100}",
        "(a{100}[)]){100}",
        "(a{100}[])]\\)){100}",
        "(a{100}[[:alpha:])]){100}",
        "a{1001}"
      })
  void rejectsRepeatsThatMultiplyAboveLimit(String text) {
    assertRejected(text, "multiply to more than 1000");
  }

  @Test
  void rejectsOtherExpressionsThatAreTooCostly() {
    assertRejected("a".repeat(1_025), "at most 1024 bytes");
    assertRejected("(" + "a".repeat(900) + "){1000}", "instructions");
    assertRejected("a{1000}".repeat(100), "instructions");
    assertRejected("[+-[:alpha:]((a{1000}){1000}){1000}]", "ambiguous");
    assertRejected("\\pL|".repeat(33), "more than 32 Unicode classes");
    assertRejected("[" + "\\P{Lu}".repeat(33) + "]", "more than 32 Unicode classes");
    assertRejected("(?i)\\x{1C80}", "matches bytes");
    assertRejected("(?i)[a-\\x{ffff}]", "matches bytes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"(a)\\1", "a(?=b)", "(?<!a)b", "(", ")", "[a", "\\", "*"})
  void rejectsInvalidSyntax(String text) {
    assertRejected(text, "term_regex is invalid");
  }

  /** The compiler itself shows whether the guard has followed an expression. */
  @Test
  void compilesNoLargeProgramFromRandomParts() {
    List<String> parts =
        List.of(
            "a b ( ( ) ) (?: (?i) [ [^ ] ] - [:alpha:] [: :] \\ \\Q \\E \\d | ? * { } {30} {30} {0,900} {900,}"
                .split(" "));
    Random random = new Random(1);
    int accepted = 0;
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder();
      random
          .ints(2 + random.nextInt(9), 0, parts.size())
          .mapToObj(parts::get)
          .forEach(text::append);
      try {
        assertThat(parse(text.toString()).maxBytesPerScan()).as(text.toString()).isGreaterThan(200);
        accepted++;
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageContaining("term_regex");
      }
    }
    assertThat(accepted).isGreaterThan(1_000);
  }

  @Test
  void doesNotApplyToIntegers() {
    TermRange range = TermRange.exactly(IndexName.of("age_int"), Term.EMPTY);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Query(Bucket.of("carts"), range, parse("1")))
        .withMessageContaining("integers");
  }

  private static void assertRejected(String text, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse(text))
        .withMessageContaining(reason);
  }

  private static TermExpression parse(String text) {
    return TermExpression.parse(Blob.utf8(text));
  }

  @ParameterizedTest
  @CsvSource({
    "^Ann,true",
    "^[A-Z]nn,true",
    "straße,true",
    "(?i)Ä,true",
    "^ann,false",
    "(?i)^Ann,false",
    "[Aa]nn,false",
    "[^A-Z],false",
    "\\W\\pL\\p{Ll}\\xC3,false",
    "(?P<X>ä),false"
  })
  void findsCharactersThatNoFoldedTextHas(String text, boolean isFound) {
    assertThat(TermExpression.parse(Blob.utf8(text)).needsUnfoldedText()).isEqualTo(isFound);
  }
}
