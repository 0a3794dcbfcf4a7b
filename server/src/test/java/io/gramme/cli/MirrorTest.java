package io.gramme.cli;

import static io.gramme.cli.LocalRing.json;
import static io.gramme.cli.LocalRing.put;
import static io.gramme.cli.LocalRing.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.redis.RedisConnection;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a mirror copies, and what it leaves. Each case has its own type, and ends its mirror. */
@Tag("copies")
class MirrorTest {

  private static final String EXPIRES_IN = "X-Gramme-Expires-In";
  private static final String FEED = "'gramme_changes':true";

  private static LocalRing source;
  private static LocalRing target;

  @TempDir Path folder;

  @BeforeAll
  static void start(@TempDir Path rings) throws Exception {
    source = LocalRing.create(rings.resolve("source"), 1, 8);
    target = LocalRing.create(rings.resolve("target"), 1, 4);
  }

  @AfterAll
  static void stop() throws Exception {
    source.stop();
    target.stop();
  }

  @AfterEach
  void endMirror() {
    CommandRun.at(target.address(), "", "mirror", "end");
  }

  /** Creates a type with a feed at the source. */
  private MirrorPair pairOf(String type, String properties) throws Exception {
    source.createType(type, properties.isEmpty() ? FEED : FEED + "," + properties);
    // Consistent types enrol first.
    until(() -> source.get("/types/" + type + "/buckets/b/keys/none").status() == 404);
    return MirrorPair.ofType(source, target, folder.resolve(type), type);
  }

  private static String key(String type, String name) {
    return "/types/" + type + "/buckets/b/keys/" + name;
  }

  private static ObjectRequest delete(String path) {
    return ObjectRequest.of("DELETE", path);
  }

  private static ObjectRequest patch(String path, String type, String body) {
    return ObjectRequest.of("PATCH", path).with("Content-Type", type).with(body.getBytes(UTF_8));
  }

  private static ObjectRequest increment(String path) {
    return patch(path, "application/vnd.gramme.increment", "5");
  }

  private static ObjectRequest renewal(String path) {
    return ObjectRequest.of("PATCH", path).with(EXPIRES_IN, "9000");
  }

  /** Each change must alter the export, and reach the target by the feed alone. */
  private static void assertEachArrives(MirrorPair pair, ObjectRequest... changes)
      throws Exception {
    List<String> before = pair.keysOf(source);
    pair.once();
    assertThat(pair.keysOf(target)).isEqualTo(before);
    for (ObjectRequest change : changes) {
      source.change(change);
      pair.once();
      List<String> after = pair.keysOf(source);
      assertThat(pair.keysOf(target)).as(change.path()).isEqualTo(after).isNotEqualTo(before);
      before = after;
    }
  }

  @Test
  void copiesSiblingsWithTheirMetadata() throws Exception {
    MirrorPair pair = pairOf("carts", "");
    source.change(put(key("carts", "%FF%00"), "1").with("X-Riak-Meta-Colour", "red"));

    assertEachArrives(
        pair,
        put(key("carts", "%FF%00"), "2").with("X-Riak-Index-age_int", "7"),
        put("/types/carts/buckets/new%2F/keys/k", "in a new bucket"));

    assertThat(target.get(key("carts", "%FF%00")).status()).isEqualTo(300);
    assertThat(target.get("/types/carts/buckets/b/index/age_int/7").text()).contains("keys\":[\"");
    assertEachArrives(pair, delete(key("carts", "%FF%00")));
  }

  @Test
  void copiesLastWritesAndRenewals() throws Exception {
    MirrorPair pair = pairOf("sessions", "'allow_mult':false,'n_val':1,'gramme_expires_in':500");
    String key = key("sessions", "k");
    source.change(put(key, "1"));

    assertEachArrives(pair, renewal(key), put(key, "2").with(EXPIRES_IN, "0"), delete(key));
  }

  @Test
  void copiesConsistentKeysWithPatchesAndIncrements() throws Exception {
    MirrorPair pair = pairOf("accounts", "'gramme_consistent':true");
    String key = key("accounts", "k");
    source.change(json("PUT", key, "{'a':1}").with(EXPIRES_IN, "500"));

    assertEachArrives(
        pair,
        patch(key, "application/merge-patch+json", "{\"b\":2}"),
        renewal(key),
        increment(key("accounts", "n")),
        delete(key));

    assertThat(target.get(key("accounts", "n")).headers().toString()).doesNotContain("import");
  }

  @Test
  void copiesDataTypesThatExpire() throws Exception {
    MirrorPair pair = pairOf("maps", "'datatype':'map'");
    String key = "/types/maps/buckets/b/datatypes/k";
    ObjectRequest update = json("POST", key, "{'update':{'a_counter':2,'b_set':{'add':'x'}}}");
    source.change(update.with(EXPIRES_IN, "500"));

    assertEachArrives(pair, update.with(EXPIRES_IN, "9000"), delete(key("maps", "k")), update);
  }

