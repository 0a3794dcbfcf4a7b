package io.gramme.cli;

import static io.gramme.pb.PbKeys.bytes;
import static io.gramme.pb.PbKeys.content;
import static io.gramme.pb.PbKeys.link;
import static io.gramme.pb.PbKeys.pair;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.core.index.FieldIndexes;
import io.gramme.pb.PbKeys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports from real nodes, and imports of these files. */
@Tag("copies")
class ExportTest {

  private static final String HEADERS = "/buckets/headers/keys/%FF+k";
  private static final String SIBLINGS = "/types/siblings/buckets/half-deleted/keys/k";

  @TempDir static Path directory;

  private static LocalRing source;
  private static LocalRing target;

  @BeforeAll
  static void start() throws Exception {
    source = LocalRing.create(directory.resolve("source"), 1, 8);
    target = LocalRing.create(directory.resolve("target"), 1, 8);
  }

  @AfterAll
  static void stop() throws Exception {
    source.stop();
    target.stop();
  }

  private static RestoreRun run(LocalRing ring, Object... words) {
    return run(LocalRing.CLIENT, ring, words);
  }

  private static RestoreRun run(NodeClient client, LocalRing ring, Object... words) {
    List<String> texts = new ArrayList<>();
    for (Object word : words) texts.add(word.toString());
    return RestoreRun.run(new Gramme(client, ring.address()), texts);
  }

  private static void assertDone(RestoreRun run) {
    assertThat(run.exit()).as("%s", run).isZero();
  }

  /** It compares whole rings, so it shares none with the other tests. */
  @Test
  void exportOfImportedExportIsEqual() throws Exception {
    LocalRing original = LocalRing.create(directory.resolve("original"), 1, 8);
    LocalRing copy = LocalRing.create(directory.resolve("copy"), 1, 8);
    try {
      assertEqualAfterImport(original, copy);
    } finally {
      original.stop();
      copy.stop();
    }
  }

  private static void assertEqualAfterImport(LocalRing source, LocalRing target) throws Exception {
    RandomContents contents = new RandomContents(new Random(1));
    contents.configure(source);
    contents.write(source, 250);
    writeRareForms(source);
    long keys = RandomContents.keysIn(contents.read(source));
    Path first = directory.resolve("first.jsonl");
    Path second = directory.resolve("second.jsonl");

    assertDone(run(source, "export", "-o", first));
    assertDone(run(target, "import", first, "--state", directory.resolve("state")));
    assertDone(run(target, "export", "-o", second));

    assertThat(second).hasSameTextualContentAs(first);
    assertThat(Files.readAllLines(first))
        .filteredOn(line -> line.matches(".*\"key\":\"k[0-4]\".*"))
        .hasSize((int) keys);
    assertThat(Files.readString(first))
        .contains(
            "\"hll\",\"state\"",
            "\"map\",\"value\"",
            "expires_at",
            "\"deleted\":true",
            "usermeta",
            "\"encoded\":true");
    assertDone(run(source, "import", first, "--verify"));
    assertDone(run(target, "export", "-o", first, "--verify"));
    for (String header :
        List.of("content-type", "content-encoding", "link", "x-riak-meta-a", "last-modified"))
      assertThat(target.get(HEADERS).header(header))
          .as(header)
          .isPresent()
          .isEqualTo(source.get(HEADERS).header(header));
    assertThat(target.get(HEADERS).header("x-riak-index-n_int")).contains("007, 8");
    assertThat(target.get(HEADERS).body()).isEqualTo(new byte[] {0, -1});
    assertThat(target.get("/buckets/headers/index/n_int/7?encoded=true").text()).contains("%FF+k");
  }

