package io.gramme.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.Gramme;
import io.gramme.cli.RecordedNodes;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.core.model.NodeId;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.BackupRepository;
import io.gramme.service.backup.files.NodeBackup;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.journal.PartialJournal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("cluster")
class BackupCommandTest {

  private static final String BACKUPS = "h1:1/admin/backups";
  private static final String DONE =
      "{\"state\":\"done\",\"folder\":\"/b/n1\",\"backup\":\"20261123T120000.000Z\","
          + "\"bytes_kept\":2000000,\"bytes_written\":5000,\"writes_paused_micros\":4000}";

  @TempDir private Path scratch;

  private final RecordedNodes nodes = new RecordedNodes();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... arguments) {
    CommandLine line = new Gramme(nodes, "h1:1").commandLine();
    line.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
    return line.execute(arguments);
  }

  @Test
  void printsBackupFileOfOneNode() {
    nodes
        .respond("POST " + BACKUPS, 200, "{\"done\":\"begun\"}")
        .respond("GET " + BACKUPS, 200, DONE);
    assertThat(run("backup", "--keep", "3")).isZero();
    assertThat(nodes.requests())
        .containsExactly("POST " + BACKUPS + " {\"keep\":3}", "GET " + BACKUPS);
    assertThat(out.toString())
        .isEqualTo(
            "h1:1: /b/n1/20261123T120000.000Z.backup, 2.0 MB, of it 5.0 kB new; writes were held up"
                + " for 4 ms\n");
  }

  @Test
  void backsUpAllMembersAndFailsWhenOneFails() {
    nodes
        .respond("GET h1:1/admin/members", 200, "[{\"http\":\"h1:1\"},{\"http\":\"h2:1\"}]")
        .respond("GET h1:1/stats", 200, "{}")
        .respond("GET h2:1/stats", 200, "{}")
        .respond("GET h1:1/admin/hints", 200, "{}")
        .respond("GET h2:1/admin/hints", 200, "{}")
        .respond("GET h1:1/admin/ring", 200, "{\"settled\":false}")
        .respond("POST " + BACKUPS, 200, "{\"done\":\"begun\"}")
        .respond("GET " + BACKUPS, 200, DONE)
        .respond("POST h2:1/admin/backups", 409, "{\"refused\":[\"no place for backups\"]}");
    assertThat(run("--json", "backup", "--all")).isEqualTo(1);
    assertThat(out.toString())
        .contains("\"no place for backups\"", "\"writes_paused_micros\" : 4000");
    assertThat(err.toString()).contains("partitions are in transfer");
  }

  @Test
  void returnsOneWhenBackupFails() {
    nodes
        .respond("POST " + BACKUPS, 200, "{\"done\":\"begun\"}")
        .respond("GET " + BACKUPS, 200, "{\"state\":\"failed\",\"error\":\"No space left\"}");
    assertThat(run("backup", "--node", "h1:1")).isEqualTo(1);
    assertThat(err.toString()).contains("No space left");
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void returnsThreeWhenNodeDoesNotAnswer() {
    assertThat(run("backup")).isEqualTo(3);
    assertThat(err.toString()).contains("h1:1 does not answer");
  }

  @Test
  void rejectsRestoreWhenOptionsOrBackupAreMissing() {
    String folder = scratch.toString();
    assertThat(run("restore", "--from", folder)).isEqualTo(2);
    assertThat(run("restore", "--from", folder, "--data", "x", "--into", "h:1")).isEqualTo(2);
    assertThat(run("restore", "--data", "x")).isEqualTo(2);
    assertThat(run("restore", "--from", folder, "--data", "x")).isEqualTo(1);
    assertThat(err.toString()).contains("there is no backup in the folder");
    assertThat(nodes.requests()).isEmpty();
  }

  @Test
  void warnsThatForcedRestoreEndsGuaranteeOfConsistentTypes() {
    String folder = backUp(Duration.ofDays(2), Duration.ofDays(1), true);
    String data = scratch.resolve("restored").toString();
    assertThat(run("restore", "--force", "--from", folder, "--data", data)).isZero();
    assertThat(err.toString())
        .startsWith("Warning: consistent types lose their guarantee if a key was deleted");
  }

  @Test
  void warnsThatConsistentTypesNeedTheDisksOfOtherReplicas() {
    String folder = backUp(Duration.ofHours(1), Duration.ofDays(1), true);
    assertThat(run("restore", "--from", folder, "--data", scratch + "/restored")).isZero();
    assertThat(err.toString()).contains("They lose it if this node is the only replica");
  }

  @Test
  void restoresOldBackupOnlyWithAnOptionThatAllowsIt() {
    String folder = backUp(Duration.ofDays(2), Duration.ofDays(1));
    String data = scratch.resolve("restored").toString();
    assertThat(run("restore", "--from", folder, "--data", data)).isEqualTo(1);
    assertThat(err.toString()).contains("gramme.tombstones.grace", "empty data directory instead");
    assertThat(scratch.resolve("restored")).doesNotExist();
    assertThat(run("restore", "--whole-cluster", "--from", folder, "--data", data)).isZero();
    assertThat(out.toString()).contains("from one run of backup --all", "sets these keys aside");
    assertThat(run("restore", "--force", "--from", folder, "--data", data + "2")).isZero();
    assertThat(new PartialJournal(Path.of(data)).isSet()).as("no member knows more").isFalse();
    assertThat(new PartialJournal(Path.of(data + "2")).isSet()).as("members know more").isTrue();
    assertThat(new PartialJournal(Path.of(data + "2")).requiresConfirmation(false)).isFalse();
    assertThat(run("restore", "--force", "--from", folder, "--data", data)).isEqualTo(1);
    assertThat(err.toString()).contains("is not empty");
  }

  @Test
  void restoresRecentBackupWithoutOptions() {
    String folder = backUp(Duration.ofHours(1), Duration.ofDays(1));
    String data = scratch.resolve("restored").toString();
    assertThat(run("restore", "--json", "--from", folder, "--data", data)).isZero();
    assertThat(out.toString()).contains("\"node\" : \"ann\"");
    assertThat(err.toString()).as("without change feeds").doesNotContain("change logs");
    assertThat(scratch.resolve("restored/identity")).exists();
  }

  @Test
  void acceptsPathsWithCommas() throws IOException {
    Path folder = Path.of(backUp(Duration.ZERO, Duration.ZERO));
    String moved = Files.move(folder, scratch.resolve("monday,tuesday")).toString();
    assertThat(run("restore", "--check", "--from", moved, moved)).as("%s", err).isZero();
  }

  @Test
  void connectsToNodeOfIntoWithItsScheme() {
    String folder = backUp(Duration.ZERO, Duration.ZERO);
    assertThat(run("restore", "--from", folder, "--into", "https://h7:1")).isEqualTo(3);
    assertThat(nodes.options().scheme()).contains("https");
    assertThat(nodes.requests()).singleElement().asString().startsWith("POST h7:1/");
  }

  @Test
  void rejectsKeepThatIsNoNumber() {
    assertThat(run("backup", "--keep", "all")).isEqualTo(2);
    assertThat(nodes.requests()).isEmpty();
  }

  @Test
  void rejectsOptionsWithoutEffect() {
    String folder = backUp(Duration.ZERO, Duration.ofDays(1));
    String data = scratch.resolve("restored").toString();
    assertThat(run("restore", "--from", folder, "--data", data, "--work", data)).isEqualTo(2);
    assertThat(run("restore", "--from", folder, "--check", "--keep-properties")).isEqualTo(2);
    assertThat(run("restore", "--from", folder, "--check", "--force")).isEqualTo(2);
    assertThat(err.toString())
        .contains(
            "--work has no effect without --into",
            "--keep-properties has no effect without --into",
            "--force has no effect without --data");
    assertThat(Path.of(data)).doesNotExist();
  }

  @Test
  void verifyFailsForBackupWithoutRing() {
    String folder = backUp(Duration.ZERO, Duration.ZERO);
    assertThat(run("backup", "verify", folder)).isEqualTo(1);
    assertThat(out.toString()).contains("node ann", "match their checksums", "No backup contains");
    assertThat(nodes.requests()).isEmpty();
  }

  @Test
  void verifyNamesDamagedFile() throws IOException {
    Path folder = Path.of(backUp(Duration.ZERO, Duration.ZERO));
    BackupManifest.Entry file =
        BackupManifest.read(new BackupRepository(folder).manifests().get(0)).files().get(0);
    Files.delete(folder.resolve("files").resolve(file.sha256()));
    assertThat(run("--json", "backup", "verify", folder.toString())).isEqualTo(1);
    assertThat(out.toString()).contains("\"error\"", file.path() + " is missing");
  }

  @Test
  void verifyRejectsWrongArguments() {
    assertThat(run("backup", "verify")).isEqualTo(2);
    assertThat(run("backup", "verify", scratch.resolve("none").toString())).isEqualTo(2);
    assertThat(run("backup", "--all", "verify", scratch.toString())).isEqualTo(2);
    assertThat(run("backup", "verify", scratch.toString())).isEqualTo(1);
  }

  private String backUp(Duration age, Duration grace) {
    return backUp(age, grace, false);
  }

  private String backUp(Duration age, Duration grace, boolean hasConsistentTypes) {
    SecureRandom random = new SecureRandom();
    Path root = scratch.resolve("data");
    NodeId ann = new NodeId("ann");
    try (DataDirectory data =
            DataDirectory.open(
                root, Optional.of(ann), 1, StorageSettings.DEFAULTS, random::nextLong);
        DataDirectory hints =
            DataDirectory.open(
                root.resolve("hints"),
                Optional.of(ann),
                1,
                StorageSettings.DEFAULTS,
                random::nextLong)) {

      Path folder = scratch.resolve("backups");
      new NodeBackup(root, data, hints, new BackupRepository(folder))
          .run(
              new NodeBackup.Options(
                  new BackupManifest.RingInfo(
                      1, 8, grace.toMillis(), FilledReplicas.UNKNOWN, hasConsistentTypes),
                  1,
                  () -> Long.MAX_VALUE),
              System.currentTimeMillis() - age.toMillis(),
              bytes -> {},
              () -> false);
      return folder.toString();
    }
  }

  @Test
  void printsHelpOfRestore() {
    assertThat(run("restore", "--help")).isZero();
    assertThat(out.toString()).contains("--whole-cluster", "--into");
  }
}
