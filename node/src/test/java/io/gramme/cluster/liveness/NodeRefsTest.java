package io.gramme.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class NodeRefsTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit = ActorTestKit.create("refs");

  private final ActorRef<String> ofAnn = kit.spawn(Behaviors.ignore());
  private final ActorRef<String> ofBob = kit.spawn(Behaviors.ignore(), "greeter");
  private final NodeRefs<String> refs = NodeRefs.of("greeter", kit.system(), ANN, ofAnn);
  private final Peers peers =
      new Peers(Map.of(BOB, new Peers.Peer(BOB, kit.system().address().toString(), false)));

  @Test
  void findsOwnActorAndThatOfUnreachablePeer() {
    assertThat(refs.on(ANN, peers)).isEqualTo(ofAnn);
    assertThat(refs.on(BOB, peers)).isEqualTo(ofBob);
    assertThat(refs.all(peers)).isEqualTo(Map.of(ANN, ofAnn, BOB, ofBob));
  }

  @Test
  void dropsMessagesWhenAddressIsUnknown() {
    assertThat(refs.find(CAT, peers)).isEmpty();
    assertThat(refs.on(CAT, peers)).isEqualTo(kit.system().ignoreRef());
  }
}
