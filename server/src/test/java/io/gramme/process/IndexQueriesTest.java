package io.gramme.process;

import static io.gramme.pb.PbKeys.bytes;
import static io.gramme.pb.PbKeys.content;
import static io.gramme.pb.PbKeys.pair;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.TextFormat;
import io.gramme.pb.PbConnection;
import io.gramme.pb.PbKeys;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.IndexRequest;
import io.gramme.pb.wire.IndexResponse;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Index queries through both ports of a real node. In expected JSON, ' stands for ". */
class IndexQueriesTest {

  private static final int QUERY = 25;
  private static final String HUGE = "1" + "0".repeat(30);
  private static final String AGE = "X-Riak-Index-Age_int";
  private static final String CITY = "x-riak-index-city_bin";

  @TempDir static Path directory;

  private static WholeNode node;
  private static PbConnection pb;

  @BeforeAll
  static void start() throws Exception {
    node = WholeNode.start(directory, "");
    pb = node.connect();
    node.put("/buckets/people/keys/ann", "x", AGE, "007, 30", CITY, "Oslo, Rome");
    node.put("/buckets/people/keys/bob", "x", AGE, "-5", CITY, "Rome");
    node.put("/buckets/people/keys/cat", "x", AGE, HUGE, AGE, "7");
  }

  @AfterAll
  static void stop() throws Exception {
    pb.close();
    node.stop();
  }

  @Test
  void returnsKeysByTermAndThenKey() throws Exception {
    assertThat(people("age_int/7")).isEqualTo("{'keys':['ann','cat']}");
    assertThat(people("AGE_INT/-10/030")).isEqualTo("{'keys':['bob','ann','cat','ann']}");
    assertThat(query("index:'City_bin' key:'Rome'")).containsExactly("ann", "bob");
    for (String none : List.of("unused_bin/x", "city_bin/rome"))
      assertThat(people(none)).as(none).isEqualTo("{'keys':[]}");
    assertThat(error("index:'age_int' qtype:RANGE range_min:'30' range_max:'7'"))
        .contains("the lower end comes first");
  }

  @Test
  void returnsTermsOnlyForRangeOfIndexWithEntries() throws Exception {
    assertThat(people("age_int/7/" + HUGE + "?return_terms=True"))
        .isEqualTo("{'results':[{'7':'ann'},{'7':'cat'},{'30':'ann'},{'" + HUGE + "':'cat'}]}");
    assertThat(people("age_int/8/9?return_terms=true")).isEqualTo("{'results':[]}");
    for (String keysOnly : List.of("age_int/-5", "$key/b/c", "$key/bob"))
      assertThat(people(keysOnly + "?return_terms=true")).isEqualTo("{'keys':['bob']}");
    assertThat(query("index:'age_int' qtype:RANGE range_min:'-5' range_max:'-5' return_terms:true"))
        .containsExactly("-5=bob");
    assertThat(query("index:'age_int' key:'-5' return_terms:true")).containsExactly("bob");
  }

  @Test
  void returnsAllKeysForBucketIndexAndIgnoresItsTerm() throws Exception {
    for (String all : List.of("$bucket/_", "%24bucket/z/a?return_terms=true", "$bucket"))
      assertThat(people(all)).as(all).isEqualTo("{'keys':['ann','bob','cat']}");
    assertThat(query("index:'$bucket' key:''")).containsExactly("ann", "bob", "cat");
    assertThat(error("index:'$bucket' key:'' return_body:true")).contains("not supported");
    assertThat(error("index:'$bucket' key:'' cover_context:'x'")).contains("not supported");
  }

  @Test
  void filtersTermsBeforeMaxResults() throws Exception {
    assertThat(people("city_bin/A/Z?term_regex=om&return_terms=true&max_results=1"))
        .startsWith("{'results':[{'Rome':'ann'}],'continuation':");
    assertThat(query("index:'$key' qtype:RANGE range_min:'' range_max:'z' term_regex:'a'"))
        .containsExactly("ann", "cat");
  }

