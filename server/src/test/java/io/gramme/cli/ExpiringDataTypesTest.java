package io.gramme.cli;

import static io.gramme.cli.LocalRing.json;
import static io.gramme.cli.LocalRing.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.client.BucketName;
import io.gramme.client.GrammeClient;
import io.gramme.client.RemoteCounter;
import io.gramme.client.RemoteMap;
import io.gramme.client.RemoteSet;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maps, sets and counters expire on a ring of five, whose last member is down. */
@Tag("ports")
class ExpiringDataTypesTest {

  private static final String LIFETIME = "X-Gramme-Expires-In";
  private static final String LEFT = "x-gramme-expires-in";
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir static Path directory;
  private static LocalRing ring;

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(directory.resolve("ring"), 5, 16);
    for (String type : List.of("map", "set", "counter", "hll"))
      ring.createType(type + "s", "'datatype':'" + type + "'");
    ring.stop(4);
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  /** Some of the keys have their replica on the member that is down, and exist only as hints. */
  @Test
  void keysBeginEmptyAfterTheirExpiryWithOneAndThreeReplicas() throws Exception {
    ring.configure("/types/sets/buckets/one", "'n_val':1,'gramme_expires_in':5");
    ring.configure("/types/sets/buckets/three", "'gramme_expires_in':5");
    List<String> keys = IntStream.range(0, 20).mapToObj(i -> "k" + i).toList();
    for (String bucket : List.of("one", "three")) {
      for (String key : keys) {
        ring.change(add(bucket, key, "old"));
        assertThat(left(set(bucket, key))).isBetween(1L, 5L);
      }
    }
    for (String bucket : List.of("one", "three")) {
      for (String key : keys) {
        until(() -> ring.get(set(bucket, key)).status() == 404);
        ring.change(add(bucket, key, "new").with(LIFETIME, "600"));
        assertThat(ring.read(set(bucket, key)).path("value")).hasToString("[\"new\"]");
      }
    }
  }

  @Test
  void updateProlongsAKeyButNeverShortensIt() throws Exception {
    ring.change(add("b", "k", "a").with(LIFETIME, "100"));
    ObjectResponse longer =
        ring.send(
            json("POST", set("b", "k") + "?returnbody=true", "{'add':'b'}").with(LIFETIME, "900"));
    assertThat(Long.parseLong(longer.header(LEFT).orElseThrow())).isBetween(800L, 900L);
    ring.change(add("b", "k", "c").with(LIFETIME, "1"));
    assertThat(left("/types/sets/buckets/b/keys/k")).isBetween(800L, 900L);
    ring.change(add("b", "k", "d"));
    assertThat(ring.get(set("b", "k")).header(LEFT)).isEmpty();
  }

  @Test
  void permanentKeyExpiresOnlyAfterADelete() throws Exception {
    ring.change(add("b", "old", "a"));
    ring.change(add("b", "old", "b").with(LIFETIME, "60"));
    assertThat(ring.get(set("b", "old")).header(LEFT)).isEmpty();
    ring.change(ObjectRequest.of("DELETE", "/types/sets/buckets/b/keys/old"));
    ring.change(add("b", "old", "c").with(LIFETIME, "60"));
    assertThat(left(set("b", "old"))).isBetween(1L, 60L);
  }

  @Test
  void expiredKeyLeavesBatchesListsAndCountsAndEndsAWatch() throws Exception {
    String bucket = "/types/sets/buckets/listed";
    ring.change(add("listed", "long", "x").with(LIFETIME, "600"));
    ring.change(add("listed", "short", "x").with(LIFETIME, "4"));
    String tag = ring.get(set("listed", "short")).header("etag").orElseThrow();
    ObjectRequest watch = ObjectRequest.of("GET", set("listed", "short") + "?wait=30000");
    assertThat(ring.send(watch.with("If-None-Match", tag)).status()).isEqualTo(404);

    JsonNode batch = tree(json("POST", bucket + "/batch", "{'get':['long','short']}"));
    assertThat(batch.at("/results/0/expires_in").asLong()).isBetween(500L, 600L);
    assertThat(batch.at("/results/1/status").asInt()).isEqualTo(404);
    assertThat(ring.read(bucket + "/keys?keys=true").path("keys")).hasToString("[\"long\"]");
    assertThat(ring.read(bucket + "/index/$bucket/_").path("keys")).hasToString("[\"long\"]");
    assertThat(ring.read(bucket + "/index/$bucket/_?count=true").path("count").asInt()).isOne();
  }

