package io.gramme.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.pb.PbKeys;
import io.gramme.process.WholeNode;
import io.gramme.redis.RedisConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restores the backups of a ring of two into other rings. Bob stops after its backup: ann stores
 * hints for it, which are the only replicas of some keys.
 */
@Tag("copies")
class RestoreIntoTest {

  private static final int ORDERS = 24;
  private static final String CART = "/buckets/carts/keys/ann";
  private static final String PHOTO = "/buckets/photos/keys/largest";
  private static final String TAGS = "/types/tags/buckets/posts/datatypes/first";
  private static final int LARGEST_VALUE_BYTES = 1 << 20;

  @TempDir static Path source;
  @TempDir Path target;

  private static Path backups;
  private LocalRing ring;

  @BeforeAll
  static void backUpRing() throws Exception {
    LocalRing old = LocalRing.create(source, 2, 8);
    try {
      old.createType("tags", "'datatype':'set'");
      old.configure("/buckets/carts", "'allow_mult':true");
      old.configure("/buckets/orders", "'n_val':1");
      old.change(LocalRing.json("POST", TAGS, "{'add':'news'}"));
      for (String article : List.of("bread", "milk", "tea"))
        old.change(LocalRing.put(CART, article));
      old.change(LocalRing.put(PHOTO, "x".repeat(LARGEST_VALUE_BYTES)));
      old.change(LocalRing.json("POST", "/admin/users", "{'name':'shop'}"));
      Instant run = Instant.now();
      old.backUp(run);
      old.stop(1);
      for (int i = 0; i < ORDERS; i++) old.change(LocalRing.put(order(i), "paid"));
      LocalRing.until(() -> old.read("/admin/hints").path("hints").asInt() > 0);
      old.backUp(run);
      backups = old.backups();
    } finally {
      old.stop();
    }
  }

  @AfterEach
  void stop() throws Exception {
    if (ring != null) ring.stop();
  }

  @Test
  void restoresEverythingWithoutWritingToBackups() throws Exception {
    ring = LocalRing.create(target, 1, 16);
    List<String> before = filesAndTimes();
    RestoreRun run = restore();
    assertThat(run.exit()).as("%s", run).isZero();
    assertThat(run.out())
        .contains("Keys in the backups: 27", "Keys sent: 27", "Missing partitions: 0 of 8")
        .containsPattern("Users and their grants are not restored.*: shop");
    assertThat(run.err()).doesNotContainPattern("Warning(?!: n_val 3 is above)");
    assertThat(ring.read("/admin/overview").required("imports")).isEmpty();
    assertEverythingIsRestored();
    assertThat(filesAndTimes()).isEqualTo(before);

    JsonNode again = new ObjectMapper().readTree(restore("--json").out());
    assertThat(again.path("complete").asBoolean()).isTrue();
    assertThat(again.path("keys_sent").asInt(-1)).isZero();
    assertThat(ring.get("/types/default/props").text()).doesNotContain("gramme_restore");
    assertThat(ring.get("/admin/overview").text()).doesNotContain("gramme_restore");
    assertThat(again.at("/backups/1/records").asInt()).isEqualTo(3);
  }

  @Test
  void needsForceWithOperateAloneBecauseItCannotCheck() throws Exception {
    ring = LocalRing.create(target, 1, 8);
    assertRefused(RestoreRun.of(new OnlyOperate(), backups, ring.address()), "the permission get");
    assertThat(ring.get(CART).status()).isEqualTo(404);
    RestoreRun run = RestoreRun.of(new OnlyOperate(), backups, ring.address(), "--force");
    assertThat(run.exit()).as("%s", run).isZero();
    assertThat(run.err()).containsOnlyOnce("cannot check").contains("the permission get");
    assertEverythingIsRestored();
  }

  /**
   * Rejects all routes but those for which {@code PermissionsOfRoutesTest} shows that they need
   * only {@code operate}.
   */
  private record OnlyOperate() implements NodeClient {

    @Override
    public NodeClient with(ConnectionOptions options) {
      return this;
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      return request.path().matches("/(admin/restore/|internal/records).*")
          ? LocalRing.CLIENT.exchange(node, request)
          : new ObjectResponse(403, Map.of(), new byte[0]);
    }
  }

