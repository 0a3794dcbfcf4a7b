package io.gramme.core.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gramme.core.model.Blob;
import java.math.BigInteger;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class IndexNameProperties {

  private static final IndexName AGE = IndexName.of("age_int");

  @Property(tries = 2_000)
  void sortsIntegersLikeBigInteger(@ForAll("integers") String a, @ForAll("integers") String b) {
    assertThat(Integer.signum(term(a).compareTo(term(b))))
        .isEqualTo(new BigInteger(a).compareTo(new BigInteger(b)));
  }

  @Property(tries = 500)
  void returnsShortestTextOfInteger(@ForAll("integers") String text) {
    assertThat(AGE.text(term(text)).text()).isEqualTo(new BigInteger(text).toString());
  }

  @Example
  void rejectsTextsThatAreNoIntegers() {
    for (String text : List.of("", "-", "+1", " 1", "1 ", "1.0", "--1", "1e3", "\u0661"))
      assertThat(AGE.term(Blob.utf8(text))).as(text).isEmpty();
  }

  @Example
  void rejectsTermsThatNoIntegerHas() {
    for (byte[] bytes : List.of(new byte[0], new byte[] {-1}, new byte[] {-126, '1'}))
      assertThatIllegalArgumentException().isThrownBy(() -> AGE.text(new Term(Blob.wrap(bytes))));
  }

  @Example
  void convertsNamesToLowerCase() {
    assertThat(IndexName.parse(Blob.utf8("Age_INT"))).contains(AGE);
    assertThat(IndexName.parse(Blob.utf8("$KEY"))).contains(IndexName.KEY);
    assertThat(IndexName.parse(Blob.utf8("\u00c4_bin"))).contains(IndexName.of("\u00c4_bin"));
  }

  @Example
  void rejectsNamesWithoutKind() {
    for (String name : List.of("", "age", "bin", "age_int ", "a$key", "$bucket2"))
      assertThat(IndexName.parse(Blob.utf8(name))).as(name).isEmpty();
  }

  /** With leading zeros, and with lengths around those at which the format changes. */
  @Provide
  Arbitrary<String> integers() {
    Arbitrary<String> digits =
        Arbitraries.of(1, 1, 2, 3, 19, 20, 126, 127, 128, 256, 257)
            .flatMap(length -> Arbitraries.strings().withChars("0159").ofLength(length));
    return Combinators.combine(Arbitraries.of("", "-"), digits).as(String::concat);
  }

  private static Term term(String text) {
    return AGE.term(Blob.utf8(text)).orElseThrow();
  }
}
