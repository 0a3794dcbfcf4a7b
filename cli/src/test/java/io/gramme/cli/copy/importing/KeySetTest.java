package io.gramme.cli.copy.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Key;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeySetTest {

  @TempDir Path folder;

  @Test
  void equalsASetInMemoryWhileItGrows() {
    Random random = new Random(1);
    Set<Key> expected = new HashSet<>();
    try (KeySet keys = new KeySet(folder)) {
      for (int i = 0; i < 40_000; i++) {
        Key key = Key.of("1".repeat(1 + random.nextInt(2)), "" + random.nextInt(15_000));
        assertThat(keys.add(key)).isEqualTo(expected.add(key));
      }
    }
    assertThat(folder).isEmptyDirectory();
  }
}
