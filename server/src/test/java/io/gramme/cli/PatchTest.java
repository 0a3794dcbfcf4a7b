package io.gramme.cli;

import static io.gramme.cli.LocalRing.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.core.causality.Context;
import io.gramme.pb.PbConnection;
import io.gramme.pb.wire.DeleteRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Renewals, merge patches and increments over HTTP, in a ring of five whose last member is down.
 */
@Tag("ports")
class PatchTest {

  private static final String LIFETIME = "X-Gramme-Expires-In";
  private static final String MERGE = "application/merge-patch+json";
  private static final String INCREMENT = "application/vnd.gramme.increment";
  private static final String CONSISTENT = "/types/sessions/buckets/b/keys/";
  private static final String ORDINARY = "/buckets/b/keys/";
  private static final int KEYS = 20;
  private static final Pattern ALL_VOTE =
      Pattern.compile("(?m)^gramme_partitions_without_vote\\S* 0(\\.0)?$");
  private static final int PB_DELETE = 13;

  private static LocalRing ring;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    ring = LocalRing.create(folder, 5, 16, 3);
    ring.createType("sessions", "'gramme_consistent':true");
    ring.createType("maps", "'datatype':'map'");
    ring.configure("/buckets/single", "'n_val':1");
    for (int key = 0; key < 60; key++) {
      String path = CONSISTENT + "probe" + key;
      LocalRing.until(() -> ring.send(put(path, "x")).isDone());
    }
    for (int each = 0; each < 5; each++) {
      int member = each;
      LocalRing.until(
          () -> ALL_VOTE.matcher(at(member, ObjectRequest.of("GET", "/metrics")).text()).find());
    }
    ring.stop(4);
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  @ParameterizedTest
  @ValueSource(strings = {CONSISTENT, ORDINARY})
  void renewalExtendsButNeverCreatesOrShortens(String bucket) throws Exception {
    int rewritten = 0;
    for (int key = 0; key < KEYS; key++) {
      String path = bucket + "renewed" + key;
      assertThat(ring.send(renewal(path, 1_800)).status()).isEqualTo(404);
      ring.change(put(path, "ann").with(LIFETIME, "100").with("X-Riak-Meta-Role", "guest"));
      Optional<String> first = ring.get(path).header("etag");

      ObjectResponse renewed = at(key % 4, renewal(path + "?returnbody=true", 1_800));
      assertThat(renewed.text()).isEqualTo("ann");
      assertThat(renewed.header("x-riak-meta-role")).contains("guest");
      assertThat(renewed.header("x-gramme-warning")).isEmpty();
      assertThat(secondsOf(renewed)).isBetween(1_700L, 1_800L);
      assertThat(ring.get(path).header("etag"))
          .isNotEqualTo(first)
          .isEqualTo(renewed.header("etag"));

      Optional<String> tag = renewed.header("etag");
      for (int seconds : List.of(10, 1_900)) {
        ObjectResponse again = ring.send(renewal(path, seconds));
        assertThat(again.status()).isEqualTo(204);
        assertThat(secondsOf(again)).isBetween(1_700L, 1_800L);
        if (!again.header("etag").equals(tag)) rewritten++;
        tag = again.header("etag");
        assertThat(ring.get(path).header("etag")).isEqualTo(tag);
      }
    }
    // While the primary that has chosen a version is late, another one must propose it again.
    assertThat(rewritten).isLessThanOrEqualTo(bucket.equals(ORDINARY) ? KEYS / 4 : 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {CONSISTENT, ORDINARY})
  void renewalNeverUndoesConcurrentLogout(String bucket) throws Exception {
    for (int key = 0; key < 100; key++) {
      String path = bucket + "logout" + key;
      ring.change(put(path, "ann").with(LIFETIME, "100"));
      List<ObjectResponse> both =
          together(
              List.of(
                  () -> at(1, renewal(path, 1_800)),
                  () -> at(2, ObjectRequest.of("DELETE", path))));
      assertThat(both.get(0).status()).isIn(204, 404);
      assertThat(both.get(1).status()).isEqualTo(204);
      assertThat(ring.get(path).status()).isEqualTo(404);
    }
  }

  @Test
  void renewalOfOneReplicaWritesWheneverItsPrimaryRuns() throws Exception {
    Set<Integer> statuses = new HashSet<>();
    for (int key = 0; key < 60; key++) {
      String path = "/buckets/single/keys/" + key;
      ring.change(put(path, "ann").with(LIFETIME, "100"));
      ObjectResponse renewed = ring.send(renewal(path, 1_800));
      statuses.add(renewed.status());
      assertThat(secondsOf(ring.get(path)) > 100).isEqualTo(renewed.status() == 204);
    }
    assertThat(statuses).containsExactlyInAnyOrder(204, 503);
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "token?token=true", "batch", "pb"})
  void deleteOfExpiredValueWritesTombstone(String way) throws Exception {
    String key = way.split("\\?")[0];
    ring.change(put(ORDINARY + key, "ann").with(LIFETIME, "1"));
    LocalRing.until(() -> ring.get(ORDINARY + key).status() == 404);
    Context before = contextOf(ORDINARY + key);
    if (key.equals("batch")) {
      ring.change(
          LocalRing.json("POST", "/buckets/b/batch", "{'write':[{'key':'batch','delete':true}]}"));
    } else if (key.equals("pb")) {
      try (PbConnection pb = ring.connect()) {
        var delete =
            DeleteRequest.newBuilder()
                .setBucket(PbConnection.bytes("b"))
                .setKey(PbConnection.bytes(key));
        pb.call(PB_DELETE, delete.build(), PB_DELETE + 1);
      }
    } else {
      assertThat(ring.send(ObjectRequest.of("DELETE", ORDINARY + way)).status()).isEqualTo(404);
    }
    assertThat(contextOf(ORDINARY + key).seen().latestTime())
        .isGreaterThan(before.seen().latestTime());
  }

