package io.gramme.process;

import static io.gramme.pb.PbKeys.content;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.gramme.client.Bucket;
import io.gramme.client.BucketName;
import io.gramme.client.ClientSettings;
import io.gramme.client.Codec;
import io.gramme.client.ConflictException;
import io.gramme.client.Found;
import io.gramme.client.GrammeClient;
import io.gramme.client.Name;
import io.gramme.client.Options;
import io.gramme.client.Timeouts;
import io.gramme.http.RawConnection;
import io.gramme.http.RawResponse;
import io.gramme.pb.PbConnection;
import io.gramme.pb.PbKeys;
import io.gramme.pb.wire.PutResponse;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A consistent type of a whole node, at both ports and through the Java client. */
@Tag("cluster")
class ConsistentTypeTest {

  private static final String KEYS = "/types/names/buckets/b/keys";
  private static final String CONTEXT = "X-Riak-Vclock";
  private static final String REVISION = "X-Gramme-Revision";
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir static Path directory;

  private static WholeNode node;
  private static PbConnection pb;
  private static PbKeys keys;
  private static GrammeClient client;

  @BeforeAll
  static void start() throws Exception {
    node = WholeNode.start(directory, "");
    String props = "{\"props\":{\"gramme_consistent\":true}}";
    await().atMost(PATIENCE).until(() -> node.post("/types/names", props).statusCode() == 204);
    await().atMost(PATIENCE).until(ConsistentTypeTest::votesInAllPartitions);
    pb = node.connect();
    keys = new PbKeys(pb, "names", "b");
    Timeouts timeouts = new Timeouts(PATIENCE, PATIENCE, PATIENCE);
    client = GrammeClient.connect(ClientSettings.of(node.address()).with(timeouts));
  }

  /** These keys cover the eight partitions. */
  private static boolean votesInAllPartitions() throws Exception {
    for (int i = 0; i < 100; i++) if (get("probe" + i).statusCode() != 404) return false;
    return true;
  }

  @AfterAll
  static void stop() throws Exception {
    client.close();
    pb.close();
    node.stop();
  }

  @Test
  void returnsRevisionWithEveryFormOfValue() throws Exception {
    HttpResponse<String> written = put("forms", "x".repeat(2_000));
    String revision = header(written, REVISION);
    assertThat(header(written, "ETag")).isEqualTo(tag(written)).matches("\"[1-9][0-9]*\"");
    assertThat(raw("HEAD", "forms").headerLines())
        .contains("ETag: " + tag(written), REVISION + ": " + revision);
    List<HttpResponse<String>> reads =
        List.of(
            get("forms"),
            get("forms", "If-None-Match", tag(written)),
            get("forms", "Range", "bytes=0-1", "If-Range", tag(written)));
    assertThat(reads).extracting(HttpResponse::statusCode).containsExactly(200, 304, 206);
    assertThat(reads).extracting(it -> header(it, REVISION)).containsOnly(revision);
    assertThat(reads).extracting(it -> header(it, "ETag")).containsOnly(tag(written));

    String compressed = header(get("forms", "Accept-Encoding", "gzip"), "ETag");
    HttpResponse<String> next = put("forms?returnbody=true", "y", "If-Match", compressed);
    assertThat(next.body()).isEqualTo("y");
    assertThat(header(next, "ETag")).isEqualTo(tag(next));
    assertThat(Long.parseLong(header(next, REVISION))).isGreaterThan(Long.parseLong(revision));
  }

  @Test
  void returnsRevisionOfGeneratedKey() throws Exception {
    HttpResponse<String> created = node.post(KEYS, "1");
    assertThat(created.statusCode()).isEqualTo(201);
    assertThat(tag(node.get(header(created, "Location")))).isEqualTo(header(created, "ETag"));
  }

  @Test
  void namesHeaderWhoseConditionFails() throws Exception {
    HttpResponse<String> old = put("failing", "old");
    HttpResponse<String> current = put("failing", "current");
    String[][] conditions = {
      {"If-None-Match", "*"},
      {"If-None-Match", "\"1\", W/" + tag(current)},
      {"If-Match", tag(old)},
      {"If-Match", "W/" + tag(current)},
      {"If-Match", "\"99999999999999999999\", \"9999999999999999999\", \"0\""},
      {"If-Unmodified-Since", "Sun, 06 Nov 1994 08:49:37 GMT"},
      {"X-Riak-If-Not-Modified", header(old, CONTEXT)},
      {CONTEXT, header(old, CONTEXT), "If-Match", tag(current)},
      {CONTEXT, header(get("absent"), CONTEXT)},
      {CONTEXT, header(node.put("/buckets/b/keys/k?returnbody=true", "x"), CONTEXT)}
    };
    for (String[] headers : conditions) {
      HttpResponse<String> response = put("failing", "wrong", headers);
      assertThat(response.statusCode()).as(headers[1]).isEqualTo(412);
      assertThat(response.body()).startsWith(headers[0] + " does not hold");
    }
    String date = header(get("failing"), "Last-Modified");
    String tags = tag(old) + ", " + tag(current);
    assertThat(put("failing", "a", "If-Match", tags).statusCode()).isEqualTo(204);
    assertThat(put("failing", "b", "If-None-Match", tags).statusCode()).isEqualTo(204);
    assertThat(put("unborn", "c", "If-Unmodified-Since", date).statusCode()).isEqualTo(204);
    assertThat(put("failing", "d", "If-Match", "\"1\",".repeat(101)).statusCode()).isEqualTo(400);
  }