  @Test
  void copiesRedisKeys() throws Exception {
    MirrorPair pair = pairOf("redis", "'gramme_consistent':true");
    try (RedisConnection from = source.connectRedis(0);
        RedisConnection into = target.connectRedis(0)) {
      from.calls("HSET h a 1", "SADD s x y", "SET n 1", "SET old v", "ZADD z 1.5 a");
      pair.once();
      from.calls("HINCRBY h a 2", "SREM s x", "INCR n", "EXPIRE n 500", "RENAME old new");
      pair.once();

      pair.assertEqualExports();
      String[] reads = {"HGET h a", "SMEMBERS s", "GET n", "GET old", "GET new", "ZSCORE z a"};
      assertThat(into.calls(reads)).isEqualTo(from.calls(reads)).anyMatch(it -> it.contains("3"));
    }
  }

  @Test
  void copiesAndRemovesPropertiesAndDeclaredIndexes() throws Exception {
    MirrorPair pair = pairOf("people", "");
    String bucket = "/types/people/buckets/b";
    source.change(json("PUT", key("people", "k"), "{'city':'Oslo'}"));
    pair.once();

    source.configure(bucket, "'r':1,'gramme_indexes':{'city_bin':'/city'}");
    assertThat(pair.run("--verify").out()).contains("would declare the index city_bin");
    pair.once();
    until(() -> target.get(bucket + "/index/city_bin/Oslo").text().contains("[\"k\"]"));

    source.change(delete(bucket + "/props"));
    pair.once();
    assertThat(target.read(bucket + "/indexes").path("indexes")).isEmpty();
    assertThat(target.read(bucket + "/props").at("/props/r").asText()).isEqualTo("quorum");
    assertThat(pair.run("--verify").exit()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "of-siblings; 'allow_mult':true,'r':1",
        "of-last-writes; 'allow_mult':false,'r':1",
        "of-consensus; 'gramme_consistent':true,'r':'quorum'"
      },
      quoteCharacter = '"')
  void keepsValuesOfClientsButNotTheirTombstones(String type, String properties) throws Exception {
    MirrorPair pair = pairOf(type, properties);
    for (String name : List.of("changed", "gone", "deleted"))
      source.change(put(key(type, name), "1"));
    pair.once();
    for (String name : List.of("changed", "gone"))
      target.change(
          type.equals("of-consensus")
              ? increment(key(type, name))
              : put(key(type, name), "6")
                  .with("X-Riak-Vclock", target.get(key(type, name)).context()));
    target.change(delete(key(type, "deleted")));
    for (String name : List.of("changed", "gone", "deleted"))
      source.change(delete(key(type, name)));
    for (String name : List.of("changed", "deleted")) source.change(put(key(type, name), "2"));

    assertThat(pair.run("--once").exit()).isOne();

    assertThat(target.get(key(type, "changed")).text()).isEqualTo("6");
    assertThat(target.get(key(type, "gone")).text()).isEqualTo("6");
    assertThat(target.get(key(type, "deleted")).text()).isEqualTo("2");
    assertThat(pair.state().resolve("rejected.jsonl")).content().contains("changed", "gone");
    assertThat(pair.state().resolve("metrics.prom")).content().contains("_conflicts 2\n");
    assertThat(pair.status().path("conflicts").asInt()).isEqualTo(2);
    assertThat(pair.atTarget("mirror status").exit()).isOne();

    for (String name : List.of("changed", "gone")) target.change(delete(key(type, name)));
    pair.once();
    pair.assertEqualExports();
    assertThat(pair.atTarget("mirror status").exit()).isZero();
    assertThat(pair.atTarget("mirror status --max-lag 0").exit()).isOne();
  }

  @Test
  void countsBucketWithoutFeedAndCopiesTheOthers() throws Exception {
    MirrorPair pair = pairOf("partly", "");
    source.configure("/types/partly/buckets/off", "'gramme_changes':false");
    source.change(put("/types/partly/buckets/off/keys/k", "1"));
    source.change(put(key("partly", "k"), "2"));

    CommandRun run = pair.run("--once");

    assertThat(run.exit()).isOne();
    assertThat(run.err()).contains("partly/off", "gramme_changes=true");
    assertThat(pair.keysOf(target)).hasSize(1);
    source.configure("/types/partly/buckets/off", FEED);
    pair.once();
    pair.assertEqualExports();
  }

