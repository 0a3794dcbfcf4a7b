package io.gramme.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.buckets.BucketKeeper;
import io.gramme.buckets.PlacedEntry;
import io.gramme.model.NodeId;
import io.gramme.stats.Metric;
import io.gramme.stats.NodeStats;
import io.gramme.wire.ShippedConfig;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Uses the configuration of a node, and so its message size limit. */
class OversizedMessagesTest {

  private final ActorTestKit here = kit();
  private final ActorTestKit there = kit();

  private static ActorTestKit kit() {
    return ActorTestKit.create(
        "gramme",
        ConfigFactory.parseString("pekko.loglevel = INFO").withFallback(ShippedConfig.load()));
  }

  @AfterEach
  void stop() {
    here.shutdownTestKit();
    there.shutdownTestKit();
  }

  @Test
  void countsAndLogsOversizedMessage() {
    NodeStats stats = new NodeStats(0);
    here.spawn(OversizedMessages.create(stats));
    TestProbe<BucketKeeper.Entries> probe = there.createTestProbe();
    String address = ActorRefResolver.get(there.system()).toSerializationFormat(probe.getRef());
    ActorRef<BucketKeeper.Entries> peer =
        ActorRefResolver.get(here.system()).resolveActorRef(address);
    LoggingTestKit.error("Failed to serialize oversized message")
        .expect(
            here.system(),
            () -> {
              peer.tell(entries(10 << 20));
              return null;
            });
    Awaitility.await().until(() -> stats.total(Metric.MESSAGES_TOO_LARGE) == 1);
    peer.tell(entries(10));
    assertThat(probe.receiveMessage().entries()).hasSize(1);
    assertThat(stats.total(Metric.MESSAGES_TOO_LARGE)).isEqualTo(1);
  }

  private static BucketKeeper.Entries entries(int characters) {
    PlacedEntry entry =
        new PlacedEntry(
            "default", new byte[] {1}, 1, "ann", Map.of("note", "n".repeat(characters)));
    return new BucketKeeper.Entries(List.of(entry), new NodeId("ann"), 1);
  }
}