  @Test
  void mergePatchChangesOnlyItsMembersAlsoInLargeValue() throws Exception {
    String large = "{\"price\":1.10,\"text\":\"" + "x".repeat(100_000) + "\"";
    for (int member = 0; member < 4; member++) {
      String path = CONSISTENT + "merged" + member;
      assertThat(at(member, patch(path, MERGE, "{}")).status()).isEqualTo(404);
      ring.change(LocalRing.json("PUT", path, large + ",'b':2}").with(LIFETIME, "100"));
      ObjectResponse merged = at(member, patch(path, MERGE, "{\"b\":null}"));
      assertThat(merged.status()).isEqualTo(204);
      assertThat(merged.header("etag")).isEmpty();
      assertThat(merged.header("x-riak-vclock")).isEmpty();
      assertThat(secondsOf(merged)).isBetween(1L, 100L);
      ObjectResponse shown =
          at(member, patch(path + "?returnbody=true", MERGE, "{\"a\":1}").with(LIFETIME, "900"));
      assertThat(shown.text()).isEqualTo(large + ",\"a\":1}").isEqualTo(ring.get(path).text());
      assertThat(shown.header("content-type")).contains("application/json");
      assertThat(secondsOf(shown)).isGreaterThan(800);
    }
  }

  @Test
  void repeatRunsOnlyWithConditionOnOneRevision() throws Exception {
    String path = CONSISTENT + "conditional";
    String repeat = System.currentTimeMillis() * 1_000 + " 1f repeat";
    ObjectRequest increment = patch(path, INCREMENT, "5");
    ObjectResponse created = ring.send(increment.with("If-None-Match", "*").with(LIFETIME, "100"));
    assertThat(created.text()).isEqualTo("5");
    assertRefused(increment.with("If-None-Match", "*"), 412, "exists");
    assertRefused(increment.with("X-Gramme-Write", repeat), 503, "not_repeated");
    ObjectRequest guarded = increment.with("If-Match", created.header("etag").orElseThrow());
    ObjectResponse second = ring.send(guarded.with("X-Gramme-Write", repeat));
    assertThat(second.header("etag")).isPresent().isEqualTo(ring.get(path).header("etag"));
    assertRefused(guarded.with("X-Gramme-Write", repeat), 503, "not_repeated");
    assertRefused(guarded, 412, "changed");
    assertThat(secondsOf(ring.send(renewal(path, 900).with("X-Gramme-Write", repeat))))
        .isGreaterThan(800);
    assertThat(ring.get(path).text()).isEqualTo("10");
  }

