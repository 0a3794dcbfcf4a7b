package io.gramme.cli;

import static io.gramme.cli.LocalRing.json;
import static io.gramme.cli.LocalRing.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups, exports and imports of consistent types, with real nodes. */
@Tag("copies")
class ConsistentCopiesTest {

  private static final String CONSISTENT = "'gramme_consistent':true";
  private static final String REVISION = "x-gramme-revision";

  private static LocalRing source;
  private static LocalRing target;

  @TempDir Path folder;

  @BeforeAll
  static void start(@TempDir Path rings) throws Exception {
    source = LocalRing.create(rings.resolve("source"), 1, 8);
    target = LocalRing.create(rings.resolve("target"), 3, 8);
    source.createType("names", CONSISTENT);
    target.createType("rows", CONSISTENT);
    for (int key = 0; key < 50; key++) {
      String name = "/buckets/votes/keys/" + key;
      LocalRing.until(() -> source.get("/types/names" + name).status() == 404);
      LocalRing.until(() -> target.get("/types/rows" + name).status() == 404);
    }
  }

  @AfterAll
  static void stop() throws Exception {
    source.stop();
    target.stop();
  }

  @Test
  void importOfExportRecreatesOnlyConsistentTypesAsConsistent() throws Exception {
    source.createType("leases", "'consistent':true,'gramme_expires_in':60");
    source.createType("legacy", "'allow_mult':false");
    source.importProperties("legacy", "'consistent':true");
    String lease = "/types/leases/buckets/b/keys/lease";
    String endless = "/types/leases/buckets/b/keys/endless";
    source.change(
        put(lease, "ann").with("X-Gramme-Expires-In", "9999").with("x-riak-index-a_bin", "x"));
    source.change(put(endless, "bob").with("X-Gramme-Expires-In", "0"));
    source.change(put("/types/legacy/buckets/b/keys/k", "cat"));
    Path file = folder.resolve("export.jsonl");
    assertDone(run(source, "export", "-o", file));
    Object[] selected = {file, "--type", "leases", "--type", "legacy"};

    assertThat(copy(selected).out()).contains("3 keys: 3 copied.");

    assertThat(isConsistent(target, "leases")).isTrue();
    assertThat(target.read("/types/leases").at("/props/gramme_put_once").asBoolean()).isTrue();
    assertThat(isConsistent(target, "legacy")).isFalse();
    assertThat(target.get(lease).header(REVISION)).isPresent();
    assertThat(target.get("/types/leases/buckets/b/index/a_bin/x").text()).contains("lease");
    assertDone(run(target, "import", file, "--type", "leases", "--verify"));
    assertThat(copy(selected).out()).contains("3 keys: 3 equal.");
  }