  @Test
  void continuesAtOtherPortAndAfterFullLastPage() throws Exception {
    String range = "age_int/-10/30?max_results=2";
    String first = json(range).path("continuation").asText();
    assertThat(first).matches("[A-Za-z0-9_-]+");
    assertThat(query("index:'age_int' qtype:RANGE range_min:'-10' range_max:'30'", first))
        .containsExactly("cat", "ann");
    String second = json(range + "&continuation=" + first).path("continuation").asText();
    assertThat(people(range + "&continuation=" + second)).isEqualTo("{'keys':[]}");
  }

  @Test
  void streamsPartsWithBoundaryOfContentType() throws Exception {
    HttpResponse<String> stream = node.get("/buckets/people/index/age_int/-5?stream=true");
    String type = stream.headers().firstValue("Content-Type").orElseThrow();
    String boundary = "\r\n--" + type.replace("multipart/mixed;boundary=", "");
    assertThat(stream.body())
        .isEqualTo(
            "%s\r\nContent-Type: application/json\r\n\r\n{\"keys\":[\"bob\"]}%s--\r\n"
                .formatted(boundary, boundary));
  }

  @Test
  void findsAnyBytesThroughBothPorts() throws Exception {
    PbKeys keys = new PbKeys(pb, "default", "bytes");
    Content.Builder content = content("x");
    for (String term : List.of("", "\0", "a, b", "\u00ff/"))
      content.addIndexes(pair("\n\u00c9_bin", term));
    keys.send(keys.toPut("\u00fe", content));
    String index = "/buckets/bytes/index/%0A%C9_bin/";
    assertThat(body(index + "/%FF%FF?encoded=true&return_terms=true"))
        .isEqualTo("{'results':[{'':'%FE'},{'%00':'%FE'},{'a%2C+b':'%FE'},{'%FF%2F':'%FE'}]}");
    assertThat(body(index + "/%FF%FF?encoded=true&return_terms=true&term_regex=%FF"))
        .isEqualTo("{'results':[{'%FF%2F':'%FE'}]}");
    assertThat(body(index + "a,%20b?encoded=true")).isEqualTo("{'keys':['%FE']}");
    IndexRequest.Builder exact = request("").setBucket(bytes("bytes")).setKey(bytes(""));
    assertThat(send(exact.setIndex(bytes("\n\u00c9_bin")))).containsExactly("\u00fe");
  }

  @Test
  void findsTermsOfAllSiblingsUntilWriteOrDeleteReplacesThem() throws Exception {
    String key = "/types/siblings/buckets/b/keys/k";
    String range = "/types/siblings/buckets/b/index/age_int/0/9?return_terms=true";
    node.put(key, "x", AGE, "1, 2");
    node.put(key, "y", AGE, "2, 3");
    assertThat(body(range)).isEqualTo("{'results':[{'1':'k'},{'2':'k'},{'3':'k'}]}");
    String context = node.get(key).headers().firstValue("X-Riak-Vclock").orElseThrow();
    node.put(key, "z", AGE, "4", "X-Riak-Vclock", context);
    assertThat(body(range)).isEqualTo("{'results':[{'4':'k'}]}");
    node.delete(key);
    assertThat(body(range)).isEqualTo("{'results':[]}");
    assertThat(body("/types/siblings/buckets/b/index/$bucket/_")).isEqualTo("{'keys':[]}");
  }

  @Test
  void returns400WithCauseForInvalidQuery() throws Exception {
    Map<String, String> causes =
        Map.ofEntries(
            Map.entry("age/1", "Unknown field type for field: 'age'"),
            Map.entry("age_int/1/x", "Could not parse field 'age_int', value 'x'"),
            Map.entry("age_int", "needs a term"),
            Map.entry("age_int/1?max_results=0", "max_results"),
            Map.entry("age_int/1?max_results=-1", "max_results"),
            Map.entry("age_int/1?timeout=-1", "timeout"),
            Map.entry("age_int/1?return_terms=1", "return_terms"),
            Map.entry("age_int/1?pagination_sort=x", "pagination_sort"),
            Map.entry("age_int/1?stream=yes", "stream"),
            Map.entry("age_int/1?continuation=!", "continuation"),
            Map.entry("age_int/1?r=0", "r query parameter"),
            Map.entry("age_int/1?r=4", "n value of 3"),
            Map.entry("age_int/1/2?term_regex=1", "Invalid query"),
            Map.entry("city_bin/a/z?term_regex=(a)%5C1", "Invalid query"),
            Map.entry("city_bin/a/z?term_regex=(a%7B999%7D)%7B999%7D", "Invalid query"));
    for (Map.Entry<String, String> cause : causes.entrySet()) {
      HttpResponse<String> response = node.get("/buckets/people/index/" + cause.getKey());
      assertThat(response.statusCode()).as(cause.getKey()).isEqualTo(400);
      assertThat(response.body()).contains(cause.getValue());
    }
    assertThat(node.get("/types/nosuch/buckets/b/index/a_bin/x").statusCode()).isEqualTo(404);
  }

