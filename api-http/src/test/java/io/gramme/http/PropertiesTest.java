package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PropertiesTest {

  private static final String COMMON =
      "\"allow_mult\":%s,\"basic_quorum\":false,\"big_vclock\":50,\"chash_keyfun\":"
          + "{\"mod\":\"riak_core_util\",\"fun\":\"chash_std_keyfun\"},\"dvv_enabled\":%s,"
          + "\"dw\":\"quorum\",\"gramme_durability\":\"sync\",\"gramme_expires_in\":0,\"gramme_strict_quorum\":false,"
          + "\"last_write_wins\":false,\"linkfun\":"
          + "{\"mod\":\"riak_kv_wm_link_walker\",\"fun\":\"mapreduce_linkfun\"},\"n_val\":3,"
          + "\"node_confirms\":0,\"notfound_ok\":true,\"old_vclock\":86400,\"postcommit\":[],"
          + "\"pr\":0,\"precommit\":[],\"pw\":0,\"r\":\"quorum\",\"rw\":\"quorum\","
          + "\"small_vclock\":50,\"sync_on_write\":\"backend\",\"w\":\"quorum\","
          + "\"write_once\":false,\"young_vclock\":20}}";

  private static final String WARNING = "X-Gramme-Warning";

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  private static String props(String path) {
    return server.send("GET " + path + " HTTP/1.1").body();
  }

  private static RawResponse change(String path, String document) {
    return server.send(
        "PUT " + path + " HTTP/1.1\nContent-Type: application/json; charset=utf-8\n\n" + document);
  }

  @Test
  void returnsNameOfBucketFirstOnEveryPath() {
    String expected = "{\"props\":{\"name\":\"newb\"," + COMMON.formatted(false, false);
    assertThat(props("/buckets/newb/props")).isEqualTo(expected);
    assertThat(props("/riak/newb")).isEqualTo(expected);
    assertThat(props("/types/default/buckets/newb/props")).isEqualTo(expected);
  }

  @Test
  void returnsPropertiesOfTypeWithoutName() {
    assertThat(props("/types/siblings/props"))
        .isEqualTo("{\"props\":{" + COMMON.formatted(true, true));
  }

  @Test
  void rejectsOnlyNewFeedWhileRingIsTooLarge() {
    String on = "{\"props\":{\"gramme_changes\":true}}";
    assertThat(change("/buckets/running/props", on).status()).isEqualTo(204);
    try {
      server.buckets.members = 257;
      RawResponse refused = change("/buckets/new/props", on);
      assertThat(refused.status()).isEqualTo(409);
      assertThat(refused.body()).contains("at most 256 members");
      assertThat(props("/buckets/new/props")).doesNotContain("gramme_changes");
      assertThat(change("/buckets/running/props", on).status()).isEqualTo(204);
    } finally {

      server.buckets.members = 3;
    }
  }

  @Test
  void namesWhatCrashTakesWhenDurabilityIsLowered() {
    String path = "/buckets/fast/props";
    String chosen = "{\"props\":{\"gramme_durability\":\"%s\"}}";

    assertThat(change(path, chosen.formatted("os")).header(WARNING))
        .contains("loses power", "last second")
        .doesNotContain("killed");
    assertThat(change(path, chosen.formatted("buffered")).header(WARNING))
        .contains("killed", "10 ms", "loses power");
    assertThat(change(path, chosen.formatted("sync")).find(WARNING)).isEmpty();
  }

  @Test
  void warnsWhenChangeOrResetEndsFeed() {
    String path = "/buckets/followed/props";
    String on = "{\"props\":{\"gramme_changes\":true}}";
    change(path, on);
    assertThat(change(path, on.replace("true", "false")).header(WARNING)).contains("feed ends");
    change(path, on);
    assertThat(server.send("DELETE " + path + " HTTP/1.1").header(WARNING)).contains("feed ends");
    assertThat(change(path, on.replace("true", "1")).status()).isEqualTo(400);
    assertThat(change(path, on.replace("changes", "feed")).status()).isEqualTo(400);
  }

  @Test
  void returnsChangedPropertiesAsSent() {
    RawResponse changed =
        change(
            "/buckets/c/props",
            "{\"props\":{\"r\":1,\"w\":\"all\",\"big_vclock\":{\"a\":[1,2.5,\"x\"]},"
                + "\"name\":\"other\"}}");
    assertThat(changed.status()).isEqualTo(204);
    assertThat(changed.header("Content-Type")).isEqualTo("application/json");
    assertThat(props("/buckets/c/props"))
        .startsWith("{\"props\":{\"name\":\"c\",")
        .contains("\"r\":1,", "\"w\":\"all\"", "\"big_vclock\":{\"a\":[1,2.5,\"x\"]}")
        .doesNotContain("other");
    assertThat(server.buckets.of(Bucket.of("c")).orElseThrow().asMap()).doesNotContainKey("name");
    change("/riak/c", "{\"props\":{\"r\":2}}");
    assertThat(props("/buckets/c/props")).contains("\"r\":2,", "\"w\":\"all\"");
    assertThat(server.send("DELETE /buckets/c/props HTTP/1.1").status()).isEqualTo(204);
    assertThat(props("/buckets/c/props")).contains("\"r\":\"quorum\"").doesNotContain("2.5");
  }

  @Test
  void appliesChangedPropertiesToWrites() {
    change("/buckets/sib/props", "{\"props\":{\"allow_mult\":true,\"n_val\":5}}");
    String put = "PUT /buckets/sib/keys/k?w=4 HTTP/1.1\nContent-Type: text/plain\n\nsame";
    assertThat(server.send(put).status()).isEqualTo(204);
    assertThat(server.send(put).status()).isEqualTo(204);
    assertThat(server.send("GET /buckets/sib/keys/k HTTP/1.1").status()).isEqualTo(300);
  }

  @Test
  void returns413WhenBucketHasTooManyProperties() {
    String many =
        IntStream.range(0, 200)
            .mapToObj(i -> "\"p" + i + "\":1")
            .collect(Collectors.joining(",", "{\"props\":{", "}}"));
    RawResponse response = copy("many", many);
    assertThat(response.status()).isEqualTo(413);
    assertThat(response.body()).isEqualTo("a bucket has at most 128 properties\n");
  }

  /** Each document is below the limit, but both together exceed it. */
  @Test
  void returns413WhenAllPropertiesTogetherAreTooLarge() {
    String half = "x".repeat(40_000);
    assertThat(copy("large", "{\"props\":{\"a\":\"" + half + "\"}}").status()).isEqualTo(204);
    assertThat(copy("large", "{\"props\":{\"b\":\"" + half + "\"}}").status()).isEqualTo(413);
    assertThat(change("/buckets/large/props", "{\"props\":{\"a\":\"\"}}").status()).isEqualTo(204);
  }

  @Test
  void acceptsPropertiesOfAnotherBucket() {
    change("/buckets/whole/props", "{\"props\":{\"n_val\":5,\"r\":4}}");
    String read = props("/buckets/whole/props");
    assertThat(change("/buckets/other/props", read).status()).isEqualTo(204);
    assertThat(props("/buckets/other/props")).isEqualTo(read.replace("whole", "other"));
  }

  @Test
  void refusesPropertiesWithoutEffectAndStoresNothing() {
    String path = "/buckets/typo/props";
    String before = props(path);
    RawResponse response = change(path, "{\"props\":{\"nval\":5,\"w\":1,\"write_once\":true}}");
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.body())
        .isEqualTo(
            "nothing was changed, because nval has no effect; the nearest property is n_val"
                + " | write_once has no effect: clients can overwrite and delete the keys\n");
    assertThat(change(path, "{\"props\":{\"w\":1},\"r\":1}").body())
        .isEqualTo("r has no effect: it stands outside of props\n");
    assertThat(props(path)).isEqualTo(before);
  }

  @Test
  void acceptsAStoredPropertyWithoutEffectOnlyUnchangedOrEmpty() {
    String path = "/buckets/stored/props";
    assertThat(copy("stored", "{\"props\":{\"ttl\":60}}").status()).isEqualTo(204);
    assertThat(props(path)).contains("\"ttl\":60");
    assertThat(change(path, props(path)).status()).isEqualTo(204);
    assertThat(change(path, "{\"props\":{\"ttl\":61}}").status()).isEqualTo(400);
    assertThat(change(path, "{\"props\":{\"ttl\":\"\"}}").status()).isEqualTo(204);
    assertThat(props(path)).doesNotContain("\"ttl\":60");
  }

  @Test
  void createsNoTypeWithAPropertyWithoutEffect() {
    String create = "POST /types/typo HTTP/1.1\nContent-Type: application/json\n\n";
    assertThat(server.send(create + "{\"props\":{\"data_type\":\"set\"}}").body())
        .endsWith("the nearest property is datatype\n");
    assertThat(
            server
                .send(create + "{\"props\":{\"allow_mult\":true,\"last_write_wins\":true}}")
                .body())
        .contains("allow_mult has no effect");
    assertThat(server.buckets.ofType("typo")).isEmpty();
  }

  /** Changes a bucket as an import does, which also carries properties without effect. */
  private RawResponse copy(String bucket, String document) {
    String name = Base64.getUrlEncoder().withoutPadding().encodeToString(Blob.utf8(bucket).bytes());
    return change("/admin/restore/properties?type=default&bucket=" + name, document);
  }

  @Test
  void warnsOnlyOfTheChangeToMoreReplicasThanTheRingHas() {
    String four = "{\"props\":{\"n_val\":4}}";
    String bucket = "/types/wide/buckets/b/props";
    String warning = "after a change of n_val";
    String create = "POST /types/wide HTTP/1.1\nContent-Type: application/json\n\n";
    assertThat(server.send(create + four).find(WARNING)).isEmpty();
    assertThat(change("/types/wide/props", four).find(WARNING)).as("unchanged").isEmpty();
    assertThat(change("/types/wide/props", four.replace('4', '3')).header(WARNING))
        .startsWith(warning);
    assertThat(change("/types/wide/props", four).header(WARNING)).startsWith(warning);
    assertThat(change(bucket, "{\"props\":{\"r\":1}}").header(WARNING))
        .startsWith("r + w does not exceed n_val");
    assertThat(change(bucket, "{\"props\":{\"w\":1}}").header(WARNING))
        .endsWith("lost with that node's disk");
    assertThat(change(bucket, four.replace('4', '3')).header(WARNING)).doesNotContain("above");
    assertThat(server.send("DELETE " + bucket + " HTTP/1.1").header(WARNING)).startsWith(warning);
    assertThat(change("/buckets/wide/props", four).header(WARNING)).startsWith(warning);
    assertThat(props("/buckets/wide/props")).contains("\"n_val\":4");
  }

  @Test
  void doesNotWarnWhenADocumentIsSentBackOrRejected() {
    for (String path : List.of("/buckets/same/props", "/types/siblings/props"))
      assertThat(change(path, props(path)).find(WARNING)).as(path).isEmpty();
    assertThat(change("/buckets/same/props", "{\"props\":{\"nval\":1,\"r\":9}}").find(WARNING))
        .isEmpty();
  }

  @Test
  void limitsTheRefusalOfManyProperties() {
    String many =
        IntStream.range(0, 90)
            .mapToObj(i -> "\"\\u00e4|\\r\\n" + i + "\":1")
            .collect(Collectors.joining(",", "{\"props\":{", "}}"));
    assertThat(change("/buckets/own/props", many).body())
        .contains("\\r\\n0 has no effect")
        .endsWith(" more\n")
        .hasSizeLessThan(2_200);
  }

  @Test
  void returnsShortErrorForManyInvalidProperties() {
    String long1 = "\\u0001".repeat(1_000);
    String all =
        IntStream.range(0, 10)
            .mapToObj(i -> "\"" + i + long1 + "\":null")
            .collect(Collectors.joining(",", "{\"props\":{", "}}"));
    RawResponse response = change("/buckets/odd/props", all);
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.body()).hasSizeLessThan(4_096).contains("5 more are refused");
  }
}
