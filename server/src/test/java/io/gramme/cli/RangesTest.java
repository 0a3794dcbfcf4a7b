package io.gramme.cli;

import static io.gramme.cli.LocalRing.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.backup.RecordPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The import, export and {@code empty} of buckets with two ranges in each partition, in a ring of
 * five.
 */
@Tag("copies")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RangesTest {

  private static final int MEMBERS = 5;
  private static final int KEYS = 300;
  private static final String TEXT = "x".repeat(5_000);

  @TempDir private static Path folder;
  private static LocalRing ring;

  /** Records the requests, and loses the responses to some. */
  private record Network(Predicate<ObjectRequest> isLost, Queue<String> requests)
      implements NodeClient {

    Network(Predicate<ObjectRequest> isLost) {
      this(isLost, new ConcurrentLinkedQueue<>());
    }

    @Override
    public NodeClient with(ConnectionOptions options) {
      return this;
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      requests.add(request.method() + " " + request.path());
      ObjectResponse response = LocalRing.CLIENT.exchange(node, request);
      if (isLost.test(request)) throw new NodeUnreachableException("a planned loss");
      return response;
    }

    long count(String part) {
      return requests.stream().filter(it -> it.contains(part)).count();
    }
  }

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(folder.resolve("ring"), MEMBERS, 8, 3);
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  @Test
  @Order(1)
  void exportsWhatAListExportsAlsoIfARangeFails() throws Exception {
    fill("siblings", "mixed");
    String keys = "/types/siblings/buckets/mixed/keys/";
    ring.change(put(keys + "k1?w=all", "a sibling"));
    ring.change(put(keys + "large?w=all", TEXT.repeat(20)));
    ring.change(put(keys + "%00%FF?w=all", "no text"));
    ring.change(ObjectRequest.of("DELETE", keys + "k2?w=all"));
    ring.change(put(keys + "expired?w=all", "1").with("X-Gramme-Expires-In", "1"));
    LocalRing.until(() -> ring.get(keys + "expired").isNotFound());

    String listed = export(new Network(it -> it.path().contains("/ranges")), "siblings", "mixed");

    assertThat(listed).contains("\"keys\":" + (KEYS + 1), "a sibling");
    Network whole = new Network(any -> false);
    assertThat(export(whole, "siblings", "mixed")).isEqualTo(listed);
    assertThat(whole.count("/records")).as("reads of the large key").isOne();
    Network failing = new Network(it -> it.path().contains("/ranges?partition=3&after=k"));
    assertThat(export(failing, "siblings", "mixed")).isEqualTo(listed);
    assertThat(failing.count("/index/")).isPositive();
  }

  @ParameterizedTest
  @CsvSource({"default, three, 3, 0", "default, single, 1, 0", "siblings, kept, 3, 1"})
  @Order(2)
  void emptiesRangesOnlyWithLastWriteWins(String type, String bucket, int replicas, int batches)
      throws Exception {
    String path = "/types/" + type + "/buckets/" + bucket;
    ring.configure(path, "'gramme_changes':true,'n_val':" + replicas);
    String cursor;
    Network network;
    CommandRun run;
    int attempts = 0;
    // A stall of the machine lets a request fail, and the count is then only a lower bound.
    do {
      fill(type, bucket);
      LocalRing.until(() -> ring.read(path + "/changes").has("cursor"));
      cursor = ring.read(path + "/changes").path("cursor").asText();
      network = new Network(any -> false);
      run = run(network, "empty", bucket, "--type", type, "--yes");
      assertThat(run(LocalRing.CLIENT, "count", bucket, "--type", type).out()).isEqualTo("0\n");
    } while (run.out().startsWith("Deleted at least") && ++attempts < 3);

    assertThat(run.out()).startsWith("Deleted " + KEYS + " keys");
    assertThat(Math.min(1, network.count("/batch"))).isEqualTo(batches);
    assertThat(ring.read(path + "/index/group_bin/a?count=true").path("count").asInt(-1)).isZero();
    String deletes = path + "/changes?max=1000&cursor=" + cursor;
    LocalRing.until(() -> ring.read(deletes).path("changes").size() == KEYS);
    ring.change(put(path + "/keys/k1", "again"));
    assertThat(ring.get(path + "/keys/k1").text()).isEqualTo("again");
  }

  @Test
  @Order(3)
  void emptiesTheRestAndStatesALowerBoundAfterALostResponse() throws Exception {
    fill("default", "lost");
    Network network =
        new Network(it -> it.method().equals("DELETE") && it.path().contains("partition=3"));

    assertThat(run(network, "empty", "lost", "--yes").out()).startsWith("Deleted at least ");
    assertThat(run(network, "count", "lost").out()).isEqualTo("0\n");
  }

  @Test
  @Order(3)
  void importsInLargeBatchesAndInSmallOnesAfterALostResponse() throws Exception {
    int keys = 3_000;
    Path rows =
        Files.write(
            folder.resolve("many.jsonl"),
            IntStream.range(0, keys).mapToObj("{\"id\":%d}"::formatted).toList());
    AtomicInteger large = new AtomicInteger();
    Network network = new Network(it -> isLargeBatch(it) && large.incrementAndGet() % 2 == 1);
    // A busy machine keeps the batches small, and later runs have warm code.
    for (int attempt = 0; attempt < 5 && large.get() < 2; attempt++) {
      String bucket = "many" + attempt;
      List<String> words =
          new ArrayList<>(List.of("import", rows.toString(), "--key", "id", "--bucket", bucket));
      words.addAll(List.of("--state", folder.resolve(bucket).toString()));
      assertThat(run(network, words.toArray(String[]::new)).out()).contains(keys + " copied");
      assertThat(run(network, words.toArray(String[]::new)).out()).contains(keys + " equal");
      assertThat(run(network, "count", bucket).out()).isEqualTo(keys + "\n");
    }
    assertThat(large).hasValueGreaterThan(1);
  }

  private static boolean isLargeBatch(ObjectRequest request) {
    return request.path().equals("/internal/records")
        && RecordBatch.fromBytes(Blob.wrap(request.body())).items().size()
            > RecordBatch.SLICE_ITEMS;
  }

  @ParameterizedTest
  @CsvSource({"ranges, ''", "listed, /ranges"})
  @Order(3)
  void emptiesTheSiblingsThatLastWriteWinsHides(String bucket, String lost) throws Exception {
    String path = "/types/siblings/buckets/" + bucket;
    fill("siblings", bucket);
    for (int key = 0; key < 10; key++) ring.change(put(path + "/keys/k" + key + "?w=all", "later"));
    String behindTombstone = path + "/keys/behind?w=all";
    ring.change(put(behindTombstone, "deleted"));
    String context = ring.get(path + "/keys/behind").context();
    ring.change(put(behindTombstone, "hidden"));
    ring.change(ObjectRequest.of("DELETE", behindTombstone).with("X-Riak-Vclock", context));
    ring.forceSiblings(path, false);

    // Without the confirmation of its deletes, the command must not succeed.
    Network network =
        new Network(it ->
            !lost.isEmpty() && it.path().contains(lost) && !it.path().contains("confirm=true"));
    run(network, "empty", bucket, "--type", "siblings", "--yes", "--reset-properties");
    assertThat(run(network, "count", bucket, "--type", "siblings").out()).isEqualTo("0\n");
  }

  @Test
  @Order(3)
  void writesAConditionalDeleteWithAContextAlsoWithoutAValue() throws Exception {
    String key = "/types/siblings/buckets/repeated/keys/k";
    ring.change(put(key, "1"));
    ring.change(ObjectRequest.of("DELETE", key));
    String context = ring.get(key).context();
    ObjectRequest repeat =
        ObjectRequest.of("DELETE", key)
            .with("X-Riak-Vclock", context)
            .with("X-Riak-If-Not-Modified", context);
    assertThat(ring.send(repeat).status()).isEqualTo(404);
    assertThat(ring.send(repeat).status()).as("after a new tombstone").isEqualTo(412);
  }

  @Test
  @Order(3)
  void overwritesTheSiblingsThatLastWriteWinsHides() throws Exception {
    String path = "/types/siblings/buckets/replaced";
    fill("siblings", "replaced");
    for (int key = 0; key < 10; key++) ring.change(put(path + "/keys/k" + key + "?w=all", "later"));
    ring.forceSiblings(path, false);
    // One key takes a read of its own, and more take a bulk read.
    for (int keys : new int[] {1, 10}) overwrite("siblings", "replaced", IntStream.range(0, keys));
    ring.forceSiblings(path, true);
    for (int key = 0; key < 10; key++)
      assertThat(ring.get(path + "/keys/k" + key).text()).isEqualTo("{\"id\":\"k%d\"}", key);
  }

  private static void overwrite(String type, String bucket, IntStream keys) throws Exception {
    Path work = Files.createTempDirectory(folder, "overwrite");
    Path rows =
        Files.write(
            work.resolve("rows.jsonl"), keys.mapToObj("{\"id\":\"k%d\"}"::formatted).toList());
    String command =
        "import %s --type %s --bucket %s --key id --overwrite --state %s"
            .formatted(rows, type, bucket, work.resolve("state"));
    CommandRun run = CommandRun.at(ring.address(), "", command.split(" "));
    assertThat(run.exit()).as("%s", run).isZero();
  }

  @Test
  @Order(4)
  void exportsAndEmptiesRangesWithoutAMember() throws Exception {
    fill("default", "degraded");
    ring.stop(MEMBERS - 1);
    assertThat(rangeStatuses("GET", "'r':'quorum'")).containsOnly(200);
    assertThat(rangeStatuses("GET", "'r':'all'")).containsOnly(200, 409);
    assertThat(rangeStatuses("GET", "'r':1,'pr':'all'")).containsOnly(200, 409);
    assertThat(rangeStatuses("DELETE", "'pr':0,'w':'all'")).containsOnly(409);
    ring.configure("/buckets/strict", "'pr':'all'");
    List<Key> keys = IntStream.range(0, 64).mapToObj(it -> Key.of("strict", "k" + it)).toList();
    assertThat(
            ring.send(
                    ObjectRequest.of("POST", "/buckets/strict/records")
                        .with("Content-Type", "application/octet-stream")
                        .with(RecordPage.request(keys)))
                .status())
        .isEqualTo(503);
    Network network = new Network(any -> false);

    assertThat(export(network, "default", "degraded")).contains("\"keys\":" + KEYS);
    assertThat(run(network, "empty", "degraded", "--yes").out())
        .startsWith("Deleted " + KEYS + " keys");

    assertThat(network.count("/records") + network.count("/batch")).isZero();
    ring.start(MEMBERS - 1);
    ring.awaitSettled();
    assertThat(run(network, "count", "degraded", "--r", "all").out()).isEqualTo("0\n");
  }

  /** The responses for the eight partitions of an empty bucket, after a change of properties. */
  private static List<Integer> rangeStatuses(String method, String properties) throws Exception {
    ring.configure("/buckets/strict", properties);
    List<Integer> statuses = new ArrayList<>();
    for (int partition = 0; partition < 8; partition++)
      statuses.add(
          ring.send(ObjectRequest.of(method, "/buckets/strict/ranges?partition=" + partition))
              .status());
    return statuses;
  }

  private static void fill(String type, String bucket) throws Exception {
    Path rows = folder.resolve(bucket + ".csv");
    Files.writeString(
        rows,
        IntStream.range(0, KEYS)
            .mapToObj(key -> "k" + key + ",a," + TEXT + "\n")
            .collect(Collectors.joining("", "id,group,text\n", "")));
    List<String> words = new ArrayList<>(List.of("import", rows.toString(), "--type", type));
    words.addAll(List.of("--bucket", bucket, "--key", "id", "--index", "group", "--add-missing"));
    words.addAll(List.of("--state", Files.createTempDirectory(folder, "state").toString()));
    run(LocalRing.CLIENT, words.toArray(String[]::new));
  }

  /** The lines without the first, which has the time of the export. */
  private static String export(NodeClient client, String type, String bucket) throws Exception {
    Path file = Files.createTempDirectory(folder, "export").resolve("keys.jsonl");
    run(client, "export", bucket, "--type", type, "-o", file.toString());
    return Files.readString(file).replaceFirst(".*", "").replace(TEXT, "TEXT");
  }

  private static CommandRun run(NodeClient client, String... arguments) {
    CommandRun run = CommandRun.with(client, ring.address(), "", arguments);
    assertThat(run.exit()).as("%s", run).isZero();
    return run;
  }
}
