package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.client.BucketName;
import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import io.gramme.client.Name;
import io.gramme.client.Query;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kinds of indexes, the order of queries and their warnings, on a whole node. */
@Tag("cluster")
class FieldQueriesTest {

  private static final String TABLE =
      """
      id,heat,mail,dry,day,phone
      1.0,-2.5,Ann@Example.org,yes,Jun 12 1998,'+47 22 33
      2.0,3,a+b@x.org,FALSE,Jul 1 1998,
      3.0,30.0,Zoe\u0308,t,Aug 2 1998,
      4.0,1e3,,0,Sep 3 1998,
      5.0,,bob,,Oct 4 1998,
      """;

  private static final String TOO_LONG = "{'a':'" + "x".repeat(1_025) + "'}";

  @TempDir private static Path folder;
  private static LocalRing ring;

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(folder, 1, 8);
    CommandRun run =
        importing(
            "days",
            "--number id --number heat --boolean dry --declare heat:num --declare mail:text");
    assertThat(run.exit()).as("%s", run).isZero();
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  @Test
  void storesColumnsAsNumbersAndBooleans() throws Exception {
    assertThat(ring.get("/buckets/days/keys/3").text()).contains("\"heat\":30.0,", "\"dry\":true,");
    assertThat(ring.get("/buckets/days/keys/5").text()).contains("\"heat\":null,", "\"dry\":null,");
    assertThat(importing("days", "--number mail --dry-run"))
        .matches(it -> it.exit() == 1)
        .asString()
        .contains("'bob' in 'mail' is no number");
  }

  @ParameterizedTest
  @CsvSource({
    "heat_num/-3/30?, 1 2 3",
    "heat_num/3.00?, 2",
    "heat_num/-9/1e9?order=desc, 4 3 2 1",
    "mail_text/ANN@example.org?, 1",
    "mail_text/zo%C3%AB?, 3",
    "mail_text/A/A%FF?order=desc, 1 2",
    "mail_text//?, 4",
    "$key/2/4?order=desc, 4 3 2",
    "$bucket/_?order=desc, 5 4 3 2 1"
  })
  void findsKeysInPagesOfAnyOrder(String query, String keys) throws Exception {
    List<String> found = new ArrayList<>();
    String from = "";
    do {
      JsonNode page =
          ring.read(
              "/buckets/days/index/" + query + "&values=true&max_results=2&continuation=" + from);
      found.addAll(page.required("results").findValuesAsText("key"));
      from = page.path("continuation").asText();
    } while (!from.isEmpty());
    assertThat(found).containsExactly(keys.split(" "));
  }

  @Test
  void commandFindsHighestTermsAndEmptyOne() {
    assertThat(run("query days heat_num -9 1e9 --order desc --limit 2 --terms").out())
        .isEqualTo("1000\t4\n30\t3\n");
    assertThat(CommandRun.at(ring.address(), "", "query", "days", "mail_text", "").out())
        .isEqualTo("4\n");
  }