  /** This ring has the members of the backups, and so their ring's id. */
  @Test
  void stopsBeforeItWritesAndNeverSucceedsWhileTombstonesHideValues() throws Exception {
    ring = LocalRing.create(target, 2, 8);
    for (String key : List.of(PHOTO, CART)) {
      ring.change(LocalRing.put(key, "later"));
      ring.change(ObjectRequest.of("DELETE", key));
    }

    RestoreRun stopped = restore();
    assertThat(stopped.exit()).isOne();
    assertThat(stopped.err())
        .as("a concurrent tombstone hides no sibling")
        .contains("Nothing was restored", "of 1 key (photos/largest)", "--from-backup");
    assertThat(ring.get("/types/tags").status()).isEqualTo(404);
    assertThat(ring.get(order(0)).status()).isEqualTo(404);

    RestoreRun forced = restore("--force", "--json");
    assertThat(forced.exit()).as("%s", forced).isOne();
    assertThat(forced.err()).contains("can return", "incomplete", "photos/largest");
    assertThat(new ObjectMapper().readTree(forced.out()).path("hidden_keys").asInt()).isOne();
    assertThat(ring.get(order(0)).text()).isEqualTo("paid");

    ring.change(LocalRing.put(PHOTO, "written again"));
    RestoreRun last = restore("--force");
    assertThat(last.exit()).as("%s", last).isZero();
    assertThat(last.err()).contains("can return");
  }

  @Test
  void allMembersRejectClientsUntilAnInterruptedRestoreIsRepeated() throws Exception {
    ring = LocalRing.create(target, 2, 8);
    killAt("done=4");

    ObjectRequest create = LocalRing.put(PHOTO, "mine").with("If-None-Match", "*");
    for (int member = 0; member < 2; member++)
      for (ObjectRequest request :
          List.of(
              create,
              ObjectRequest.of("GET", "/buckets/orders/keys?keys=true"),
              ObjectRequest.of("POST", "/internal/records"))) {
        ObjectResponse response = LocalRing.CLIENT.exchange(ring.address(member), request);
        assertThat(response.status()).isEqualTo(503);
        assertThat(response.text()).contains("repeat restore --into");
      }
    try (RedisConnection redis = ring.connectRedis(1);
        var pb = ring.connect()) {
      PbKeys carts = new PbKeys(pb, "default", "carts");
      assertThat(carts.error(carts.toGet("ann"))).isEqualTo("overload");
      assertThat(redis.call("SET lock mine NX")).contains("repeat restore --into");
    }
    assertRefused(RestoreRun.of(backups.resolve("ann"), ring.address()), "of other backups");
    assertThat(ring.get(CART).status()).isEqualTo(503);

    assertThat(restore().exit()).isZero();
    assertEverythingIsRestored();
    assertThat(ring.send(create).status()).isEqualTo(412);
  }

  @Test
  void refusesAndOpensRingThatAClientHasUsedJustBeforeItWasClosed() throws Exception {
    ring = LocalRing.create(target, 1, 8);
    RestoreRun run =
        RestoreRun.with(
            (moment, path) -> path.contains("to=checking"),
            () -> ring.change(LocalRing.put(PHOTO, "mine").with("If-None-Match", "*")),
            backups,
            ring.address());
    assertRefused(run, "the ring has keys");
    assertThat(ring.get(PHOTO).text()).isEqualTo("mine");
  }

  @Test
  void runSendsNothingAfterAnotherHasOpenedTheRing() throws Exception {
    ring = LocalRing.create(target, 1, 8);
    RestoreRun slow =
        RestoreRun.with(
            (moment, path) -> path.contains("done=4"),
            () -> assertThat(restore("--force").exit()).isZero(),
            backups,
            ring.address());
    assertThat(slow.exit()).as("%s", slow).isOne();
    assertThat(slow.err()).contains("no longer waits for this run");
    assertEverythingIsRestored();
  }

  private void killAt(String part) {
    RestoreRun.with(
        (moment, path) -> path.contains(part),
        () -> {
          throw new RestoreRun.Killed();
        },
        backups,
        ring.address());
  }

