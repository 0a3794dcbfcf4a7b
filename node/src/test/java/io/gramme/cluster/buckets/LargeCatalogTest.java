package io.gramme.cluster.buckets;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.SilentListeners;
import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.ShippedConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes that exchange bucket properties over TCP, with the configuration of a node. */
@Tag("cluster")
class LargeCatalogTest {

  /** Characters with three bytes of UTF-8, which make a page as large as possible. */
  private static final String NOTE = "\u4e2d".repeat(20_000);

  private final Host ann = new Host(ANN);
  private final Host bob = new Host(BOB);

  @AfterEach
  void stop() {
    ann.kit.shutdownTestKit();
    bob.kit.shutdownTestKit();
  }

  @Test
  void newNodeReceivesCatalogOfMaximumSize() {
    int buckets = BucketCatalog.MAX_BYTES / (NOTE.length() + 200);
    List<PlacedEntry> page = new ArrayList<>();
    for (int i = 0; i < buckets; i++) {
      Entry entry = new Entry(new HybridTime(i + 1), "ann", Map.of("note", NOTE));
      page.add(PlacedEntry.of(Scope.of(Bucket.of("b" + i)), entry));
    }
    ann.keeper.tell(new BucketKeeper.Entries(page, BOB, 1));
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> ann.catalog.entries().size() == buckets);
    ann.connectTo(bob);
    bob.connectTo(ann);
    Awaitility.await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(() -> assertThat(bob.catalog.digest()).isEqualTo(ann.catalog.digest()));
  }

  private static final class Host {
    final NodeId id;
    final ActorTestKit kit = ActorTestKit.create("gramme", ShippedConfig.load());
    final ActorRef<CatalogKeeper.Command> keeper;
    volatile BucketCatalog catalog = BucketCatalog.EMPTY;

    Host(NodeId id) {
      this.id = id;
      HybridClock clock = new HybridClock(System::currentTimeMillis, 1_000);
      keeper =
          kit.spawn(
              BucketKeeper.create(
                  new BucketKeeper.Dependencies(
                      id,
                      clock,
                      () -> false,
                      true,
                      new SilentListeners.OfBucketKeeper() {
                        @Override
                        public void published(BucketCatalog now) {
                          catalog = now;
                        }
                      })),
              BucketKeeper.PATH);
      keeper.tell(new CatalogKeeper.RingKnown(Set.of()));
    }

    void connectTo(Host other) {
      String there = other.kit.system().address().toString();
      keeper.tell(
          new CatalogKeeper.PeersChanged(
              new Peers(Map.of(other.id, new Peers.Peer(other.id, there, true)))));
    }
  }
}
