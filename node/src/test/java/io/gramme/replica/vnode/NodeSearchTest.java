package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.IndexPage;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.QueryProtocol.Target;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermSearch;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsFound;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsOfNode;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsOfNode.Part;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.Answer;
import io.gramme.storage.Cart;
import io.gramme.storage.DataDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Searches of the partitions 0 and 1. Partition p has the keys p, p + 3 and p + 6, with one term.
 */
class NodeSearchTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final long STAMP = 4;
  private static final TermRange RED =
      TermRange.exactly(IndexName.of("tag_bin"), new Term(Blob.utf8("red")));

  private final Fences fences = new Fences();
  private final VerifiedReplicas verified = VerifiedReplicas.allVerified();
  @AutoClose private DataDirectory directory;
  private long nowMillis;
  private long secondRequest = 1;

  @BeforeEach
  void fill(@TempDir Path root) {
    directory = MemoryVnodes.open(root, ANN);
    for (int key = 0; key < 9; key++) {
      fences.adopt(key % 3, STAMP);
      LocalRecord record = Cart.holding(key, Cart.tagged("tag_bin", "red"));
      directory
          .store(key % 3)
          .put(Key.of("carts", "" + key), LocalRecord.NONE, record, Durability.OS, new Answer());
    }
  }

  @Test
  void returnsEntriesOfAskedPartitionsUpToOnePosition() {
    assertThat(finish(begin(3, true)))
        .containsExactly(
            new TermsOfNode(
                ANN,
                List.of(new Part(0, entries(0, 3)), new Part(1, entries(1))),
                entry(3),
                false,
                Set.of()));
  }

  @Test
  void countsTargetsOfOneRequestOnlyTogether() {
    secondRequest = 0;
    assertThat(finish(begin(3, true)))
        .containsExactly(
            new TermsOfNode(
                ANN, List.of(new Part(0, entries(0, 1, 3))), entry(3), false, Set.of()));
    verified.markUnverified(1);
    assertThat(finish(begin(3, true))).containsExactly(new Refused(0, ANN, Reason.UNVERIFIED));
  }

  @Test
  void respondsToEachTargetOfReleaseWithSumOfItsLimits() {
    assertThat(finish(begin(2, false)))
        .containsExactly(
            new TermsFound(0, ANN, new IndexPage(entries(0, 3), entry(4), false)),
            new TermsFound(1, ANN, new IndexPage(entries(1, 4), entry(4), false)));
  }

  @Test
  void rejectsPartitionWhoseFenceRisesDuringScan() {
    NodeSearch search = begin(9, true);
    fences.adopt(0, STAMP + 1);
    fences.raise(0, STAMP + 1);
    assertOnlySecondCounts(search, Reason.RING_CHANGED);
  }

  @Test
  void rejectsPartitionThatLosesDataAndIsRepairedDuringScan() {
    NodeSearch search = begin(9, true);
    verified.markUnverified(0);
    verified.markVerified(0, verified.lossCount(0));
    assertOnlySecondCounts(search, Reason.UNVERIFIED);
  }

  @Test
  void rejectsPartitionThatIsVerifiedOnlyDuringScan() {
    verified.markUnverified(0);
    NodeSearch search = begin(9, true);
    verified.markVerified(0, verified.lossCount(0));
    assertOnlySecondCounts(search, Reason.UNVERIFIED);
  }

  @Test
  void rejectsPartitionWhoseEntriesAreRevokedDuringScan() {
    NodeSearch search = begin(9, true);
    revokeEntriesOfFirst();
    assertOnlySecondCounts(search, Reason.INDEXES_INCOMPLETE);
  }

  @Test
  void readsKeysWithoutBuild() {
    revokeEntriesOfFirst();
    SearchPartitions search = search(TermRange.ALL_KEYS, 9, false);
    Reply reply =
        IndexPageReader.answer(
            search.commands(search.replyTo()).get(0), directory.store(0), ANN, true, 0);
    assertThat(((TermsFound) reply).page().entries()).hasSize(3);
  }

  @Test
  void rejectsAllTargetsAfterDeadline() {
    nowMillis = 60_001;
    assertThat(finish(begin(9, true)))
        .containsExactly(
            new Refused(0, ANN, Reason.DEADLINE_PASSED),
            new Refused(1, ANN, Reason.DEADLINE_PASSED));
  }

  private void revokeEntriesOfFirst() {
    MemoryVnodes.damage(directory, 0);
    directory.store(0).scrub(Optional.empty(), 99);
  }

  private static void assertOnlySecondCounts(NodeSearch search, Reason ofFirst) {
    assertThat(finish(search))
        .containsExactly(
            new Refused(0, ANN, ofFirst),
            new TermsOfNode(
                ANN, List.of(new Part(1, entries(1, 4, 7))), TermEntry.START, true, Set.of()));
  }

  private NodeSearch begin(int limit, boolean isShared) {
    ThisNode node = MemoryVnodes.dependencies(directory, () -> nowMillis, verified, fences).node();
    return NodeSearch.begin(
        search(RED, limit, isShared), directory::store, new CommandGuard(node, fences), verified);
  }

  private SearchPartitions search(TermRange range, int limit, boolean isShared) {
    return new SearchPartitions(
        new TermSearch(new Query(Bucket.of("carts"), range), TermEntry.START, limit, 1_000),
        List.of(new Target(0, 0, STAMP), new Target(secondRequest, 1, STAMP)),
        isShared,
        60_000,
        TestInbox.<Reply>create().getRef());
  }

  private static List<TermEntry> entries(int... keys) {
    return IntStream.of(keys).mapToObj(NodeSearchTest::entry).toList();
  }

  private static TermEntry entry(int key) {
    return new TermEntry(RED.from(), Blob.utf8("" + key));
  }

  private static List<Reply> finish(NodeSearch search) {
    CompletableFuture<List<Reply>> replies = new CompletableFuture<>();
    search.finish(true, replies::complete);
    return replies.join();
  }
}
