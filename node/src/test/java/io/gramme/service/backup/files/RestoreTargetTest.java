package io.gramme.service.backup.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.files.FileOwner;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restores as operators make them: onto a new disk, as root, and from a read-only folder. */
class RestoreTargetTest {

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final FileOwner SERVICE = new FileOwner(4711, 4712);

  @TempDir private static Path source;
  @TempDir private Path scratch;

  private static Path manifest;

  @BeforeAll
  static void backUp() throws IOException {
    Path root = source.resolve("data");
    BackupRepository repository = new BackupRepository(source.resolve("backups"));
    try (DataDirectory records = open(root);
        DataDirectory hints = open(root.resolve("hints"))) {
      NodeBackup.Options options =
          new NodeBackup.Options(new BackupManifest.RingInfo(1, 8, 0), 1, () -> Long.MAX_VALUE);
      new NodeBackup(root, records, hints, repository).run(options, 1, far -> {}, () -> false);
    }
    manifest = repository.manifests().get(0);
    for (Path each : all(repository.folder()))
      Files.setPosixFilePermissions(
          each,
          PosixFilePermissions.fromString(Files.isDirectory(each) ? "r-x------" : "r--------"));
  }

  @Test
  void restoresWritableFilesBesideEntriesOfTheFileSystem() throws IOException {
    Path found =
        Files.createFile(Files.createDirectory(scratch.resolve("lost+found")).resolve("#7"));
    restore(scratch, bytes -> {});
    for (Path each : all(scratch))
      assertThat(Files.getPosixFilePermissions(each)).contains(PosixFilePermission.OWNER_WRITE);
    try (DataDirectory restored = open(scratch)) {
      assertThat(restored.damageSetAside()).isFalse();
    }
    assertThat(found).exists();
  }

  @Test
  void deletesOnlyItsOwnFilesAfterFailure() throws IOException {
    Path lost = Files.createDirectory(scratch.resolve("lost+found"));
    LongConsumer failure =
        bytes -> {
          throw new IllegalStateException("stop");
        };
    assertThatThrownBy(() -> restore(scratch, failure)).hasMessage("stop");
    assertThat(all(scratch)).containsExactly(scratch, lost);
  }

  @Test
  void namesOtherContentOfMountPoint() throws IOException {
    Files.createDirectory(scratch.resolve("lost+found"));
    Files.createFile(scratch.resolve("notes"));
    assertThatThrownBy(() -> restore(scratch, bytes -> {}))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContaining("it contains notes. Move its content away");
  }

  @ParameterizedTest(name = "{0}")
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  @CsvSource({
    "the directory of the user, home, home",
    "a mount point in it,       home/disk, home/disk",
    "a new directory in it,     home, home/new/data"
  })
  void givesFilesOfRootToUserOfNode(String name, String existing, String data) throws IOException {
    Path home = Files.createDirectory(scratch.resolve("home"));
    SERVICE.receive(home);
    Path lost = Files.createDirectories(scratch.resolve(existing).resolve("lost+found"));
    restore(scratch.resolve(data), bytes -> {});
    assertThat(scratch.resolve(data).resolve("identity")).exists();
    for (Path each : all(home))
      assertThat(FileOwner.of(each).orElseThrow().equals(SERVICE))
          .as("whether the user owns %s", each)
          .isEqualTo(!each.equals(lost));
  }

  @Test
  void namesOwnerAndRepairWhenAccessIsDenied() throws IOException {
    Path identity = scratch.resolve("hidden/identity");
    assertThat(FileOwner.explain(new AccessDeniedException(identity.toString()), scratch))
        .contains("no permission for " + identity, "is " + Files.getOwner(scratch).getName())
        .endsWith("chown -R " + System.getProperty("user.name") + ": " + scratch);
  }

  private static void restore(Path root, LongConsumer listener) {
    new BackupRestore(manifest, root).restore(RANDOM::nextLong, Instant.now(), listener);
  }

  private static DataDirectory open(Path root) {
    return TestDirectory.at(root, EngineContract.SMALL)
        .node(Cart.ANN)
        .randomness(RANDOM::nextLong)
        .open();
  }

  private static List<Path> all(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.toList();
    }
  }
}
