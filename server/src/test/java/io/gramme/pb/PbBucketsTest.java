package io.gramme.pb;

import static io.gramme.pb.PbConnection.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.gramme.core.model.Key;
import io.gramme.core.model.Partitions;
import io.gramme.documents.Documents;
import io.gramme.pb.wire.BucketRequest;
import io.gramme.pb.wire.Fun;
import io.gramme.pb.wire.GetTypeRequest;
import io.gramme.pb.wire.Hook;
import io.gramme.pb.wire.ListBucketsRequest;
import io.gramme.pb.wire.ListBucketsResponse;
import io.gramme.pb.wire.ListKeysRequest;
import io.gramme.pb.wire.ListKeysResponse;
import io.gramme.pb.wire.PreflistItem;
import io.gramme.pb.wire.PreflistRequest;
import io.gramme.pb.wire.PreflistResponse;
import io.gramme.pb.wire.Props;
import io.gramme.pb.wire.PropsResponse;
import io.gramme.pb.wire.SetBucketRequest;
import io.gramme.pb.wire.SetTypeRequest;
import io.gramme.process.WholeNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Lists, properties, types and preference lists at the Protocol Buffers port of a node. */
class PbBucketsTest {

  private static final int ONE = -2;
  private static final int QUORUM = -3;
  private static final int ALL = -4;
  private static final int DEFAULT = -5;
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir private static Path directory;
  private static WholeNode node;
  private PbConnection pb;

