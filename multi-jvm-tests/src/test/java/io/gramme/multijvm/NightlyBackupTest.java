package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.Gramme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A ring that requires TLS and users backs itself up by its settings, without a stored secret. */
@Tag("copies")
class NightlyBackupTest {

  private static final Path FOLDER = Path.of("target", "nodes", "nightly-backups").toAbsolutePath();
  private static final IssuedCertificates CERTIFICATES = certificates();

  @RegisterExtension
  static final Jvms JVMS =
      Jvms.three(
              "nightly",
              "gramme.ring.partitions = 8",
              "gramme.backup { dir = \"" + FOLDER + "\", keep = 1 }")
          .withCertificates(CERTIFICATES);

  private final NodeProcess first = JVMS.node(1);

  private static IssuedCertificates certificates() {
    IssuedCertificates issued =
        IssuedCertificates.create(Path.of("target", "nodes", "nightly-ca").toAbsolutePath());
    issued.issue("n1", "n2", "n3");
    return issued;
  }

  @BeforeAll
  static void deleteOldBackups() {
    new DataDirectory(FOLDER).wipe();
  }

  @Test
  @Timeout(value = 8, unit = TimeUnit.MINUTES)
  void reportsFailedRunAndRestoresRingFromScheduledOne() throws IOException {
    enforceAccess();
    Path blocked = Files.writeString(Files.createDirectories(FOLDER).resolve("n3"), "no folder");
    schedule(Duration.ofHours(-1));
    Waiting.that("the status shows the failed run")
        .untilAsserted(() -> assertThat(overview()).contains("nightly_backup_failed", "(n3): "));
    assertThat(filesOf(first)).singleElement().asString().endsWith(".backup");

    Files.delete(blocked);
    // Another time begins another night, which spares the pause after a failure.
    schedule(Duration.ofHours(-2));
    awaitOnlyCompleteRun(List.of());
    Waiting.that("the warning ends").until(() -> !overview().contains("backup_failed"));

    List<String> earlier = new ArrayList<>();
    for (NodeProcess node : JVMS.all()) earlier.addAll(filesOf(node));
    AcknowledgedWrites written = write();
    schedule(Duration.ofMinutes(1));
    awaitOnlyCompleteRun(earlier);

    restoreAll();
    for (NodeProcess node : JVMS.all())
      assertThat(written.missingFor(node.client(), 2)).as("missing at %s", node).isEmpty();
  }

  private void enforceAccess() {
    RingUser operator =
        RingUser.unknown(CERTIFICATES.trusted())
            .add(first, "ops", RingUser.OPERATOR + ",\"get\",\"put\",\"delete\"");
    JVMS.all().forEach(node -> node.logIn(operator));
    operator.change(first, "{\"clients\":\"require\"}");
    operator.change(first, "{\"access\":\"watch\"}");
    operator.change(first, "{\"access\":\"enforce\",\"force\":true}");
    for (NodeProcess node : JVMS.all())
      Waiting.that(node + " rejects strangers")
          .until(() ->
              RingUser.unknown(operator.trusted()).get(node, "/admin/backups").status() == 401);
  }

  private static void schedule(Duration fromNow) {
    LocalTime at = LocalTime.now(ZoneOffset.UTC).plus(fromNow).truncatedTo(ChronoUnit.MINUTES);
    JVMS.all().forEach(node -> node.reload("gramme.backup.at = \"" + at + "\""));
  }

  private static void awaitOnlyCompleteRun(List<String> earlier) {
    for (NodeProcess node : JVMS.all())
      Waiting.that(node + " has only a new complete run")
          .untilAsserted(() ->
              assertThat(filesOf(node))
                  .noneMatch(earlier::contains)
                  .extracting(name -> name.substring(name.indexOf('Z')))
                  .containsExactlyInAnyOrder("Z.backup", "Z.complete"));
  }

  private static AcknowledgedWrites write() {
    try (Writer writer = Writer.begin("nightly", 2, JVMS.clients())) {
      writer.awaitMore(50);
      return writer.history().copy();
    }
  }

  private String overview() {
    return JVMS.node(2).client().object("/admin/overview").toString();
  }

  private static List<String> filesOf(NodeProcess node) throws IOException {
    try (Stream<Path> files = Files.list(FOLDER.resolve(node.id()))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.contains("Z."))
          .toList();
    }
  }

  private static void restoreAll() {
    JVMS.all().forEach(NodeProcess::kill);
    for (NodeProcess node : JVMS.all()) {
      node.disk().wipe();
      String from = FOLDER.resolve(node.id()).toString();
      String data = node.disk().root().toString();
      assertThat(Gramme.run("restore", "--whole-cluster", "--from", from, "--data", data)).isZero();
    }
    JVMS.startAll();
  }
}