  @Test
  void returnsErrorWithCauseForInvalidMessage() throws Exception {
    assertThat(error("index:'a_bin'")).startsWith("Invalid equality query");
    assertThat(error("index:'a_bin' qtype:RANGE range_min:'a'")).startsWith("Invalid range query");
    assertThat(error("index:'a_int' key:'x'")).contains("Could not parse field");
    assertThat(error("index:'a_bin' key:'x' max_results:0")).contains("max_results");
    assertThat(error("index:'a_bin' key:'x' type:'no'")).isEqualTo("No bucket-type named 'no'");
  }

  @Test
  void rejectsWriteWhoseEntriesExceedLimitAtBothPorts() throws Exception {
    String key = "k".repeat(4_000);
    assertThat(node.put("/buckets/wide/keys/" + key, "x", AGE, terms(250)).statusCode())
        .isEqualTo(204);
    HttpResponse<String> rejected = node.put("/buckets/wide/keys/" + key, "x", AGE, terms(270));
    assertThat(rejected.statusCode()).isEqualTo(413);
    assertThat(rejected.body()).startsWith("the index entries of a value have at most 1048576");
    PbKeys keys = new PbKeys(pb, "default", "wide");
    Content.Builder content = content("x");
    for (String term : terms(270).split(", ")) content.addIndexes(pair("age_int", term));
    assertThat(keys.error(keys.toPut(key, content))).isEqualTo(rejected.body().strip());
    assertThat(body("/buckets/wide/index/age_int/249/999")).isEqualTo("{'keys':['" + key + "']}");
  }

  @Test
  void countsQueriesApartFromReads() throws Exception {
    node.post("/types/counted", "{\"props\":{}}");
    body("/types/counted/buckets/b/index/a_bin/x");
    query("type:'counted' index:'a_bin' key:'x'");
    assertThat(node.get("/metrics").body().lines())
        .filteredOn(line -> line.contains("type=\"counted\""))
        .allMatch(line -> line.contains("operation=\"index\""))
        .anyMatch(line -> line.matches("gramme_requests_total.*outcome=\"done\".* 2(\\.0)?"));
  }

  private static String terms(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toString).collect(Collectors.joining(", "));
  }

  private static String body(String path) throws Exception {
    HttpResponse<String> response = node.get(path);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body().replace('"', '\'');
  }

  private static String people(String query) throws Exception {
    return body("/buckets/people/index/" + query);
  }

  private static JsonNode json(String query) throws Exception {
    return new ObjectMapper().readTree(people(query).replace('\'', '"'));
  }

  private static IndexRequest.Builder request(String fields) throws Exception {
    return TextFormat.parse("bucket:'people' " + fields, IndexRequest.class).toBuilder();
  }

  private static String error(String fields) throws Exception {
    return pb.error(QUERY, request(fields).build());
  }

  private static List<String> query(String fields) throws Exception {
    return send(request(fields));
  }

  private static List<String> query(String fields, String continuation) throws Exception {
    return send(request(fields).setContinuation(bytes(continuation)));
  }

  /** The keys, and the pairs as TERM=KEY. */
  private static List<String> send(IndexRequest.Builder request) {
    IndexResponse response = pb.call(QUERY, request.build(), QUERY + 1, IndexResponse.parser());
    List<String> results = new ArrayList<>();
    response.getKeysList().forEach(key -> results.add(key.toString(ISO_8859_1)));
    response
        .getResultsList()
        .forEach(
            it -> results.add(it.getKey().toStringUtf8() + "=" + it.getValue().toStringUtf8()));
    return results;
  }
}
