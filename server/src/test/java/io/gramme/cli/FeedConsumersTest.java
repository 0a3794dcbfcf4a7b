package io.gramme.cli;

import static io.gramme.cli.LocalRing.json;
import static io.gramme.cli.LocalRing.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.Change;
import io.gramme.client.Codec;
import io.gramme.client.Follower;
import io.gramme.client.Found;
import io.gramme.client.GrammeClient;
import io.gramme.client.Name;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java client and the command line show a key in the same way as a change and in a list. */
@Tag("cluster")
class FeedConsumersTest {

  private static final List<String> TYPES = List.of("default", "siblings", "sets", "names");
  private static final Duration LONG = Duration.ofMinutes(2);
  private static final Map<String, String> CURSORS = new HashMap<>();

  @TempDir static Path directory;

  private static LocalRing ring;
  private static GrammeClient client;

  @BeforeAll
  static void writeKeysOfAllKinds() throws Exception {
    ring = LocalRing.create(directory.resolve("ring"), 1, 8);
    client = GrammeClient.connect(ring.address());
    ring.createType("sets", "'datatype':'set'");
    ring.createType("names", "'gramme_consistent':true");
    LocalRing.until(() -> ring.send(put("/types/names/buckets/other/keys/k", "v")).isDone());
    for (String type : TYPES) {
      String path = "/types/" + type + "/buckets/b";
      ring.configure(path, "'gramme_changes':true");
      LocalRing.until(() -> ring.get(path + "/changes").isDone());
      CURSORS.put(type, bucket(type).changes("", 1, Duration.ZERO).cursor());
      if (type.equals("sets")) ring.change(json("POST", path + "/datatypes/%FF", "{'add':'a'}"));
      else writeValues(path + "/keys/");
    }
    ring.change(put("/types/siblings/buckets/b/keys/json", "a sibling"));
    ring.configure("/types/default/buckets/b", "'allow_mult':true");
    ring.change(json("POST", "/buckets/b/counters/old", "5"));
  }

  private static void writeValues(String keys) throws Exception {
    ring.change(json("PUT", keys + "json", " {\n'price': 1.10, 'value': '\u00e9'}\n"));
    for (int depth : new int[] {33, 100, 101, 2_000})
      ring.change(json("PUT", keys + "deep" + depth, "[".repeat(depth) + "]".repeat(depth)));
    for (int digits : new int[] {55, 1_000, 1_001})
      ring.change(json("PUT", keys + "number" + digits, "[" + "7".repeat(digits) + "]"));
    for (int length : new int[] {2_000, 50_000, 50_001})
      ring.change(json("PUT", keys + "name" + length, "{'" + "n".repeat(length) + "':1}"));
    ring.change(json("PUT", keys + "invalid", "{'a"));
    ring.change(put(keys + "%2E%2E", ""));
    ring.change(put(keys + "%FF+%2B%2F", "").with(new byte[] {0, -1}));
    ring.change(
        put(keys + "tagged", "two\nlines")
            .with("X-Riak-Meta-Eye-Colour", "gr\u00fcn")
            .with("X-Riak-Index-age_int", "5, 7")
            .with("Link", "</buckets/b/keys/json>; riaktag=\"next\""));
  }

  @AfterAll
  static void stop() throws Exception {
    client.close();
    ring.stop();
  }

  private static Bucket<byte[]> bucket(String type) {
    return client.bucket(BucketName.of("b").inType(type), Codec.bytes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"default", "siblings", "sets", "names"})
  void changesAndListOfJavaClientEqualReads(String type) {
    Bucket<byte[]> bucket = bucket(type);
    Map<Name, String> read = new HashMap<>();
    bucket.forEachKey(100, key -> read.put(key, shown(bucket.get(key))));
    assertThat(read).isNotEmpty();
    assertThat(mirror(bucket, CURSORS.get(type), read.size())).isEqualTo(read);
    assertThat(mirror(bucket, "", read.size())).isEqualTo(read);
  }

  private static String shown(Found<byte[]> found) {
    List<String> values = found.siblings().stream().map(HexFormat.of()::formatHex).toList();
    return values + " " + found.context() + " " + found.revision();
  }

  private static Map<Name, String> mirror(Bucket<byte[]> bucket, String cursor, int keys) {
    Map<Name, String> mirror = new HashMap<>();
    long begun = System.nanoTime();
    bucket.follow(
        cursor,
        new Follower<>() {
          @Override
          public void beginAgain() {
            assertThat(cursor).isEmpty();
          }

          @Override
          public void apply(Change<byte[]> change) {
            mirror.put(change.key(), shown(change.found()));
          }

          @Override
          public void commit(String next) {}

          @Override
          public boolean isStopped() {
            return mirror.size() == keys || System.nanoTime() - begun > LONG.toNanos();
          }
        });
    return mirror;
  }

  @ParameterizedTest
  @ValueSource(strings = {"default", "siblings", "sets", "names"})
  void commandPrintsListedKeysLikeChanges(String type) throws Exception {
    Path cursor = Files.writeString(directory.resolve(type), CURSORS.get(type));
    List<JsonNode> changes = lines("--type", type, "--cursor", cursor.toString());
    List<JsonNode> listed = lines("--type", type, "--all");
    assertThat(listed.get(0).has("begin")).isTrue();
    assertThat(listed.get(listed.size() - 1).path("keys").asInt()).isEqualTo(changes.size());
    assertThat(listed.subList(1, listed.size() - 1))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(changes);
  }

  private static List<JsonNode> lines(String... options) throws Exception {
    StringWriter out = new StringWriter();
    var line = new Gramme(LocalRing.CLIENT, ring.address()).commandLine();
    line.setOut(new PrintWriter(out));
    Stream<String> arguments = Stream.concat(Stream.of("feed", "b"), Stream.of(options));
    assertThat(line.execute(arguments.toArray(String[]::new))).isZero();
    List<JsonNode> lines = new ArrayList<>();
    for (String text : out.toString().lines().toList()) lines.add(new JsonMapper().readTree(text));
    return lines;
  }

  @Test
  void watchReturnsValueSiblingsAndDelete() {
    Bucket<String> config = client.bucket(BucketName.of("c").inType("siblings"), Codec.text());
    Found<String> found = config.get("k");
    for (int siblings : new int[] {1, 2, 3, 0}) {
      assertThat(config.watch("k", found, Duration.ofMillis(50))).isSameAs(found);
      CompletableFuture<Found<String>> next = config.async().watch(Name.of("k"), found, LONG);
      if (siblings == 0) config.delete("k");
      else config.put("k", "value " + siblings);
      found = next.join();
      assertThat(found.siblings()).hasSize(siblings);
    }
  }
}