  @BeforeAll
  static void start() throws Exception {
    node = WholeNode.start(directory, "gramme.http.max-listing-bytes = 1000");
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  @BeforeEach
  void connect() throws Exception {
    pb = node.connect();
  }

  @AfterEach
  void close() throws Exception {
    pb.close();
  }

  @Test
  void streamsKeysInPartsAndThenDoneWithoutNames() throws Exception {
    List<String> keys = IntStream.range(0, 80).mapToObj(i -> i + "k".repeat(4_000)).toList();
    for (String key : keys) node.put("/buckets/listed/keys/" + key, "milk");
    node.put("/buckets/listed/keys/deleted", "milk");
    node.delete("/buckets/listed/keys/deleted");
    pb.send(17, ListKeysRequest.newBuilder().setBucket(bytes("listed")).build());
    pb.send(1, Empty.getDefaultInstance());
    List<List<String>> parts = new ArrayList<>();
    ListKeysResponse frame;
    while (!(frame = keysFrame()).hasDone()) parts.add(texts(frame.getKeysList()));
    assertThat(frame).isEqualTo(ListKeysResponse.newBuilder().setDone(true).build());
    assertThat(parts).hasSizeGreaterThan(1).noneMatch(List::isEmpty);
    assertThat(parts.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(keys);
    assertThat(pb.receive().code()).as("the ping that has waited").isEqualTo(2);
  }

  @Test
  void sendsOnlyDoneForEmptyBucket() throws Exception {
    pb.send(17, ListKeysRequest.newBuilder().setBucket(bytes("empty")).build());
    assertThat(keysFrame()).isEqualTo(ListKeysResponse.newBuilder().setDone(true).build());
  }

  @Test
  void listsBucketsInOneFrameWithoutDoneOrAsStream() throws Exception {
    createType("shelves", "{}");
    var request = ListBucketsRequest.newBuilder().setType(bytes("shelves"));
    pb.call(15, request.build(), 16);
    node.put("/types/shelves/buckets/%FF%00/keys/a", "milk");
    var names = ListBucketsResponse.newBuilder();
    names.addBuckets(ByteString.copyFrom(new byte[] {-1, 0}));
    assertThat(pb.call(15, request.build(), 16, ListBucketsResponse.parser()))
        .isEqualTo(names.build());
    assertThat(pb.call(15, request.setStream(true).build(), 16, ListBucketsResponse.parser()))
        .isEqualTo(names.build());
    assertThat(pb.receive().as(ListBucketsResponse.parser()))
        .isEqualTo(ListBucketsResponse.newBuilder().setDone(true).build());

    node.put("/types/shelves/buckets/" + "b".repeat(1_000) + "/keys/a", "milk");
    assertThat(pb.error(15, request.setStream(false).build()))
        .startsWith("a complete list has at most 1000 bytes of names");
  }

  @Test
  void endsListWithTimeout() throws Exception {
    var request = ListKeysRequest.newBuilder().setBucket(bytes("listed")).setTimeout(1);
    assertThat(pb.error(17, request.build())).isEqualTo("timeout");
  }

  @Test
  void returnsAllDefaultsExceptFieldsThatOlderClientsReject() throws Exception {
    Props expected =
        Props.newBuilder()
            .setNVal(3)
            .setAllowMult(false)
            .setLastWriteWins(false)
            .setHasPrecommit(true)
            .setHasPostcommit(true)
            .setChashKeyfun(function("riak_core_util", "chash_std_keyfun"))
            .setLinkfun(function("riak_kv_wm_link_walker", "mapreduce_linkfun"))
            .setOldVclock(86_400)
            .setYoungVclock(20)
            .setBigVclock(50)
            .setSmallVclock(50)
            .setPr(0)
            .setR(QUORUM)
            .setW(QUORUM)
            .setPw(0)
            .setDw(QUORUM)
            .setRw(QUORUM)
            .setBasicQuorum(false)
            .setNotfoundOk(true)
            .build();
    assertThat(props("default", "fresh")).isEqualTo(expected);
    assertThat(pb.call(31, GetTypeRequest.getDefaultInstance(), 20, PropsResponse.parser()))
        .isEqualTo(PropsResponse.newBuilder().setProps(expected).build());
  }

  @Test
  void changesOnlyPresentFieldsAndResetsThem() throws Exception {
    createType("changes", "{}");
    Props before = props("changes", "b");
    Props change =
        Props.newBuilder()
            .setNVal(2)
            .setR(ONE)
            .setW(ALL)
            .setPw(1)
            .setNotfoundOk(false)
            .setOldVclock(-1)
            .build();
    set("changes", "b", change);
    assertThat(props("changes", "b")).isEqualTo(before.toBuilder().mergeFrom(change).build());
    assertThat(node.get("/types/changes/buckets/b/props").body())
        .contains("\"r\":\"one\"", "\"w\":\"all\"", "\"pw\":1", "\"old_vclock\":4294967295");

    set("changes", "b", Props.newBuilder().setR(DEFAULT).build());
    assertThat(props("changes", "b").getR()).isEqualTo(QUORUM);
    copy(
        "changes",
        "b",
        "{\"repl\":\"fullsync\",\"precommit\":[{\"mod\":\"m\",\"fun\":\"f\"},{\"name\":\"check\"}]}");
    assertThat(props("changes", "b").getRepl()).isEqualTo(Props.Repl.FULLSYNC);
    assertThat(props("changes", "b").getPrecommitList())
        .containsExactly(
            Hook.newBuilder().setFun(function("m", "f")).build(),
            Hook.newBuilder().setName(bytes("check")).build());
    set("changes", "b", Props.newBuilder().setHasPrecommit(true).build());
    assertThat(props("changes", "b").getPrecommitList()).isEmpty();

    pb.call(29, bucket("changes", "b"), 30);
    assertThat(props("changes", "b")).isEqualTo(before);
  }

  @Test
  void changesNothingWhenClientSendsBackWhatItHasRead() throws Exception {
    createType("echo", "{\"datatype\":\"hll\"}");
    String stored = node.get("/types/echo/buckets/b/props").body();
    Props read = props("echo", "b");
    assertThat(read.getDatatype()).isEqualTo(bytes("hll"));
    assertThat(read.getHllPrecision()).isEqualTo(14);
    set("echo", "b", read);
    pb.call(32, setType("echo", read), 22);
    assertThat(node.get("/types/echo/buckets/b/props").body()).isEqualTo(stored);

    pb.call(32, setType("echo", Props.newBuilder().setNVal(2).build()), 22);
    assertThat(props("echo", "b").getNVal()).as("follows its type").isEqualTo(2);
  }

  @Test
  @Tag("long")
  void logsAndAuditsChange() throws Exception {
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    Logger auditLog = (Logger) LoggerFactory.getLogger("gramme.audit");
    List<Logger> loggers =
        List.of(auditLog, (Logger) LoggerFactory.getLogger("io.gramme.api.buckets"));
    loggers.forEach(logger -> logger.addAppender(log));
    Level before = auditLog.getLevel();
    auditLog.setLevel(Level.INFO);
    try {
      set("default", "logged", props("default", "logged").toBuilder().setNVal(4).build());
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(log.list)
                  .extracting(ILoggingEvent::getFormattedMessage)
                  .filteredOn(line -> line.contains("logged"))
                  .satisfiesExactlyInAnyOrder(
                      warning ->
                          assertThat(warning)
                              .startsWith(
                                  "Properties of the bucket default/logged stored: after a change"),
                      audit ->
                          assertThat(audit)
                              .contains("\"pb set bucket\"", "\"outcome\":\"allowed\"")));
    } finally {
      auditLog.setLevel(before);
      loggers.forEach(logger -> logger.detachAppender(log));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"text\"",
        "-1",
        "1.5",
        "99999999999999999999",
        "[]",
        "[7,{\"mod\":1},{\"mod\":\"m\"},{\"name\":[]},{\"name\":\"n\",\"more\":1}]",
        "{\"jsanon\":\"source\"}",
        "{\"mod\":\"m\",\"fun\":\"f\",\"more\":1}"
      })
  void readsAndKeepsAnyJsonThatHttpHasStored(String json) throws Exception {
    String bucket = "shape" + json.hashCode();
    String fields =
        Stream.of(
                "precommit postcommit has_precommit chash_keyfun linkfun old_vclock backend search",
                "repl search_index consistent write_once hll_precision")
            .flatMap(names -> Stream.of(names.split(" ")))
            .map(name -> "\"" + name + "\":" + json)
            .collect(Collectors.joining(","));
    String path = "/buckets/" + bucket + "/props";
    copy("default", bucket, "{" + fields + "}");
    String stored = node.get(path).body();

    Props read = props("default", bucket);
    assertThat(List.of(read.getChashKeyfun(), read.getLinkfun()))
        .allMatch(function -> function.hasModule() && function.hasFunction());
    assertThat(read.getPrecommitList()).allMatch(Hook::hasName);
    assertThat(read.hasOldVclock()).isTrue();
    set("default", bucket, read.toBuilder().setNVal(2).build());
    assertThat(node.get(path).body()).isEqualTo(stored.replace("\"n_val\":3", "\"n_val\":2"));
  }

  @Test
  void rejectsInvalidPropertiesAndChangesNothing() throws Exception {
    Props before = props("default", "invalid");
    assertThat(refusal(Props.newBuilder().setNVal(0).setAllowMult(true)))
        .startsWith("Invalid bucket properties: n_val accepts 1 to ");
    assertThat(refusal(Props.newBuilder().setNVal(-1))).contains("n_val accepts");
    assertThat(refusal(Props.newBuilder().setR(4))).contains("r accepts 0 to 3");
    assertThat(refusal(Props.newBuilder().setDatatype(bytes("set")))).contains("datatype accepts");
    assertThat(refusal(Props.newBuilder().setBackend(ByteString.copyFrom(new byte[] {-1}))))
        .isEqualTo("Invalid bucket properties: backend accepts only text in UTF-8");
    assertThat(refusal(Props.newBuilder().addPostcommit(Hook.getDefaultInstance())))
        .contains("postcommit accepts");
    assertThat(refusal(Props.newBuilder().setLinkfun(Fun.newBuilder().setModule(bytes("m")))))
        .contains("linkfun accepts");
    assertThat(refusal(Props.newBuilder().setNVal(2).setWriteOnce(true)))
        .startsWith("nothing was changed, because write_once has no effect");
    assertThat(
            refusal(Props.newBuilder().addPrecommit(Hook.newBuilder().setFun(function("m", "f")))))
        .contains("precommit has no effect");
    assertThat(props("default", "invalid")).isEqualTo(before);
  }

  @Test
  void rejectsUnknownTypesAndEmptyNamesWithRiaksTexts() throws Exception {
    for (String type : List.of("unknown", "no name")) {
      assertThat(pb.error(31, GetTypeRequest.newBuilder().setType(bytes(type)).build()))
          .isEqualTo("Invalid bucket type: " + type);
      assertThat(pb.error(32, setType(type, Props.newBuilder().setNVal(2).build())))
          .isEqualTo("Invalid bucket properties: not_active");
      String unknown = "No bucket-type named '" + type + "'";
      assertThat(pb.error(19, bucket(type, "b"))).isEqualTo(unknown);
      assertThat(pb.error(29, bucket(type, "b"))).isEqualTo(unknown);
      assertThat(pb.error(15, ListBucketsRequest.newBuilder().setType(bytes(type)).build()))
          .isEqualTo(unknown);
    }
    assertThat(node.get("/types/unknown/props").statusCode()).isEqualTo(404);
    assertThat(pb.error(31, GetTypeRequest.newBuilder().setType(ByteString.EMPTY).build()))
        .isEqualTo("Type cannot be zero-length");
    assertThat(pb.error(17, ListKeysRequest.getDefaultInstance()))
        .isEqualTo("Bucket cannot be zero-length");
    assertThat(pb.error(33, PreflistRequest.newBuilder().setBucket(bytes("b")).build()))
        .isEqualTo("Key cannot be zero-length");
  }

  @Test
  void namesPartitionAndNodeOfKey() throws Exception {
    var request = PreflistRequest.newBuilder().setBucket(bytes("carts")).setKey(bytes("ann"));
    assertThat(pb.call(33, request.build(), 34, PreflistResponse.parser()).getItemsList())
        .containsExactly(
            PreflistItem.newBuilder()
                .setPartition(new Partitions(8).of(Key.of("carts", "ann")))
                .setNode(bytes("ann"))
                .setPrimary(true)
                .build());
  }

  @Test
  void namesPortAndItsConnectionsToOperators() throws Exception {
    assertThat(json("/internal/self").path("pb_port").asInt()).isEqualTo(node.pbPort());
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> {
          JsonNode member = json("/admin/overview").path("members").path(0);
          assertThat(member.path("pb_port").asInt()).isEqualTo(node.pbPort());
          assertThat(member.path("pb_connections").asInt()).isEqualTo(1);
        });
  }

