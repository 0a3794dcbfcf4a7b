package io.gramme.service.listing;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.service.listing.Listing.Page;
import io.gramme.service.listing.Listing.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lists of buckets that read a quorum of replicas with different names. */
class TypeQuorumsTest {

  private static final Ring RING =
      Ring.of(
          RingVersion.first(
              Stream.of("ann", "bob", "cat").map(NodeId::new).map(Member::of).toList(), 4, 3));
  private static final Listing.Subject BUCKETS = new Listing.BucketNames("default", true);

  /** In the names of a replica: it fails when it reaches this one. */
  private static final String FAILS = "~";

  @Test
  void findsBucketsThatTheFirstPrimaryLacks() {
    assertThat(all(BucketCatalog.EMPTY, "b d", "a b c", "a c d"))
        .containsExactly("a", "b", "c", "d");
  }

  @Test
  void readsTheNextReplicaFromTheStartWhenOneFails() {
    Page page = page(BucketCatalog.EMPTY, Position.START, 9, "b", "c " + FAILS, "a");

    assertThat(page.names()).extracting(Blob::text).containsExactly("a", "b", "c");
    assertThat(page.next().isWhole()).isTrue();
  }

  @Test
  void isIncompleteWhenOnlyOneReplicaResponds() {
    Page page = page(BucketCatalog.EMPTY, Position.START, 9, "a", FAILS, FAILS);

    assertThat(page.uncovered()).hasSize(RING.partitions());
  }

  @Test
  void readsAsManyReplicasAsAnyBucketNeeds() {
    assertThat(all(with(Map.of("r", 3)), "", "", "a")).containsExactly("a");
    assertThat(page(with(Map.of("n_val", 1)), Position.START, 9, FAILS, "", "").uncovered())
        .isNotEmpty();
  }

  private static BucketCatalog with(Map<String, Object> values) {
    return BucketCatalog.EMPTY.with(
        Scope.of(Bucket.of("a")), new Entry(new HybridTime(1), "ann", values));
  }

  private static List<String> all(BucketCatalog catalog, String... replicas) {
    List<String> names = new ArrayList<>();
    for (Position from = Position.START; ; ) {
      Page page = page(catalog, from, 2, replicas);
      page.names().forEach(name -> names.add(name.text()));
      assertThat(page.uncovered()).isEmpty();
      if (page.isEnd()) return names;
      from = page.next();
    }
  }

  /** Each replica returns one name per reply. Its names are the same in all partitions. */
  private static Page page(BucketCatalog catalog, Position from, int max, String... replicas) {
    TypeQuorums quorums = TypeQuorums.of(RING, catalog, "default", RaisedReplicas.NONE);
    Coverage coverage = Coverage.of(RING, catalog, BUCKETS, node -> true, node -> false);
    ListingRound round =
        new ListingRound(
            BUCKETS,
            from,
            max,
            RING.partitions(),
            coverage::sources,
            Optional.of(quorums::areMetBy));
    while (round.next() instanceof ListingRound.Ask ask) {
      List<Blob> rest =
          Stream.of(replicas[RING.rank(ask.partition(), ask.node())].split(" "))
              .map(Blob::utf8)
              .filter(name -> name.compareTo(ask.after()) > 0)
              .toList();
      if (rest.isEmpty()) round.onListed(rest, ask.after(), true, true);
      else if (rest.get(0).text().equals(FAILS)) round.onFailure();
      else round.onListed(rest.subList(0, 1), rest.get(0), rest.size() == 1, true);
    }
    return ((ListingRound.Done) round.next()).page();
  }
}