  @Test
  void readWithTokenOfExpiredKeyReturnsNotFound() throws Exception {
    ObjectRequest update = json("POST", set("b", "own") + "?token=true", "{'add':'x'}");
    String token = ring.send(update.with(LIFETIME, "1")).header("x-gramme-token").orElseThrow();
    until(() -> ring.get(set("b", "own")).status() == 404);
    ObjectRequest read = ObjectRequest.of("GET", set("b", "own")).with("X-Gramme-After", token);
    assertThat(ring.send(read).status()).isEqualTo(404);
  }

  @Test
  void clientSetsLifetimesAndReadsTheRemainingTime() throws Exception {
    Duration hour = Duration.ofHours(1);
    try (GrammeClient client = GrammeClient.connect(ring.address())) {
      RemoteMap map = client.map(BucketName.of("java").inType("maps"), "k");
      RemoteSet set = client.set(BucketName.of("java").inType("sets"), "k");
      RemoteCounter counter = client.counter(BucketName.of("java").inType("counters"), "k");
      var sketch = client.sketch(BucketName.of("java").inType("hlls"), "k");
      assertThat(map.read().expiresIn()).isEmpty();
      map.expiring(hour).readingOwnWrites().update(it -> it.register("tea").assign("2"));
      set.expiring(hour).add("x");
      counter.expiring(hour).increment(1);
      sketch.expiring(hour).add("x");
      assertThat(
              List.of(
                  map.read().expiresIn(),
                  set.read().expiresIn(),
                  counter.expiresIn(),
                  sketch.expiresIn()))
          .allSatisfy(left -> assertThat(left.orElseThrow()).isBetween(hour.minusMinutes(2), hour));
      ring.configure("/types/counters/buckets/java", "'gramme_expires_in':60");
      counter.neverExpiring().increment(1);
      assertThat(counter.expiresIn()).isEmpty();
    }
  }

  @Test
  void importAndRestoreKeepTheEndsAndReviveNothing() throws Exception {
    LocalRing source = LocalRing.create(directory.resolve("source"), 1, 8);
    String file = directory.resolve("export.jsonl").toString();
    String sketch = "/types/hlls/buckets/b/datatypes/k";
    try {
      source.createType("sets", "'datatype':'set','gramme_expires_in':2");
      source.createType("hlls", "'datatype':'hll'");
      source.change(json("POST", sketch, "{'add':'x'}").with(LIFETIME, "600"));
      source.change(add("b", "permanent", "x").with(LIFETIME, "0"));
      run(source, "set", "add", "b/long", "x", "--type", "sets", "--expires-in", "600");
      source.change(add("b", "short", "x"));
      run(source, "export", "-o", file);
      source.backUp(Instant.now());
      until(() -> source.get(set("b", "short")).status() == 404);
    } finally {
      source.stop();
    }
    String state = directory.resolve("state").toString();
    for (String way : List.of("import", "restore")) {
      LocalRing target = LocalRing.create(directory.resolve(way), 1, 8);
      try {
        if (way.equals("import")) run(target, "import", file, "--state", state);
        else
          run(target, "restore", "--from", source.backups().toString(), "--into", target.address());
        run(target, "import", file, "--verify");
        for (String path : List.of(set("b", "long"), sketch))
          assertThat(Long.parseLong(target.get(path).header(LEFT).orElseThrow()))
              .isBetween(400L, 599L);
        assertThat(target.get(set("b", "permanent")).header(LEFT)).isEmpty();
        assertThat(target.get(set("b", "short")).status()).isEqualTo(404);
      } finally {
        target.stop();
      }
    }
  }

  private static void run(LocalRing at, String... words) {
    RestoreRun run = RestoreRun.run(new Gramme(LocalRing.CLIENT, at.address()), List.of(words));
    assertThat(run.exit()).as("%s", run).isZero();
  }

  private static long left(String path) throws Exception {
    return Long.parseLong(ring.get(path).header(LEFT).orElseThrow());
  }

  private static JsonNode tree(ObjectRequest request) throws Exception {
    return JSON.readTree(ring.send(request).text());
  }

  private static String set(String bucket, String key) {
    return "/types/sets/buckets/" + bucket + "/datatypes/" + key;
  }

  private static ObjectRequest add(String bucket, String key, String element) {
    return json("POST", set(bucket, key), "{'add':'" + element + "'}");
  }
}
