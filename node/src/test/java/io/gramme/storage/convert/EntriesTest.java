package io.gramme.storage.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.MemoryEngine;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The comparison finds each difference: inside a page, between two pages, and at both ends. */
class EntriesTest {

  private static final int VALUE_BYTES = 600_000;

  private final Engine source = new MemoryEngine();
  private final Engine copy = new MemoryEngine();
  private final Entries entries = new Entries(source);
  private final List<Long> pageEnds = new ArrayList<>();

  @BeforeEach
  void copyAll() {
    for (String key : List.of("0001", "02", "04", "06", "ffffffffffffffff"))
      source.write(List.of(new EntryChange.Put(key(key), new byte[VALUE_BYTES])), false);
    assertThat(entries.copyTo(copy, pageEnds::add).entries()).isEqualTo(5);
  }

  @Test
  void acceptsCopyOfSeveralPages() {
    assertThat(pageEnds).hasSize(3);
    entries.compareWith(copy, bytes -> {});
  }

  @ParameterizedTest
  @ValueSource(strings = {"0001", "02", "04", "ffffffffffffffff"})
  void findsMissingEntry(String key) {
    assertDiffersAfter(new EntryChange.Delete(key(key)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"00", "01", "02", "0200", "03", "ffffffffffffffff00"})
  void findsOtherValueOrAdditionalEntry(String key) {
    byte[] value = new byte[VALUE_BYTES];
    value[VALUE_BYTES - 1] = 1;
    assertDiffersAfter(new EntryChange.Put(key(key), value));
  }

  private void assertDiffersAfter(EntryChange change) {
    copy.write(List.of(change), false);
    assertThatThrownBy(() -> entries.compareWith(copy, bytes -> {}))
        .hasMessageContaining("differs");
  }

  private static byte[] key(String hex) {
    return HexFormat.of().parseHex(hex);
  }
}
