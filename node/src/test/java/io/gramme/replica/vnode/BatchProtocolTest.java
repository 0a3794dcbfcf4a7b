package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.platform.wire.Outbox;
import io.gramme.replica.vnode.protocol.BatchProtocol;
import io.gramme.replica.vnode.protocol.BatchProtocol.CommandBatch;
import io.gramme.replica.vnode.protocol.BatchProtocol.ReplyBatch;
import io.gramme.replica.vnode.protocol.TreeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VnodeSerializer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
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
    Command received = collected(1, first).get(0);
    List<Reply> replies = List.of(new Stored(1, ANN), new Stored(2, ANN));
    atOnce(received.replyTo()::tell, replies);
    peer.expectMessage(new ReplyBatch(replies));
  }

  @Test
  void stopsCollectorWithLongestIdleTimeAtLimit() {
    List<Command> received =
        collected(2, first, readFor(KIT.createTestProbe()), second, readFor(KIT.createTestProbe()));
    peer.expectTerminated(received.get(1).replyTo());
    received.get(0).replyTo().tell(new Stored(1, ANN));
    peer.expectMessage(new Stored(1, ANN));
  }

  private static Command readFor(TestProbe<Reply> recipient) {
    return new Get(1, 3, CART, 1, recipient.getRef());
  }

  private static List<Command> collected(int maxRecipients, Command... commands) {
    CompletableFuture<List<Command>> result = new CompletableFuture<>();
    KIT.spawn(
        Behaviors.setup(context -> {
          ReplyBatches batches = new ReplyBatches(context, maxRecipients);
          result.complete(Stream.of(commands).map(batches::collecting).toList());
          return Behaviors.empty();
        }));
    return result.join();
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

  private Consumer<Command> batchingCommands() {
    return BatchProtocol.batchingCommands(peer.getRef().narrow(), KIT.system().executionContext());
  }

  private static <M> void atOnce(Consumer<M> to, List<M> messages) {
    CompletableFuture.runAsync(() -> messages.forEach(to), KIT.system().executionContext()).join();
  }
}
