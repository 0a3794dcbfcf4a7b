package io.gramme.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.causality.Dot;
import io.gramme.causality.HybridTime;
import io.gramme.causality.ReplicationPolicy;
import io.gramme.causality.Siblings;
import io.gramme.causality.Version;
import io.gramme.causality.VersionVector;
import io.gramme.model.Blob;
import io.gramme.model.Key;
import io.gramme.model.NodeId;
import io.gramme.model.Value;
import io.gramme.vnode.BatchProtocol.CommandBatch;
import io.gramme.vnode.BatchProtocol.ReplyBatch;
import io.gramme.vnode.VnodeProtocol.Command;
import io.gramme.vnode.VnodeProtocol.Get;
import io.gramme.vnode.VnodeProtocol.KeyRead;
import io.gramme.vnode.VnodeProtocol.Reply;
import io.gramme.vnode.VnodeProtocol.Stored;
import io.gramme.wire.Outbox;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class BatchProtocolTest {

  private static final Key CART = Key.of("carts", "ann");
  private static final NodeId ANN = new NodeId("ann");

  /** With one thread, all messages of one task are of one moment. */
  @AutoClose("shutdownTestKit")
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString(
              "pekko.actor.default-dispatcher {"
                  + " executor = thread-pool-executor, thread-pool-executor.fixed-pool-size = 1 }"));

  private final VnodeSerializer wire =
      new VnodeSerializer((ExtendedActorSystem) Adapter.toClassic(KIT.system()));
  private final TestProbe<Object> peer = KIT.createTestProbe();
  private final Command first = new Get(1, 3, CART, 1, peer.getRef().narrow());
  private final Command second = new Get(2, 3, CART, 1, peer.getRef().narrow());

  @Test
  void sendsCommandsOfOneMomentAsBatch() {
    atOnce(batchingCommands(), List.of(first, second));
    peer.expectMessage(new CommandBatch(List.of(first, second)));
  }

  @Test
  void sendsSingleCommandAsItIs() {
    atOnce(batchingCommands(), List.of(first));
    peer.expectMessage(first);
  }

  @Test
  void sendsBackgroundCommandAloneAndInOrder() {
    Command roots = new TreeProtocol.GetRoots(3, 3, 1, peer.getRef().narrow());
    atOnce(batchingCommands(), List.of(first, roots, second));
    assertThat(peer.receiveSeveralMessages(3)).containsExactly(first, roots, second);
  }

  @Test
  void respondsToBatchInBatch() {
    byte[] frame = wire.toBinary(new CommandBatch(List.of(first, second)));
    Command received = ((CommandBatch) wire.fromBinary(frame, "Q")).commands().get(0);
    List<Reply> replies = List.of(new Stored(1, ANN), new Stored(2, ANN));
    atOnce(received.replyTo(), replies);
    peer.expectMessage(new ReplyBatch(replies));
  }

  /** Its sender may have an earlier version, also if another node has sent a batch. */
  @Test
  void respondsToSingleCommandsAlone() {
    wire.fromBinary(wire.toBinary(new CommandBatch(List.of(first, second))), "Q");
    Command received = (Command) wire.fromBinary(wire.toBinary(first), "g");
    List<Reply> replies = List.of(new Stored(1, ANN), new Stored(2, ANN));
    atOnce(received.replyTo(), replies);
    assertThat(peer.receiveSeveralMessages(2)).isEqualTo(replies);
  }

  @Test
  void countsMetadataAndKeysTowardLimit() {
    String large = "x".repeat((int) Outbox.MAX_BATCH_BYTES);
    Value value = new Value("text/plain", List.of(new Value.Attribute("a", large)), Blob.EMPTY);
    Siblings siblings =
        Siblings.of(new Version(new Dot(1, 1), new HybridTime(1), VersionVector.EMPTY, value));
    Reply read = new KeyRead(1, ANN, siblings, ReplicationPolicy.NONE, true);
    Key longKey = Key.of("b".repeat(4_096), "k".repeat(4_096));
    for (Object message : List.of(read, new Get(1, 3, longKey, 1, peer.getRef().narrow())))
      assertThat(BatchProtocol.maxBytes(message)).isGreaterThan(wire.toBinary(message).length);
  }

  private ActorRef<Command> batchingCommands() {
    return BatchProtocol.batchingCommands(peer.getRef().narrow(), KIT.system());
  }

  private static <M> void atOnce(ActorRef<M> to, List<M> messages) {
    CompletableFuture.runAsync(() -> messages.forEach(to::tell), KIT.system().executionContext())
        .join();
  }
}