  @Test
  void importsAndRestoresMoreIndexesThanOneRequestCanDeclare() throws Exception {
    LocalRing old = LocalRing.create(directory.resolve("indexed"), 1, 8);
    LocalRing restored = LocalRing.create(directory.resolve("restored"), 1, 8);
    try {
      String bucket = "/types/indexed/buckets/b";
      String most =
          IntStream.range(0, FieldIndexes.MAX_COUNT)
              .mapToObj(i -> "'i" + i + "_int':'/n'")
              .collect(Collectors.joining(",", "'gramme_indexes':{", "}"));
      old.createType("indexed", "");
      old.configure(bucket, most);
      old.configure("/types/indexed", "'gramme_indexes':{'later_int':'/n'}");
      old.change(LocalRing.json("PUT", bucket + "/keys/k", "{'n':1}"));
      JsonNode all = old.read(bucket + "/props").at("/props/gramme_indexes");
      assertThat(all).hasSize(FieldIndexes.MAX_COUNT + 1);
      Path file = directory.resolve("indexed.jsonl");
      assertDone(run(old, "export", "-o", file));
      old.backUp(Instant.now());

      assertDone(RestoreRun.of(old.backups(), restored.address()));
      assertThat(restored.read(bucket + "/props").at("/props/gramme_indexes")).isEqualTo(all);
      restored = restored.createAgain();
      assertDone(run(restored, "import", file, "--state", directory.resolve("indexed-state")));
      assertThat(restored.read(bucket + "/props").at("/props/gramme_indexes")).isEqualTo(all);
      assertThat(
              restored
                  .send(LocalRing.json("PUT", bucket + "/indexes/x_int", "{'field':'/x'}"))
                  .status())
          .as("the limit of clients")
          .isEqualTo(400);
    } finally {
      old.stop();
      restored.stop();
    }
  }

  private static void writeRareForms(LocalRing source) throws Exception {
    source.change(
        ObjectRequest.of("PUT", HEADERS)
            .with("X-Riak-Index-n_int", "007,8")
            .with("Content-Type", "a/b;  Charset=\"x\"")
            .with("Link", "</types/t/buckets/b/keys/k>; riaktag=\"a\", </riak/b/k>;riaktag=b")
            .with("X-Riak-Meta-A", "1")
            .with("Content-Encoding", "gzip")
            .with(new byte[] {0, -1}));
    source.change(LocalRing.put(SIBLINGS, "deleted"));
    String context = source.get(SIBLINGS).context();
    source.change(LocalRing.put(SIBLINGS, "concurrent"));
    source.change(ObjectRequest.of("DELETE", SIBLINGS).with("X-Riak-Vclock", context));
    PbKeys keys = new PbKeys(source.connect(), "default", "frames");
    keys.send(
        keys.toPut(
            "k",
            content("v")
                .setCharset(bytes("c\n"))
                .addUsermeta(pair("colour", "\r\n"))
                .addIndexes(pair("i_bin", "a, b"))
                .addLinks(link("", "", "t"))));
    keys.pb().close();
  }

