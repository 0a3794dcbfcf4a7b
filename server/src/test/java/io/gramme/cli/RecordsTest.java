package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.ObjectResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches, declared indexes and their commands, on a whole node. JSON has single quotes here. */
@Tag("cluster")
class RecordsTest {

  @TempDir private static Path folder;
  private static LocalRing ring;

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(folder, 1, 8);
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  @Test
  void storesEachFormOfValueAndReturnsItInOrder() throws Exception {
    assertThat(
            statuses(
                "/buckets/forms",
                "{'write':[{'key':'j','value': {'n': 1.10, 'é':12345678901234567890} },{'value':1.50,'key':'n'},{'key':'t','value':'tea'},{'key':'s','value':'é\\n','content_type':'application/json'},{'key':'b','value':'AP8=','value_encoding':'base64'},{'key':'x','delete':true}]}"))
        .containsExactly(204, 204, 204, 204, 204, 404);

    assertThat(ring.get("/buckets/forms/keys/j").text())
        .isEqualTo("{\"n\": 1.10, \"é\":12345678901234567890}");
    assertThat(ring.get("/buckets/forms/keys/n").text()).isEqualTo("1.50");
    assertThat(ring.get("/buckets/forms/keys/s").text()).isEqualTo("\"é\\n\"");
    assertThat(ring.get("/buckets/forms/keys/b").body()).containsExactly(0, -1);
    assertThat(results("/buckets/forms", "{'get':['t','x','b','t']}").findValuesAsText("value"))
        .containsExactly("tea", "AP8=", "tea");
    CommandRun get = run("", "get", "forms/j", "other/x", "forms/t");
    assertThat(get.exit()).isOne();
    assertThat(get.out().lines())
        .satisfiesExactly(
            it -> assertThat(it).contains("1.10"),
            it -> assertThat(it).contains("404"),
            it -> assertThat(it).contains("tea"));
  }

  @Test
  void acceptsSiblingThatItHasReturned() throws Exception {
    String bucket = "/types/siblings/buckets/back";
    ring.change(
        LocalRing.put(bucket + "/keys/a", "tea")
            .with("X-Riak-Meta-Colour", "green")
            .with("X-Riak-Index-t_bin", "a,b, c")
            .with("Link", "</buckets/b/keys/k>; riaktag=\"t\"")
            .with("X-Gramme-Expires-In", "900"));
    ObjectNode sibling = (ObjectNode) results(bucket, "{'get':['a']}").at("/0/siblings/0");
    String write = "{'write':[" + sibling.deepCopy().put("key", "b") + "]}";
    statuses(bucket, write);
    statuses(bucket, write);

    JsonNode copy = results(bucket, "{'get':['b']}").get(0);
    assertThat(copy.get("status").asInt()).isEqualTo(300);
    assertThat(copy.at("/siblings/0/expires_in").asInt()).isBetween(1, 900);
    List<String> own = List.of("vtag", "last_modified", "expires_in");
    assertThat(((ObjectNode) copy.at("/siblings/0")).remove(own)).isEqualTo(sibling.remove(own));
  }

