package io.gramme.multijvm;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.gramme.multijvm.CornerRequest.frame;
import static io.gramme.multijvm.CornerRequest.get;
import static io.gramme.multijvm.CornerRequest.http;
import static io.gramme.multijvm.CornerRequest.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.pb.frame.Code;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.GetDataTypeRequest;
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.IndexRequest;
import io.gramme.pb.wire.ListKeysRequest;
import io.gramme.pb.wire.Op;
import io.gramme.pb.wire.Pair;
import io.gramme.pb.wire.PutRequest;
import io.gramme.pb.wire.SetOp;
import io.gramme.pb.wire.UpdateDataTypeRequest;
import io.gramme.service.backup.RecordPage;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Stores keys that are near several limits at once, and builds the costliest requests for them. */
final class Corners {
  private static final int VALUE_BYTES = 1 << 20;
  private static final int METADATA_BYTES = 62_000;
  private static final int KEY_BYTES = 4_096;
  private static final String SET = "/types/sets/buckets/sets/datatypes/";

  /**
   * The requests at one corner.
   *
   * @param clients the number of requests that are sent at once
   * @param requests stores the keys, and returns the kinds of requests
   */
  record Corner(String name, int clients, Supplier<List<CornerRequest>> requests) {}

  private final Jvms jvms;
  private final NodeProcess node;
  private final Random random;

  Corners(Jvms jvms, Random random) {
    this.jvms = jvms;
    this.node = jvms.node(1);
    this.random = random;
  }

  /** A corner can use the keys of earlier ones. */
  List<Corner> all() {
    return List.of(
        new Corner("siblings x metadata x value", 32, this::siblings),
        new Corner("small writes x large siblings", 64, this::smallWrites),
        new Corner("siblings x index entries", 24, this::entries),
        new Corner("long terms x long keys x queries", 64, this::queries),
        new Corner("term x expression", 6, this::expressions),
        new Corner("elements x readers", 16, this::elements),
        new Corner("context x removed elements", 16, this::removes),
        new Corner("pages x large values", 64, this::pages),
        new Corner("batches x values x metadata", 16, this::batches),
        new Corner("declared indexes x terms x siblings", 8, this::fields),
        new Corner("watches x value", 250, this::watches),
        new Corner("far times", 16, this::farTimes));
  }

  /** Stores a large value, and returns its write and its read at each port. */
  List<CornerRequest> largeValue(ObjectPath path) {
    CornerRequest put = put(path, value(VALUE_BYTES / 2));
    put.complete(node);
    return List.of(
        put,
        post(path.path(), json(List.of(letters(VALUE_BYTES / 2)))),
        get(path.path()),
        getFrame(path));
  }

  private List<CornerRequest> siblings() {
    Content.Builder content = value(160_000).addUsermeta(pair("tags", letters(METADATA_BYTES)));
    CornerRequest put =
        put(ObjectPath.siblings("siblings", "full"), content).expecting("all siblings");
    put.complete(node);
    return withReads(put, ObjectPath.siblings("siblings", "full"));
  }

  private List<CornerRequest> smallWrites() {
    List<CornerRequest> writes = new ArrayList<>();
    for (int key = 0; key < 4; key++) {
      ObjectPath path = ObjectPath.siblings("heavy", "k" + key);
      for (int sibling = 0; sibling < 2; sibling++) put(path, value(900_000)).complete(node);
      writes.add(put(path, value(8)));
    }
    return writes;
  }

  private List<CornerRequest> entries() {
    ObjectPath path = ObjectPath.siblings("entries", "many");
    for (int sibling = 0; sibling < 10; sibling++) put(path, shortTerms()).complete(node);
    return withReads(put(ObjectPath.plain("entries", "one"), shortTerms()), path);
  }

  private Content.Builder shortTerms() {
    Content.Builder content = value(1);
    for (int i = 0; i < 2_000; i++) content.addIndexes(pair("t_bin", letters(4)));
    return content;
  }

  private static List<CornerRequest> withReads(CornerRequest write, ObjectPath path) {
    return List.of(
        write,
        http(path.with("r", 3).path(), "300", it -> it.header("Accept", "multipart/mixed")),
        getFrame(path));
  }

  private static CornerRequest getFrame(ObjectPath path) {
    return frame(
        Code.GET,
        GetRequest.newBuilder()
            .setType(copyFromUtf8(path.type()))
            .setBucket(copyFromUtf8(path.bucket()))
            .setKey(copyFromUtf8(path.key())));
  }

