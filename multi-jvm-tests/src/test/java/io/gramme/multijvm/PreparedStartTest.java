package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A node starts with and without a class archive. */
@TestMethodOrder(OrderAnnotation.class)
@Tag("disks")
final class PreparedStartTest {

  private static final Path ROOM = Path.of("target", "prepared").toAbsolutePath();
  private static final Path LOADED = ROOM.resolve("classes.log");
  private static final Ports PORTS = Ports.free();

  private static Installation installation;

  @BeforeAll
  static void install() throws IOException {
    installation = Installation.unpack(ROOM.resolve("gramme"));
  }

  @AfterEach
  void stop() throws IOException, InterruptedException {
    type("scripts/gramme stop --force");
  }

  @Test
  @Order(0)
  void stopEndsTheCreationOfTheArchive() throws Exception {
    assertThat(start()).contains("Ready: ");
    await().atMost(Duration.ofMinutes(1)).until(() -> !jvmsThatWriteArchives().isEmpty());

    assertThat(type("scripts/gramme stop")).contains("Stopped.");

    assertThat(jvmsThatWriteArchives()).isEmpty();
    assertThat(installation.folder()).isDirectoryNotContaining("glob:**.jsa.*");
  }

  private static List<String> jvmsThatWriteArchives() {
    return ProcessHandle.allProcesses()
        .flatMap(each -> each.info().commandLine().stream())
        .filter(line -> line.contains(ROOM.toString()) && line.contains(".jsa."))
        .toList();
  }

  @Test
  @Order(1)
  void preparedNodeLoadsClassesFromArchive() throws Exception {
    assertThat(type("scripts/gramme prepare")).contains("Prepared: ");
    assertThat(installation.archives()).hasSize(1);
    assertThat(start()).contains("Ready: ");
    assertThat(Files.readString(LOADED))
        .containsPattern("io\\.gramme\\.node\\.Node source: shared objects file");
    assertThat(type("scripts/gramme prepare")).contains("Prepared already: ");
  }

  @Test
  @Order(2)
  void startsWithDamagedArchive() throws Exception {
    Path archive = installation.archives().get(0);
    installation.preventArchive();
    byte[] whole = Files.readAllBytes(archive);
    Files.delete(archive);
    Files.write(archive, Arrays.copyOf(whole, whole.length / 2));
    assertThat(start()).contains("Ready: ");
    type("scripts/gramme stop --force");
    Files.writeString(archive, "no archive at all");
    assertThat(start()).contains("Ready: ");
    Files.write(archive, whole);
  }

  @Test
  @Order(3)
  void ignoresArchiveThatWasCreatedWithOtherOptions() throws Exception {
    Path archive = installation.archives().get(0);
    Path label = Path.of(archive.toString().replaceFirst("jsa$", "size"));
    String current = Files.readString(label);
    String check = ". scripts/lib/node.sh; find_java; DIST=$PWD; has_archive && echo used";
    assertThat(type(check)).contains("used");

    Files.writeString(label, Files.size(archive) + "\n");
    String withoutOptions = type(check);
    Files.writeString(label, current);

    assertThat(withoutOptions).doesNotContain("used");
  }

  @Test
  @Order(4)
  void ignoresArchiveOfOtherJarsWithSameTimesAndSizes() throws Exception {
    rebuild();
    installation.preventArchive();
    assertThat(start()).contains("Ready: ");
    assertThat(Files.readString(LOADED))
        .containsPattern("io\\.gramme\\.node\\.Node source: (file|jar):");
  }

  /** Replaces a jar by another one with the same size and modification time. */
  private static void rebuild() throws IOException {
    try (Stream<Path> jars = Files.list(installation.folder().resolve("lib"))) {
      for (Path jar : (Iterable<Path>) jars::iterator) {
        FileTime time = Files.getLastModifiedTime(jar);
        Files.write(jar, Files.readAllBytes(jar));
        Files.setLastModifiedTime(jar, time);
      }
    }
  }

  private static String start() throws IOException, InterruptedException {
    return type(
        "scripts/gramme start --alone --wait 200 --http 127.0.0.1:%d -Dgramme.artery.base-port=%d"
            .formatted(PORTS.http(0), PORTS.artery(0)));
  }

  private static String type(String line) throws IOException, InterruptedException {
    String options = "-XX:TieredStopAtLevel=1 -Xlog:class+load:file=" + LOADED;
    return installation.type(line, Map.of("GRAMME_JVM_OPTIONS", options)).text();
  }
}