  @Test
  void refusesRingWithKeysBeforeItChangesAnything() throws Exception {
    ring = LocalRing.create(target, 1, 8);
    ring.createType("locks", "'allow_mult':false");
    ring.change(LocalRing.put("/types/locks/buckets/b/keys/k", "held"));

    assertRefused(restore(), "the ring has keys");
    assertThat(ring.get("/types/tags").status()).isEqualTo(404);
    assertThat(ring.get(order(0)).status()).isEqualTo(404);
    assertThat(restore("--force").exit()).isZero();
    assertEverythingIsRestored();
  }

  @Test
  void refusesToRepeatAfterAReapedDelete() throws Exception {
    ring =
        LocalRing.create(
            target, 1, 8, 1, "gramme.tombstones { grace = 1s, reap-delay = 1s, scan-every = 1s }");
    assertThat(restore().exit()).isZero();
    ring.change(ObjectRequest.of("DELETE", order(0)));

    LocalRing.until(() -> ring.get(order(0)).context().isEmpty());
    assertRefused(restore(), "orders/0");
  }

  private static void assertRefused(RestoreRun run, String reason) {
    assertThat(run.exit()).as("%s", run).isOne();
    assertThat(run.err()).contains("Nothing was restored", reason, "--force", "can return");
  }

  @Test
  void routesOfOperatorsChangeNothingWithKeys() throws Exception {
    ring = LocalRing.create(target, 1, 8);
    assertThat(restore().exit()).isZero();

    String orders = Base64.getUrlEncoder().encodeToString("orders".getBytes(UTF_8));
    assertThat(expire("type=default&bucket=" + orders)).isEqualTo(409);
    assertThat(expire("type=tags")).isEqualTo(409);
    assertThat(expire("type=default&bucket=")).isEqualTo(400);
    assertThat(expire("type=default&bucket=*")).isEqualTo(400);
    assertThat(expire("type=none")).isEqualTo(404);
    assertThat(expire("type=siblings")).isEqualTo(204);
  }

  private int expire(String query) throws NodeUnreachableException {
    String path = "/admin/restore/properties?" + query;
    return ring.send(LocalRing.json("PUT", path, "{'props':{'expires_in':1}}")).status();
  }

  @Test
  void verifyFailsWhenAddedReplicasWereNotFilledOrMemberMissedRun() throws Exception {
    ring = LocalRing.create(target, 2, 8);
    ring.configure("/buckets/orders", "'n_val':1");
    for (int i = 0; i < ORDERS; i++) ring.change(LocalRing.put(order(i), "paid"));
    ring.backUp(Instant.now());
    ring.stop(1);
    ring.configure("/buckets/orders", "'n_val':2");
    ring.backUp(Instant.now());
    RestoreRun run = RestoreRun.verify(ring.backups());
    assertThat(run.exit()).as("%s", run).isEqualTo(1);
    assertThat(run.out())
        .contains("The backup of bob (ring epoch 1) does not count")
        .contains("4 of 8 partitions of bucket orders (n_val 2): the replicas that a higher n_val");
  }

  @Test
  void sendsAllKeysAndNamesBucketWhenMemberHasNoBackup() throws Exception {
    ring = LocalRing.create(target, 1, 8);
    RestoreRun run = RestoreRun.of(backups.resolve("ann"), ring.address());
    assertThat(run.exit()).as("%s", run).isEqualTo(1);
    assertThat(run.out()).contains("Missing partitions: 4 of 8");
    assertThat(run.err()).contains("orders").doesNotContain("carts");
    assertEverythingIsRestored();
  }

  @Test
  void changesNothingWhenPropertiesConflict() throws Exception {
    ring = LocalRing.create(target, 1, 8);
    ring.configure("/buckets/photos", "'n_val':2");
    ring.change(LocalRing.put("/buckets/carts/keys/bob", "salt"));
    RestoreRun run = restore("--force");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.err())
        .contains("bucket default/photos: n_val is 3 in the backup, but 2 in the ring")
        .contains("bucket default/carts: allow_mult is true in the backup, but false in the ring");
    assertThat(restore("--force", "--keep-properties").err())
        .contains("carts")
        .doesNotContain("photos");
    assertThat(ring.get("/types/tags").status()).isEqualTo(404);
    assertThat(ring.get(PHOTO).status()).isEqualTo(404);
    assertThat(replicas("orders")).isEqualTo(3);

