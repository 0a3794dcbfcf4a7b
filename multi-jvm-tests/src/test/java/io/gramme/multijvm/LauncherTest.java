package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Installation.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The launcher scripts start and stop a node in the documented ways. */
@Tag("tools")
final class LauncherTest {

  private static final Path ROOM = Path.of("target", "launcher").toAbsolutePath();
  private static final Path INSTALLED = ROOM.resolve("it's 100% gramme & more [1]");
  private static final Path TEMPORARY = ROOM.resolve("temporary");
  private static final String START = "scripts/gramme start --alone --wait 200";
  private static final Ports PORTS = Ports.free();

  private static Installation installation;

  @BeforeAll
  static void install() throws IOException {
    new DataDirectory(ROOM).wipe();
    installation = Installation.unpack(INSTALLED);
    installation.preventArchive();
  }

  @BeforeEach
  void configure() throws IOException {
    for (String used : List.of("ann", "bob", "run", "second", "released"))
      new DataDirectory(INSTALLED.resolve(used)).wipe();
    new DataDirectory(TEMPORARY).wipe();
    Files.createDirectory(TEMPORARY);
    configure("conf", "ann", 0);
    configure("other", "bob", 1);
  }

  @AfterEach
  void stop() throws IOException, InterruptedException {
    type("scripts/gramme stop --force");
    type("scripts/gramme stop --force --run second");
  }

  @Test
  void runsThroughLinksFromAnyDirectory() throws Exception {
    Files.createSymbolicLink(ROOM.resolve("first"), INSTALLED.resolve("scripts/gramme"));
    Files.createDirectories(ROOM.resolve("bin"));
    Files.createSymbolicLink(ROOM.resolve("bin/gramme"), Path.of("../first"));
    Files.createSymbolicLink(ROOM.resolve("current"), INSTALLED);
    assertThat(type("cd / && '" + ROOM + "/bin/gramme' --help")).matches(LauncherTest::isDone);
    assertThat(type("cd ../bin && PATH=$PWD:$PATH && cd / && gramme start --alone --wait 200"))
        .matches(LauncherTest::isDone);
    assertThat(type("../current/scripts/gramme status").text()).contains("id       ann");
    assertThat(type("CDPATH=/:/tmp; export CDPATH; scripts/gramme status"))
        .matches(LauncherTest::isDone);
    assertThat(type("scripts/gramme props carts nval=2 2>&1").text())
        .contains("nval has no effect");
    type("scripts/gramme props orders w=3");
    Waiting.that("status names the bucket whose writes fail")
        .until(() -> type("scripts/gramme status").text().contains("bucket orders (w 3)"));
    assertThat(type("../current/scripts/gramme stop").text()).contains("Stopped.");
  }

  @Test
  void repeatsTheConfigurationOfTheLastStart() throws Exception {
    assertThat(type(START + " --conf other")).matches(LauncherTest::isDone);
    Outcome wrong = type("scripts/gramme stop --conf conf");
    assertThat(wrong.exitCode()).isEqualTo(1);
    assertThat(wrong.text()).contains("has the configuration " + INSTALLED.resolve("other"));
    assertThat(type("scripts/gramme stop")).matches(LauncherTest::isDone);

    Outcome again = type("scripts/gramme start --wait 200");
    assertThat(again.text()).contains("As in the last start: --conf " + INSTALLED.resolve("other"));
    assertThat(type("scripts/gramme status").text()).contains("id       bob");
    assertThat(type("scripts/gramme stop")).matches(LauncherTest::isDone);

    assertThat(type(START + " --conf conf")).matches(LauncherTest::isDone);
    assertThat(type("scripts/gramme status").text()).contains("id       ann");
  }

  /** A loss of power can empty a file that was not synced, and undo a rename in such a folder. */
  @Test
  void syncsTheOptionsForTheNextStart() throws Exception {
    String showSynced =
        """
        sync() { if [ -d "$1" ]; then echo "folder: $(<"$1/options")"; else echo "file: $(<"$1")"; fi; }
        export -f sync
        """;
    String option = "-Dconfig.file=" + INSTALLED.resolve("other/application.conf");
    assertThat(type(showSynced + "scripts/gramme start --no-wait --conf other").text())
        .containsSubsequence("file: " + option, "folder: " + option);
  }

  @Test
  void acceptsTheSameOptionsInTheLauncherAndInTheProgram() throws Exception {
    assertThat(type(START + " --conf=other --run=second")).matches(LauncherTest::isDone);
    assertThat(type("scripts/gramme status --cluster --run second").text()).contains("bob");
    Outcome absent = type("scripts/gramme status --watch --run=run");
    assertThat(absent.exitCode()).isEqualTo(1);
    String nowhere = "Not running (run directory " + INSTALLED.resolve("run") + ")";
    assertThat(absent.text()).contains(nowhere);
    assertThat(type("scripts/gramme stop").text()).contains(nowhere);
    assertThat(type("scripts/gramme version").text()).startsWith("Gramme 0.");
  }

  @Test
  void leavesNoTemporaryFilesAndHidesItsOwn() throws Exception {
    assertThat(type("umask 000; " + START)).matches(LauncherTest::isDone);
    assertThat(type("scripts/gramme stop")).matches(LauncherTest::isDone);
    assertThat(files(TEMPORARY)).isEmpty();
    assertThat(permissions(INSTALLED.resolve("ann"))).isEqualTo("rwx------");
    for (Path each : files(INSTALLED.resolve("ann")))
      assertThat(permissions(each)).as("%s", each).isEqualTo("rw-------");
    for (String log : List.of("gramme.log", "out.log"))
      assertThat(permissions(INSTALLED.resolve("run").resolve(log))).isEqualTo("rw-------");
  }

