package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.IndexPage;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.BatchProtocol.ReplyBatch;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.QueryProtocol.Target;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermSearch;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsFound;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.DataDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search of several partitions, from the router to the collected responses. */
class VnodeQueryTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final IndexPage END = new IndexPage(List.of(), TermEntry.START, true);

  @AutoClose("shutdownTestKit")
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          "search",
          ConfigFactory.parseString("pekko.loglevel = OFF")
              .withFallback(
                  ConfigFactory.parseResources("gramme-node.conf")
                      .withOnlyPath("gramme.vnode-dispatcher")));

  private final TestProbe<Object> replies = KIT.createTestProbe();

  @Test
  void respondsOnlyFromVerifiedReplicasWhoseFenceAcceptsStamp(@TempDir Path root) {
    VerifiedReplicas verified = VerifiedReplicas.allVerified();
    verified.markUnverified(1);
    Fences fences = new Fences();
    fences.adopt(0, 4);
    fences.adopt(1, 4);
    fences.adopt(2, 5);
    try (DataDirectory directory = MemoryVnodes.open(root, ANN)) {
      var dependencies = MemoryVnodes.dependencies(directory, () -> 1, verified, fences);
      KIT.spawn(Vnodes.create(directory::store, dependencies))
          .unsafeUpcast()
          .tell(search(4, replies.ref().narrow()));
      List<Reply> all = new ArrayList<>();
      while (all.size() < 4) all.addAll(replies.expectMessageClass(ReplyBatch.class).replies());
      assertThat(all)
          .containsExactlyInAnyOrder(
              new TermsFound(0, ANN, END),
              new Refused(1, ANN, Reason.UNVERIFIED),
              new Refused(2, ANN, Reason.RING_CHANGED),
              new Refused(3, ANN, Reason.RING_BEHIND));
    }
  }

  /** A search waits for the monitor of its store, and a read of a key does not. */
  @Test
  void readsKeysWhileScansOfAllPartitionsBlock(@TempDir Path root) {
    Fences fences = new Fences();
    IntStream.range(0, 128).forEach(partition -> fences.adopt(partition, 4));
    try (DataDirectory directory = MemoryVnodes.open(root, ANN)) {
      var store = directory.store(0);
      var dependencies =
          MemoryVnodes.dependencies(directory, () -> 1, VerifiedReplicas.allVerified(), fences);
      ActorRef<Object> vnodes = KIT.spawn(Vnodes.create(any -> store, dependencies)).unsafeUpcast();
      TestProbe<Reply> reads = KIT.createTestProbe();
      Query query =
          new Query(Bucket.of("carts"), TermRange.exactly(IndexName.of("tag_bin"), Term.EMPTY));
      synchronized (store) {
        vnodes.tell(search(query, 128, replies.ref().narrow()));
        vnodes.tell(new Get(1, 0, Key.of("carts", "ann"), 60_000, reads.ref()));
        reads.expectMessageClass(KeyRead.class);
      }
      for (int count = 0; count < 128; )
        count += replies.expectMessageClass(ReplyBatch.class).replies().size();
    }
  }

  @Test
  void rejectsScanWhenFenceRisesDuringIt(@TempDir Path root) {
    Reply reply =
        scanDuring(
            root,
            (fences, verified) -> {
              fences.adopt(0, 5);
              fences.raise(0, 5);
            });
    assertThat(reply).isEqualTo(new Refused(0, ANN, Reason.RING_CHANGED));
  }

  @Test
  void rejectsScanWhenReplicaLosesDataDuringIt(@TempDir Path root) {
    assertThat(scanDuring(root, (fences, verified) -> verified.markUnverified(0)))
        .isEqualTo(new Refused(0, ANN, Reason.UNVERIFIED));
  }

  /** The first reading of the clock checks the deadline, and the second belongs to the scan. */
  private static Reply scanDuring(Path root, BiConsumer<Fences, VerifiedReplicas> event) {
    Fences fences = new Fences();
    fences.adopt(0, 4);
    VerifiedReplicas verified = VerifiedReplicas.allVerified();
    AtomicInteger readings = new AtomicInteger();
    LongSupplier clock =
        () -> {
          if (readings.incrementAndGet() == 2) event.accept(fences, verified);
          return 1;
        };
    try (DataDirectory directory = MemoryVnodes.open(root, ANN)) {
      var dependencies = MemoryVnodes.dependencies(directory, clock, verified, fences);
      TestInbox<Reply> inbox = TestInbox.create();
      BehaviorTestKit.create(Vnode.create(directory.store(0), dependencies))
          .run(search(1, inbox.getRef()).commands(inbox.getRef()).get(0));
      return inbox.receiveMessage();
    }
  }

  @Test
  void rejectsListWhenTooManyScansWait(@TempDir Path root) {
    try (DataDirectory directory = MemoryVnodes.open(root, ANN)) {
      var dependencies =
          MemoryVnodes.dependencies(
              directory, () -> 1, VerifiedReplicas.allVerified(), new Fences());
      TestInbox<Reply> inbox = TestInbox.create();
      BehaviorTestKit.create(
              Vnode.create(directory.store(0), dependencies, (type, bucket, scan) -> false))
          .run(new ListNames(1, 0, "default", Blob.EMPTY, Blob.EMPTY, 1, 1, inbox.getRef()));
      inbox.expectMessage(new Refused(1, ANN, Reason.OVERLOADED));
    }
  }

  @Test
  void sendsAllResponsesInOneBatchAndStops() {
    TestInbox<Object> inbox = TestInbox.create();
    var collector =
        BehaviorTestKit.create(
            SearchReplies.create(search(2, inbox.getRef().narrow()), Duration.ofMinutes(1)));
    List<Reply> both = List.of(new TermsFound(0, ANN, END), new TermsFound(1, ANN, END));
    both.forEach(collector::run);
    assertThat(inbox.getAllReceived()).containsExactly(new ReplyBatch(both));
    assertThat(collector.isAlive()).isFalse();
  }

  @Test
  void sendsResponsesWithoutSilentVnodeAndStopsAtDeadline() {
    ActorRef<Reply> collector =
        KIT.spawn(SearchReplies.create(search(2, replies.ref().narrow()), Duration.ofMillis(500)));
    collector.tell(new TermsFound(0, ANN, END));
    replies.expectMessage(new ReplyBatch(List.of(new TermsFound(0, ANN, END))));
    replies.expectTerminated(collector, Duration.ofSeconds(20));
  }

  private static SearchPartitions search(int partitions, ActorRef<Reply> replyTo) {
    return search(new Query(Bucket.of("carts"), TermRange.ALL_KEYS), partitions, replyTo);
  }

  private static SearchPartitions search(Query query, int partitions, ActorRef<Reply> replyTo) {
    return new SearchPartitions(
        new TermSearch(query, TermEntry.START, 8, 1_000),
        IntStream.range(0, partitions).mapToObj(each -> new Target(each, each, 4)).toList(),
        false,
        60_000,
        replyTo);
  }
}