  private ListKeysResponse keysFrame() throws Exception {
    PbConnection.Received frame = pb.receive();
    assertThat(frame.code()).isEqualTo(18);
    return frame.as(ListKeysResponse.parser());
  }

  private Props props(String type, String bucket) throws Exception {
    return pb.call(19, bucket(type, bucket), 20, PropsResponse.parser()).getProps();
  }

  private void set(String type, String bucket, Props props) throws Exception {
    var request = SetBucketRequest.newBuilder().setType(bytes(type)).setBucket(bytes(bucket));
    pb.call(21, request.setProps(props).build(), 22);
  }

  private String refusal(Props.Builder props) throws Exception {
    return pb.error(
        21, SetBucketRequest.newBuilder().setBucket(bytes("invalid")).setProps(props).build());
  }

  private static BucketRequest bucket(String type, String bucket) {
    return BucketRequest.newBuilder().setType(bytes(type)).setBucket(bytes(bucket)).build();
  }

  private static SetTypeRequest setType(String type, Props props) {
    return SetTypeRequest.newBuilder().setType(bytes(type)).setProps(props).build();
  }

  private static Fun function(String module, String name) {
    return Fun.newBuilder().setModule(bytes(module)).setFunction(bytes(name)).build();
  }

  private static List<String> texts(List<ByteString> names) {
    return names.stream().map(ByteString::toStringUtf8).toList();
  }

  private static void createType(String type, String props) throws Exception {
    assertThat(node.post("/types/" + type, "{\"props\":" + props + "}").statusCode())
        .isEqualTo(204);
  }

  /** Changes a bucket as an import does, which also carries properties without effect. */
  private static void copy(String type, String bucket, String props) throws Exception {
    String name =
        Base64.getUrlEncoder().withoutPadding().encodeToString(bytes(bucket).toByteArray());
    putJson(
        "/admin/restore/properties?type=" + type + "&bucket=" + name, "{\"props\":" + props + "}");
  }

  private static void putJson(String path, String json) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + node.address() + path))
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(json))
            .build();
    assertThat(HTTP.send(request, BodyHandlers.discarding()).statusCode()).isEqualTo(204);
  }

  private static JsonNode json(String path) throws Exception {
    return Documents.parse(node.get(path).body().getBytes(StandardCharsets.UTF_8)).orElseThrow();
  }
}