  @Test
  void returnsImportedTableAndReportsKeysThatAreNoRows() throws Exception {
    String table = "id,name,note\n1,\"Ann \"\"A\"\"\",\"a,\nb\"\n2,Bj\u00f8rn,=1+1\n3,,-007\n";
    Path file = Files.writeString(directory.resolve("people.csv"), table);
    Path exported = directory.resolve("exported.csv");
    source.createType("tables", "'allow_mult':true");
    assertDone(
        run(
            source,
            "import",
            file,
            "--type=tables",
            "--bucket=people",
            "--key=id",
            "--state=" + directory.resolve("of-table")));

    assertDone(run(source, "export", "--type=tables", "people", "--format=csv", "-o", exported));
    assertThat(Files.readString(exported)).isEqualTo(table.replace("=1", "'=1"));

    String keys = "/types/tables/buckets/people/keys/";
    source.change(LocalRing.put(keys + "1", "{}"));
    source.change(LocalRing.put(keys + "2a", "milk"));
    source.change(LocalRing.put(keys + "4", "{\r\n  \"id\": 4.0\n}\n"));
    Path objects = directory.resolve("objects.jsonl");
    RestoreRun run =
        run(source, "export", "--type=tables", "people", "--format=objects", "-o", objects);

    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.err())
        .contains("people/1: it has 2 siblings", "people/2a: its value is no JSON", "2 of 5 keys");
    assertThat(Files.readAllLines(objects)).hasSize(3).endsWith("{\"id\": 4.0}");
  }

  @Test
  void continuesAfterFailureAndLeavesNoFileUntilThen() throws Exception {
    source.createType("large", "");
    for (int i = 0; i < 25; i++)
      source.change(LocalRing.put("/types/large/buckets/b/keys/" + i, "x".repeat(100_000)));
    source.change(LocalRing.put("/types/large/buckets/a/keys/first", "x"));
    source.change(LocalRing.put("/types/large/buckets/c/keys/last", "x"));
    source.configure("/types/large/buckets/b", "'r':1");
    Path whole = directory.resolve("whole.jsonl");
    Path continued = directory.resolve("continued.jsonl");
    assertDone(run(source, "export", "--type", "large", "-o", whole));

    RestoreRun failed =
        run(new WithoutBucket("c"), source, "export", "--type", "large", "-o", continued);
    assertThat(failed.exit()).isEqualTo(1);
    assertThat(failed.err()).contains("The export is not complete");
    assertThat(continued).doesNotExist();
    RestoreRun second =
        run(new WithoutBucket("a"), source, "export", "--type", "large", "-o", continued);

    assertDone(second);
    assertThat(second.err()).contains("behind 23 keys");
    assertThat(continued).hasSameBinaryContentAs(whole);
  }

  @Test
  void beginsAgainAtAnotherRingWithEqualNames() throws Exception {
    for (LocalRing ring : List.of(source, target)) {
      ring.createType("twice", "");
      for (int i = 0; i < 12; i++)
        ring.change(
            LocalRing.put("/types/twice/buckets/b/keys/" + i, ring.address().repeat(7_000)));
      ring.change(LocalRing.put("/types/twice/buckets/c/keys/last", "x"));
    }
    Path file = directory.resolve("twice.jsonl");
    run(new WithoutBucket("c"), source, "export", "--type", "twice", "-o", file);
    assertThat(Path.of(file + ".position")).exists();

    RestoreRun second = run(target, "export", "--type", "twice", "-o", file);

    assertDone(second);
    assertThat(second.err()).contains("begins again");
    assertThat(Files.readString(file).contains(source.address())).isFalse();
  }

  @Test
  void verifyFindsChangedKeyAndMissingBucket() throws Exception {
    source.createType("changing", "'allow_mult':false");
    source.change(LocalRing.put("/types/changing/buckets/a/keys/changed", "1"));
    Path file = directory.resolve("changing.jsonl.gz");
    assertDone(run(source, "export", "--type", "changing", "-o", file));
    source.change(LocalRing.put("/types/changing/buckets/a/keys/changed", "2"));
    source.change(LocalRing.put("/types/changing/buckets/b/keys/added", "1"));

    RestoreRun verify = run(source, "export", "--type", "changing", "-o", file, "--verify");

    assertThat(verify.exit()).isEqualTo(1);
    assertThat(verify.out() + verify.err()).contains("a/changed", "b/added");
  }

  @Test
  void failsIfItsAddressLeadsToAnotherRingMeanwhile() throws Exception {
    for (LocalRing ring : List.of(source, target)) {
      ring.createType("moved", "");
      ring.change(LocalRing.put("/types/moved/buckets/b/keys/k", ring.address()));
    }
    Path file = directory.resolve("moved.jsonl");

    RestoreRun export =
        run(
            new MovingTo(target.address(), new AtomicBoolean()),
            source,
            "export",
            "--type",
            "moved",
            "-o",
            file);

    assertThat(export.exit()).isEqualTo(1);
    assertThat(export.err()).contains("belongs to another ring");
    assertThat(file).doesNotExist();
  }

  /** Sends all requests to another address, from the first one for a bucket on. */
  private record MovingTo(String address, AtomicBoolean hasMoved) implements NodeClient {

    @Override
    public NodeClient with(ConnectionOptions options) {
      return this;
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      if (request.path().contains("/buckets/b/")) hasMoved.set(true);
      return LocalRing.CLIENT.exchange(hasMoved.get() ? address : node, request);
    }
  }

  /** Sends the reads of one bucket to a type that does not exist, so that the node rejects them. */
  private record WithoutBucket(String name) implements NodeClient {

    @Override
    public NodeClient with(ConnectionOptions options) {
      return this;
    }

    @Override
    public NodeResponse send(String node, String method, String path, JsonNode body)
        throws NodeUnreachableException {
      return LocalRing.CLIENT.send(node, method, path, body);
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      String records = "/buckets/" + name + "/records";
      String path = request.path().replace(records, "-unknown" + records);
      return LocalRing.CLIENT.exchange(
          node, new ObjectRequest(request.method(), path, request.headers(), request.body()));
    }
  }
}
