package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;

/** A key that clients watch while versions are mixed, and follow in a feed after the upgrade. */
final class FollowedKey {

  private static final ObjectPath KEY = ObjectPath.plain("followed", "limits");
  private static final String CHANGES = "/buckets/followed/changes";

  private FollowedKey() {}

  /** This version sees a write of the release. */
  static void assertWatched(StoreClient today, StoreClient released) {
    write(today, "first");
    String tag = StoreClient.retrying(() -> today.get(KEY)).header("ETag");
    CompletableFuture<NodeResponse> waiting =
        CompletableFuture.supplyAsync(() -> StoreClient.retrying(() -> watch(today, tag, 25_000)));
    assertThat(StoreClient.retrying(() -> watch(today, tag, 200)).status()).isEqualTo(304);
    assertThat(waiting).isNotDone();
    write(released, "second");
    assertThat(waiting.join().body()).isEqualTo("second");
  }

  private static NodeResponse requestFeed(StoreClient client) {
    return client.putProperties(KEY.bucket(), "{\"gramme_changes\":true}");
  }

  /** Turns the feed on, and continues the cursor of one node at another. */
  static void assertFollowed(StoreClient one, StoreClient other) {
    Waiting.that("all members support feeds").until(() -> requestFeed(one).status() == 204);
    assertContinued(one, other, "third");
  }

  /** Takes a cursor and writes a value at one node, and finds the value at another. */
  static void assertContinued(StoreClient one, StoreClient other, String value) {
    Waiting.that("all members log the bucket").until(() -> get(one, CHANGES).status() == 200);
    String cursor =
        StoreClient.retrying(() -> get(one, CHANGES))
            .body()
            .replaceFirst("(?s).*\"cursor\":\"([^\"]+)\".*", "$1");
    write(one, value);
    Waiting.that("the feed has the write")
        .untilAsserted(() ->
            assertThat(get(other, CHANGES + "?cursor=" + cursor).body())
                .contains("\"key\":\"limits\"", "\"value\":\"" + value + "\""));
  }

  private static void write(StoreClient client, String value) {
    NodeResponse written = StoreClient.retrying(() -> client.put(KEY.with("w", "all"), value));
    assertThat(written.isAcknowledged()).as("%s", written).isTrue();
  }

  private static NodeResponse watch(StoreClient client, String tag, int millis) {
    return client.send(
        client.request(KEY.with("wait", millis).path()).header("If-None-Match", tag).GET());
  }

  private static NodeResponse get(StoreClient client, String path) {
    return client.send(client.request(path).GET());
  }
}
