package io.gramme.multijvm;

import static io.gramme.multijvm.Manual.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Installation.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The life of the ring of {@code conf/sample-three-hosts}, by its README and the manual. Each test
 * continues with the ring of the one before.
 */
@Tag("root")
@Tag("start")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SecureStartTest {

  @RegisterExtension
  static final SampleHosts HOSTS =
      new SampleHosts(
          "-Dgramme.redis.port=6379 -Dgramme.dev.renew-after=15s -Dgramme.backup.at=02:30");

  private static final Document SAMPLE = Document.read(ROOT, "conf/sample-three-hosts/README.md");
  private static final List<Integer> MEMBERS = List.of(1, 2, 3);
  private static final Pattern TOKEN = Pattern.compile("gramme1:\\S+");
  private static final String GRAMME = "scripts/gramme ";
  private static final String HEALTHY = GRAMME + "status --cluster";
  private static final String CART = "get --type siblings carts/zoe --r 3";

  /** The host of the program has no node yet. */
  private static final int APP = 4;

  @Test
  @Order(1)
  void fourCommandsCreateRingThatServesOnlyItsUsers() throws Exception {
    List<String> lines = SAMPLE.block("h1$ scripts/gramme start").lines();
    assertThat(lines).hasSize(4);
    String token = tokenIn(typed(lines.get(0)));
    assertStrangerIsRefused(1, HOSTS.data(1));
    for (String line : lines.subList(1, 3))
      assertThat(typed(line.replace("TOKEN", token))).contains("is enrolled");
    assertThat(typed(lines.get(3))).contains("A ring of n1, n2 and n3 serves, with TLS and users.");

    SAMPLE.block("h2$ scripts/gramme status").lines().forEach(SecureStartTest::typed);
    HOSTS.typed(APP, "cp -r " + HOSTS.home(1).resolve("shop") + " .");
    assertThat(SAMPLE.block("app$").lines().stream().map(SecureStartTest::typed).toList())
        .last()
        .asString()
        .endsWith("[\"milk\"]");
    assertThat(HOSTS.typed(APP, "source shop/env && " + GRAMME + CART)).contains("milk");
    for (int host : MEMBERS) assertStrangerIsRefused(host, HOSTS.data(host));
  }

  @Test
  @Order(2)
  void wrongTokenChangesNothing() throws IOException {
    String token = newToken();
    String foreign = tokenIn(HOSTS.typed(4, start(4)));
    String key = ringKey(4);
    String mistyped = token.substring(0, token.length() - 1) + (token.endsWith("A") ? "B" : "A");
    String misdirected = foreign.replace(HOSTS.address(4), HOSTS.address(1));

    assertFails(4, "join " + token.substring(0, token.length() - 5), "cut or mistyped");
    assertFails(4, "join " + mistyped, "mistyped");
    assertFails(4, "join " + misdirected, "the token was not sent");
    assertFails(2, "join " + foreign, "another ring key");

    assertThat(ringKey(4)).isEqualTo(key).isNotEqualTo(ringKey(1));
    assertThat(ringKey(2)).isEqualTo(ringKey(1));
    assertThat(HOSTS.typed(1, GRAMME + "changes")).doesNotContain("n4");
  }

  @Test
  @Order(2)
  void enrolmentHasLimitsOfSizeAndRate() {
    String post =
        "curl -sk -H 'Content-Type: application/json' -w '%{http_code} ' -o /dev/null --data-binary ";
    String url = " https://10.0.0.11:8098/internal/enrol";

    assertThat(HOSTS.typed(3, post + "$(printf %05000d 0)" + url)).isEqualTo("413 ");
    assertThat(HOSTS.typed(3, post + "{}" + (url + " -o /dev/null").repeat(45)))
        .startsWith("400 ")
        .contains("503 ");
  }

  @Test
  @Order(3)
  void noRequestFailsDuringRenewalsJoinAndRotation() throws IOException {
    String token = newToken();
    String key = ringKey(1);
    List<String> addresses = MEMBERS.stream().map(HOSTS::address).toList();
    try (ShopLoad load = new ShopLoad(HOSTS.home(1).resolve("shop"), addresses)) {
      for (int host : MEMBERS) awaitRenewal(host);

      HOSTS.typed(4, "echo " + token + " | " + GRAMME + "join -");
      HOSTS.await(1, GRAMME + "plan");
      HOSTS.typed(1, GRAMME + "commit && " + GRAMME + "transfers --watch");
      assertThat(HOSTS.typed(4, GRAMME + CART)).contains("milk");

      HOSTS.typed(2, GRAMME + "secure rotate");
      HOSTS.typed(1, GRAMME + "ca > both.pem");
      load.trust(HOSTS.home(1).resolve("both.pem"));
      HOSTS.typed(3, GRAMME + "secure rotate --finish");
      load.awaitNewConnections();
    }
    for (int host = 1; host <= 4; host++) assertThat(ringKey(host)).doesNotContain(key.strip());
    assertFails(4, "join " + token, "another ring key");

    HOSTS.typed(2, GRAMME + "resize --drain 0 10.0.0.11:8098 10.0.0.12:8098 10.0.0.13:8098");
    Waiting.that("n4 deletes the ring key").until(() -> Files.notExists(keyFile(4)));
    HOSTS.typed(4, GRAMME + "stop");
  }

  @Test
  @Order(4)
  void memberThatHasMissedRotationLearnsItsRemedy() {
    HOSTS.typed(3, GRAMME + "stop");
    HOSTS.await(1, GRAMME + "secure rotate");
    assertThat(HOSTS.typed(1, GRAMME + "secure rotate --finish")).containsPattern("token.*: n3");

    HOSTS.typed(3, GRAMME + "start --no-wait");
    Waiting.that("n3 names the remedy")
        .untilAsserted(() ->
            assertThat(HOSTS.type(3, GRAMME + "status").text())
                .contains("a rotation that it has missed", "gramme join TOKEN"));
    HOSTS.typed(3, GRAMME + "join " + newToken());
    HOSTS.await(3, HEALTHY);
  }

  @Test
  @Order(5)
  void memberWithEmptyDiskServesNoStranger() throws Exception {
    HOSTS.typed(3, GRAMME + "stop && rm -r /var/lib/gramme/* && " + GRAMME + "start");
    assertStrangerIsRefused(3, HOSTS.data(3));

    HOSTS.typed(3, GRAMME + "join " + newToken());
    assertStrangerIsRefused(3, HOSTS.data(3));
    HOSTS.await(3, HEALTHY);
    HOSTS.await(3, GRAMME + CART + " --pr 3 | grep milk");
  }

  @Test
  @Order(6)
  void restoreKeepsAllLevelsAndNoKey() throws Exception {
    // A ring without a backup does not wait for the night.
    HOSTS.typed(1, "ls " + HOSTS.backups() + "/n[123]/*.complete");
    HOSTS.await(2, GRAMME + "backup --all");
    assertNoFileHas(ringKey(1).lines().findFirst().orElseThrow());
    MEMBERS.forEach(host -> HOSTS.typed(host, GRAMME + "stop"));

    Document page = Document.read(ROOT, "docs/operate/backup.md");
    String more = "";
    for (int host : MEMBERS) {
      String output =
          HOSTS.typed(
              host,
              String.join(" && ", page.block("id=").lines())
                  .replace(
                      "id=n1 host=t1 more=",
                      "id=n%d host=%s more='%s'".formatted(host, HOSTS.address(host), more))
                  .replace("t1:", HOSTS.address(1) + ":")
                  .replace("/backups", HOSTS.backups().toString()));
      if (host == 1) more = "--join " + tokenIn(output);
      if (host == 1) assertStrangerIsRefused(1, HOSTS.home(1).resolve("trial/data"));
    }
    HOSTS.await(1, page.command("scripts/gramme status --cluster --run"));

    assertThat(HOSTS.typed(1, "GRAMME_RUN=trial/run " + GRAMME + CART)).contains("milk");
    assertThat(HOSTS.typed(2, "GRAMME_RUN=trial/run " + GRAMME + "secure"))
        .containsPattern("nodes +require(?s).*clients +require.*access +enforce");
    assertStrangerIsRefused(3, HOSTS.home(3).resolve("trial/data"));
    MEMBERS.forEach(host -> HOSTS.typed(host, page.command("scripts/gramme stop --run")));
  }

  @Test
  @Order(7)
  void ringStartsFourteenMonthsLater() {
    String later = String.join(" ", WrongClock.find().launcher("+426d")) + " ";
    HOSTS.typed(1, "cp /var/lib/gramme/access/tls/ca.pem shop");
    MEMBERS.forEach(host -> HOSTS.typed(host, later + GRAMME + "start --no-wait"));

    HOSTS.await(1, "source shop/env && " + later + GRAMME + CART);
    HOSTS.await(2, later + GRAMME + "put --w all carts/ann tea");
  }

  /** Runs a line of the README, which begins with its host. */
  private static String typed(String line) {
    String[] parts = line.split("\\$ ", 2);
    return HOSTS.typed(parts[0].equals("app") ? APP : parts[0].charAt(1) - '0', parts[1]);
  }

  private static String start(int host) {
    return GRAMME + "start --conf conf/sample-three-hosts/node" + host + ".conf";
  }

  private static String newToken() {
    return tokenIn(HOSTS.typed(1, GRAMME + "token"));
  }

  private static String tokenIn(String output) {
    return TOKEN
        .matcher(output)
        .results()
        .map(MatchResult::group)
        .findFirst()
        .orElseThrow(() -> new AssertionError("no token in: " + output));
  }

  private static Path keyFile(int host) {
    return HOSTS.data(host).resolve("access/ring-key");
  }

  private static String ringKey(int host) throws IOException {
    return Files.readString(keyFile(host));
  }

  private static void awaitRenewal(int host) throws IOException {
    Path file = HOSTS.data(host).resolve("access/tls/node.pem");
    String before = Files.readString(file);
    Waiting.that("h" + host + " renews").until(() -> !Files.readString(file).equals(before));
  }

  private static void assertFails(int host, String command, String reason) {
    Outcome outcome = HOSTS.type(host, GRAMME + command);
    assertThat(outcome.text()).contains(reason);
    assertThat(outcome.exitCode()).as(outcome.text()).isBetween(1, 2);
  }

  private static void assertStrangerIsRefused(int host, Path data) throws Exception {
    List<Integer> ports =
        HOSTS
            .typed(host, "ss -Hltn | awk '{print $4}'")
            .lines()
            .map(address -> Integer.valueOf(address.substring(address.lastIndexOf(':') + 1)))
            .toList();
    AnonymousClient.of(HOSTS.address(host), data.resolve("access/tls/ca.pem"))
        .assertGetsOnlyHealthChecks(ports);
  }

  /** Searches the backups, the logs, the metrics and the list of processes. */
  private static void assertNoFileHas(String key) throws IOException {
    HOSTS.typed(
        1,
        "ps axww > run/processes && curl -sf --cacert /var/lib/gramme/access/tls/ca.pem -u"
            + " operator:$(cat /var/lib/gramme/access/operator) https://10.0.0.11:8098/metrics -o run/metrics");
    Stream<Path> folders =
        Stream.concat(
            Stream.of(HOSTS.backups()), MEMBERS.stream().map(it -> HOSTS.home(it).resolve("run")));
    for (Path folder : folders.toList())
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.filter(Files::isRegularFile).toList())
          assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(key))
              .as("%s has the ring key", file)
              .isFalse();
      }
  }
}
