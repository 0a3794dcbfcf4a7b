package io.gramme.service.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.documents.overview.CurrentImport;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImportProgressTest {

  private long nowMillis = 1_000;
  private final ImportProgress progress = new ImportProgress(() -> nowMillis);

  @Test
  void estimatesTimeLeftFromCompletePartitions() {
    assertThat(progress.current()).isEqualTo(CurrentImport.NONE);
    progress.add(2, 12);
    assertThat(progress.current()).isEqualTo(CurrentImport.of(2, 12, Optional.empty()));
    nowMillis += 8_000;
    progress.add(6, 12);
    assertThat(progress.current()).isEqualTo(CurrentImport.of(6, 12, Optional.of(12L)));
  }

  @Test
  void endsWithLastPartition() {
    progress.add(11, 12);
    progress.add(12, 12);
    assertThat(progress.current()).isEqualTo(CurrentImport.NONE);
  }

  @Test
  void endsWithoutReports() {
    progress.add(11, 12);
    nowMillis += 10_000;
    assertThat(progress.current()).isEqualTo(CurrentImport.NONE);
  }

  @Test
  void nextBackupBeginsNewEstimate() {
    progress.add(0, 12);
    nowMillis += 5_000;
    progress.add(11, 12);
    progress.add(0, 12);
    assertThat(progress.current()).isEqualTo(CurrentImport.of(0, 12, Optional.empty()));
  }
}
