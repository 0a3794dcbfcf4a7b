package io.gramme.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.config.SavedForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RingKeysTest {

  @TempDir Path folder;

  private final RingKeys first = RingKeys.create();

  @Test
  void nodesThatAreOneStepApartAcceptEachOther() {
    RingKeys keys = first;
    for (int step = 0; step < 6; step++) {
      RingKeys next = keys.next();
      assertThat(next).isGreaterThan(keys);
      assertThat(next.all()).contains(keys.signing());
      assertThat(keys.all()).contains(next.signing());
      keys = next;
    }
    assertThat(keys.all()).hasSize(1).doesNotContain(first.signing());
  }

  @Test
  void ordersConcurrentRotations() {
    assertThat(first.next().compareTo(first.next())).isNotZero();
  }

  @Test
  void givesEachNodeTheSameCa() throws GeneralSecurityException {
    assertThat(RingKeys.of(first.document()).authorities()).isEqualTo(first.authorities());
  }

  @ParameterizedTest
  @EnumSource
  void readsFileAsEditorsSaveIt(SavedForm form) throws IOException {
    RingKeys two = first.next();

    assertThat(RingKeys.read(Files.write(folder.resolve("key"), form.bytesOf(two.text()))))
        .isEqualTo(two);
  }

  @Test
  void namesFaultOfFileWithoutItsContent() throws IOException {
    String cut = first.signing().text().substring(1);
    Path file = Files.writeString(folder.resolve("key"), cut);
    assertThatThrownBy(() -> RingKeys.read(file))
        .hasMessageContaining(file + " is invalid: a ring key has 43")
        .hasMessageNotContaining(cut);

    Files.writeString(file, "# no key\n");
    assertThatThrownBy(() -> RingKeys.read(file)).hasMessageContaining("must be one ring key");
  }
}