  @Test
  void acceptsContextOf404OnlyWhileKeyHasNoValue() throws Exception {
    String never = header(get("gone"), CONTEXT);
    HttpResponse<String> first = put("gone", "a", CONTEXT, never);
    assertThat(first.statusCode()).isEqualTo(204);
    assertThat(raw("DELETE", "gone", "If-Match: \"" + Long.MAX_VALUE + '"').status())
        .isEqualTo(412);
    assertThat(raw("DELETE", "gone", "If-Match: " + tag(first)).status()).isEqualTo(204);
    assertThat(raw("DELETE", "gone", "If-Match: " + tag(first)).status()).isEqualTo(412);
    assertThat(raw("DELETE", "gone").status()).isEqualTo(404);
    String deleted = header(get("gone"), CONTEXT);
    assertThat(put("gone", "b", CONTEXT, header(first, CONTEXT)).statusCode()).isEqualTo(412);
    assertThat(put("gone", "b", CONTEXT, deleted).statusCode()).isEqualTo(204);
    assertThat(put("gone", "c", CONTEXT, deleted).statusCode()).isEqualTo(412);
  }

  @Test
  void runsRepeatOnlyWhenItRequiresOneRevision() throws Exception {
    String[] repeat = {"X-Gramme-Write", "1 abc repeat"};
    assertNotRepeated(put("repeat", "a", repeat));
    assertNotRepeated(put("repeat", "a", repeat[0], repeat[1], "If-None-Match", "*"));
    assertThat(get("repeat").statusCode()).isEqualTo(404);
    String tag = tag(put("repeat", "a", repeat[0], "1 abc first"));
    assertThat(put("repeat", "b", repeat[0], repeat[1], "If-Match", tag).statusCode())
        .isEqualTo(204);
    assertNotRepeated(put("repeat", "b", repeat[0], repeat[1], "If-Match", tag));
  }