  @Test
  void rejectsContinuationOfOtherOrderAndUndeclaredKind() throws Exception {
    String all = "/buckets/days/index/$bucket/_?max_results=1";
    assertThat(
            ring.get(
                    all + "&order=desc&continuation=" + ring.read(all).get("continuation").asText())
                .status())
        .isEqualTo(400);
    assertThat(ring.get("/buckets/days/index/typo_num/1").status()).isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({
    "index/typo_bin/x, no index typo_bin",
    "index/typo_bin/x?stream=true, no index typo_bin",
    "index/mail_text/a+b@x.org, %2B"
  })
  void warnsOfProbableMistake(String path, String warning) throws Exception {
    assertThat(ring.get("/buckets/days/" + path).warnings())
        .singleElement()
        .asString()
        .contains(warning);
  }

  @Test
  void failsAndNamesTheKeyWhileAValueExceedsTheIndex() throws Exception {
    ring.change(LocalRing.json("PUT", "/buckets/notes/keys/short", "{'a':'x','b':1}"));
    ring.change(LocalRing.json("PUT", "/buckets/notes/keys/long", TOO_LONG));
    CommandRun added = CommandRun.at(ring.address(), "", "index", "add", "notes", "a_bin", "/a");
    assertThat(added.toString()).contains("exceed the limits of a_bin");
    CommandRun.at(ring.address(), "", "index", "add", "notes", "b_int", "/b");

    ObjectResponse failed = ring.get("/buckets/notes/index/a_bin/x?r=1");
    assertThat(failed.status()).isEqualTo(400);
    assertThat(failed.text()).contains("the key long exceeds");
    assertThat(ring.get("/buckets/notes/index/b_int/1?r=1").text()).contains("short");

    ring.change(ObjectRequest.of("DELETE", "/buckets/notes/keys/long"));
    assertThat(ring.get("/buckets/notes/index/a_bin/x?r=1").text()).contains("short");
  }

  @Test
  void storesNoValueThatExceedsAnIndex() throws Exception {
    ring.createType("exact", "'gramme_consistent':true,'gramme_indexes':{'a_bin':'/a'}");
    String bucket = "/types/exact/buckets/b";
    ObjectRequest first = LocalRing.json("PUT", bucket + "/keys/k", "{'a':'x'}");
    LocalRing.until(() -> ring.send(first).isDone());
    ObjectRequest patch =
        ObjectRequest.of("PATCH", bucket + "/keys/k")
            .with("Content-Type", "application/merge-patch+json")
            .with(TOO_LONG.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    String batch = "{'write':[{'key':'k','value':" + TOO_LONG + "}]}";
    for (ObjectRequest each :
        List.of(
            LocalRing.json("PUT", bucket + "/keys/k", TOO_LONG),
            LocalRing.json("POST", bucket + "/keys", TOO_LONG),
            LocalRing.json("POST", bucket + "/batch", batch),
            patch))
      assertThat(ring.send(each).text()).contains("exceeds a limit of the declared index a_bin");
    assertThat(ring.get(bucket + "/keys/k").text()).isEqualTo("{\"a\":\"x\"}");
  }

  @Test
  void doesNotWarnOfOrdinaryMiss() throws Exception {
    ring.change(LocalRing.put("/buckets/tagged/keys/k", "v").with("X-Riak-Index-t_bin", "a"));
    assertThat(ring.get("/buckets/tagged/index/t_bin/b").warnings()).isEmpty();
    assertThat(ring.get("/buckets/days/index/heat_num/4?r=1").warnings()).isEmpty();
  }

  @Test
  void indexAddCountsValuesAndWarnsOfDecimals() {
    CommandRun integers = run("index add days heat_int /heat");
    assertThat(integers.out())
        .contains(
            "3 of 5 values have a term",
            "1 without a term: a decimal",
            "1 without a term: the field is missing");
    assertThat(integers.err()).contains("Declare heat_num");
    assertThat(run("index add days heat_bin /heat").err()).contains("Declare heat_num");
    assertThat(run("index add days heat_num /heat").err()).isEmpty();
    assertThat(run("index add days none_bin /Heat").out()).contains("0 of 5 values");
  }

  @Test
  void importWarnsOfTextsThatLookLikeSomethingElse() {
    assertThat(importing("texts", "--declare heat --declare day"))
        .asString()
        .contains(
            "Declare heat_num",
            "day_bin sorts these dates",
            "keys such as 1.0",
            "keep their apostrophe");
    assertThat(run("props texts --reset").err())
        .contains("heat_bin is removed", "day_bin is removed");
  }

  @Test
  void queriesFollowReadsWhenBucketStopsAndBeginsAllowingSiblings() throws Exception {
    ring.forceSiblings("/buckets/tickets", true);
    run("index add tickets state_bin /state");
    for (String state : List.of("open", "closed"))
      ring.change(LocalRing.json("PUT", "/buckets/tickets/keys/t", "{'state':'" + state + "'}"));

    ring.forceSiblings("/buckets/tickets", false);
    assertThat(run("query tickets state_bin a z --terms").out()).isEqualTo("closed\tt\n");
    assertThat(run("query tickets state_bin open --values").exit()).isZero();

    ring.forceSiblings("/buckets/tickets", true);
    assertThat(run("query tickets state_bin a z --count").out()).isEqualTo("2\n");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "counters, 'datatype':'counter', datatypes",
        "agreed, 'gramme_consistent':true, keys",
        "merged, 'allow_mult':true, keys"
      })
  void clientDeletesMatchesOfEachKindOfType(String type, String property, String route)
      throws Exception {
    ring.createType(type, property);
    String key = "/types/" + type + "/buckets/b/" + route + "/k";
    LocalRing.until(() -> ring.send(LocalRing.json("POST", key, "5")).isDone());

    try (GrammeClient client = GrammeClient.connect(ring.address())) {
      assertThat(
              client
                  .bucket(new BucketName(type, Name.of("b")), Codec.text())
                  .deleteMatching(Query.allKeys()))
          .isOne();
    }
    assertThat(ring.get(key).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @CsvSource({
    "/buckets/days/keys/none, not_found",
    "/types/none/props, unknown_type",
    "/none, unknown_route",
    "/buckets/days/keys/1?r=2, no_quorum",
    "/buckets/days/keys/1?r=x, other"
  })
  void namesReasonOfEachError(String path, String reason) throws Exception {
    assertThat(ring.get(path).header("x-gramme-reason")).contains(reason);
  }

  private static CommandRun importing(String bucket, String options) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "import",
                "-",
                "--key",
                "id",
                "--bucket",
                bucket,
                "--state",
                folder.resolve(bucket).toString()));
    words.addAll(List.of(options.split(" ")));
    return CommandRun.at(ring.address(), TABLE, words.toArray(String[]::new));
  }

  private static CommandRun run(String command) {
    return CommandRun.at(ring.address(), "", command.split(" "));
  }
}
