package io.gramme.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.index.IndexPage;
import io.gramme.index.Query;
import io.gramme.index.TermEntry;
import io.gramme.index.TermRange;
import io.gramme.model.Bucket;
import io.gramme.model.NodeId;
import io.gramme.storage.DataDirectory;
import io.gramme.vnode.BatchProtocol.ReplyBatch;
import io.gramme.vnode.QueryProtocol.SearchPartitions;
import io.gramme.vnode.QueryProtocol.Target;
import io.gramme.vnode.QueryProtocol.TermSearch;
import io.gramme.vnode.QueryProtocol.TermsFound;
import io.gramme.vnode.VnodeProtocol.Reason;
import io.gramme.vnode.VnodeProtocol.Refused;
import io.gramme.vnode.VnodeProtocol.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    Query query = new Query(Bucket.of("carts"), TermRange.ALL_KEYS);
    return new SearchPartitions(
        new TermSearch(query, TermEntry.START, 8, 1_000),
        IntStream.range(0, partitions).mapToObj(each -> new Target(each, each, 4)).toList(),
        60_000,
        replyTo);
  }
}
