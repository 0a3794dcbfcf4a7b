package io.gramme.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.api.access.Attempt.Kind;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.Permission;
import io.gramme.core.model.Bucket;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuditLogTest {

  private final List<String> lines = new ArrayList<>();
  private long now;
  private final AuditLog log = new AuditLog("ann", () -> now, lines::add);

  private static Attempt attempt(String bucket, Permission permission) {
    Peer peer = new Peer(InetAddress.getLoopbackAddress(), true, Optional.empty());
    Requirement needs = Requirement.of(GrantScope.of(Bucket.of(bucket)), permission);
    return new Attempt(peer, new Credentials.Given("shop", "hunter2"), "m", needs, Kind.READ);
  }

  private void refuse(String bucket) {
    log.refused(
        attempt(bucket, Permission.GET), Caller.Unknown.NAMELESS, Decision.Reason.UNKNOWN, true);
  }

  private JsonNode onlyLine() throws Exception {
    log.write();
    assertThat(lines).hasSize(1);
    return new ObjectMapper().readTree(lines.get(0));
  }

  @Test
  void writesEqualEntriesOnce() throws Exception {
    now = 1_000;
    refuse("b");
    now = 2_000;
    refuse("b");
    JsonNode line = onlyLine();
    assertThat(line.path("time").asText()).isEqualTo("1970-01-01T00:00:01Z");
    assertThat(line.path("times").asInt()).isEqualTo(2);
    assertThat(line.path("needs").asText()).isEqualTo("get");
    assertThat(line.path("on").asText()).isEqualTo("default/b");
    assertThat(lines.get(0)).doesNotContain("hunter2");
    log.write();
    assertThat(lines).hasSize(1);
  }

  @Test
  void countsEntriesAboveTheLimitInOneLine() throws Exception {
    for (int i = 0; i < AuditLog.MAX_ENTRIES + 5; i++) refuse("b" + i);
    log.write();
    assertThat(lines).hasSize(AuditLog.MAX_ENTRIES + 1);
    String last = lines.get(AuditLog.MAX_ENTRIES);
    assertThat(new ObjectMapper().readTree(last).path("times").asInt()).isEqualTo(5);
  }

  @Test
  void escapesControlCharacters() throws Exception {
    refuse("a\n\"\033\177");
    assertThat(lines.isEmpty()).isTrue();
    assertThat(onlyLine().path("on").asText()).startsWith("default/a");
    assertThat(lines.get(0).chars()).allMatch(c -> c >= ' ' && c < 0x7f);
  }

  @Test
  void recordsOnlyChangesThatMayHaveHappened() {
    for (RequestOutcome outcome : RequestOutcome.values())
      log.changed(attempt("b", Permission.SET_BUCKET), Caller.Unknown.NAMELESS, outcome);
    log.write();
    assertThat(lines)
        .allMatch(line -> line.contains("\"outcome\":\"allowed\""))
        .map(line -> line.replaceAll(".*\"status\":(\\d+).*", "$1"))
        .containsExactly("204", "503", "500");
  }

  @Test
  void countsTheRefusalsOfTheLastHour() {
    now = Duration.ofDays(20_000).toMillis();
    refuse("b");
    now += Duration.ofMinutes(30).toMillis();
    refuse("b");
    assertThat(log.refusalsInLastHour()).isEqualTo(2);
    now += Duration.ofMinutes(31).toMillis();
    assertThat(log.refusalsInLastHour()).isEqualTo(1);
    now += Duration.ofDays(1).toMillis();
    assertThat(log.refusalsInLastHour()).isZero();
  }

  @Test
  void namesTheStartOfACompleteCount() {
    now = Duration.ofDays(20_000).toMillis() + 1;
    assertThat(log.countedSince()).isEmpty();
    log.evaluates(true);
    now += 5_000;
    log.evaluates(true);
    assertThat(log.countedSince()).contains(Instant.parse("2024-10-04T00:00:00Z"));
    log.evaluates(false);
    assertThat(log.countedSince()).isEmpty();
  }
}
