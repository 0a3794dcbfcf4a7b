package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.DataDirectory;
import java.nio.file.Path;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * One vnode with a real data directory, and requests to it. The writer's thread responds, so the
 * tests wait for responses.
 */
abstract class VnodeFixture {

  static final Key CART = Key.of("carts", "ann");
  static final NodeId ANN = new NodeId("ann");
  static final long NOW = 1_000_000;
  static final long TOLERANCE = 2_000;

  @TempDir Path root;
  final NodeStats stats = new NodeStats(0);
  final TestInbox<Reply> replies = TestInbox.create();
  final VerifiedReplicas verified = VerifiedReplicas.allVerified();
  @AutoClose DataDirectory directory;
  BehaviorTestKit<Command> vnode;

  @BeforeEach
  void open() {
    directory = MemoryVnodes.open(root, ANN);
    vnode =
        BehaviorTestKit.create(
            Vnode.create(
                directory.store(7),
                new Vnode.Dependencies(
                    TestNodes.of(ANN, () -> NOW, TOLERANCE, stats),
                    new RecordRules(20, 2, 10),
                    directory::incarnation,
                    verified,
                    new Fences(),
                    new Voters(ANN, directory.permit(), Voters.Limits.DEFAULT),
                    (partition, bucket, replicas) -> {})));
  }

  Merge mergeOf(Key key, Siblings siblings) {
    return new Merge(
        1,
        7,
        key,
        siblings,
        new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
        VnodeProtocol.MergeCause.ANTI_ENTROPY,
        Durability.OS,
        NOW,
        replies.getRef());
  }

  void assertRefused(Command command, Reason why) {
    assertThat(answerTo(command)).isEqualTo(new Refused(1, ANN, why));
  }

  Reply answerTo(Command command) {
    vnode.run(command);
    return nextResult();
  }

  /** Passes over the report that a version is queued, which can precede or follow its result. */
  private Reply nextResult() {
    Awaitility.await().until(replies::hasMessages);
    Reply reply = replies.receiveMessage();
    return reply instanceof VnodeProtocol.VersionQueued ? nextResult() : reply;
  }

  Get get(long deadlineMillis) {
    return new Get(1, 7, CART, deadlineMillis, replies.getRef());
  }

  CreateVersion create(String text, VersionVector seen) {
    return new CreateVersion(
        1,
        7,
        CART,
        seen,
        Value.text(text),
        Identities.atMillis(NOW),
        new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
        Durability.SYNC,
        NOW,
        replies.getRef());
  }

  Merge merge(long actor, String text) {
    return merge(actor, text, Reconciliation.KEEP_SIBLINGS, HybridTime.ofMillis(actor));
  }

  Merge merge(long actor, String text, Reconciliation reconciliation, HybridTime time) {
    Siblings siblings =
        Siblings.of(new Version(new Dot(actor, 1), time, VersionVector.EMPTY, Value.text(text)));
    return new Merge(
        1,
        7,
        CART,
        siblings,
        new ReplicationPolicy(3, reconciliation),
        VnodeProtocol.MergeCause.WRITE,
        Durability.OS,
        NOW,
        replies.getRef());
  }

  static Siblings sibling(long actor, String text) {
    return Siblings.of(
        new Version(
            new Dot(actor, 1), HybridTime.ofMillis(actor), VersionVector.EMPTY, Value.text(text)));
  }
}
