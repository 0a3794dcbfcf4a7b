package io.gramme.service.backup;

import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.config.Exposure;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.documents.BackupState;
import io.gramme.documents.BackupState.State;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import io.gramme.service.backup.files.BackupManifest;
import io.gramme.service.backup.files.NodeBackup;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupServiceTest {

  private static final NodeId ANN = new NodeId("ann");

  @TempDir private Path scratch;

  private final SecureRandom random = new SecureRandom();
  private final NodeView view = TestViews.create();
  private final List<BackupService> services = new ArrayList<>();

  @AfterEach
  void stopServices() {
    services.forEach(BackupService::stop);
  }

  @Test
  void refusesBackupWithoutDirectory() {
    BackupService service = service(List.of(), Long.MAX_VALUE);
    assertThat(view.reports().newestBackup()).isEmpty();
    assertThat(service.begin(1, Optional.empty())).isInstanceOf(AdminResult.Refused.class);
    assertThat(service.withFolder()).isEqualTo(BackupState.NONE);
  }

  @Test
  void reportsBackupInFolderOfNode() {
    try (DataDirectory directory = open(scratch.resolve("data"), EngineChoice.AUTO);
        DataDirectory hints = open(scratch.resolve("data/hints"), EngineChoice.AUTO)) {
      BackupService service = service(what(directory, hints), Long.MAX_VALUE);
      await().until(() -> view.reports().newestBackup().equals(Optional.of(Instant.MIN)));
      assertThat(service.begin(Backups.KEEP_ALL, Optional.empty()))
          .isInstanceOf(AdminResult.Done.class);
      await().until(() -> !service.current().state().equals(State.RUNNING));
      BackupState state = service.withFolder();
      assertThat(state.state()).isEqualTo(State.DONE);
      assertThat(state.result().repairPending()).contains(true);
      assertThat(state.result().receiving()).contains(true);
      assertThat(state.result().replicasFilled()).as("before the catalog is read").contains(false);
      assertThat(state.progress().bytesWritten().orElseThrow()).isPositive();
      Path file =
          scratch.resolve("backups/ann").resolve(state.result().backup().orElseThrow() + ".backup");
      assertThat(state.backups()).isEqualTo(List.of(file.getFileName().toString()));
      BackupManifest manifest = BackupManifest.read(file);
      assertThat(manifest.origin().node()).isEqualTo(ANN);
      assertThat(view.reports().newestBackup())
          .contains(Instant.ofEpochMilli(manifest.takenMillis()));
    }
  }

  @Test
  void prunesOnlyBesideExistingBackupAndCountsRunOnce() {
    try (DataDirectory directory = open(scratch.resolve("data"), EngineChoice.AUTO);
        DataDirectory hints = open(scratch.resolve("data/hints"), EngineChoice.AUTO)) {
      NodeBackup backup = what(directory, hints).get(0);
      String latest = "";
      for (long millis : new long[] {1_000, 2_000, 3_000, 3_500}) {
        var options =
            new NodeBackup.Options(
                new BackupManifest.RingInfo(1, 8, 0),
                Backups.KEEP_ALL,
                () -> Long.MAX_VALUE,
                false,
                Optional.of(Instant.ofEpochSecond(millis / 1_000)));
        latest = backup.run(options, millis, any -> {}, () -> false).manifest().name();
        backup.repository().pruneBeside(latest, Backups.KEEP_ALL);
      }
      BackupService service = service(List.of(backup), Long.MAX_VALUE);
      List<String> all = service.withFolder().backups();

      assertThat(service.prune("absent", 1).toCompletableFuture().join())
          .isInstanceOf(AdminResult.Refused.class);
      service.prune(latest, 2).toCompletableFuture().join();

      assertThat(service.withFolder().backups()).isEqualTo(all.subList(0, 3));
    }
  }

  @Test
  void rejectsBackupOfDataThatTheRingHasNotAccepted() {
    try (DataDirectory directory = open(scratch.resolve("data"), EngineChoice.AUTO);
        DataDirectory hints = open(scratch.resolve("data/hints"), EngineChoice.AUTO)) {
      view.publishMembershipStatus(MembershipStatus.COMPARING);
      assertThat(service(what(directory, hints), Long.MAX_VALUE).begin(1, Optional.empty()))
          .isInstanceOf(AdminResult.Refused.class);
    }
  }

  @Test
  void reportsNoLostRecordsInNewRing() {
    try (DataDirectory directory = open(scratch.resolve("data"), EngineChoice.AUTO);
        DataDirectory hints = open(scratch.resolve("data/hints"), EngineChoice.AUTO)) {
      view.publishNewRing();
      BackupService service = service(what(directory, hints), Long.MAX_VALUE);
      service.begin(1, Optional.empty());
      await().until(() -> service.current().state().equals(State.DONE));
      assertThat(directory.repairs().pending()).isNotEmpty();
      assertThat(service.current().result().repairPending()).contains(false);
    }
  }

  @Test
  void publishesNewestCompleteBackupAtStartAndAfterDeletes() throws IOException {
    try (DataDirectory directory = open(scratch.resolve("data"), EngineChoice.AUTO);
        DataDirectory hints = open(scratch.resolve("data/hints"), EngineChoice.AUTO)) {
      NodeBackup backup = what(directory, hints).get(0);
      backUp(backup, 1_000, 9);
      backUp(backup, 2_000, 9);
      backUp(backup, view.nowMillis() + Duration.ofDays(400).toMillis(), 9);
      service(List.of(backup), Long.MAX_VALUE);
      awaitNewest(Instant.ofEpochMilli(2_000));
      Files.writeString(backup.repository().manifests().get(1), "format=1\n");
      awaitNewest(Instant.ofEpochMilli(1_000));
      new DurableFolder(backup.repository().files()).delete();
      awaitNewest(Instant.MIN);
    }
  }

  @Test
  void keepsNewBackupWhenClockWasSetBack() {
    try (DataDirectory directory = open(scratch.resolve("data"), EngineChoice.AUTO);
        DataDirectory hints = open(scratch.resolve("data/hints"), EngineChoice.AUTO)) {
      NodeBackup backup = what(directory, hints).get(0);
      backUp(backup, 2_000, 1);
      backUp(backup, 1_000, 1);
      assertThat(backup.repository().newestComplete(RingIdentity.NONE, Instant.now()))
          .contains(Instant.ofEpochMilli(1_000));
    }
  }

  private static void backUp(NodeBackup backup, long millis, int keep) {
    BackupManifest.RingInfo ring = new BackupManifest.RingInfo(1, 8, 0);
    backup.run(
        new NodeBackup.Options(ring, keep, () -> Long.MAX_VALUE), millis, far -> {}, () -> false);
  }

  private void awaitNewest(Instant begin) {
    await().untilAsserted(() -> assertThat(view.reports().newestBackup()).contains(begin));
  }

  @Test
  void refusesSecondBackupUntilFirstEnds() {
    try (DataDirectory directory = open(scratch.resolve("data"), EngineChoice.AUTO);
        DataDirectory hints = open(scratch.resolve("data/hints"), EngineChoice.AUTO)) {
      BackupService service = service(what(directory, hints), 1);
      service.begin(1, Optional.empty());
      assertThat(service.begin(1, Optional.empty()))
          .isInstanceOf(AdminResult.Refused.class)
          .asString()
          .contains("another backup of this node is in progress");
      service.stop();
      await().until(() -> service.current().state().equals(State.FAILED));
      assertThat(service.withFolder().backups()).isEmpty();
      assertThat(service.current().error()).isPresent();
      assertThat(view.reports().newestBackup()).contains(Instant.MIN);
    }
  }

  @Test
  void reportsUnwritableDirectory() throws IOException {
    Files.writeString(scratch.resolve("backups"), "a file");
    try (DataDirectory directory = open(scratch.resolve("data"), EngineChoice.AUTO);
        DataDirectory hints = open(scratch.resolve("data/hints"), EngineChoice.AUTO)) {
      BackupService service = service(what(directory, hints), Long.MAX_VALUE);
      service.begin(1, Optional.empty());
      await().until(() -> service.current().state().equals(State.FAILED));
      assertThat(service.current().error().orElseThrow()).contains("backups");
    }
  }

  @Test
  void needsBackupsSinceFirstStartAsMemberOnNetwork() throws IOException {
    Path root = scratch.resolve("data");
    Path file = root.resolve("needs-backups");
    try (DataDirectory directory = open(root, EngineChoice.AUTO)) {
      assertThat(dutyAfterStart(root, directory, Exposure.LOOPBACK)).isEmpty();
      Exposure exposed = new Exposure(List.of(), true, true);
      assertThat(dutyAfterStart(root, directory, exposed)).isPresent();
      Instant first = Instant.parse("2020-01-01T00:00:00Z");
      Files.setLastModifiedTime(file, FileTime.from(first));
      assertThat(dutyAfterStart(root, directory, exposed)).contains(first);
      Instant ofWrongClock = Instant.parse("2100-01-01T00:00:00Z");
      Files.setLastModifiedTime(file, FileTime.from(ofWrongClock));
      assertThat(dutyAfterStart(root, directory, exposed).orElseThrow()).isBefore(ofWrongClock);
    }
  }

  private static Optional<Instant> dutyAfterStart(
      Path root, DataDirectory directory, Exposure exposure) {
    NodeView started = TestViews.create();
    started.publishExposure(exposure);
    started.publishRing(founded(ANN).ring().orElseThrow());
    new BackupDuty(root, directory, started).check();
    return started.reports().backupDuty();
  }

  private List<NodeBackup> what(DataDirectory directory, DataDirectory hints) {
    return BackupService.under(
        scratch.resolve("backups").toString(), scratch.resolve("data"), directory, hints);
  }

  private BackupService service(List<NodeBackup> what, long bytesPerSecond) {
    BackupService service =
        new BackupService(
            new BackupService.Settings(
                what, bytesPerSecond, Duration.ofHours(1), Duration.ofMillis(20)),
            view,
            (batch, terms) ->
                CompletableFuture.completedStage(AdminResult.refused("imports are disabled")));
    services.add(service);
    return service;
  }

  private DataDirectory open(Path root, EngineChoice engine) {
    return TestDirectory.at(root, StorageSettings.DEFAULTS.withEngine(engine))
        .node(ANN)
        .randomness(random::nextLong)
        .open();
  }
}
