package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.RingProtocol.MeetMember;
import io.gramme.cluster.ringstate.RingProtocol.Refused;
import io.gramme.cluster.ringstate.RingProtocol.RingAdopted;
import io.gramme.core.ring.plan.Change;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The requests of the search to the seeds, and the nodes that it sends to the keeper. */
class MemberSearchTest {

  private static final byte[] SNAPSHOT = RingSnapshot.of(founded(ANN, BOB, CAT)).toBytes();

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit =
      ActorTestKit.create("search", ConfigFactory.parseString("pekko.loglevel = OFF"));

  private final TestProbe<RingProtocol.Command> keeper = kit.createTestProbe();
  private final AtomicReference<String> otherRing = new AtomicReference<>("");
  private final Seeds seeds = new Seeds(new ConcurrentHashMap<>(), new AtomicInteger());

  /**
   * Seeds with a ring.
   *
   * @param nodes at each address
   * @param identified the number of identifications since the last request for a ring snapshot
   */
  private record Seeds(Map<String, NodeDescriptor> nodes, AtomicInteger identified)
      implements SeedClient {

    @Override
    public CompletionStage<Optional<NodeDescriptor>> identify(String hostAndPort) {
      identified.incrementAndGet();
      return CompletableFuture.completedFuture(Optional.ofNullable(nodes.get(hostAndPort)));
    }

    @Override
    public CompletionStage<Optional<byte[]>> ringSnapshot(String hostAndPort) {
      identified.set(0);
      return CompletableFuture.completedFuture(Optional.of(SNAPSHOT));
    }

    @Override
    public CompletionStage<Reply> stage(String hostAndPort, Change change, NodeDescriptor self) {
      throw new IllegalStateException("a member does not join");
    }
  }

  private void searchAt(String... addresses) {
    kit.spawn(
        MemberSearch.create(
            new MemberSearch.Dependencies(
                descriptor(ANN, 2),
                List.of(addresses),
                seeds,
                Duration.ofMillis(10),
                keeper.getRef(),
                otherRing::set)));
  }

  @Test
  void sendsEachOtherNodeToKeeper() {
    seeds.nodes().put("one:1", descriptor(ANN, 2));
    seeds.nodes().put("two:1", descriptor(BOB, 2));
    seeds.nodes().put("three:1", descriptor(CAT, 2));
    searchAt("silent:1", "one:1", "two:1", "three:1");
    MeetMember meet = keeper.expectMessageClass(MeetMember.class);
    assertThat(meet.member()).isEqualTo(descriptor(BOB, 2));
    assertThat(meet.snapshot()).isEqualTo(SNAPSHOT);
    assertThat(keeper.expectMessageClass(MeetMember.class).member()).isEqualTo(descriptor(CAT, 2));
  }

  @Test
  void reportsSeedOfAnotherRingUntilItStops() {
    String reason = "node bob" + RingRules.BELONGS_TO_ANOTHER_RING + ". A remedy";
    seeds.nodes().put("two:1", descriptor(BOB, 2));
    searchAt("two:1");

    keeper.expectMessageClass(MeetMember.class).replyTo().tell(Refused.because(reason));
    Awaitility.await()
        .until(otherRing::get, "a node bob of another ring answers at two:1. A remedy"::equals);

    seeds.nodes().clear();
    Awaitility.await().until(otherRing::get, String::isEmpty);
  }

  @Test
  void sendsMemberAgainOnlyAfterRefusalOrRestart() {
    seeds.nodes().put("two:1", descriptor(BOB, 2));
    searchAt("two:1");
    MeetMember meet = keeper.expectMessageClass(MeetMember.class);
    meet.replyTo().tell(Refused.because("node bob runs already"));
    keeper.fishForMessage(
        Duration.ofSeconds(5),
        message -> {
          ((MeetMember) message).replyTo().tell(new RingAdopted(founded(ANN).root(), 1));
          return FishingOutcomes.complete();
        });
    Awaitility.await().until(() -> seeds.identified().get() >= 10);
    seeds.nodes().put("two:1", descriptor(BOB, 3));
    Awaitility.await()
        .until(
            () -> keeper.expectMessageClass(MeetMember.class).member().equals(descriptor(BOB, 3)));
  }
}
