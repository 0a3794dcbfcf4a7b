package io.gramme.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PartialJournalTest {
  @TempDir private Path data;

  @Test
  void closesRestoredNodeOnlyWithCertificate() throws IOException {
    PartialJournal partial = new PartialJournal(data);
    partial.setRestored();
    assertThat(partial.requiresConfirmation(true)).isTrue();
    assertThat(partial.requiresConfirmation(false)).isFalse();
  }

  @Test
  void closesEveryNodeWhoseRestoredJournalIsDamagedUntilCleared() throws IOException {
    PartialJournal partial = new PartialJournal(data);
    partial.setRestored();
    partial.set();
    assertThat(partial.requiresConfirmation(false)).isTrue();
    partial.clear();
    assertThat(partial.requiresConfirmation(true)).isFalse();
  }
}
