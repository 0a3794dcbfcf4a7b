package io.gramme.documents.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberReportTest {

  @Test
  void reportWithoutFieldsIsEmpty() {
    assertThat(Reports.of(Map.of())).isEqualTo(MemberReport.NONE);
    assertThat(Reports.of(Map.of("figures", Map.of("uptime_seconds", 0))).isEmpty()).isFalse();
  }

  @Test
  void estimatesOnlyRunningBackupThatHasProgress() {
    assertThat(backup("running", 25).estimated(10_000).etaSeconds()).contains(30L);
    assertThat(backup("running", 0).estimated(10_000).etaSeconds()).isEmpty();
    assertThat(backup("failed", 25).estimated(10_000).etaSeconds()).isEmpty();
  }

  private static LastBackup backup(String state, int bytes) {
    Map<String, ?> fields = Map.of("state", state, "bytes", bytes, "bytes_total", 100);
    return Reports.of(Map.of("backup", fields)).backup();
  }
}
