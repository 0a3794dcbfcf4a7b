package io.gramme.redis.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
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

  /** Some steps continue from the stored bytes, and some sorted sets are in order already. */
  @Property(tries = 200)
  void changesAsSortedMap(@ForAll long seed) {
    Random random = new Random(seed);
    ValueType type = List.of(ValueType.HASH, ValueType.SET, ValueType.ZSET).get(random.nextInt(3));
    Entries entries = Entries.empty(type);
    SortedMap<Blob, Blob> model = new TreeMap<>();
    for (int step = 0; step < 40; step++) {
      Blob name = word(random);
      assertThat(entries.get(name).map(Entry::value))
          .isEqualTo(Optional.ofNullable(model.get(name)));
      Blob value =
          type == ValueType.SET
              ? Blob.EMPTY
              : type == ValueType.HASH ? word(random) : score(random);
      boolean adds = random.nextInt(3) > 0;
      entries = adds ? entries.with(name, value) : entries.without(name);
      model.compute(name, (same, before) -> adds ? value : null);
      List<Map.Entry<Blob, Blob>> found = new ArrayList<>();
      entries.forEach(it -> found.add(Map.entry(it.name(), it.value())));
      assertThat(found).isEqualTo(List.copyOf(model.entrySet()));
      Optional<Entries> stored = Entries.parse(type, entries.data());
      assertThat(stored.isEmpty()).isEqualTo(model.isEmpty());
      if (type == ValueType.ZSET && random.nextInt(4) == 0)
        assertThat(entries.byScore()).isEqualTo(byScore(model));
      if (random.nextInt(10) == 0) entries = stored.orElse(entries);
    }
  }

  private static Blob score(Random random) {
    return ScoredMember.encode(List.of(-1.0, -0.0, 0.0, 1.0).get(random.nextInt(4)));
  }

  private static List<ScoredMember> byScore(SortedMap<Blob, Blob> model) {
    return model.entrySet().stream()
        .map(it ->
            new ScoredMember(it.getKey(), ByteBuffer.wrap(it.getValue().bytes()).getDouble() + 0.0))
        .sorted(Comparator.comparingDouble(ScoredMember::score))
        .toList();
  }

  /** HTTP can store any bytes under the content type of a hash. */
  @Property(tries = 2_000)
  void readsAllEntriesOfAnyBytesThatAreWellFormed(@ForAll long seed) {
    Random random = new Random(seed);
    byte[] bytes = new byte[random.nextInt(9)];
    for (int i = 0; i < bytes.length; i++) bytes[i] = (byte) (i == 0 ? 1 : random.nextInt(4) - 1);
    List<Entry> all = new ArrayList<>();
    Entries.parse(ValueType.HASH, Blob.wrap(bytes)).ifPresent(it -> it.forEach(all::add));
    Entries copy = Entries.empty(ValueType.HASH);
    for (Entry each : all) copy = copy.with(each.name(), each.value());
    if (all.isEmpty()) return;
    // A length can have more bytes than it needs.
    assertThat(copy.count()).isEqualTo(all.size());
    assertThat(1 + all.stream().mapToInt(Entry::bytes).sum()).isEqualTo(bytes.length);
    if (copy.bytes() == bytes.length) assertThat(copy.data().bytes()).isEqualTo(bytes);
  }

  @Example
  void keepsTheStoredBytes() {
    assertThat(twoEntries(ValueType.HASH)).isEqualTo("\1\1a\0\1b\2xy");
    assertThat(twoEntries(ValueType.SET)).isEqualTo("\1\1a\1b");
  }

  private static String twoEntries(ValueType type) {
    return Entries.empty(type)
        .with(Blob.utf8("b"), Blob.utf8("xy"))
        .with(Blob.utf8("a"), Blob.EMPTY)
        .data()
        .text();
  }
}