  @Test
  void givesEachKeyItsOwnConditionsAndLimits() throws Exception {
    statuses("/buckets/own", "{'write':[{'key':'a','value':1},{'key':'b','value':1}]}");
    String tag = results("/buckets/own", "{'get':['b']}").findPath("vtag").asText();

    assertThat(
            statuses(
                "/buckets/own",
                "{'write':[{'key':'a','value':2,'if_none_match':'*'},{'key':'b','value':2,'if_match':'%s'},{'key':'c','value':'%s'}]}"
                    .formatted(tag, "x".repeat(2 << 20))))
        .containsExactly(412, 204, 413);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'key':'a','value':2}",
        "{'key':'','value':2}",
        "{'key':'b'}",
        "{'key':7,'value':2}",
        "{'key':'\\ud800','value':2}",
        "{'key':'b','value':2,'delete':true}",
        "{'key':'b','value':2,'value':3}",
        "{'key':'b','value':2,'contxt':''}",
        "{'key':'b','value':2,'context':'?'}",
        "{'key':'b','value':2,'expires_in':-1}",
        "{'key':'b','value':'?','value_encoding':'base64'}",
        "{'key':'b','value':2,'indexes':{'n_int':['x']}}",
        "{'key':'b','value':2,'indexes':{'n_bin':['x, y']}}",
        "{'key':'b','value':2,'metadata':{'a':'x\\ny'}}",
        "{'key':'b','value':2}],'get':['a'",
        "{'key':'b','value':[}",
        "'b'"
      })
  void changesNothingAfterInvalidWrite(String second) throws Exception {
    ObjectResponse response =
        batch("/buckets/invalid", "{'write':[{'key':'a','value':1}," + second + "]}");

    assertThat(response.status()).isEqualTo(400);
    assertThat(response.text())
        .endsWith("nothing was changed\n")
        .doesNotContain("X-Riak-Vclock", "X-Gramme", ".;");
    assertThat(ring.get("/buckets/invalid/keys/a").status()).isEqualTo(404);
  }

  @Test
  void endsResponsesAtTheirSizes() throws Exception {
    for (int i = 0; i < 5; i++)
      ring.change(LocalRing.put("/buckets/large/keys/k" + i, "x".repeat(1 << 20)));

    List<Integer> statuses = statuses("/buckets/large", "{'get':['k1'" + ",'k1'".repeat(19) + "]}");
    assertThat(statuses).isSorted().startsWith(200).endsWith(503, 503, 503, 503);
    assertThat(batch("/buckets/large", "{'get':['k'" + ",'k'".repeat(1_000) + "]}").status())
        .isEqualTo(400);
    assertThat(ring.read("/buckets/large/index/$bucket/_?values=true").get("results")).hasSize(4);
    assertThat(run("", "query", "large", "$bucket", "--values").out().lines().count()).isEqualTo(5);
  }

  @Test
  void findsImportedAndLaterRowsByDeclaredField() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("people.csv"), "id,Home City,age\nann,Oslo,34\nbob,Rome,\n");
    CommandRun imported =
        run(
            "",
            "import",
            file.toString(),
            "--bucket",
            "people",
            "--key",
            "id",
            "--declare",
            "home_city",
            "--declare",
            "age:int",
            "--state",
            folder.resolve("state").toString());
    assertThat(imported.out() + imported.err())
        .contains("on '/Home City' is built", "1 without a term: no number");
    ring.change(LocalRing.put("/buckets/people/keys/cat", "{\"Home City\":\"Oslo\"}"));

    assertThat(run("", "query", "people", "home_city_bin", "Oslo").out().lines())
        .containsExactly("ann", "cat");
    assertThat(run("", "query", "people", "age_int", "0", "99", "--values").out())
        .startsWith("{\"key\":\"ann\",\"term\":\"34\",\"status\":200,")
        .contains("Oslo")
        .hasLineCount(1);
    assertThat(ring.get("/buckets/people/keys/cat").headers().keySet())
        .noneMatch(it -> it.contains("index"));
    assertThat(ring.get("/metrics").text()).contains("\ngramme_index_field_misses_total 0");
    ring.change(LocalRing.put("/buckets/people/keys/dan", "no JSON"));
    assertThat(ring.get("/metrics").text()).contains("\ngramme_index_field_misses_total 1");
    assertThat(run("", "index", "add", "people", "id_bin", "id").err()).contains("JSON Pointer");
    assertThat(run("", "index", "add", "people", "home_city_bin", "/id").exit()).isZero();
    assertThat(run("", "query", "people", "home_city_bin", "a", "z", "--count").out())
        .isEqualTo("2\n");
    assertThat(run("", "index", "remove", "people", "age_int").exit()).isZero();
    assertThat(run("", "index", "list", "people").out())
        .contains("/id", "built")
        .doesNotContain("age_int");
  }

  @Test
  void emptiesBucketOnlyAfterYes() throws Exception {
    for (String prefix : List.of("a", "b"))
      statuses(
          "/buckets/full",
          IntStream.range(0, 600)
              .mapToObj(i -> "{'key':'" + prefix + "/ é" + i + "','value':1}")
              .collect(Collectors.joining(",", "{'write':[", "]}")));
    ring.change(LocalRing.put("/buckets/full/keys/c%FF%FF", "bytes"));
    ring.configure("/buckets/full", "'w':1");

    assertThat(run("", "empty", "full"))
        .satisfies(
            it -> assertThat(it.err()).contains("Delete 1201 keys"),
            it -> assertThat(it.exit()).isOne());
    assertThat(run("", "empty", "full", "--yes", "--prefix", "").exit()).isEqualTo(2);
    assertThat(run("yes\n", "empty", "full", "--prefix", "c").out()).startsWith("Deleted 1 key ");
    assertThat(run("", "count", "full").out()).isEqualTo("1200\n");
    assertThat(run("", "empty", "full", "--yes", "--reset-properties").exit()).isZero();
    assertThat(ring.get("/buckets/full/index/$bucket/_?count=true").text())
        .isEqualTo("{\"count\":0}");
    assertThat(ring.read("/buckets/full/props").at("/props/w").asText()).isEqualTo("quorum");
  }

  @Test
  void readsAndEmptiesDataTypesAndConsistentKeys() throws Exception {
    ring.createType("counters", "'datatype':'counter'");
    ring.change(LocalRing.json("POST", "/types/counters/buckets/b/datatypes/k", "5"));
    assertThat(results("/types/counters/buckets/b", "{'get':['k']}").at("/0/value").asInt())
        .isEqualTo(5);
    assertThat(statuses("/types/counters/buckets/b", "{'write':[{'key':'k','value':1}]}"))
        .containsExactly(403);
    assertThat(run("", "index", "add", "--type", "counters", "b", "a_bin", "/a").exit())
        .isEqualTo(2);

    assertThat(
            run(
                    "",
                    "types",
                    "create",
                    "names",
                    "gramme_consistent=true",
                    "gramme_indexes={\"a_int\":\"/a\"}")
                .exit())
        .isZero();
    String create = "{'write':[{'key':'k','value':{'a':1},'if_none_match':'*'}]}";
    assertThat(results("/types/names/buckets/b", create).at("/0/revision").asLong()).isPositive();
    assertThat(statuses("/types/names/buckets/b", create)).containsExactly(412);
    assertThat(run("", "query", "--type", "names", "b", "a_int", "1", "--values").out())
        .contains("\"revision\"");

    for (String type : List.of("counters", "names")) {
      assertThat(run("", "empty", "--type", type, "b", "--yes").out()).startsWith("Deleted 1 key ");
      assertThat(run("", "count", "--type", type, "b").out()).isEqualTo("0\n");
    }
  }

  private static ObjectResponse batch(String bucket, String json) throws Exception {
    return ring.send(LocalRing.json("POST", bucket + "/batch", json));
  }

  private static JsonNode results(String bucket, String json) throws Exception {
    NodeResponse response = NodeResponse.of(batch(bucket, json));
    assertThat(response.status()).as(response::text).isEqualTo(200);
    return response.tree().get("results");
  }

  private static List<Integer> statuses(String bucket, String json) throws Exception {
    return results(bucket, json).valueStream().map(it -> it.get("status").asInt()).toList();
  }

  private static CommandRun run(String input, String... arguments) {
    return CommandRun.at(ring.address(), input, arguments);
  }
}
