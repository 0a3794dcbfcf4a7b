package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;

/** A session in a ring with nodes of a release. */
final class RenewedKey {

  private static final ObjectPath SESSION = ObjectPath.plain("renewed", "session");
  private static final int FIRST_SECONDS = 3_600;

  private RenewedKey() {}

  static void write(StoreClient client) {
    assertThat(
            StoreClient.retrying(
                    () -> client.putExpiring(SESSION.with("w", 3), "ann", FIRST_SECONDS))
                .status())
        .isEqualTo(204);
  }

  /** A renewal succeeds once the node has received the versions of all members. */
  static void assertRenewedBy(StoreClient client) {
    Waiting.that("the ring accepts a renewal").until(() -> renew(client).status() == 204);
  }

  /** A node reads the renewed version. */
  static void assertRenewalReadBy(StoreClient client) {
    assertThat(secondsLeft(client)).isGreaterThan(FIRST_SECONDS);
  }

  private static NodeResponse renew(StoreClient client) {
    return client.send(
        client
            .request(SESSION.with("w", 3).path())
            .header("X-Gramme-Expires-In", "86400")
            .method("PATCH", BodyPublishers.noBody()));
  }

  private static long secondsLeft(StoreClient client) {
    NodeResponse read = StoreClient.retrying(() -> client.get(SESSION.with("r", 3)));
    assertThat(read.body()).isEqualTo("ann");
    return Long.parseLong(read.header("X-Gramme-Expires-In"));
  }
}
