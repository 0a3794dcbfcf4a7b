package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketProperties;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The creation and the properties of consistent types. */
class ConsistentPropertiesTest {

  private static final String WARNING = "X-Gramme-Warning";

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
    send("POST /types/names", "'gramme_consistent':true");
    send("POST /types/plain", "'gramme_consistent':false");
  }

  @AfterEach
  void settle() {
    server.buckets.hasMovingPartitions = false;
  }

  private static RawResponse send(String target, String properties) {
    return server.send(
        target
            + " HTTP/1.1\nContent-Type: application/json\n\n"
            + ("{'props':{" + properties + "}}").replace('\'', '"'));
  }

  private static BucketProperties type(String name) {
    return server.buckets.ofType(name).orElseThrow();
  }

  @Test
  void putsOnceOnlyInTypeThatRiaksNameCreates() {
    RawResponse response = send("POST /types/riak", "'consistent':true,'n_val':3");

    assertThat(response.find(WARNING)).isEmpty();
    assertThat(type("riak")).isEqualTo(type("names").with(Map.of("gramme_put_once", true)));
    assertThat(type("names")).matches(BucketProperties::isConsistent).matches(it -> !it.putsOnce());
    assertThat(send("PUT /types/names/props", "'gramme_put_once':true").status()).isEqualTo(400);
    assertThat(send("PUT /types/riak/buckets/b/props", "'gramme_put_once':false").status())
        .isEqualTo(400);
    assertThat(type("plain")).isEqualTo(BucketProperties.NEW_TYPE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'n_val':2",
        "'allow_mult':true",
        "'last_write_wins':true",
        "'datatype':'set'",
        "'consistent':false",
        "'gramme_consensus':'none'"
      })
  void rejectsOtherValuesOfFixedProperties(String property) {
    List<RawResponse> responses =
        List.of(
            send("POST /types/other", "'gramme_consistent':true," + property),
            send("PUT /types/names/props", property),
            send("PUT /types/names/buckets/b/props", property));

    assertThat(responses).extracting(RawResponse::status).containsOnly(400);
    assertThat(responses).allMatch(each -> each.body().contains("fixed_by_consistent"));
    assertThat(server.buckets.ofType("other")).isEmpty();
  }

  @Test
  void changesNoExistingTypeOrBucket() {
    assertThat(send("PUT /types/names/props", "'gramme_consistent':false").status()).isEqualTo(400);
    for (String path : List.of("/types/siblings/props", "/buckets/b/props")) {
      assertThat(send("PUT " + path, "'gramme_consistent':true").status()).isEqualTo(400);
      assertThat(send("PUT " + path, "'consistent':true").body())
          .contains("consistent has no effect");
    }
    assertThat(type("siblings").isConsistent()).isFalse();
  }

  @Test
  void acceptsItsOwnDocumentAndRefusesQuorums() {
    String document = server.send("GET /types/names/props HTTP/1.1").body();
    String properties = document.substring("{'props':{".length(), document.length() - 2);

    RawResponse same = send("PUT /types/names/props", properties);
    RawResponse quorum = send("PUT /types/names/buckets/q/props", "'w':1,'gramme_durability':'os'");

    assertThat(same.status()).isEqualTo(204);
    assertThat(same.find(WARNING)).isEmpty();
    assertThat(quorum.status()).isEqualTo(400);
    assertThat(quorum.body())
        .contains("w has no effect: a consistent type", "gramme_durability has no effect");
  }

  @Test
  void returnsConflictWhilePartitionsMove() {
    server.buckets.hasMovingPartitions = true;
    RawResponse moving = send("POST /types/later", "'consistent':true");

    assertThat(moving.status()).isEqualTo(409);
    assertThat(moving.body()).contains("partitions are moving");
    assertThat(send("POST /types/later", "").status()).isEqualTo(204);
  }

  @Test
  void addsNoFurtherReplicasWhilePartitionsMove() {
    send("POST /types/wide", "'n_val':5");
    server.buckets.hasMovingPartitions = true;

    assertThat(send("POST /types/wider", "'n_val':4").status()).isEqualTo(409);
    assertThat(send("PUT /types/wide/props", "'n_val':6").status()).isEqualTo(409);
    assertThat(send("PUT /buckets/narrow/props", "'n_val':4").body()).contains("raise n_val after");
    assertThat(send("PUT /types/wide/props", "'n_val':5,'r':2").status()).isEqualTo(204);
  }

  @Test
  void keepsRuleForPutsInCopyOfStoredDocument() {
    send(
        "POST /types/copy",
        "'consistent':true,'gramme_consistent':true,'gramme_consensus':'paxos'");

    assertThat(type("copy")).isEqualTo(type("names"));
  }

  @Test
  void acceptsRiaksOtherFormsOfBooleans() {
    send(
        "POST /types/quoted",
        "'consistent':'True','allow_mult':'false','basic_quorum':0,'notfound_ok':1");

    assertThat(type("quoted").putsOnce()).isTrue();
    assertThat(type("quoted").asMap())
        .containsAllEntriesOf(Map.of("basic_quorum", false, "notfound_ok", true));
  }
}