    ring.configure("/buckets/carts", "'allow_mult':true");
    assertThat(restore("--force", "--keep-properties").out())
        .contains("Unchanged: bucket default/photos");
    assertEverythingIsRestored();
    assertThat(replicas("photos")).isEqualTo(2);
  }

  @Test
  void restoresAllPartitionsWhenRingIsCreatedAgain() throws Exception {
    ring = LocalRing.create(target, 1, 8);
    RestoreRun run =
        RestoreRun.with(
            (moment, path) -> path.contains("done=7"),
            () -> {
              ring = ring.createAgain();
              ring.createType("tags", "'datatype':'set'");
              ring.configure("/buckets/carts", "'allow_mult':true");
              ring.configure("/buckets/orders", "'n_val':1");
            },
            backups,
            ring.address());
    assertThat(run.exit()).as("%s", run).isEqualTo(1);
    assertThat(run.err()).contains("no longer waits for this run", "Repeat the command");
    assertThat(restore().exit()).isZero();
    assertEverythingIsRestored();
  }

  @Test
  void rejectsOtherDataTypeAlsoWhenPropertiesAreKept() throws Exception {
    ring = LocalRing.create(target, 1, 8);
    ring.createType("tags", "'datatype':'gset'");
    RestoreRun run = restore("--keep-properties");
    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.err()).contains("bucket type tags: datatype is set in the backup, but gset");
    assertThat(ring.get(CART).status()).isEqualTo(404);
  }

  @Test
  void printsRefusalOfNodeAsSentence() throws Exception {
    WholeNode node = WholeNode.withoutRing(target, "");
    try {
      RestoreRun run = RestoreRun.of(backups, node.address());
      assertThat(run.exit()).isEqualTo(1);
      assertThat(run.err()).contains("this node cannot import records").doesNotContain("{");
    } finally {
      node.stop();
    }
    assertThat(RestoreRun.of(backups, node.address()).exit()).isEqualTo(3);
  }

  @Test
  @Tag("long")
  void namesMemberAndBucketWhenOnlyReplicaIsDown() throws Exception {
    ring = LocalRing.create(target, 3, 8);
    killAt("done=0");
    ring.stop(2);
    RestoreRun run = restore();
    assertThat(run.exit()).as("%s", run).isEqualTo(3);
    assertThat(run.err()).contains("cat", "default/orders", "are not sent", "rejects clients");
    assertThat(run.out()).doesNotContain("Missing partitions: 0");

    ring.start(2);
    ring.awaitSettled();
    assertThat(restore().exit()).isZero();
    assertEverythingIsRestored();
  }

  @Test
  @Tag("long")
  void refusesPropertiesOfNodeThatIsCutOff() throws Exception {
    ring = LocalRing.create(target, 3, 8);
    ring.separate(0, 1, 2);
    RestoreRun run = restore("--force");
    assertThat(run.exit()).as("%s", run).isEqualTo(3);
    assertThat(run.err()).contains("cannot show the properties of the ring", "cut off");
    assertThat(ring.get("/types/tags").status()).isEqualTo(404);
  }

  private RestoreRun restore(String... options) {
    return RestoreRun.of(backups, ring.address(), options);
  }

  private void assertEverythingIsRestored() throws NodeUnreachableException {
    for (int i = 0; i < ORDERS; i++) assertThat(ring.get(order(i)).text()).isEqualTo("paid");
    assertThat(ring.send(ObjectRequest.of("GET", CART).with("Accept", "multipart/mixed")).text())
        .contains("bread", "milk", "tea");
    assertThat(ring.get(PHOTO).body().length).isEqualTo(LARGEST_VALUE_BYTES);
    assertThat(ring.read(TAGS).path("value").toString()).isEqualTo("[\"news\"]");
    assertThat(replicas("orders")).isEqualTo(1);
  }

  private int replicas(String bucket) throws NodeUnreachableException {
    return ring.read("/buckets/" + bucket + "/props").at("/props/n_val").asInt();
  }

  private static String order(int number) {
    return "/buckets/orders/keys/" + number;
  }

  private static List<String> filesAndTimes() throws IOException {
    try (Stream<Path> all = Files.walk(backups)) {
      return all.map(each -> each + " " + each.toFile().lastModified()).sorted().toList();
    }
  }
}
