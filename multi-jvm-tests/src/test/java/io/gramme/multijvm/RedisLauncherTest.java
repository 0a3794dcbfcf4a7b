package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Installation.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The option --redis gives a node that the programs of Redis can use, also with --apply. */
@Tag("ports")
final class RedisLauncherTest {

  private static final Path INSTALLED = Path.of("target", "redis-launcher").toAbsolutePath();
  private static final Ports PORTS = Ports.free();
  private static final int PORT = PORTS.redis(0);
  private static final RedisTools TOOLS = new RedisTools(PORT);
  private static final String OPTIONS = " --wait 200 -Dgramme.redis.port=" + PORT;
  private static final String START = "scripts/gramme start --alone --redis";

  private static Installation installation;

  @BeforeAll
  static void install() throws IOException {
    installation = Installation.unpack(INSTALLED);
    installation.preventArchive();
    Files.writeString(
        INSTALLED.resolve("conf/application.conf"),
        "gramme { data-dir = data, http.port = %d, pb.port = 0, artery.base-port = %d, ring.partitions = 8 }"
            .formatted(PORTS.http(0), PORTS.artery(0)));
  }

  @BeforeEach
  void wipe() throws IOException {
    for (String used : List.of("data", "run")) new DataDirectory(INSTALLED.resolve(used)).wipe();
  }

  @AfterEach
  void stop() throws Exception {
    type("scripts/gramme stop --force");
  }

  @Test
  void runsLinesOfManualAndProgramsOfRedisAndCanBeRepeated() throws Exception {
    List<String> lines = Document.read(Path.of(".."), "docs/use/redis.md").block(START).lines();
    assertThat(done(lines.get(0) + OPTIONS)).contains("Redis clients: port " + PORT);
    assertThat(done(lines.get(1).replace("redis-cli", "redis-cli -p " + PORT))).isEqualTo("OK");
    assertThat(done(lines.get(2))).isEqualTo("hello");
    assertThat(done(START + OPTIONS)).contains("Already running", "port " + PORT);

    String rates = TOOLS.benchmark("-t", "set,get,incr,hset,sadd", "-n", "500", "--csv");
    assertThat(rates).contains("\"SET\"", "\"GET\"", "\"INCR\"", "\"HSET\"", "\"SADD\"");
    assertThat(TOOLS.cli("-3", "hkeys", "myhash")).isEqualTo("element:__rand_int__");
    assertThat(TOOLS.cli("smembers", "myset")).isEqualTo("element:__rand_int__");
    assertThat(TOOLS.cli("--scan", "--pattern", "my*").lines())
        .containsExactlyInAnyOrder("myhash", "myset");

    done("scripts/gramme stop");
    assertThat(done(START + " --wait 200")).contains("Redis clients: port " + PORT);
    assertThat(TOOLS.cli("get", "counter:__rand_int__")).isEqualTo("500");
  }

  @Test
  void prefersTheSettingsToTheDefaultsOfItsOptions() throws Exception {
    Files.writeString(
        INSTALLED.resolve("own.conf"),
        Files.readString(INSTALLED.resolve("conf/application.conf"))
            + "\ngramme { redis.port = %d, log.dir = run/elsewhere }".formatted(PORT));
    assertThat(done(START + " --wait 200 --conf own.conf")).contains("Redis clients: port " + PORT);
    assertThat(INSTALLED.resolve("run/elsewhere/gramme.log")).content().contains(" on Java ");
    assertThat(INSTALLED.resolve("run/gramme.log")).content().contains("run/elsewhere");
  }

  @Test
  void createsTypeOfNodeInForeground() throws Exception {
    done("scripts/gramme run --alone --redis" + OPTIONS + " >foreground.log 2>&1 &");
    Waiting.that("the port stores a key").until(() -> TOOLS.cli("set", "a", "b").equals("OK"));
  }

  @Test
  void startsNewProjectOfManualWithOneCommand() throws Exception {
    String page = Files.readString(Path.of("../docs/use/set-up.md"));
    Files.writeString(INSTALLED.resolve("setup.conf"), page.split("```(hocon)?")[1]);
    String lines = page.split("```(sh)?")[3].strip();
    assertThat(done(lines + OPTIONS)).contains("add the user shop", "matches the file", "Ready");
    assertThat(TOOLS.cli("set", "a", "b")).isEqualTo("OK");
    assertThat(done("scripts/gramme index list people")).contains("city_bin", "built");
  }

  @Test
  void stopsNodeInForegroundOnlyWhenItsSetUpFails() throws Exception {
    String run = "GRAMME_APPLY=setup.conf scripts/gramme run --alone --redis" + OPTIONS;
    Files.writeString(INSTALLED.resolve("setup.conf"), "types.a.ttl = 1");
    assertThat(failed(run)).contains("line 1: ", "so the node stops");

    Files.writeString(
        INSTALLED.resolve("setup.conf"), "buckets.\"redis/db0\".gramme_changes = true");
    done("rm -f foreground.log; " + run + " >foreground.log 2>&1 &");
    Waiting.that("the set-up ends")
        .until(() ->
            type("grep -q 'matches the file' foreground.log && test ! -e run/applying").exitCode()
                == 0);
    assertThat(done("scripts/gramme props --type redis db0")).contains("gramme_changes: true");
  }

  @Test
  void failsWhenPortIsTaken() throws Exception {
    try (var taken = new ServerSocket(PORT, 1, InetAddress.getLoopbackAddress())) {
      assertThat(failed(START + OPTIONS)).contains(":" + taken.getLocalPort(), "gramme.redis.port");
    }
  }

  @Test
  void failsWhenNodeRunsWithoutPortOrTypeIsNotConsistent() throws Exception {
    done("scripts/gramme start --alone --wait 200");
    assertThat(failed(START + OPTIONS)).contains("not started with this Redis port");
    done("scripts/gramme types create redis allow_mult=false && scripts/gramme stop");
    assertThat(failed(START + OPTIONS)).contains("The type redis exists and is not consistent");
  }

  /** A program in place of Java records its arguments, so that the port need not be free. */
  @Test
  void usesPortOfRedisByDefault() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Files.writeString(
        Files.createDirectories(INSTALLED.resolve("recorder/bin")).resolve("java"),
        "#!/bin/sh\ncase \"$*\" in *-Dconfig.file=*) echo \"$@\" ;; *) exec '%s' \"$@\" ;; esac\n"
            .formatted(java));
    String run = "chmod +x recorder/bin/java && JAVA_HOME=$PWD/recorder scripts/gramme run";
    assertThat(done(run + " --redis")).contains(" -Dgramme.launcher.redis-port=6379 ");
    assertThat(done(run)).doesNotContain("redis.port", "redis-port");
  }

  private static String done(String line) throws Exception {
    return textOf(type(line), 0);
  }

  private static String failed(String line) throws Exception {
    return textOf(type(line), 1);
  }

  private static String textOf(Outcome outcome, int exitCode) {
    assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(exitCode);
    return outcome.text().strip();
  }

  private static Outcome type(String line) throws IOException, InterruptedException {
    return installation.type(
        line, Map.of("GRAMME_JVM_OPTIONS", "-XX:TieredStopAtLevel=1 -Xmx256m"));
  }
}
