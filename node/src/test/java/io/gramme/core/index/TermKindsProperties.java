package io.gramme.core.index;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The terms of {@code _num} and {@code _text}. */
class TermKindsProperties {

  private static final IndexName NUMBERS = IndexName.of("a_num");
  private static final IndexName TEXTS = IndexName.of("a_text");

  @Property
  void numbersSortByValueAndReadBack(@ForAll Random random) {
    BigDecimal one = anyNumber(random);
    BigDecimal other = anyNumber(random);
    Term term = term(NUMBERS, one.toString());

    assertThat(Integer.signum(term.compareTo(term(NUMBERS, other.toString()))))
        .isEqualTo(one.compareTo(other));
    assertThat(new BigDecimal(NUMBERS.text(term).text())).isEqualByComparingTo(one);
  }

  @Example
  void numbersKeepTheirBytesAndTheirOrder() {
    assertThat(
            Stream.of("-2.5", "-2", "-0.0", ".5", "+3", "30", "1e3")
                .map(it -> term(NUMBERS, it))
                .toList())
        .isSorted()
        .doesNotHaveDuplicates();
    assertThat(term(NUMBERS, "1.10")).isEqualTo(term(NUMBERS, "1.1"));
    assertThat(HexFormat.of().formatHex(term(NUMBERS, "12.50").bytes().bytes()))
        .isEqualTo("8103e931323500");
  }

  @Example
  void rejectsOtherTextsAndNumbersBeyondLimits() {
    for (String text :
        List.of(
            "",
            ".",
            "1,5",
            " 1",
            "NaN",
            "\u0663",
            "1e1001",
            "1e-1001",
            "1e99999999999",
            "1".repeat(101))) assertThat(NUMBERS.term(Blob.utf8(text))).as(text).isEmpty();
  }

  @Example
  void textsIgnoreCaseAndForm() {
    Map.of(
            "Ann@Example.org",
            "ann@example.org",
            "ZOE\u0308",
            "zo\u00eb",
            "Stra\u00dfe",
            "strasse",
            "\uff21",
            "a")
        .forEach((text, folded) -> assertThat(term(TEXTS, text).bytes().text()).isEqualTo(folded));
    assertThat(TEXTS.term(PercentCode.decode("An%FF")))
        .contains(new Term(PercentCode.decode("an%FF")));
    assertThat(TEXTS.term(PercentCode.decode("%E9t"))).isEmpty();
  }

  /**
   * Stored entries depend on these forms. A library with other ones needs new rules in {@code
   * IndexSeries}.
   */
  @Example
  void everyCharacterKeepsItsTerm() {
    Hasher all = Hashing.crc32().newHasher();
    for (int point = 0; point <= Character.MAX_CODE_POINT; point++)
      all.putBytes(term(TEXTS, Character.toString(point)).bytes().bytes());
    assertThat(all.hash()).hasToString("b32c7da0");
  }

  private static BigDecimal anyNumber(Random random) {
    boolean isSmall = random.nextInt(4) > 0;
    BigInteger digits = new BigInteger(isSmall ? 7 : 330, random);
    return new BigDecimal(
        random.nextBoolean() ? digits : digits.negate(),
        isSmall ? random.nextInt(3) : random.nextInt(-900, 900));
  }

  private static Term term(IndexName index, String text) {
    return index.term(Blob.utf8(text)).orElseThrow();
  }
}
