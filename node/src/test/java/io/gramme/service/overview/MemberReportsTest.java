package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.documents.overview.Installation;
import io.gramme.documents.overview.MemberReport;
import io.gramme.documents.overview.Reports;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MemberReportsTest {

  private static final NodeId BOB = new NodeId("bob");
  private static final String FIRST_START = "pekko://gramme@bob:1";
  private static final MemberReport REPORT =
      Reports.of(Map.of("ready", true, "installation", Map.of("program", "gramme")));

  private long nowMillis = 100_000;
  private CompletableFuture<Optional<MemberReport>> response = new CompletableFuture<>();

  /** Its requests return at once, with or without a response. */
  private final MemberReports reports =
      new MemberReports(
          new NodeId("ann"), (http, asker) -> response, Duration.ZERO, () -> nowMillis);

  private Optional<MemberReport> request() {
    return reports.request(BOB, "bob:8098", FIRST_START).join();
  }

  private void answer() {
    response.complete(Optional.of(REPORT));
  }

  private void answerOnce() {
    answer();
    assertThat(request()).contains(REPORT);
    response = new CompletableFuture<>();
  }

  @Test
  void lastReportServesWhileMemberIsLate() {
    answerOnce();
    nowMillis += 2_000;
    assertThat(request()).contains(REPORT);
    nowMillis += MemberReports.MAX_SILENCE_MILLIS - 1;
    assertThat(request()).contains(REPORT);
  }

  @Test
  void memberDoesNotRespondAfterSeveralSecondsOfSilence() {
    answerOnce();
    nowMillis += 2_000;
    long silentSince = nowMillis;
    request();
    nowMillis += MemberReports.MAX_SILENCE_MILLIS;
    assertThat(request()).isEmpty();
    assertThat(reports.silentSinceMillis(BOB)).isEqualTo(silentSince);
    assertThat(reports.installation(BOB)).isEqualTo(new Installation("gramme", "", ""));
  }

  @Test
  void namesNoInstallationOfNodeOfAnotherRing() {
    answerOnce();
    reports.onOtherRing(BOB);
    assertThat(reports.installation(BOB)).isEqualTo(MemberReport.NONE.installation());
  }

  @Test
  void lateResponseEndsSilence() {
    request();
    nowMillis += MemberReports.MAX_SILENCE_MILLIS;
    answer();
    response = new CompletableFuture<>();
    assertThat(request()).contains(REPORT);
    assertThat(reports.silentSinceMillis(BOB)).isEqualTo(nowMillis);
  }

  @Test
  void oldReportDoesNotReplaceLateOne() {
    answerOnce();
    nowMillis += MemberReports.MAX_AGE_MILLIS;
    assertThat(request()).contains(MemberReport.NONE);
  }

  @Test
  void requestsReportAfterEachStartAndUntilResponse() {
    assertThat(reports.isDue(BOB, FIRST_START)).isTrue();
    request();
    assertThat(reports.isDue(BOB, FIRST_START)).as("silent").isTrue();
    answer();
    assertThat(reports.isDue(BOB, FIRST_START)).isFalse();
    assertThat(reports.isDue(BOB, "pekko://gramme@bob:2")).as("restarted").isTrue();
  }

  @Test
  void silenceBeginsAgainWhenMemberIsReachableAgain() {
    request();
    nowMillis += MemberReports.MAX_SILENCE_MILLIS;
    reports.onUnreachable(BOB);
    assertThat(request()).contains(MemberReport.NONE);
  }
}
