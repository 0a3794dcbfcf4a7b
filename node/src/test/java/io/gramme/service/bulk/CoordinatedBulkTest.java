package io.gramme.service.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import io.gramme.service.data.AwaitedRequests;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bulk requests at coordinators that never respond, as those of a node that stops. */
@Tag("cluster")
class CoordinatedBulkTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final Duration LONG = Duration.ofMinutes(1);

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit =
      ActorTestKit.create("bulk", ConfigFactory.parseString("pekko.loglevel = OFF"));

  @Test
  void leavesTheKeysOfLostRequestsToSingleReads() {
    NodeView view = TestViews.create();
    view.publishRing(Ring.of(RingVersion.first(List.of(Member.of(ANN)), 16, 3)));
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    view.publishCatalog(BucketCatalog.EMPTY);
    var silent = kit.<Coordinators.Command>createTestProbe();
    var awaited = new AwaitedRequests(kit.system());
    var bulk = new CoordinatedBulk(ANN, view, silent.ref(), awaited, null, null, new NodeStats(0));
    List<Key> keys = IntStream.range(0, 10).mapToObj(it -> Key.of("carts", "k" + it)).toList();
    var start = new BulkRecords.Start(keys.getFirst().bucket(), 0, Blob.EMPTY);

    var ofClient = bulk.readFor(keys, ReadOptions.defaults(Duration.ofSeconds(1)));
    var ofKeys = bulk.read(keys);
    var confirmed = bulk.readConfirmed(keys);
    var range = bulk.read(start);
    var deletes = bulk.confirmDeletes(start);

    silent.receiveSeveralMessages(5);
    assertThat(ofClient).succeedsWithin(LONG).isEqualTo(AgreedReads.NONE);
    assertThat(ofKeys).succeedsWithin(LONG).isEqualTo(Map.of());
    assertThat(confirmed).succeedsWithin(LONG).isEqualTo(Map.of());
    assertThat(range).succeedsWithin(LONG).isEqualTo(Optional.empty());
    assertThat(deletes).succeedsWithin(LONG).isEqualTo(Optional.empty());
  }
}
