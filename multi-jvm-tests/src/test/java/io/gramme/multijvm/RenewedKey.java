package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;

/**
 * A session and a cart in a ring with nodes of a release. 0.3.0 knows neither renewals nor their
 * expiry.
 */
final class RenewedKey {

  private static final ObjectPath SESSION = ObjectPath.plain("renewed", "session");
  private static final String CART = "/types/expiring-maps/buckets/carts/datatypes/ann";
  private static final int FIRST_SECONDS = 3_600;

  private RenewedKey() {}

  static void write(StoreClient upgraded) {
    assertThat(
            StoreClient.retrying(
                    () -> upgraded.putExpiring(SESSION.with("w", 3), "ann", FIRST_SECONDS))
                .status())
        .isEqualTo(204);
  }

  /**
   * A renewal could undo a delete of the release, which would also ignore the expiry of a map. The
   * refusals name the nodes n2 and n3, and change nothing.
   */
  static void assertRefusedBeside(StoreClient upgraded, StoreClient released) {
    write(upgraded);
    String maps = "{\"props\":{\"datatype\":\"map\"}}";
    assertThat(StoreClient.retrying(() -> upgraded.post("/types/expiring-maps", maps)).status())
        .isEqualTo(204);

    assertNeedsUpgrade(renew(upgraded));
    assertNeedsUpgrade(
        upgraded.send(
            withLifetime(upgraded, CART)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"update\":{\"tea_register\":\"2\"}}"))));
    assertThat(renew(released).status()).isEqualTo(501);

    assertThat(secondsLeft(released)).isLessThanOrEqualTo(FIRST_SECONDS);
    assertThat(StoreClient.retrying(() -> upgraded.send(upgraded.request(CART))).status())
        .isEqualTo(404);
  }

  /** The same renewal succeeds once the node has received the versions of all members. */
  static void assertRenewedBy(StoreClient upgraded) {
    Waiting.that("the ring accepts a renewal").until(() -> renew(upgraded).status() == 204);
  }

  /** The release reads the renewed version. */
  static void assertRenewalReadBy(StoreClient released) {
    assertThat(secondsLeft(released)).isGreaterThan(FIRST_SECONDS);
  }

  private static void assertNeedsUpgrade(NodeResponse response) {
    assertThat(response.status()).as("%s", response).isEqualTo(409);
    assertThat(response.header("X-Gramme-Reason")).isEqualTo("needs_upgrade");
    assertThat(response.body()).contains("n2, n3");
  }

  private static NodeResponse renew(StoreClient client) {
    String path = SESSION.with("w", 3).path();
    return client.send(withLifetime(client, path).method("PATCH", BodyPublishers.noBody()));
  }

  private static HttpRequest.Builder withLifetime(StoreClient client, String path) {
    return client.request(path).header("X-Gramme-Expires-In", "86400");
  }

  private static long secondsLeft(StoreClient client) {
    NodeResponse read = StoreClient.retrying(() -> client.get(SESSION.with("r", 3)));
    assertThat(read.body()).isEqualTo("ann");
    return Long.parseLong(read.header("X-Gramme-Expires-In"));
  }
}
