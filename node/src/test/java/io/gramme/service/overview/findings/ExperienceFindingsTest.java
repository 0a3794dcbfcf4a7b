package io.gramme.service.overview.findings;

import static io.gramme.service.overview.findings.Clusters.NOW;
import static io.gramme.service.overview.findings.Clusters.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.documents.overview.Problem;
import io.gramme.documents.overview.Problem.Severity;
import io.gramme.platform.stats.FailedRequests.Cause;
import io.gramme.service.overview.findings.ClusterState.Staged;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The problems of clients while all members are up. */
class ExperienceFindingsTest {

  private static ExperienceFindings findings(MemberState... members) {
    return new ExperienceFindings(
        new ClusterState(
            NOW, List.of(members), Optional.empty(), List.of(), Staged.NONE, CommandLine.DEFAULT));
  }

  private static MemberState failing(String id, Cause cause) {
    return failing(id, cause, 30, 40, 3, 0);
  }

  private static MemberState failing(
      String id, Cause cause, int failed, int requests, int seconds, int ageMillis) {
    Map<String, Object> failures =
        Map.of(
            "cause", cause.name().toLowerCase(Locale.ROOT),
            "bucket", "carts",
            "failed", failed,
            "requests", requests,
            "seconds", seconds,
            "last_age_millis", ageMillis);
    return member(id, Map.of("failures", failures));
  }

  /** The p99 latencies of writes in milliseconds, the latest last. */
  private static MemberState slow(String millis, Map<String, Object> latency) {
    List<Long> micros =
        Arrays.stream(millis.split(" ")).map(it -> 1_000 * Long.parseLong(it)).toList();
    return member("ann", Map.of("history", Map.of("write_p99_micros", micros), "latency", latency));
  }

  private static MemberState disk(String field, String kind) {
    return member(
        "bob", Map.of(field, Map.of("kind", kind, "error", "I/O\nerror", "since_millis", 7)));
  }

  @Test
  void findsNothingInReportsWithoutTheFields() {
    ExperienceFindings findings =
        findings(member("ann", Map.of()), member("bob", Map.of("ready", true)));
    assertThat(findings.problems()).isEmpty();
    assertThat(findings.sentence()).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "one stray failure,               1,      1,  1,     0, ",
    "few failures among many,         4, 100000,  2,     0, ",
    "a burst,                         3,    300,  1,     0, CRITICAL",
    "a small share that lasts,        5, 100000,  5,     0, WARNING",
    "shortly after the last failure, 50,     50, 20, 14000, CRITICAL",
    "after the end of the cause,     50,     50, 20, 15000, "
  })
  void failuresAreProblemWhileTheyRepeat(
      String name, int failed, int requests, int seconds, int ageMillis, Severity severity) {
    assertThat(
            findings(failing("ann", Cause.QUORUM, failed, requests, seconds, ageMillis)).problems())
        .extracting(Problem::severity)
        .isEqualTo(severity == null ? List.of() : List.of(severity));
  }

  @Test
  void membersWithSameCauseShareOneProblem() {
    ExperienceFindings findings =
        findings(
            failing("ann", Cause.OVERLOAD),
            failing("bob", Cause.QUORUM),
            failing("cat", Cause.OVERLOAD));
    assertThat(findings.problems()).hasSize(2);
    Problem overload = findings.problems().get(0);
    assertThat(overload.text())
        .isEqualTo("Requests fail at ann and cat: a limit of the node is reached.");
    assertThat(overload.effect())
        .isEqualTo(
            "In the last minute, clients sent 80 requests and received 60 errors, the latest in"
                + " bucket carts.");
    assertThat(findings.sentence()).isEqualTo(" Requests fail at ann, bob and cat.");
  }

  @Test
  void eachCauseHasItsOwnRepair() {
    assertThat(Cause.values())
        .extracting(cause -> findings(failing("ann", cause)).problems().get(0).advice())
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "one pause,              5 5 9000 9000 5,                     false",
    "above the target,       290 290 290 290,                     false",
    "far above the target,   5 400 400 400,                       true",
    "few slow requests,      900 0 0 900 0 0 900 0 0,             true",
    "fast again,             400 400 400 5 5 5,                   false",
    "slow over a minute ago, 400 400 5 5 5 5 5 5 5 5 5 5 5 400,   false"
  })
  void latencyIsProblemWhileItStaysFarAboveTarget(String name, String millis, boolean isSlow) {
    assertThat(findings(slow(millis, Map.of("target_micros", 50_000))).sentence())
        .isEqualTo(isSlow ? " Requests are slow at ann." : "");
  }

  @Test
  void latencyProblemUsesTargetOfMemberAndNamesWhatRequestsWaitFor() {
    Map<String, Object> latency = Map.of("target_micros", 10_000, "wait", "peer", "peer", "bob");
    Problem problem = findings(slow("70 80 90", latency)).problems().get(0);
    assertThat(problem.effect())
        .isEqualTo("The p99 latency of ann reaches 90 ms; the target is 10 ms.");
    assertThat(problem.advice()).startsWith("They wait for bob:");
    assertThat(problem.command()).isEqualTo("scripts/gramme --node ann.example:8098 slow");
  }

  @Test
  void failingDiskIsCriticalWithItsErrorBeforeAnyRequestFails() {
    MemberState bob = disk("write_fault", "failing");
    Problem problem = findings(bob).problems().get(0);
    assertThat(problem.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(problem.text()).isEqualTo("The disk of bob rejects writes.");
    assertThat(problem.effect()).endsWith("Error: I/O\\nerror");
    assertThat(problem.sinceMillis()).isEqualTo(7);
    assertThat(findings(bob).sentence()).isEqualTo(" The disk of bob stores no writes.");
    assertThat(bob.report().rejectsWrites()).isTrue();
  }

  @Test
  void namesDiskThatDoesNotRespondOrRejectsHints() {
    MemberState hints = disk("hint_write_fault", "failing");
    assertThat(findings(disk("write_fault", "stalled"), hints).problems())
        .extracting(Problem::text)
        .containsExactly("The disk of bob does not respond.", "The disk of bob rejects hints.");
    assertThat(hints.report().rejectsWrites()).isFalse();
  }

  @Test
  void namesFileAndFaultOfInvalidCertificate() {
    ExperienceFindings findings =
        findings(member("ann", Map.of("certificate_fault", "node.pem expired.")));
    assertThat(findings.problems().get(0).effect()).endsWith("node.pem expired.");
    assertThat(findings.sentence()).isEqualTo(" TLS fails at ann.");
  }

  @Test
  void memberOfEarlierVersionRejectsWritesWithFullDisk() {
    assertThat(
            member("ann", Map.of("disk", Map.of("free_bytes", 1, "min_free_bytes", 2)))
                .report()
                .rejectsWrites())
        .isTrue();
    assertThat(member("ann", Map.of()).report().rejectsWrites()).isFalse();
  }
}
