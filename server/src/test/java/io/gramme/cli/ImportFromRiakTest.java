package io.gramme.cli;

import static io.gramme.cli.FakeRiak.text;
import static io.gramme.cli.LocalRing.json;
import static io.gramme.cli.LocalRing.put;
import static io.gramme.pb.PbConnection.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gramme.cli.copy.importing.ImportOptions;
import io.gramme.cli.copy.riak.RiakOptions;
import io.gramme.cli.copy.riak.RiakSource;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.terminal.Console;
import io.gramme.pb.PbConnection;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.GetResponse;
import io.gramme.pb.wire.Link;
import io.gramme.pb.wire.Pair;
import io.gramme.pb.wire.PutRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports from a second node of ours, and from a {@link FakeRiak}. */
@Tag("copies")
class ImportFromRiakTest {

  private static final ByteString ODD =
      ByteString.copyFrom(new byte[] {0, -1, '\n', '/', ',', ' '});

  private static LocalRing riak;
  private static LocalRing ring;
  private static String riakAddress;

  @TempDir Path state;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    riak = LocalRing.create(folder.resolve("riak"), 1, 8);
    ring = LocalRing.create(folder.resolve("ring"), 1, 8);
    riakAddress = "127.0.0.1:" + riak.read("/internal/self").path("pb_port").asInt();
  }

  @AfterAll
  static void stop() throws Exception {
    riak.stop();
    ring.stop();
  }

  @Test
  void copiesEveryByteOfSiblingsWithTheirTimes() throws Exception {
    riak.change(
        LocalRing.json(
            "POST",
            "/admin/restore/properties?type=carts",
            "{'props':{'n_val':1,'precommit':[{'mod':'m','fun':'f'}]}}"));
    riak.configure("/types/carts/buckets/odd", "'notfound_ok':false");
    Content.Builder content =
        text("a")
            .setCharset(bytes("latin1"))
            .setContentEncoding(bytes("gzip"))
            .addLinks(Link.newBuilder().setBucket(ODD).setKey(ODD).setTag(ODD))
            .addUsermeta(Pair.newBuilder().setKey(ODD).setValue(ODD))
            .addIndexes(Pair.newBuilder().setKey(bytes("tag_bin")).setValue(ODD));
    var write = PutRequest.newBuilder().setType(bytes("carts")).setBucket(bytes("odd")).setKey(ODD);
    try (PbConnection pb = riak.connect()) {
      pb.call(11, write.setContent(content).build(), 12);
      pb.call(11, write.setContent(text("").setValue(ODD)).build(), 12);
    }

    ImportRun run = copy("odd", "carts");

    assertThat(run.out()).as(run.err()).isEqualTo("1 key: 1 copied.");
    assertThat(run.err()).contains("bucket type carts: precommit has no effect");
    assertThat(contents(ring, "carts", "odd", ODD))
        .hasSize(2)
        .isEqualTo(contents(riak, "carts", "odd", ODD));
    String props = "/types/carts/buckets/odd/props";
    assertThat(ring.read(props)).isEqualTo(riak.read(props));
    assertThat(verify("odd", "carts").exit()).isZero();
  }

  @Test
  void copiesDataTypesOnceAndRejectsSketches() throws Exception {
    Map<String, String> updates =
        Map.of(
            "counter", "{'increment':-5}",
            "set", "{'add_all':['a','b']}",
            "gset", "{'add_all':['c']}",
            "hll", "{'add_all':['d']}",
            "map",
                "{'update':{'n_counter':0,'f_flag':'enable','m_map':{'update':{'r_register':'x','s_set':{'add':'e'}}}}}");
    for (var each : updates.entrySet()) {
      riak.createType(each.getKey(), "'n_val':1,'datatype':'" + each.getKey() + "'");
      riak.change(json("POST", typed(each.getKey()), each.getValue()));
    }
    riak.change(json("POST", typed("map"), "{'update':{'f_flag':'disable'}}"));
    String[] types = updates.keySet().toArray(String[]::new);

    ImportRun first = copy("typed", types);
    riak.change(json("POST", typed("counter"), "{'increment':1}"));
    ring.change(json("POST", typed("counter"), "{'increment':100}"));
    ImportRun second = copy("typed", types);

    assertThat(first.out()).as(first.err()).isEqualTo("5 keys: 4 copied; 1 rejected.");
    assertThat(second.out())
        .isEqualTo("5 keys: 1 copied beside writes of clients; 3 equal; 1 rejected.");
    assertThat(second.exit()).isEqualTo(1);
    assertThat(rejected()).singleElement().asString().contains("\"type\":\"hll\"", "estimate");
    assertThat(ring.read(typed("counter")).path("value").asLong()).isEqualTo(96);
    for (String type : List.of("set", "gset", "map"))
      assertThat(ring.read(typed(type)).get("value"))
          .isEqualTo(riak.read(typed(type)).get("value"));
  }

  @Test
  void followsChangesAndDeletesButKeepsWritesOfClients() throws Exception {
    riak.createType("lww", "'n_val':1,'allow_mult':false");
    String keys = "/types/lww/buckets/moving/keys/";
    for (String key : List.of("same", "changed", "deleted", "both"))
      riak.change(put(keys + key, "1"));
    copy("moving", "lww");
    ring.change(put(keys + "both", "client"));
    ring.change(put(keys + "new", "client"));
    riak.change(put(keys + "both", "2"));
    riak.change(put(keys + "changed", "2"));
    riak.change(put(keys + "added", "2"));
    riak.change(ObjectRequest.of("DELETE", keys + "deleted"));

    ImportRun before = verify("moving", "lww");
    ImportRun run = copy("moving", "lww");

    assertThat(before.exit()).isEqualTo(1);
    assertThat(before.out().lines())
        .containsExactly(
            "lww/moving/added: only in the source",
            "lww/moving/both: the value differs",
            "lww/moving/changed: the value differs",
            "lww/moving/deleted: only in this ring",
            "lww/moving/new: only in this ring",
            "6 keys: 1 equal; 1 only in the source; 2 only in this ring; 2 different.");
    assertThat(run.out()).contains("2 copied; 1 deleted", "1 equal; 1 kept", "1 rejected");
    assertThat(ring.get(keys + "deleted").status()).isEqualTo(404);
    assertThat(ring.get(keys + "changed").text()).isEqualTo("2");
    assertThat(ring.get(keys + "both").text()).isEqualTo("client");
    assertThat(ring.get(keys + "new").text()).isEqualTo("client");
  }

  @Test
  void rejectsABucketThatIsNotEmptyWithoutItsStateDirectory() throws Exception {
    riak.change(put("/buckets/used/keys/k", "riak"));
    ring.change(put("/buckets/used/keys/other", "client"));

    ImportRun run = copy("used");

    assertThat(run.exit()).isEqualTo(1);
    assertThat(run.err()).contains("The bucket default/used is not empty");
    assertThat(ring.get("/buckets/used/keys/k").status()).isEqualTo(404);
  }

  @Test
  void copiesFromBitcaskThroughRiaksErrors() throws Exception {
    try (FakeRiak fake = new FakeRiak()) {
      fake.put("", text("no name"));
      fake.put("large", text("x".repeat((1 << 20) + 1)));
      fake.put("count", text("opaque").setContentType(bytes("application/riak_counter")));
      fake.put("half", text("a"), text("").setDeleted(true));
      fake.put("tombstone", text("").setDeleted(true));
      for (String key : List.of("repaired", "broken", "rare")) fake.put(key, text(key));
      fake.fail("repaired", 1, "{r_val_unsatisfied,3,2}");
      fake.fail("broken", 1, "Error processing incoming message: error:badarg");
      fake.onOneReplica.add("rare");

      ImportRun first = run(fake.address(), false, List.of());

      assertThat(first.out())
          .as(first.err())
          .isEqualTo("8 keys: 4 copied; 1 deleted or expired in the source; 3 rejected.");
      assertThat(first.err()).contains("bucket default/old: backend has no effect");
      assertThat(String.join("\n", rejected()))
          .contains("has 0 bytes", "badarg", "gramme.http.max-value-bytes");
      assertThat(ring.get("/buckets/old/counters/count").text()).isEqualTo("" + FakeRiak.COUNTER);
      assertThat(ring.get("/buckets/old/keys/rare").text()).isEqualTo("rare");
      assertThat(contents(ring, "default", "old", bytes("half")))
          .extracting(Content::getDeleted)
          .containsExactly(true, false);

      fake.keys.keySet().removeAll(Set.of("", "large"));
      fake.unlisted.add("repaired");
      ImportRun second = run(fake.address(), false, List.of());

      assertThat(second.out()).startsWith("6 keys: 1 copied; 4 equal;");
      assertThat(second.exit()).isZero();
      assertThat(rejected()).isEmpty();

      for (int i = 100; i < 300; i++) fake.put("k" + i, text("v"));
      fake.fail(
          "k299", 1, "Permission denied: User 'u' does not have 'riak_kv.get' on default/old");
      ImportRun stopped = run(fake.address(), false, List.of());
      int lists = fake.lists();
      ImportRun continued = run(fake.address(), false, List.of());

      assertThat(stopped.err()).contains("does not return keys: Permission denied");
      assertThat(continued.err()).contains("Continuing an interrupted import after 192 keys");
      assertThat(continued.out()).startsWith("206 keys: 200 copied; 5 equal;");
      assertThat(fake.lists()).isEqualTo(lists);
    }
  }

  @Test
  void namesAnUnknownTypeAndThePortForHttp() throws Exception {
    assertThat(copy("any", "none").err())
        .contains("cannot read the properties of the bucket type none");
    try (ServerSocket http = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      var answer = Executors.newSingleThreadExecutor();
      answer.submit(() -> {
        try (Socket socket = http.accept()) {
          socket.getOutputStream().write(bytes("HTTP/1.1 400 Bad Request\r\n\r\n").toByteArray());
          return socket.getInputStream().readAllBytes();
        }
      });
      answer.shutdown();
      assertThat(run("127.0.0.1:" + http.getLocalPort(), false, List.of()).err())
          .contains("this is its port for HTTP");
    }
  }

  private static String typed(String type) {
    return "/types/" + type + "/buckets/typed/datatypes/k";
  }

  private List<String> rejected() throws IOException {
    return Files.readAllLines(state.resolve("rejected.jsonl"));
  }

  /**
   * The list of the ring omits a key whose delete by an earlier run has failed at most replicas.
   */
  @Test
  void confirmsDeletedKeysOfACopiedBucket() throws Exception {
    riak.change(LocalRing.put("/buckets/swept/keys/k", "1"));
    var options =
        new RiakOptions(
            riakAddress,
            List.of(),
            List.of("swept"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    AtomicBoolean hasConfirmed = new AtomicBoolean();
    MirrorPair.Network recording =
        (node, request, client) -> {
          if (request.path().contains("/swept/ranges?confirm=true")) hasConfirmed.set(true);
          return client.exchange(node, request);
        };

    ImportRun run =
        ImportRun.of(
            new MirrorPair.Client(recording, LocalRing.CLIENT),
            ring,
            new ImportOptions(state, OptionalInt.empty(), false, false),
            folder -> RiakSource.open(options, folder, Console.silent()));

    assertThat(run.out()).as(run.err()).isEqualTo("1 key: 1 copied.");
    assertThat(hasConfirmed).isTrue();
  }

  private ImportRun copy(String bucket, String... types) {
    return run(riakAddress, false, List.of(bucket), types);
  }

  private ImportRun verify(String bucket, String... types) {
    return run(riakAddress, true, List.of(bucket), types);
  }

  private ImportRun run(
      String address, boolean isVerifying, List<String> buckets, String... types) {
    RiakOptions options =
        new RiakOptions(
            address, List.of(types), buckets, Optional.empty(), Optional.empty(), Optional.empty());
    return ImportRun.of(
        ring, state, isVerifying, folder -> RiakSource.open(options, folder, Console.silent()));
  }

  /** The siblings of a key, without the tags that follow from their dots. */
  private static List<Content> contents(
      LocalRing node, String type, String bucket, ByteString key) {
    var get = GetRequest.newBuilder().setType(bytes(type)).setBucket(bytes(bucket)).setKey(key);
    try (PbConnection pb = node.connect()) {
      return pb.call(9, get.build(), 10, GetResponse.parser()).getContentList().stream()
          .map(it -> it.toBuilder().clearVtag().build())
          .toList();
    }
  }
}
