package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.protocol.BatchProtocol;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.BundleProtocol.BundleAnswered;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import io.gramme.storage.DataDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The router of the vnodes, with their configured dispatcher. */
class VnodesTest {

  private static final Key CART = Key.of("carts", "ann");
  private static final NodeId ANN = new NodeId("ann");

  private final ActorTestKit kit =
      ActorTestKit.create(
          "vnodes",
          ConfigFactory.parseString("pekko.loglevel = OFF")
              .withFallback(
                  ConfigFactory.parseResources("gramme-node.conf")
                      .withOnlyPath("gramme.vnode-dispatcher")));
  private final TestProbe<Reply> replies = kit.createTestProbe();
  @TempDir Path root;
  private DataDirectory directory;
  private ActorRef<Command> vnodes;

  @BeforeEach
  void open() {
    directory = MemoryVnodes.open(root, ANN);
    vnodes =
        kit.spawn(
            Vnodes.create(
                directory::store,
                MemoryVnodes.dependencies(
                    directory, () -> 1, VerifiedReplicas.allVerified(), new Fences())));
  }

  @AfterEach
  void close() {
    kit.shutdownTestKit();
    directory.close();
  }

  @Test
  void storesKeysPerPartition() {
    create(3);
    Siblings created = replies.expectMessageClass(VersionCreated.class).siblings();
    get(3);
    replies.expectMessage(
        new KeyRead(1, ANN, created, new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS), true));
    get(4);
    replies.expectMessage(new KeyRead(1, ANN, Siblings.NONE, ReplicationPolicy.NONE, true));
  }

  @Test
  void respondsToEachCommandOfBatch() {
    TestProbe<VnodeProtocol.Reply> other = kit.createTestProbe();
    List<Command> commands =
        List.of(new Get(1, -1, CART, 1, replies.getRef()), new Get(2, 4, CART, 1, other.getRef()));
    vnodes.<VnodeProtocol.Input>unsafeUpcast().tell(new BatchProtocol.CommandBatch(commands));
    replies.expectMessage(new Refused(1, ANN, Reason.NO_SUCH_PARTITION));
    other.expectMessage(new KeyRead(2, ANN, Siblings.NONE, ReplicationPolicy.NONE, true));
  }

  @Test
  void rejectsInvalidPartition() {
    for (int partition : new int[] {-1, 65_536, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
      get(partition);
      replies.expectMessage(new Refused(1, ANN, Reason.NO_SUCH_PARTITION));
    }
  }

  @Test
  void rejectsOnlyTheCommandsOfABundleWithAnInvalidPartition() {
    tellBundle(vnodes, -1, -1, 4);

    assertThat(repliesToBundle(3))
        .containsExactlyInAnyOrder(
            new Refused(0, ANN, Reason.NO_SUCH_PARTITION),
            new Refused(1, ANN, Reason.NO_SUCH_PARTITION),
            new KeyRead(2, ANN, Siblings.NONE, ReplicationPolicy.NONE, true));
  }

  @Test
  void respondsToABundleWithoutItsStuckVnode() {
    CompletableFuture<Void> opened = new CompletableFuture<>();
    ActorRef<Command> withStuck =
        kit.spawn(
            Vnodes.create(
                partition -> {
                  if (partition == 3) opened.join();
                  return directory.store(partition);
                },
                MemoryVnodes.dependencies(
                    directory, () -> 1, VerifiedReplicas.allVerified(), new Fences())));
    try {
      tellBundle(withStuck, 3, 4, 5);
      assertThat(repliesToBundle(2)).extracting(Reply::request).containsExactlyInAnyOrder(1L, 2L);
    } finally {
      opened.complete(null);
    }
    assertThat(repliesToBundle(1)).extracting(Reply::request).containsExactly(0L);
  }

  /** The number of each read is its place. */
  private void tellBundle(ActorRef<Command> to, int... partitions) {
    List<Command> reads = new ArrayList<>();
    for (int partition : partitions)
      reads.add(new Get(reads.size(), partition, CART, 1, replies.getRef()));
    to.<VnodeProtocol.Input>unsafeUpcast().tell(new Bundle(reads));
  }

  private List<Reply> repliesToBundle(int count) {
    List<Reply> all = new ArrayList<>();
    while (all.size() < count) all.addAll(BundleAnswered.unpack(replies.receiveMessage()));
    return all;
  }

  @Test
  void answersAfterStoreFailure() {
    create(3);
    assertThat(replies.receiveMessage()).isInstanceOf(VersionCreated.class);
    directory.close();
    for (int i = 0; i < 3; i++) {
      get(3);
      replies.expectMessage(new Refused(1, ANN, Reason.STORE_FAILED));
    }
  }

  private void get(int partition) {
    vnodes.tell(new Get(1, partition, CART, 1, replies.getRef()));
  }

  private void create(int partition) {
    vnodes.tell(
        new CreateVersion(
            1,
            partition,
            CART,
            VersionVector.EMPTY,
            Value.text("milk"),
            Identities.atMillis(1),
            new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
            Durability.OS,
            1,
            replies.getRef()));
  }
}
