package io.gramme.repair.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The n_val of a bucket rises from 1 to 2, and one node has a key with the former number. */
class NewReplicasTest extends TwoReplicasFixture {

  private static final Scope CARTS = Scope.of(CART.bucket());
  private static final BucketCatalog ONE = withReplicas(BucketCatalog.EMPTY, 1);
  private static final BucketCatalog TWO = withReplicas(ONE, 2);
  private static final RaisedReplicas RAISED = new RaisedReplicas(Map.of(CARTS, 1));

  @Test
  void knowsFormerReplicasUntilKeysAreCopiedAlsoAfterRestart() {
    storeWithOneReplica(bob, BOBS);
    startWith(ONE);
    publish(TWO);
    awaitView(1);
    restartWith(TWO);
    assertFillsWhenBobIsReachable(BOBS);
  }

  @Test
  void fillsAfterCrashBetweenJournalAndFile() {
    storeWithOneReplica(bob, BOBS);
    startWith(ONE);
    awaitFile(1);
    restartWith(TWO);
    assertFillsWhenBobIsReachable(BOBS);
  }

  @Test
  void fillsOnceAfterUpgradeFromVersionWithoutFile() {
    storeWithOneReplica(bob, BOBS);
    startWith(TWO);
    assertFillsWhenBobIsReachable(BOBS);
    restartWith(TWO);
    awaitView(2);
    assertThat(view.get().raised().isEmpty()).isTrue();
  }

  @Test
  void leavesNewDirectoryToItsFullRepair() {
    startAntiEntropy();
    publish(TWO);
    awaitView(2);
    assertThat(view.get().pendingRepairs()).isNotEmpty();
  }

  @Test
  void fillsAgainWhenWriteWithFormerNumberArrivesAfterFill() {
    startWith(TWO);
    setPeers(true);
    awaitView(2);
    setPeers(false);
    storeWithOneReplica(ann, OWNED);
    assertFillsWhenBobIsReachable(OWNED);
  }

  private void assertFillsWhenBobIsReachable(int partition) {
    awaitView(1);
    assertThat(view.get().raised()).isEqualTo(RAISED);
    assertThat(find(ann, partition).siblings()).isNotEqualTo(find(bob, partition).siblings());
    setPeers(true);
    awaitView(2);
    assertThat(view.get().raised().isEmpty()).isTrue();
    assertThat(find(ann, partition).siblings()).isEqualTo(find(bob, partition).siblings());
    assertThat(find(ann, partition).policy().replicas()).isEqualTo(2);
    assertThat(find(bob, partition).policy().replicas()).isEqualTo(2);
    awaitFile(2);
  }

  private void storeWithOneReplica(ActorRef<VnodeProtocol.Command> vnodes, int partition) {
    Siblings milk = create(bob, 3, Key.of("others", "ann"), "milk");
    merge(vnodes, partition, milk, new ReplicationPolicy(1, Reconciliation.KEEP_SIBLINGS));
  }

  /** Starts a node that has lost no data. */
  private void startWith(BucketCatalog catalog) {
    annsDisk.repairs().pending().forEach(annsDisk.repairs()::complete);
    for (int partition = 0; partition < ring().partitions(); partition++)
      verified.markVerified(partition, verified.lossCount(partition));
    startAntiEntropy();
    publish(catalog);
  }

  private void restartWith(BucketCatalog catalog) {
    kit.stop(antiEntropy);
    view.set(AntiEntropyView.NONE);
    startWith(catalog);
  }

  private void awaitView(int filled) {
    Awaitility.await().until(() -> view.get().filled().countOf(CARTS).equals(Optional.of(filled)));
  }

  private void awaitFile(int filled) {
    Awaitility.await()
        .until(
            () -> new FilledReplicasFile(root).read().countOf(CARTS).equals(Optional.of(filled)));
  }

  private static BucketCatalog withReplicas(BucketCatalog catalog, int replicas) {
    return catalog.with(
        CARTS, catalog.changed(CARTS, Map.of("n_val", replicas), HybridTime.ZERO, "ann"));
  }
}