  @Test
  void importStopsBeforeItsFirstWriteWhenTheTypeIsOrdinaryHere() throws Exception {
    target.createType("taken", "'allow_mult':false");
    Path file =
        Files.writeString(
            folder.resolve("lines.jsonl"),
            """
            {"bucket":"first","key":"k","siblings":[{"value_encoding":"text","value":"1"}]}
            {"type":"taken","props":{"gramme_consistent":true}}
            """);

    RestoreRun run = copy(file);

    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.err()).contains("gramme_consistent is true in the source, but false in this");
    assertThat(target.get("/buckets/first/keys/k").status()).isEqualTo(404);
  }

  @Test
  void laterImportReplacesOnlyItsOwnValues() throws Exception {
    String keys = "/types/rows/buckets/later/keys/";
    assertDone(rows(LocalRing.CLIENT, "later", "same,1", "changed,1", "written,1", "deleted,1"));
    target.change(put(keys + "written", "client"));
    target.change(ObjectRequest.of("DELETE", keys + "deleted"));

    RestoreRun run =
        rows(LocalRing.CLIENT, "later", "same,1", "changed,2", "written,2", "deleted,2");

    assertThat(run.out()).contains("4 keys: 1 copied; 1 equal; 2 rejected.");
    assertThat(target.get(keys + "changed").text()).contains("2");
    assertThat(target.get(keys + "written").text()).isEqualTo("client");
    assertThat(target.get(keys + "deleted").status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"default", "rows"})
  void importAddsToOrOverwritesABucketWithKeys(String type) throws Exception {
    String keys = "/types/" + type + "/buckets/used/keys/";
    target.change(put(keys + "ann", "client"));
    target.change(put(keys + "bob", "client"));
    target.change(ObjectRequest.of("DELETE", keys + "bob"));

    assertThat(twoRows(LocalRing.CLIENT, type, "used", "--add-missing").out())
        .contains("2 keys: 1 copied; 1 kept with another value.");
    assertThat(target.get(keys + "ann").text()).isEqualTo("client");
    assertThat(twoRows(LocalRing.CLIENT, type, "used").err())
        .contains("is not empty", "--add-missing", "--overwrite");
    assertThat(twoRows(LocalRing.CLIENT, type, "used", "--overwrite").out())
        .contains("2 keys: 1 copied; 1 equal.");
    assertDone(twoRows(LocalRing.CLIENT, type, "used", "--verify"));
  }

  @Test
  void overwriteUndoesNoChangeThatFollowsItsUnknownOutcome() throws Exception {
    String keys = "/types/rows/buckets/twice/keys/";
    NodeClient client =
        new FirstBatch(batch -> {
          target.change(batch);
          target.change(put(keys + "ann", "client"));
          target.change(ObjectRequest.of("DELETE", keys + "bob"));
          return new ObjectResponse(503, Map.of(), new byte[0]);
        });

    assertThat(twoRows(client, "rows", "twice", "--overwrite").out()).contains("2 rejected.");
  }

  @Test
  void importLosesAgainstAWriteBetweenItsReadAndItsWrite() throws Exception {
    String key = "/types/rows/buckets/race/keys/ann";
    NodeClient client =
        new FirstBatch(batch -> {
          target.change(put(key, "client"));
          return target.send(batch);
        });

    RestoreRun run = rows(client, "race", "ann,1", "bob,1");

    assertThat(run.out()).contains("2 keys: 1 copied; 1 rejected.");
    assertThat(target.get(key).text()).isEqualTo("client");
  }

  @Test
  void importReadsAgainWhenTheOutcomeIsUnknown() throws Exception {
    ObjectResponse unknown = new ObjectResponse(503, Map.of(), new byte[0]);
    String deleted = "/types/rows/buckets/applied/keys/bob";
    NodeClient applied =
        new FirstBatch(batch -> {
          target.change(batch);
          target.change(ObjectRequest.of("DELETE", deleted));
          return unknown;
        });

    assertThat(rows(applied, "applied", "ann,1", "bob,1").out()).contains("1 copied; 1 rejected.");
    assertThat(rows(new FirstBatch(batch -> unknown), "lost", "ann,1").out()).contains("1 copied.");

    assertThat(target.get(deleted).status()).isEqualTo(404);
    assertThat(target.get("/types/rows/buckets/lost/keys/ann").status()).isEqualTo(200);
  }

  @Test
  void importFromRiakFollowsChangesAndDeletes() throws Exception {
    source.createType("riak", "'consistent':true");
    String keys = "/types/riak/buckets/b/keys/";
    for (String key : List.of("changed", "deleted")) source.change(put(keys + key, "1"));
    String riak = "127.0.0.1:" + source.read("/internal/self").path("pb_port").asInt();
    assertDone(copy("--from-riak", riak, "--type", "riak"));
    source.change(put(keys + "changed", "2"));
    source.change(ObjectRequest.of("DELETE", keys + "deleted"));
    target.change(put(keys + "new", "client"));

    RestoreRun run = copy("--from-riak", riak, "--type", "riak");

    assertThat(run.out()).contains("1 copied", "1 deleted", "1 kept");
    assertThat(isConsistent(target, "riak")).isTrue();
    assertThat(target.read("/types/riak").at("/props/gramme_put_once").asBoolean()).isTrue();
    assertThat(target.get(keys + "changed").text()).isEqualTo("2");
    assertThat(target.get(keys + "deleted").status()).isEqualTo(404);
  }

  @Test
  void restoreWarnsAndKeepsRevisionsOrRejectsAnOrdinaryType() throws Exception {
    source.createType("stored", "");
    source.importProperties("stored", "'consistent':true");
    String key = "/types/names/buckets/users/keys/ann";
    source.change(put(key, "17"));
    String revision = source.get(key).header(REVISION).orElseThrow();
    source.backUp(Instant.now());
    assertDone(RestoreRun.verify(source.backups()));
    LocalRing ring = LocalRing.create(folder.resolve("restored"), 1, 16);
    try {
      ring.createType("names", "'allow_mult':false");
      RestoreRun rejected = RestoreRun.of(source.backups(), ring.address(), "--keep-properties");
      assertThat(rejected.err()).contains("Nothing was restored", "gramme_consistent is true");
      ring = ring.createAgain();

      RestoreRun run = RestoreRun.of(source.backups(), ring.address());

      assertDone(run);
      assertThat(run.err()).startsWith("Warning: the keys of consistent types (");
      assertThat(isConsistent(ring, "stored")).isFalse();
      LocalRing restored = ring;
      LocalRing.until(() -> restored.get(key).isDone());
      assertThat(ring.get(key).header(REVISION)).contains(revision);
      ring.change(put(key, "18").with("If-Match", '"' + revision + '"'));
    } finally {
      ring.stop();
    }
    Path data = folder.resolve("data");
    RestoreRun whole =
        run(source, "restore", "--whole-cluster", "--from", source.backups(), "--data", data);
    assertThat(whole.err()).startsWith("Warning: consistent types lose their guarantee");
    assertThat(data.resolve("identity")).content().startsWith("format=6\n");
  }

  @Test
  void forcedCommitWarnsBeforeItsRequest() throws Exception {
    target.change(json("POST", "/admin/ring/changes", "{'change':'force-remove','node':'bob'}"));
    try {
      RestoreRun staged = run(target, "force-remove", "cat");
      NodeClient readOnly = new WithoutCommit();
      RestoreRun commit = runWith(readOnly, target, "commit", "--force");

      assertThat(staged.out()).containsIgnoringCase("warning: consistent types (");
      assertThat(commit.exit()).as("its request is lost").isNotZero();
      assertThat(commit.err()).startsWith("Warning: consistent types (");
    } finally {
      assertDone(run(target, "clear"));
    }
  }

  private static boolean isConsistent(LocalRing ring, String type) throws Exception {
    return ring.read("/types/" + type).get("props").has("gramme_consensus");
  }

  private RestoreRun copy(Object... words) {
    return copyWith(LocalRing.CLIENT, words);
  }

  private RestoreRun copyWith(NodeClient client, Object... words) {
    Stream<Object> first = Stream.of("import", "--state", folder.resolve("state"));
    return runWith(client, target, Stream.concat(first, Stream.of(words)).toArray());
  }

  private RestoreRun rows(NodeClient client, String bucket, String... rows) throws Exception {
    Path file = Files.writeString(folder.resolve("rows.csv"), "id,n\n" + String.join("\n", rows));
    return copyWith(client, file, "--type", "rows", "--bucket", bucket, "--key", "id");
  }

  private RestoreRun twoRows(NodeClient client, String type, String bucket, String... options)
      throws Exception {
    Path file = Files.writeString(folder.resolve("rows.csv"), "id,n\nann,1\nbob,1\n");
    Stream<Object> first = Stream.of(file, "--type", type, "--bucket", bucket, "--key", "id");
    return copyWith(client, Stream.concat(first, Stream.of(options)).toArray());
  }

  private static RestoreRun run(LocalRing ring, Object... words) {
    return runWith(LocalRing.CLIENT, ring, words);
  }

  private static RestoreRun runWith(NodeClient client, LocalRing ring, Object... words) {
    return RestoreRun.run(
        new Gramme(client, ring.address()), Stream.of(words).map(Object::toString).toList());
  }

  private static void assertDone(RestoreRun run) {
    assertThat(run.exit()).as("%s", run).isZero();
  }

  private interface Exchange {
    ObjectResponse of(ObjectRequest request) throws NodeUnreachableException;
  }

  /** Sends all requests to the ring. */
  private interface RealClient extends NodeClient {

    @Override
    default NodeClient with(ConnectionOptions options) {
      return this;
    }

    @Override
    default NodeResponse send(String node, String method, String path, JsonNode body)
        throws NodeUnreachableException {
      return LocalRing.CLIENT.send(node, method, path, body);
    }

    @Override
    default ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      return LocalRing.CLIENT.exchange(node, request);
    }
  }

  /** Loses the request that would change the ring. */
  private record WithoutCommit() implements RealClient {

    @Override
    public NodeResponse send(String node, String method, String path, JsonNode body)
        throws NodeUnreachableException {
      return path.endsWith("/commit")
          ? NodeResponse.of(new ObjectResponse(503, Map.of(), new byte[0]))
          : RealClient.super.send(node, method, path, body);
    }
  }

  /** Replaces the exchange of the first batch with records. */
  private record FirstBatch(Exchange exchange, AtomicBoolean isDone) implements RealClient {

    /** An empty batch has its format and its size. */
    private static final int EMPTY_BYTES = 2;

    FirstBatch(Exchange exchange) {
      this(exchange, new AtomicBoolean());
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      return request.body().length > EMPTY_BYTES && !isDone.getAndSet(true)
          ? exchange.of(request)
          : LocalRing.CLIENT.exchange(node, request);
    }
  }
}