  private static void assertNotRepeated(HttpResponse<String> response) {
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).startsWith("not repeated: ");
    assertThat(response.headers().firstValue("Retry-After")).isEmpty();
  }

  @Test
  void ignoresQuorums() throws Exception {
    assertThat(put("quorums?w=9", "a").statusCode()).isEqualTo(400);
    assertThat(put("quorums?w=1&pw=quorum&dw=0&sync_on_write=all", "a").statusCode())
        .isEqualTo(204);
    assertThat(get("quorums?r=9&pr=9").body()).isEqualTo("a");
    assertThat(keys.send(keys.toGet("quorums").setR(9)).getContentCount()).isOne();
  }

  @Test
  void acceptsAndReturnsTokens() throws Exception {
    String token = header(put("token?token=true", "a"), "X-Gramme-Token");
    assertThat(get("token", "X-Gramme-After", token).body()).isEqualTo("a");
    assertThat(put("token", "b", "X-Gramme-After", token).statusCode()).isEqualTo(204);
    assertThat(get("token", "X-Gramme-After", token).body()).isEqualTo("b");
    assertThat(get("other", "X-Gramme-After", token).statusCode()).isEqualTo(400);
  }

  @Test
  void returnsRiaksErrorsAndRevisionAsVtag() throws Exception {
    PutResponse first = keys.send(keys.toPut("pb", "a").setIfNoneMatch(true).setReturnHead(true));
    assertThat(first.getContent(0).getVtag().toStringUtf8()).isEqualTo(header(get("pb"), REVISION));
    ByteString old = keys.get("pb").getVclock();
    assertThat(old).isEqualTo(first.getVclock());
    assertThat(keys.error(keys.toPut("pb", "b").setIfNoneMatch(true))).isEqualTo("match_found");
    assertThat(keys.error(keys.toPut("pb", "b").setIfNotModified(true))).isEqualTo("modified");
    keys.send(keys.toPut("pb", "b").setVclock(old).setIfNotModified(true));
    assertThat(keys.error(keys.toPut("pb", "c").setVclock(old))).isEqualTo("modified");
    assertThat(keys.error(keys.toDelete("pb").setVclock(old))).isEqualTo("modified");
    assertThat(keys.error(keys.toPut("pb", content("").setDeleted(true)).setVclock(old)))
        .isEqualTo("modified");
    keys.send(keys.toDelete("pb").setVclock(keys.get("pb").getVclock()));
    assertThat(keys.error(keys.toPut("pb", "c").setVclock(old))).isEqualTo("notfound");
    keys.send(keys.toDelete("pb"));
    ByteString none = keys.send(keys.toGet("pb").setDeletedvclock(true)).getVclock();
    keys.send(keys.toPut("pb", "c").setVclock(none));
    assertThat(keys.error(keys.toPut("pb", "d").setVclock(none))).isEqualTo("modified");
  }

  @Test
  void putWithoutContextOnlyCreatesInTypeWithRiaksProperty() throws Exception {
    node.post("/types/riak", "{\"props\":{\"consistent\":true}}");
    PbKeys once = new PbKeys(pb, "riak", "b");

    once.send(once.toPut("ann", "a"));
    assertThat(once.error(once.toPut("ann", "b"))).isEqualTo("match_found");
    once.send(once.toPut("ann", "c").setVclock(once.get("ann").getVclock()));
    once.send(once.toDelete("ann"));
    once.send(once.toPut("ann", "d"));

    keys.send(keys.toPut("overwritten", "a"));
    keys.send(keys.toPut("overwritten", "b"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void storesEveryConcurrentUpdateOnce(boolean isConsistent) {
    Codec<Integer> codec = Codec.json(Integer.class);
    Bucket<Integer> stock = isConsistent ? bucket(codec) : client.bucket("stock", codec);
    List<CompletableFuture<Integer>> updates =
        IntStream.rangeClosed(1, 16)
            .mapToObj(each ->
                each % 2 == 0
                    ? stock.async().updateAtomically(Name.of("count"), 0, it -> it + 1)
                    : stock.async().update(Name.of("count"), 0, it -> it + 1))
            .toList();
    assertThat(updates.stream().map(CompletableFuture::join).sorted().toList())
        .isEqualTo(IntStream.rangeClosed(1, 16).boxed().toList());
  }

  /** The remaining seconds are rounded up, so they would move the expiry with each update. */
  @ParameterizedTest
  @ValueSource(strings = {"consistent", "default", "siblings"})
  void updateKeepsTheExpiry(String type) {
    Bucket<String> visits =
        type.equals("consistent")
            ? bucket(Codec.text())
            : client.bucket(BucketName.of("visits").inType(type), Codec.text());
    visits.with(Options.DEFAULTS.expiring(Duration.ofSeconds(600))).put("ann", "first");
    long endNanos = System.nanoTime() + Duration.ofSeconds(20).toNanos();
    while (visits.get("ann").secondsLeft() == 600 && System.nanoTime() < endNanos)
      visits.update("ann", "", any -> "later");
    assertThat(visits.get("ann").secondsLeft()).isBetween(570L, 599L);
  }

  @Test
  void passesExpiredLeaseOnWithHigherRevision() {
    Bucket<String> locks = bucket(Codec.text());
    Bucket<String> lasting = locks.with(Options.DEFAULTS.expiring(Duration.ofHours(1)));
    Found<String> lease = lasting.createAtomically("lock", "h1").orElseThrow();
    assertThat(lease.expiresIn()).isPresent();
    assertThat(lasting.putIfAbsent("lock", "h2")).isFalse();
    Found<String> last =
        locks
            .with(Options.DEFAULTS.expiring(Duration.ofSeconds(1)))
            .replaceAtomically("lock", "h1", lease)
            .orElseThrow();
    await().atMost(PATIENCE).until(() -> locks.get("lock").isEmpty());

    assertThat(lasting.replaceAtomically("lock", "h1", last)).isEmpty();
    Found<String> next = lasting.createAtomically("lock", "h2").orElseThrow();
    assertThat(next.revision()).isGreaterThan(last.revision());
    assertThatExceptionOfType(ConflictException.class)
        .isThrownBy(() -> locks.put("lock", "h1", last.context()));
    assertThat(locks.deleteIfUnchanged("lock", last)).isFalse();
    assertThat(locks.deleteIfUnchanged("lock", next)).isTrue();
  }

  private static <T> Bucket<T> bucket(Codec<T> codec) {
    return client.bucket(BucketName.of("b").inType("names"), codec);
  }

  private static HttpResponse<String> get(String key, String... headers) throws Exception {
    return node.get(KEYS + "/" + key, headers);
  }

  private static HttpResponse<String> put(String key, String value, String... headers)
      throws Exception {
    return node.put(KEYS + "/" + key, value, headers);
  }

  private static RawResponse raw(String method, String key, String... headerLines) {
    try (RawConnection connection =
        new RawConnection(URI.create("http://" + node.address()).getPort())) {
      String line = method + " " + KEYS + "/" + key + " HTTP/1.1\nHost: " + node.address() + "\n";
      return connection.send((line + String.join("\n", headerLines)).strip());
    }
  }

  private static String header(HttpResponse<String> response, String name) {
    return response.headers().firstValue(name).orElseThrow();
  }

  private static String tag(HttpResponse<String> response) {
    return '"' + header(response, REVISION) + '"';
  }
}
