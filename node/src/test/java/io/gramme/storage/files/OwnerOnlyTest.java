package io.gramme.storage.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.service.backup.files.BackupManifest.RingInfo;
import io.gramme.service.backup.files.BackupRepository;
import io.gramme.service.backup.files.BackupRestore;
import io.gramme.service.backup.files.NodeBackup;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Only the owner of a node's files can read them. */
@DisabledOnOs(OS.WINDOWS)
class OwnerOnlyTest {

  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path parent = scratch.at("parent");
  private final Path data = parent.resolve("data");

  @BeforeEach
  void shareParent() throws IOException {
    Files.createDirectory(parent);
    allow(parent, "rwxrwxr-x");
  }

  @Test
  void hidesNewDirectoryAndLeavesItsParent() throws IOException {
    open().close();
    assertThat(permissions(data)).isEqualTo("rwx------");
    assertThat(permissions(data.resolve("identity"))).isEqualTo("rw-------");
    assertThat(permissions(parent)).isEqualTo("rwxrwxr-x");
  }

  @Test
  void restrictsExistingDirectoryAtTheStart() throws IOException {
    open().close();
    Path program = Files.writeString(data.resolve("script"), "");
    allow(program, "rwxr-xr-x");
    for (Path each : entries(data, path -> Files.isDirectory(path))) allow(each, "rwxr-xr-x");
    Path outside = Files.writeString(parent.resolve("outside"), "");
    allow(outside, "rw-rw-r--");
    Files.createSymbolicLink(data.resolve("link"), outside);

    DataDirectory again = open();
    assertThat(permissions(data)).isEqualTo("rwx------");
    assertThat(permissions(data.resolve("db"))).isEqualTo("rwx------");
    assertThat(permissions(program)).isEqualTo("rwx------");
    assertThat(permissions(outside)).isEqualTo("rw-rw-r--");
    again.close();
  }

  @Test
  void hidesBackupsAndWhatIsRestored() throws IOException {
    BackupRepository repository = new BackupRepository(parent.resolve("backups/ann"));
    try (DataDirectory directory = open();
        DataDirectory hints = open(data.resolve("hints"))) {
      new NodeBackup(data, directory, hints, repository)
          .run(
              new NodeBackup.Options(new RingInfo(1, 64, 0), 1, () -> Long.MAX_VALUE),
              System.currentTimeMillis(),
              progress -> {},
              () -> false);
    }
    assertThat(permissions(repository.folder())).isEqualTo("rwx------");
    assertThat(permissions(parent.resolve("backups"))).isNotEqualTo("rwx------");
    assertThat(readableByOthers(repository.files())).isEmpty();
    Path restored = parent.resolve("restored");
    new BackupRestore(repository.manifests().get(0), restored)
        .restore(new SecureRandom()::nextLong, Instant.now(), bytes -> {});
    assertThat(permissions(restored)).isEqualTo("rwx------");
    assertThat(readableByOthers(restored)).isEmpty();
  }

  private DataDirectory open() {
    return open(data);
  }

  private static DataDirectory open(Path directory) {
    return TestDirectory.at(directory, EngineContract.SMALL).open();
  }

  private static List<Path> readableByOthers(Path directory) throws IOException {
    return entries(
        directory, path -> Files.isRegularFile(path) && !permissions(path).endsWith("------"));
  }

  private static List<Path> entries(Path directory, Predicate<Path> which) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(which).toList();
    }
  }

  private static void allow(Path path, String permissions) throws IOException {
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
  }

  private static String permissions(Path path) {
    try {
      return PosixFilePermissions.toString(
          Files.getPosixFilePermissions(path, LinkOption.NOFOLLOW_LINKS));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
