package io.gramme.service.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ImportProgressTest {

  private long nowMillis = 1_000;
  private final ImportProgress progress = new ImportProgress(() -> nowMillis);

  @Test
  void estimatesTimeLeftFromCompletePartitions() {
    assertThat(progress.tree()).isEmpty();
    progress.add(2, 12);
    assertThat(progress.tree())
        .containsEntry("partitions", 2)
        .containsEntry("partitions_total", 12)
        .doesNotContainKey("eta_seconds");
    nowMillis += 8_000;
    progress.add(6, 12);
    assertThat(progress.tree()).containsEntry("partitions", 6).containsEntry("eta_seconds", 12L);
  }

  @Test
  void endsWithLastPartition() {
    progress.add(11, 12);
    progress.add(12, 12);
    assertThat(progress.tree()).isEmpty();
  }

  @Test
  void endsWithoutReports() {
    progress.add(11, 12);
    nowMillis += 10_000;
    assertThat(progress.tree()).isEmpty();
  }

  @Test
  void nextBackupBeginsNewEstimate() {
    progress.add(0, 12);
    nowMillis += 5_000;
    progress.add(11, 12);
    progress.add(0, 12);
    assertThat(progress.tree()).containsEntry("partitions", 0).doesNotContainKey("eta_seconds");
  }
}
