package io.gramme.service.overview.findings;

import static io.gramme.service.overview.findings.Clusters.NOW;
import static io.gramme.service.overview.findings.Clusters.WHOLE;
import static io.gramme.service.overview.findings.Clusters.cluster;
import static io.gramme.service.overview.findings.Clusters.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BackupFindingsTest {

  private static final Map<String, ?> SCHEDULE = Map.of("at", "02:30", "keep", 7);

  @Test
  void warnsOfRingOnNetworkWithoutBackupAfterGrace() {
    assertThat(problems(withoutBackupFor(47)))
        .extracting(Problem::severity, Problem::text)
        .containsExactly(tuple(Severity.INFO, "ann has no backup yet."));
    assertThat(problems(withoutBackupFor(49)))
        .singleElement()
        .satisfies(it -> {
          assertThat(it.severity()).isEqualTo(Severity.WARNING);
          assertThat(it.advice()).contains("gramme.backup.dir and gramme.backup.at");
        });
  }

  @Test
  void findsNothingBeforeFirstRunOfSchedule() {
    assertThat(
            problems(withoutBackupFor(1), scheduled("bob", SCHEDULE), scheduled("cat", SCHEDULE)))
        .isEmpty();
  }

  @Test
  void warnsOfFailedRun() {
    Map<String, ?> failed = Map.of("at", "02:30", "keep", 7, "error", "cat is unreachable");
    assertThat(problems(scheduled("ann", failed), scheduled("bob", SCHEDULE)))
        .singleElement()
        .satisfies(it -> {
          assertThat(it.severity()).isEqualTo(Severity.WARNING);
          assertThat(it.effect()).endsWith("Reason: cat is unreachable");
        });
  }

  @Test
  void namesDifferentSchedules() {
    assertThat(
            problems(
                scheduled("ann", SCHEDULE), scheduled("bob", Map.of("at", "02:30", "keep", 2))))
        .singleElement()
        .extracting(Problem::text)
        .asString()
        .endsWith("ann (at 02:30, keep 7) and bob (at 02:30, keep 2).");
  }

  private static MemberState withoutBackupFor(int hours) {
    long since = NOW - Duration.ofHours(hours).toMillis();
    return member("ann", Map.of("backup", Map.of("required", true, "last_millis", since)));
  }

  private static MemberState scheduled(String id, Map<String, ?> schedule) {
    return member(id, Map.of("backup", Map.of("schedule", schedule)));
  }

  private static List<Problem> problems(MemberState... members) {
    return new Findings(cluster(WHOLE, members)).problems();
  }
}