  @Test
  void invalidPatchChangesNothing() throws Exception {
    String path = CONSISTENT + "invalid";
    ring.change(put(path, "9223372036854775807"));
    ring.change(put(path + "Text", "ann"));
    Optional<String> tag = ring.get(path).header("etag");
    assertRefused(patch(path, INCREMENT, "1"), 409, "wrong_value");
    assertRefused(patch(path + "Text", INCREMENT, "1"), 409, "wrong_value");
    assertRefused(patch(path + "Text", MERGE, "{}"), 409, "wrong_value");
    assertRefused(patch(path, INCREMENT, "1.5"), 400, "other");
    assertRefused(patch(path, MERGE, "{"), 400, "other");
    assertRefused(patch(path, MERGE, "{}").with(LIFETIME, "0"), 400, "other");
    assertRefused(patch(path, MERGE, '"' + "x".repeat(1 << 20) + '"'), 413, "other");
    assertRefused(patch(path, "application/json", "{}"), 415, "other");
    assertRefused(ObjectRequest.of("PATCH", path), 400, "other");
    assertRefused(renewal(path, -1), 400, "other");
    assertThat(ring.get(path).header("etag")).isEqualTo(tag);
    assertRefused(patch(ORDINARY + "k", INCREMENT, "1"), 409, "wrong_bucket_type");
    assertRefused(renewal(ORDINARY + "k", 9).with("If-Match", "*"), 400, "other");
    assertRefused(renewal("/types/siblings/buckets/b/keys/k", 9), 409, "wrong_bucket_type");
    assertRefused(renewal("/types/maps/buckets/b/keys/k", 9), 409, "wrong_data_type");
  }

  @Test
  void givesEachOf48ClientsItsOwnNumbers() throws Exception {
    int each = 25;
    List<Callable<List<String>>> clients = new ArrayList<>();
    for (int client = 0; client < 48; client++) {
      int member = client % 3;
      clients.add(() -> {
        List<String> numbers = new ArrayList<>();
        for (int i = 0; i < each; i++) {
          ObjectResponse response = at(member, patch(CONSISTENT + "hot", INCREMENT, "1"));
          // A stall of a busy machine looks like a silent primary.
          if (response.status() != 503) numbers.add(response.text());
        }
        return numbers;
      });
    }
    List<Integer> numbers =
        together(clients).stream().flatMap(List::stream).map(Integer::valueOf).toList();
    int total = Integer.parseInt(ring.get(CONSISTENT + "hot").text());
    assertThat(total).isLessThanOrEqualTo(48 * each);
    assertThat(numbers)
        .hasSizeGreaterThan(40 * each)
        .doesNotHaveDuplicates()
        .allMatch(number -> number >= 1 && number <= total);
  }

  @Test
  void countsInTypeWithOneReplica(@TempDir Path folder) throws Exception {
    LocalRing single = LocalRing.create(folder, 1, 8);
    try {
      single.createType("sessions", "'gramme_consistent':true");
      LocalRing.until(() -> single.get(CONSISTENT + "k").status() == 404);
      Callable<String> increment =
          () -> single.send(patch(CONSISTENT + "k", INCREMENT, "2")).text();
      assertThat(together(Collections.nCopies(4, increment)))
          .containsExactlyInAnyOrder("2", "4", "6", "8");
    } finally {
      single.stop();
    }
  }

  private static <T> List<T> together(List<Callable<T>> tasks) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
    try {
      List<T> results = new ArrayList<>();
      for (Future<T> each : threads.invokeAll(tasks)) results.add(each.get());
      return results;
    } finally {
      threads.shutdown();
    }
  }

  private static void assertRefused(ObjectRequest request, int status, String reason)
      throws Exception {
    ObjectResponse response = ring.send(request);
    assertThat(response.status()).as(response.text()).isEqualTo(status);
    assertThat(response.header("x-gramme-reason")).contains(reason);
  }

  private static Context contextOf(String path) throws Exception {
    return Context.decode(ring.get(path).header("x-riak-vclock").orElseThrow());
  }

  private static long secondsOf(ObjectResponse response) {
    return Long.parseLong(response.header("x-gramme-expires-in").orElseThrow());
  }

  private static ObjectResponse at(int member, ObjectRequest request) throws Exception {
    return LocalRing.CLIENT.exchange(ring.address(member), request);
  }

  private static ObjectRequest renewal(String path, int seconds) {
    return ObjectRequest.of("PATCH", path).with(LIFETIME, Integer.toString(seconds));
  }

  private static ObjectRequest patch(String path, String type, String body) {
    return ObjectRequest.of("PATCH", path).with("Content-Type", type).with(body.getBytes(UTF_8));
  }
}
