package io.gramme.process;

import static io.gramme.process.LocalNodes.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ann and bob run, and cat and dan are dead. Each has the host of its name, and a further host is
 * their seed. Strangers start later than ann, but have a lower start count than bob.
 */
@Tag("cluster")
class StrangersTest {

  /** How a stranger starts. */
  enum Kind {
    WITHOUT_RING,
    /** It creates a ring after the members have seen it without one. */
    CREATES_RING,
    WITH_OWN_RING,
    /** It receives the ring of the members from its seed. */
    WITH_SEED
  }

  private static final List<String> RUNNING = List.of("ann", "bob");
  private static final String[] MEMBERS = {"ann", "bob", "cat", "dan"};

  /** The members probe each address and ask their seed within this time. */
  private static final Duration TWO_ROUNDS = Duration.ofSeconds(3);

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Hosts HOSTS = new Hosts();

  @TempDir private static Path disks;
  @TempDir private Path disk;

  @BeforeAll
  static void startRing() {
    Hosts.startYearAhead(disks.resolve("bob"), "bob");
    for (String id : MEMBERS) HOSTS.start(id, id, disks.resolve(id), "seed");
    HOSTS.createRing(MEMBERS);
    HOSTS.stop("cat");
    HOSTS.stop("dan");
  }

  @AfterEach
  void stopStranger() {
    List.of("cat", "dan", "seed", "elsewhere").forEach(HOSTS::stop);
  }

  @AfterAll
  static void stopRing() {
    HOSTS.stopAll();
  }

  @ParameterizedTest
  @CsvSource({"ann, cat, CREATES_RING", "bob, seed, WITH_SEED"})
  void membersKeepServing(String id, String host, Kind kind) throws Exception {
    if (kind == Kind.WITH_OWN_RING) {
      HOSTS.start("elsewhere", id, disk);
      HOSTS.createRing("elsewhere");
      HOSTS.stop("elsewhere");
    }
    if (kind == Kind.WITH_SEED) {
      HOSTS.start(host, id, disk, "ann");
      waiting()
          .ignoreExceptions()
          .untilAsserted(
              () -> assertThat(HOSTS.get(host, "/health/ready").body()).contains("runs already"));
      assertThat(HOSTS.get(host, "/internal/ring").statusCode())
          .as("its ring for a member")
          .isNotEqualTo(200);
    } else {
      HOSTS.start(host, id, disk);
    }
    waiting().during(TWO_ROUNDS).untilAsserted(StrangersTest::assertUndisturbed);
    if (kind == Kind.CREATES_RING) {
      HOSTS.createRing(host);
      waiting().during(TWO_ROUNDS).untilAsserted(StrangersTest::assertUndisturbed);
    }
    HOSTS.stop(host);
    waiting()
        .untilAsserted(() -> {
          assertUndisturbed();
          for (String member : RUNNING)
            assertThat(HOSTS.get(member, "/admin/overview").body())
                .doesNotContain("another ring", "duplicate_id");
        });
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("strangers")
  void membersKeepServingBesideEachStranger(String id, String host, Kind kind) throws Exception {
    membersKeepServing(id, host, kind);
  }

  static List<Arguments> strangers() {
    List<Arguments> all = new ArrayList<>();
    for (String id : MEMBERS)
      for (String host : List.of("cat", "dan", "seed"))
        for (Kind kind : Kind.values())
          if (!isNewDiskOfMember(id, host, kind)) all.add(Arguments.of(id, host, kind));
    return all;
  }

  /** An empty node takes the place of a dead member at its address, or through a seed. */
  private static boolean isNewDiskOfMember(String id, String host, Kind kind) {
    return !RUNNING.contains(id)
        && (kind == Kind.WITH_SEED || id.equals(host) && kind != Kind.WITH_OWN_RING);
  }

  /**
   * A stranger can acknowledge writes too, so each member must also use the actors of the other.
   */
  private static void assertUndisturbed() throws Exception {
    for (String member : RUNNING) {
      HttpResponse<String> write =
          HOSTS.send(member, "PUT", "/buckets/b/keys/k?w=2&timeout=2000", "1");
      assertThat(write.statusCode()).as("%s: %s", member, write.body()).isEqualTo(204);
      Map<String, String> addresses = new HashMap<>();
      List<String> reachable = new ArrayList<>();
      String body = HOSTS.get(member, "/admin/members").body();
      for (JsonNode each : JSON.readTree(body)) {
        addresses.put(each.path("id").asText(), each.path("http").asText());
        if (!each.path("reachable").asBoolean()) continue;
        String id = each.path("id").asText();
        reachable.add(id);
        if (RUNNING.contains(id))
          assertThat(HOSTS.get(id, "/internal/self").body())
              .as("the actors of %s for %s", id, member)
              .contains('"' + each.path("address").asText() + '"');
      }
      assertThat(reachable).as("reachable from %s", member).isEqualTo(RUNNING);
      for (String id : MEMBERS) assertThat(addresses).containsEntry(id, HOSTS.address(id));
    }
  }
}
