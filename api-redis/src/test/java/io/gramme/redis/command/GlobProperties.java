package io.gramme.redis.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.model.Blob;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class GlobProperties {

  /** Each element of a pattern, and then its regular expression. */
  private static final String[] ELEMENTS = {
    "a", "a", "b", "b", "*", ".*", "?", ".", "[ab]", "[ab]", "[^a]", "[^a]", "[c-b]", "[b-c]",
    "\\*", "\\*"
  };

  private static boolean matches(String pattern, String name) throws CommandException {
    return Glob.of(Blob.utf8(pattern)).matches(Blob.utf8(name));
  }

  @Property(tries = 500)
  void matchesAsItsRegularExpression(@ForAll long seed) throws CommandException {
    Random random = new Random(seed);
    // The padding moves the elements across the end of a word of bits.
    int padding = random.nextBoolean() ? 0 : 62;
    StringBuilder pattern = new StringBuilder("?".repeat(padding));
    StringBuilder expression = new StringBuilder(".".repeat(padding));
    for (int left = random.nextInt(5); left > 0; left--) {
      int index = 2 * random.nextInt(ELEMENTS.length / 2);
      pattern.append(ELEMENTS[index]);
      expression.append(ELEMENTS[index + 1]);
    }
    Glob glob = Glob.of(Blob.utf8(pattern.toString()));
    for (int i = 0; i < 20; i++) {
      StringBuilder name = new StringBuilder("a".repeat(padding));
      for (int left = random.nextInt(5); left > 0; left--)
        name.append("abc*".charAt(random.nextInt(4)));
      assertThat(glob.matches(Blob.utf8(name.toString())))
          .as("%s %s", pattern, name)
          .isEqualTo(name.toString().matches(expression.toString()));
    }
  }

  @Property(tries = 500)
  void readsAnyPatternAndMatchesOnlyNamesWithItsPrefix(@ForAll long seed) throws CommandException {
    Random random = new Random(seed);
    StringBuilder pattern = new StringBuilder();
    for (int left = random.nextInt(7); left > 0; left--)
      pattern.append("a*?[]^-\\".charAt(random.nextInt(8)));
    Glob glob = Glob.of(Blob.utf8(pattern.toString()));
    for (String name : List.of("a", "aa", "a]", "-", "\\"))
      if (glob.matches(Blob.utf8(name))) assertThat(name).startsWith(glob.prefix().text());
  }

  @Example
  void doesNotBacktrack() throws CommandException {
    assertThat(matches("*a".repeat(200) + "b", "a".repeat(4_096))).isFalse();
  }

  @Example
  void limitsOnlyWhatFollowsThePrefix() throws CommandException {
    assertThat(Glob.of(Blob.utf8("a\\*b*c")).prefix().text()).isEqualTo("a*b");
    assertThat(matches("a".repeat(999) + "?".repeat(255), "a".repeat(1_254))).isTrue();
    assertThatThrownBy(() -> matches("?".repeat(256), "")).hasMessageContaining("at most 255");
  }
}
