package io.gramme.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartialMarkTest {
  @TempDir private Path data;

  @Test
  void closesRestoredNodeOnlyWithCertificate() throws IOException {
    PartialMark mark = new PartialMark(data);
    mark.setRestored();
    assertThat(mark.requiresConfirmation(true)).isTrue();
    assertThat(mark.requiresConfirmation(false)).isFalse();
  }

  @Test
  void closesEveryNodeWhoseRestoredJournalIsDamagedUntilCleared() throws IOException {
    PartialMark mark = new PartialMark(data);
    mark.setRestored();
    mark.set();
    assertThat(mark.requiresConfirmation(false)).isTrue();
    mark.clear();
    assertThat(mark.requiresConfirmation(true)).isFalse();
  }
}
