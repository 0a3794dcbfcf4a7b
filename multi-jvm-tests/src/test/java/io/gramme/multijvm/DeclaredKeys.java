package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;

/** Values with a declared index. */
final class DeclaredKeys {

  private static final String BUCKET = "declared";
  private static final int KEYS = 20;

  private int round;

  static NodeResponse declare(StoreClient client) {
    return client.putProperties(BUCKET, "{\"gramme_indexes\":{\"round_int\":\"/round\"}}");
  }

  /** Gives each key a new term, at all replicas. */
  void change(StoreClient client) {
    round++;
    for (int key = 0; key < KEYS; key++) {
      var put =
          client
              .request("/buckets/" + BUCKET + "/keys/k" + key + "?pw=all")
              .header("Content-Type", "application/json")
              .PUT(BodyPublishers.ofString("{\"round\":" + round + "}"));
      assertThat(StoreClient.retrying(() -> client.send(put)).status()).isEqualTo(204);
    }
  }

  /** Each key has the last term, and no earlier one. */
  void assertFoundBy(StoreClient client, int r) {
    for (int from : List.of(0, round)) {
      var count =
          client.request(
              "/buckets/%s/index/round_int/%d/%d?count=true&r=%d"
                  .formatted(BUCKET, from, round, r));
      assertThat(StoreClient.retrying(() -> client.send(count)).body())
          .isEqualTo("{\"count\":" + KEYS + "}");
    }
  }
}