  @Test
  void startsWithDataOfReleasedVersion() throws Exception {
    Path released = Path.of("..", "packaging", "released").toAbsolutePath().normalize();
    assertThat(type("mkdir released; tar xzf '" + released + "'/*.tar.gz -C released"))
        .matches(LauncherTest::isDone);
    assertThat(type(START + " --data released -Dgramme.node.id=n1")).matches(LauncherTest::isDone);
    assertThat(type("'" + released + "/check' " + http(0))).matches(LauncherTest::isDone);
  }

  /** The records of this engine need no native library, but the journal does. */
  @Test
  void refusesStartOnProcessorWithoutNativeLibrary() throws Exception {
    Outcome start = type(START + " -Dos.arch=sparc -Dgramme.storage.engine=leveldb-java");
    assertThat(start.exitCode()).isEqualTo(1);
    assertThat(start.text()).contains("needs the native library of LevelDB");
  }

  @Test
  void explainsWhyNoNodeStarts() throws Exception {
    assertThat(type(START)).matches(LauncherTest::isDone);
    Files.createSymbolicLink(INSTALLED.resolve("link"), INSTALLED.resolve("ann"));
    Outcome second = type(START + " --run second --data link --http 127.0.0.1:" + PORTS.http(2));
    assertThat(second.exitCode()).isEqualTo(1);
    String pid = Files.readString(INSTALLED.resolve("run/pid")).strip();
    assertThat(second.text())
        .contains(
            INSTALLED.resolve("link")
                + " ("
                + INSTALLED.resolve("ann")
                + ") is in use by process "
                + pid);
    assertThat(type("scripts/gramme status")).matches(LauncherTest::isDone);

    assertThat(type("kill -STOP " + pid)).matches(LauncherTest::isDone);
    Outcome hanging = type("scripts/gramme start");
    assertThat(hanging.exitCode()).isEqualTo(1);
    assertThat(hanging.text())
        .contains("(pid " + pid + "), but it does not respond", "scripts/gramme stop --force");
  }

  @Test
  void doesNotSayReadyWhenNodeCannotWrite() throws Exception {
    long wholeDisk = INSTALLED.toFile().getTotalSpace() - 1;
    Outcome start = type(START + " -Dgramme.storage.min-free-bytes=" + wholeDisk);
    assertThat(start.exitCode()).isEqualTo(1);
    assertThat(start.text()).contains("The disk of this node is full").doesNotContain("Ready");
    Outcome status = type("scripts/gramme status");
    assertThat(status.exitCode()).isEqualTo(1);
    assertThat(status.text()).contains("ready    in part: The disk of this node is full");
  }

  @Test
  void startsOneNodeWhenTwoOperatorsStartIt() throws Exception {
    assertThat(type(START + " & " + START + "; code=$?; wait $! && exit $code"))
        .matches(LauncherTest::isDone);
    assertThat(type("scripts/gramme status")).matches(LauncherTest::isDone);
  }

  @Test
  void servesRequestsWhileOutputIsNotRead() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process node =
        new ProcessBuilder(
                "bash",
                "-c",
                // A pipe holds 64 KiB. It is full before the first log line.
                "head -c 65536 /dev/zero; exec '"
                    + java
                    + "' -Xmx256m -XX:TieredStopAtLevel=1"
                    + " -Djava.util.concurrent.ForkJoinPool.common.parallelism=4"
                    + " --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"
                    + " -Dconfig.file=conf/application.conf"
                    + " -Dlogback.configurationFile=conf/logback.xml"
                    + " -cp 'lib/*' io.gramme.process.NodeProgram")
            .directory(INSTALLED.toFile())
            .redirectErrorStream(true)
            .start();
    try {
      Waiting.that("the node has a ring")
          .until(() -> {
            Outcome found = type("scripts/gramme create " + http(0));
            return isDone(found) || found.text().contains("in a ring already");
          });
      StoreClient client = new StoreClient(PORTS.http(0));
      Waiting.that("the node stores a value")
          .until(() -> client.put(ObjectPath.plain("unread", "key"), "value").status() == 204);
      assertThat(client.putProperties("unread", "{\"allow_mult\":true}").status()).isEqualTo(204);
      // Process.destroy closes the pipe.
      node.toHandle().destroy();
      assertThat(new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .contains(" INFO  ");
      assertThat(node.waitFor()).isZero();
    } finally {
      node.destroyForcibly();
    }
  }

  private static String http(int node) {
    return "127.0.0.1:" + PORTS.http(node);
  }

  private static void configure(String folder, String id, int node) throws IOException {
    Files.createDirectories(INSTALLED.resolve(folder));
    Files.writeString(
        INSTALLED.resolve(folder).resolve("application.conf"),
        """
        gramme {
          node.id = "%s"
          data-dir = "%s"
          http.port = %d
          artery.base-port = %d
          ring.partitions = 8
        }
        """
            .formatted(id, id, PORTS.http(node), PORTS.artery(node)));
  }

  private static boolean isDone(Outcome outcome) {
    return outcome.exitCode() == 0;
  }

  private Outcome type(String line) throws IOException, InterruptedException {
    return installation.type(
        line,
        Map.of(
            "GRAMME_JVM_OPTIONS",
            "-XX:TieredStopAtLevel=1 -Xmx256m -Djava.io.tmpdir=" + TEMPORARY));
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