  @Test
  void isNeverCompleteBeyondAWriteIntoANewBucket() throws Exception {
    MirrorPair pair = pairOf("growing", "");
    source.change(put(key("growing", "k"), "1"));
    String added = "/types/growing/buckets/new/keys/k";
    AtomicReference<Instant> written = new AtomicReference<>(Instant.MAX);
    MirrorPair.Network writingAfterTheSurvey =
        (node, request, client) -> {
          if (written.get().equals(Instant.MAX) && MirrorPair.writesInto("growing", request)) {
            source.change(put(added, "2"));
            written.set(Instant.now());
          }
          JsonNode status = pair.status();
          if (status.hasNonNull("complete_at")
              && Instant.parse(status.path("complete_at").asText()).isAfter(written.get()))
            throw new MirrorPair.Kill();
          return client.exchange(node, request);
        };

    assertThatThrownBy(() -> pair.run(writingAfterTheSurvey)).isInstanceOf(MirrorPair.Kill.class);

    assertThat(target.get(added).text()).isEqualTo("2");
  }

  @Test
  void rejectsBucketWithKeysAtTheTarget() throws Exception {
    MirrorPair pair = pairOf("filled", "'r':1");
    target.createType("filled", "");
    target.change(put(key("filled", "k"), "of a client"));

    assertThat(pair.run("--once").err()).contains("filled/b has keys at the target");
    assertThat(target.read("/types/filled/props").at("/props/r").asText()).isEqualTo("quorum");

    target.change(delete(key("filled", "k")));
    pair.once();
    target.change(put(key("filled", "k"), "of a client"));
    source.change(put(key("filled", "other"), "1"));
    CommandRun later = pair.run("--once");
    assertThat(later.exit()).isOne();
    assertThat(later.err()).contains("filled/b: it has keys at the target");
  }

  @Test
  void repeatsKilledRoundAndSupersedesItsLateWrite() throws Exception {
    MirrorPair pair = pairOf("late", "");
    source.change(put(key("late", "stays"), "1"));
    pair.once();
    source.change(put(key("late", "k"), "short-lived"));
    source.change(put(key("late", "stays"), "2"));
    List<ObjectRequest> held = new CopyOnWriteArrayList<>();
    MirrorPair.Network holding =
        (node, request, client) -> {
          if (!MirrorPair.writesInto("late", request)) return client.exchange(node, request);
          held.add(request);
          throw new MirrorPair.Kill();
        };
    assertThatThrownBy(() -> pair.run(holding)).isInstanceOf(MirrorPair.Kill.class);
    source.change(delete(key("late", "k")));
    pair.once();
    pair.assertEqualExports();

    target.send(held.get(0));

    pair.assertEqualExports();
  }

  @Test
  void repeatsKeysAfterFailedWrite() throws Exception {
    MirrorPair pair = pairOf("failing", "");
    source.change(put(key("failing", "first"), "1"));
    pair.once();
    source.change(put(key("failing", "second"), "2"));
    AtomicBoolean hasFailed = new AtomicBoolean();

    CommandRun run =
        pair.run(
            (node, request, client) ->
                MirrorPair.writesInto("failing", request) && !hasFailed.getAndSet(true)
                    ? new ObjectResponse(503, Map.of(), "overloaded".getBytes(UTF_8))
                    : client.exchange(node, request),
            "--once");

    assertThat(run.exit()).isZero();
    assertThat(run.err()).contains("overloaded");
    pair.assertEqualExports();
  }

  @Test
  void copiesLargeValuesAndManyKeys() throws Exception {
    MirrorPair pair = pairOf("large", "");
    String rows = IntStream.range(0, 5_000).mapToObj(i -> i + "\n").collect(Collectors.joining());
    String command =
        "import - --format csv --type large --bucket b --key id --state "
            + folder.resolve("import");
    assertThat(CommandRun.at(source.address(), "id\n" + rows, command.split(" ")).exit()).isZero();
    pair.once();
    for (int i = 0; i < 8; i++) source.change(put(key("large", "v" + i), ("" + i).repeat(900_000)));
    pair.once();

    assertThat(pair.run("--verify").out()).isEqualTo("5008 keys: 5008 equal.\n");
  }

  @Test
  void rejectsInvalidOptionsWithoutAChange() throws Exception {
    MirrorPair pair = pairOf("invalid", "");
    MirrorPair loop = new MirrorPair(source, source, pair.state(), List.of());

    for (String options :
        List.of(
            "--resync", "--verify --once", "--type nope", "--type a/b", "--bucket=", "--node h:1"))
      assertThat(pair.run(options.split(" ")).exit()).as(options).isEqualTo(2);
    assertThat(pair.run("--from-user", "ann").err()).contains("--from-secret-file");
    assertThat(loop.run().err()).contains("the same ring");
    assertThat(pair.atTarget("mirror --from " + source.address()).exit()).isEqualTo(2);
    assertThat(pair.atTarget("mirror status --max-lag 1m").exit()).isEqualTo(2);
    assertThat(CommandRun.at(source.address(), "", "mirror", "end").exit()).isOne();

    assertThat(pair.state()).doesNotExist();
    assertThat(target.get("/types/invalid").status()).isEqualTo(404);
  }
}
