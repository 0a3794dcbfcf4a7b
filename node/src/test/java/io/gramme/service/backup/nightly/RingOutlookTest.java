package io.gramme.service.backup.nightly;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.Reports;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RingOutlookTest {

  private static final MemberReport WITHOUT_SCHEDULE = Reports.of(Map.of("ready", true));

  @Test
  void selectsFirstReadyMemberWithSchedule() {
    assertThat(initiators(keeping(7))).containsExactly("ann");
    assertThat(initiators(WITHOUT_SCHEDULE)).containsExactly("bob");
    assertThat(initiators(MemberReport.NONE)).containsExactly("bob");
    assertThat(initiators(scheduled(false, 7))).containsExactly("bob");
  }

  @Test
  void keepsMostRunsThatAnyMemberWants() {
    assertThat(withAnn(keeping(1)).keep()).isEqualTo(3);
    assertThat(withAnn(WITHOUT_SCHEDULE).keep()).isEqualTo(3);
    assertThat(withAnn(MemberReport.NONE).keep()).as("all").isZero();
  }

  @Test
  void isPromisingOnlyWhenAllMembersCanBeBackedUp() {
    assertThat(withAnn(WITHOUT_SCHEDULE).isPromising()).isTrue();
    assertThat(withAnn(hints(true)).isPromising()).isTrue();
    assertThat(new RingOutlook(Map.of("ann", keeping(7)), false).isPromising()).isFalse();
    assertThat(
            Stream.of(
                MemberReport.NONE,
                ready("figures", Map.of("has_backup_folder", false)),
                ready("backup", Map.of("state", "running")),
                hints(false)))
        .noneMatch(ann -> withAnn(ann).isPromising());
  }

  private static MemberReport hints(boolean isTransient) {
    return ready(
        "hints", Map.of("targets", Map.of("bob", Map.of("hints", 1, "transient", isTransient))));
  }

  private static Stream<String> initiators(MemberReport ann) {
    return Stream.of("ann", "bob", "cat").filter(withAnn(ann)::isInitiator);
  }

  private static RingOutlook withAnn(MemberReport ann) {
    return new RingOutlook(Map.of("ann", ann, "bob", keeping(2), "cat", keeping(3)), true);
  }

  private static MemberReport keeping(int runs) {
    return scheduled(true, runs);
  }

  private static MemberReport scheduled(boolean isReady, int runs) {
    Map<String, ?> schedule = Map.of("at", "02:30", "keep", runs);
    return Reports.of(Map.of("ready", isReady, "backup", Map.of("schedule", schedule)));
  }

  private static MemberReport ready(String field, Object value) {
    return Reports.of(Map.of("ready", true, field, value));
  }
}
