package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.session.ConnectionOptions;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.client.Bucket;
import io.gramme.client.Codec;
import io.gramme.client.GrammeClient;
import io.gramme.client.Options;
import io.gramme.process.WholeNode;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two rings have equal names and addresses. The advertised address leads to the other ring. */
@Tag("cluster")
class TwoRingsTest {
  @TempDir static Path folder;
  private static Tunnel advertised;
  private static WholeNode named;
  private static WholeNode other;

  /** The given address fails for the first batch. */
  private record Interrupted(AtomicInteger batches) implements NodeClient {
    @Override
    public NodeClient with(ConnectionOptions options) {
      return this;
    }

    @Override
    public ObjectResponse exchange(String node, ObjectRequest request)
        throws NodeUnreachableException {
      if (request.path().contains("/batch") && batches.getAndIncrement() == 0)
        throw new NodeUnreachableException("the tunnel is closed");
      return LocalRing.CLIENT.exchange(node, request);
    }
  }

  @BeforeAll
  static void start() throws Exception {
    advertised = new Tunnel("");
    named = ring("named");
    other = ring("other");
  }

  private static WholeNode ring(String name) throws Exception {
    WholeNode node =
        WholeNode.withoutRing(
            folder.resolve(name), "gramme.http.advertised = \"" + advertised.address() + '"');
    advertised.leadTo(node.address());
    LocalRing.until(
        () -> CommandRun.at(node.address(), "", "create", advertised.address()).exit() == 0);
    LocalRing.until(() -> node.get("/health/ready").statusCode() == 200);
    return node;
  }

  @BeforeEach
  void leadToOtherRing() throws Exception {
    advertised.leadTo(other.address());
  }

  @AfterAll
  static void stop() throws Exception {
    named.stop();
    other.stop();
    advertised.close();
  }

  @Test
  void emptiesOnlyNamedRingWhenItsAddressFails() throws Exception {
    String key = "/buckets/drafts/keys/a";
    named.put(key, "named");
    other.put(key, "other");

    CommandRun run =
        CommandRun.with(
            new Interrupted(new AtomicInteger()), named.address(), "", "empty", "drafts", "--yes");

    assertThat(run.exit()).as(run.err()).isZero();
    assertThat(named.get(key).statusCode()).isEqualTo(404);
    assertThat(other.get(key).body()).isEqualTo("other");
  }

  @Test
  void continuesCommandAtAdvertisedAddressOfSameRing() throws Exception {
    advertised.leadTo(named.address());
    named.put("/buckets/old/keys/a", "named");

    CommandRun run =
        CommandRun.with(
            new Interrupted(new AtomicInteger()), named.address(), "", "empty", "old", "--yes");

    assertThat(run.exit()).as(run.err()).isZero();
    assertThat(run.err()).contains("Continuing at " + advertised.address());
  }

  @Test
  void clientWritesToNamedRing() throws Exception {
    try (GrammeClient client = GrammeClient.connect(named.address())) {
      client.refreshRing().join();
      client.bucket("notes", Codec.text()).put("a", "bread");

      assertThat(client.stats().retries()).isZero();
    }
    assertThat(other.get("/buckets/notes/keys/a").statusCode()).isEqualTo(404);
    assertThat(named.get("/buckets/notes/keys/a").body()).isEqualTo("bread");
  }

  @Test
  void clientStaysInRingWhenAnotherTakesAddressOfMember() throws Exception {
    advertised.leadTo(named.address());
    try (GrammeClient discovering = GrammeClient.connect(named.address());
        GrammeClient listing = GrammeClient.connect(advertised.address(), named.address())) {
      discovering.refreshRing().join();
      listing.refreshRing().join();
      advertised.leadTo(other.address());

      for (GrammeClient client : new GrammeClient[] {discovering, listing}) {
        Bucket<String> carts =
            client.bucket("carts", Codec.text()).with(Options.DEFAULTS.repeatingBlindWrites());
        carts.put("a", "bread");
        client.refreshRing().join();
        carts.put("a", "milk");

        assertThat(other.get("/buckets/carts/keys/a").statusCode()).isEqualTo(404);
      }
    }
  }

  @Test
  void clientMovesToRingThatHasAllGivenAddresses() throws Exception {
    advertised.leadTo(named.address());
    try (GrammeClient client = GrammeClient.connect(advertised.address())) {
      client.refreshRing().join();
      advertised.leadTo(other.address());
      client.refreshRing().join();

      client.bucket("moved", Codec.text()).put("a", "bread");
    }
    assertThat(other.get("/buckets/moved/keys/a").body()).isEqualTo("bread");
  }
}
