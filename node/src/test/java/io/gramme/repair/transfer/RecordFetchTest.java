package io.gramme.repair.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.ReplicaCountRange;
import io.gramme.repair.QueueHost;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.vnode.protocol.TransferProtocol.FetchRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.FindMatching;
import io.gramme.replica.vnode.protocol.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordCopy;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordPage;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ann fetches a partition from bob. */
class RecordFetchTest implements RecordFetch.Listener {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final RecordCopy CART =
      new RecordCopy(
          Key.of("carts", "ann"),
          Siblings.NONE,
          new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS));

  private final Queue<FetchRecords> fetches = new ArrayDeque<>();
  private final Queue<Merge> merges = new ArrayDeque<>();
  private final Queue<FindMatching> syncs = new ArrayDeque<>();
  private final List<String> reports = new ArrayList<>();
  private final QueueHost host = new QueueHost(ANN, this::receive);
  private final RecordFetch fetch =
      new RecordFetch(
          host,
          new RecordFetch.Request(
              0,
              new ReplicaCountRange(1, 3),
              BOB,
              new TransferSettings(1, SECOND, 1_000, SECOND, SECOND, SECOND),
              new AtomicLong()::incrementAndGet,
              new ReplyTo<>(reply -> {})),
          this);

  @BeforeEach
  void begin() {
    fetch.begin(Blob.EMPTY);
    host.respond();
  }

  @Test
  void reportsPageAfterSyncThatFollowsAllRecords() {
    returnPage(12, true);
    assertThat(merges).hasSize(8);
    for (int i = 0; i < 11; i++) storeRecord();
    assertThat(syncs).isEmpty();
    storeRecord();
    assertThat(reports).isEmpty();
    sync();
    host.fireTimers();
    assertThat(reports).containsExactly("12 keys");
  }

  @Test
  void fetchesNoFourthPageBeforeFirstIsStored() {
    returnPage(1, false);
    returnPage(0, false);
    returnPage(1, false);
    assertThat(fetches).isEmpty();
    storeRecord();
    sync();
    assertThat(fetches).hasSize(1);
    assertThat(reports).containsExactly("1 keys", "0 keys");
  }

  @Test
  void reportsNothingAfterTimeout() {
    host.fireTimers();
    returnPage(0, true);
    assertThat(reports).containsExactly("no reply from bob within 1000 ms");
  }

  @Override
  public void stored(Checkpoint.Stored page) {
    reports.add(page.keys() + " keys");
  }

  @Override
  public void failed(String why) {
    reports.add(why);
  }

  private void receive(NodeId to, VnodeProtocol.Command command) {
    if (to.equals(BOB)) fetches.add((FetchRecords) command);
    else if (command instanceof FindMatching sync) syncs.add(sync);
    else merges.add((Merge) command);
  }

  private void returnPage(int keys, boolean isEnd) {
    replyTwice(
        new RecordPage(
            fetches.remove().request(),
            BOB,
            Collections.nCopies(keys, CART),
            Blob.utf8("last"),
            isEnd,
            0,
            0));
  }

  private void storeRecord() {
    replyTwice(new VnodeProtocol.Stored(merges.remove().request(), ANN));
  }

  private void sync() {
    replyTwice(new MatchingFound(syncs.remove().request(), ANN, List.of()));
  }

  private void replyTwice(VnodeProtocol.Reply reply) {
    fetch.onReply(reply);
    fetch.onReply(reply);
    host.respond();
  }
}
