package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three whole nodes serve requests, also without one of them. This is the ring of the first tier.
 */
class RingOfThreeTest {

  @TempDir private static Path folder;
  private static LocalRing ring;

  @BeforeAll
  static void start() throws Exception {
    ring = LocalRing.create(folder, 3, 8);
  }

  @AfterAll
  static void stop() throws Exception {
    ring.stop();
  }

  @Test
  void keepsWritesAtTwoNodesAsSiblingsUntilThirdReplacesThem() throws Exception {
    String cart = "/types/siblings/buckets/carts/keys/ann";
    send(0, LocalRing.put(cart, "milk"), 204);
    send(1, LocalRing.put(cart, "bread"), 204);

    ObjectResponse both =
        send(2, ObjectRequest.of("GET", cart).with("Accept", "multipart/mixed"), 300);
    assertThat(both.text()).contains("milk", "bread");

    send(2, LocalRing.put(cart, "both").with("X-Riak-Vclock", both.context()), 204);
    assertThat(ring.get(cart).text()).isEqualTo("both");
  }

  @Test
  void acceptsWriteWhileMemberIsDownAndDeliversItLater() throws Exception {
    String note = "/buckets/notes/keys/monday";
    ring.stop(2);
    send(1, LocalRing.put(note, "tea"), 204);
    assertThat(ring.get(note).text()).isEqualTo("tea");
    send(0, ObjectRequest.of("GET", note + "?pr=all"), 503);

    LocalRing.until(() -> ring.read(1, "/admin/hints").path("hints").asInt() > 0);

    ring.start(2);
    ring.awaitSettled();

    LocalRing.until(() -> ring.read(1, "/stats").path("gramme_hints_delivered").asInt() > 0);
    assertThat(send(2, ObjectRequest.of("GET", note + "?pr=all"), 200).text()).isEqualTo("tea");
  }

  private static ObjectResponse send(int member, ObjectRequest request, int status)
      throws Exception {
    ObjectResponse response = LocalRing.CLIENT.exchange(ring.address(member), request);
    assertThat(response.status()).as(response.text()).isEqualTo(status);
    return response;
  }
}
