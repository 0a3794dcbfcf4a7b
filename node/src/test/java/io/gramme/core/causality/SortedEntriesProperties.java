package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** Each operation has the same result as that of a {@link TreeMap}. */
class SortedEntriesProperties {

  private static final int KEYS = 12;

  @Property(tries = 500)
  void equalsTree(
      @ForAll @Size(max = KEYS) List<@IntRange(max = KEYS) Integer> some,
      @ForAll @Size(max = KEYS) List<@IntRange(max = KEYS) Integer> others,
      @ForAll @IntRange(max = KEYS) int key) {
    SortedMap<Integer, String> one = tree(some, "one");
    SortedMap<Integer, String> two = tree(others, "two");
    SortedEntries<Integer, String> entries = SortedEntries.copyOf(one);
    assertThat(tree(entries)).isEqualTo(one);
    assertThat(entries.containsKey(key)).isEqualTo(one.containsKey(key));
    assertThat(entries.getOrDefault(key, "none")).isEqualTo(one.getOrDefault(key, "none"));

    SortedMap<Integer, String> both = new TreeMap<>(one);
    both.putAll(two);
    assertThat(tree(entries.with(SortedEntries.copyOf(two)))).isEqualTo(both);

    SortedMap<Integer, String> pairs = new TreeMap<>();
    entries.forEachWith(
        SortedEntries.copyOf(two), "", "", (each, here, there) -> pairs.put(each, here + there));
    both.replaceAll((each, value) -> one.getOrDefault(each, "") + two.getOrDefault(each, ""));
    assertThat(pairs).isEqualTo(both);

    one.keySet().removeIf(each -> each >= key);
    assertThat(entries.only(each -> each < key)).isEqualTo(SortedEntries.copyOf(one));
  }

  @Test
  void rejectsKeysOutOfOrder() {
    for (List<Integer> keys : List.of(List.of(2, 1), List.of(1, 1)))
      assertThatThrownBy(() -> new SortedEntries<>(keys, List.of("a", "b")))
          .isInstanceOf(IllegalArgumentException.class);
  }

  private static SortedMap<Integer, String> tree(List<Integer> keys, String value) {
    SortedMap<Integer, String> tree = new TreeMap<>();
    for (Integer key : keys) tree.put(key, value);
    return tree;
  }

  private static SortedMap<Integer, String> tree(SortedEntries<Integer, String> entries) {
    SortedMap<Integer, String> tree = new TreeMap<>();
    entries.forEach(tree::put);
    return tree;
  }
}
