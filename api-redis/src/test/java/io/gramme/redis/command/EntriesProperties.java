package io.gramme.redis.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class EntriesProperties {

  private static Blob word(Random random) {
    byte[] bytes = new byte[random.nextInt(10) == 0 ? 200 : random.nextInt(3)];
    Arrays.fill(bytes, (byte) (random.nextInt(3) - 1));
    return Blob.wrap(bytes);
  }

  @Property(tries = 200)
  void changesAsSortedMap(@ForAll long seed, @ForAll boolean isHash) {
    Random random = new Random(seed);
    Entries entries = Entries.empty(isHash ? ValueType.HASH : ValueType.SET);
    SortedMap<Blob, Blob> model = new TreeMap<>();
    for (int step = 0; step < 8; step++) {
      SortedMap<Blob, Optional<Blob>> changes = new TreeMap<>();
      for (int i = 0; i < 3; i++)
        changes.put(
            word(random),
            Optional.of(isHash ? word(random) : Blob.EMPTY).filter(it -> random.nextBoolean()));
      entries = entries.with(changes);
      changes.forEach((name, value) -> model.compute(name, (same, before) -> value.orElse(null)));
      List<Map.Entry<Blob, Blob>> found = new ArrayList<>();
      entries.forEach((name, value) -> found.add(Map.entry(name, value)));
      assertThat(found).isEqualTo(List.copyOf(model.entrySet()));
      assertThat(entries.isWellFormed()).isEqualTo(!model.isEmpty());
      Blob name = word(random);
      assertThat(entries.get(name)).isEqualTo(Optional.ofNullable(model.get(name)));
    }
  }

  /** HTTP can store any bytes under the content type of a hash. */
  @Property(tries = 2_000)
  void readsAllEntriesOfAnyBytesThatAreWellFormed(@ForAll long seed) {
    Random random = new Random(seed);
    byte[] bytes = new byte[random.nextInt(9)];
    for (int i = 0; i < bytes.length; i++) bytes[i] = (byte) (i == 0 ? 1 : random.nextInt(4) - 1);
    Entries entries = new Entries(ValueType.HASH, Blob.wrap(bytes));
    if (!entries.isWellFormed()) return;
    SortedMap<Blob, Optional<Blob>> all = new TreeMap<>();
    entries.forEach((name, value) -> all.put(name, Optional.of(value)));
    assertThat(Entries.empty(ValueType.HASH).with(all)).isEqualTo(entries);
  }

  @Example
  void keepsTheStoredBytes() {
    SortedMap<Blob, Optional<Blob>> two =
        new TreeMap<>(
            Map.of(
                Blob.utf8("b"),
                Optional.of(Blob.utf8("xy")),
                Blob.utf8("a"),
                Optional.of(Blob.EMPTY)));
    assertThat(Entries.empty(ValueType.HASH).with(two).data().text()).isEqualTo("\1\1a\0\1b\2xy");
    assertThat(Entries.empty(ValueType.SET).with(two).data().text()).isEqualTo("\1\1a\1b");
  }
}