  private List<CornerRequest> queries() {
    for (int i = 0; i < 64; i++)
      put(
              ObjectPath.plain("terms", letters(KEY_BYTES)),
              value(1).addIndexes(pair("t_bin", letters(METADATA_BYTES))))
          .complete(node);
    return List.of(
        get("/buckets/terms/index/t_bin/a/z?return_terms=true&max_results=15&r=3"),
        get("/buckets/terms/index/t_bin/a/z?stream=true&max_results=15"),
        frame(Code.INDEX, query().setReturnTerms(true).setMaxResults(15)),
        get("/buckets/terms/keys?keys=true"),
        frame(Code.LIST_KEYS, ListKeysRequest.newBuilder().setBucket(copyFromUtf8("terms"))));
  }

  private List<CornerRequest> expressions() {
    String path = "/buckets/terms/index/t_bin/a/b?term_regex=";
    String largest = "(?:[a-p]?){990}z";
    return List.of(
        get(path + encoded(largest)).expecting("400 Invalid query"),
        frame(Code.INDEX, query().setTermRegex(copyFromUtf8(largest))).expecting("Invalid query"),
        get(path + encoded("(?:[a-p]?){20}z")));
  }

  private List<CornerRequest> elements() {
    post("/types/sets", "{\"props\":{\"datatype\":\"set\"}}").expecting("20").complete(node);
    post(SET + "full", "{\"add_all\":" + json(numbers(60_000)) + "}").complete(node);
    return List.of(
        get(SET + "full?r=3"),
        post(SET + "full", "{\"add\":\"0\"}"),
        frame(
            Code.GET_DATA_TYPE,
            GetDataTypeRequest.newBuilder()
                .setType(copyFromUtf8("sets"))
                .setBucket(copyFromUtf8("sets"))
                .setKey(copyFromUtf8("full"))));
  }

  private List<CornerRequest> removes() {
    List<String> elements = numbers(100_000);
    SetOp.Builder remove = SetOp.newBuilder();
    elements.forEach(element -> remove.addRemoves(copyFromUtf8(element)));
    String context = unseen(4_000, Duration.ZERO).encoded();
    return List.of(
        post(
                SET + "none",
                "{\"remove_all\":" + json(elements) + ",\"context\":\"" + context + "\"}")
            .expecting("context"),
        frame(
                Code.UPDATE_DATA_TYPE,
                UpdateDataTypeRequest.newBuilder()
                    .setType(copyFromUtf8("sets"))
                    .setBucket(copyFromUtf8("sets"))
                    .setKey(copyFromUtf8("none"))
                    .setContext(ByteString.copyFrom(unseen(1_000, Duration.ZERO).toBytes()))
                    .setOp(Op.newBuilder().setSet(remove)))
            .expecting("context"));
  }

  /** JSON has two bytes for a quote. */
  private List<CornerRequest> pages() {
    FeedBucket bucket = FeedBucket.plain("pages");
    bucket.setFeed(jvms.clients(), true);
    String cursor =
        FeedBucket.parse(StoreClient.retrying(() -> bucket.now(node.client())))
            .get("cursor")
            .asText();
    List<Key> keys =
        numbers(8).stream().map(name -> new Key(Bucket.of("pages"), Blob.utf8(name))).toList();
    Content.Builder content = value(0).setValue(copyFromUtf8("\"".repeat(VALUE_BYTES)));
    for (Key key : keys) put(ObjectPath.plain("pages", key.name().text()), content).complete(node);
    String names = Base64.getUrlEncoder().withoutPadding().encodeToString(RecordPage.request(keys));
    return List.of(
        get("/buckets/pages/changes?max=1000&cursor=" + encoded(cursor)),
        get("/buckets/pages/records?names=" + names));
  }

  private List<CornerRequest> batches() {
    String metadata =
        numbers(1_000).stream().map(it -> '"' + it + "\":\"\"").collect(Collectors.joining(","));
    return List.of(
        post("/buckets/pages/batch", "{\"get\":" + json(Collections.nCopies(1_000, "1")) + "}")
            .expecting("200"),
        writes(7, "\"value\":\"" + letters(VALUE_BYTES) + '"'),
        writes(1, "\"value\":\"" + letters(8 * VALUE_BYTES - 100) + '"'),
        // The condition fails, so that the join does not wait for these keys.
        writes(900, "\"value\":1,\"if_match\":\"*\",\"metadata\":{" + metadata + "}"),
        get("/buckets/pages/index/$bucket/_?values=true"),
        get("/buckets/terms/index/t_bin/a/z?count=true&max_results=15"));
  }

  private static CornerRequest writes(int keys, String fields) {
    return post(
            "/buckets/batch-" + keys + "/batch",
            numbers(keys).stream()
                .map(key -> "{\"key\":\"" + key + "\"," + fields + "}")
                .collect(Collectors.joining(",", "{\"write\":[", "]}")))
        .expecting("200");
  }

  private List<CornerRequest> fields() {
    String declared =
        numbers(16).stream().map(it -> '"' + it + "_bin\":\"\"").collect(Collectors.joining(","));
    assertThat(
            node.client()
                .putProperties(
                    "fields", "{\"allow_mult\":true,\"gramme_indexes\":{" + declared + "}}")
                .status())
        .isEqualTo(204);
    ObjectPath path = ObjectPath.plain("fields", "many");
    for (int sibling = 0; sibling < 8; sibling++) put(path, terms(80)).complete(node);
    return List.of(
        put(path, value(1)),
        put(ObjectPath.plain("fields", letters(KEY_BYTES)), terms(30)).expecting("exceeds a limit"),
        get("/buckets/fields/index/0_bin/a/z?values=true").expecting("exceeds its limits"));
  }

  private Content.Builder terms(int bytes) {
    return value(0)
        .setValue(copyFromUtf8(json(Stream.generate(() -> letters(bytes)).limit(1_000).toList())));
  }

  private List<CornerRequest> watches() {
    ObjectPath path = ObjectPath.plain("watched", "rules");
    put(path, value(VALUE_BYTES)).complete(node);
    String tag = StoreClient.retrying(() -> node.client().get(path.with("r", 3))).header("ETag");
    return List.of(
        http(path.with("wait", 1_000).path(), "304", it -> it.header("If-None-Match", tag)));
  }

  private List<CornerRequest> farTimes() {
    return List.of(
        farWrite("X-Gramme-Write", "999999999999999999 1 repeat"),
        farWrite("X-Riak-Vclock", unseen(1_000, Duration.ofDays(365)).encoded()));
  }

  private static CornerRequest farWrite(String header, String text) {
    return http(
        ObjectPath.siblings("times", "far").path(),
        "context",
        it ->
            it.header("Content-Type", "text/plain")
                .header(header, text)
                .PUT(BodyPublishers.ofString("late")));
  }

  private static CornerRequest put(ObjectPath path, Content.Builder content) {
    return frame(
        Code.PUT,
        PutRequest.newBuilder()
            .setType(copyFromUtf8(path.type()))
            .setBucket(copyFromUtf8(path.bucket()))
            .setKey(copyFromUtf8(path.key()))
            .setContent(content));
  }

  private static IndexRequest.Builder query() {
    return IndexRequest.newBuilder()
        .setBucket(copyFromUtf8("terms"))
        .setIndex(copyFromUtf8("t_bin"))
        .setQtype(IndexRequest.QueryType.RANGE)
        .setRangeMin(copyFromUtf8("a"))
        .setRangeMax(copyFromUtf8("z"));
  }

  /** A context with writes that no replica has. */
  private static Context unseen(int writers, Duration ahead) {
    HybridTime time = HybridTime.ofMillis(System.currentTimeMillis() + ahead.toMillis());
    return new Context(
        new VersionVector(
            LongStream.rangeClosed(1, writers)
                .mapToObj(writer -> new VersionVector.Entry(writer, 1, time))
                .toList()),
        "");
  }

  private Content.Builder value(int bytes) {
    return Content.newBuilder()
        .setContentType(copyFromUtf8("text/plain"))
        .setValue(copyFromUtf8(letters(bytes)));
  }

  private static Pair.Builder pair(String name, String text) {
    return Pair.newBuilder().setKey(copyFromUtf8(name)).setValue(copyFromUtf8(text));
  }

  private String letters(int count) {
    return new String(random.ints(count, 'a', 'q').toArray(), 0, count);
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toHexString).toList();
  }

  private static String json(List<String> texts) {
    return texts.stream().collect(Collectors.joining("\",\"", "[\"", "\"]"));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
