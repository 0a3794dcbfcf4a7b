package io.gramme.cluster.buckets;

import static io.gramme.cluster.buckets.BucketProperties.CHANGES;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class PropertyTimesProperties {
  private static final Bucket ORDERS = Bucket.of("orders");
  private static final Scope SCOPE = Scope.of(ORDERS);
  private static final int NODES = 4;

  @Example
  void changeAtNodeThatMissedFeedKeepsFeed() {
    BucketCatalog ann = set(BucketCatalog.EMPTY, SCOPE, Map.of(CHANGES, true), 1);
    BucketCatalog bob = set(BucketCatalog.EMPTY, SCOPE, Map.of("n_val", 2), 2);
    BucketCatalog both = receive(ann, bob);
    assertThat(both).isEqualTo(receive(bob, ann));
    assertThat(both.feedOf(ORDERS)).isPresent().isEqualTo(ann.feedOf(ORDERS));
    assertThat(both.replicasOf(ORDERS)).isEqualTo(2);
    assertThat(receive(withoutTimes(bob), withoutTimes(both))).isEqualTo(withoutTimes(both));
  }

  @Example
  void typesOfDifferentKindsDoNotMix() {
    Scope type = Scope.ofType("things");
    BucketCatalog plain = set(BucketCatalog.EMPTY, type, Map.of("r", 1), 2);
    BucketCatalog sets = set(BucketCatalog.EMPTY, type, BucketProperties.ownOf(DataType.SET), 1);
    BucketCatalog consistent =
        set(BucketCatalog.EMPTY, type, BucketProperties.ownOfConsistent(3), 1);
    assertThat(receive(sets, plain)).isEqualTo(plain);
    assertThat(receive(plain, consistent)).isEqualTo(consistent);
  }

  /** An earlier version may undo a change, but the nodes must still become equal. */
  @Property(tries = 500)
  void nodesEndAsIfOneHadReceivedAllRequests(@ForAll long seed, @ForAll boolean hasEarlierVersion) {
    Random random = new Random(seed);
    List<BucketCatalog> nodes = new ArrayList<>(Collections.nCopies(NODES, BucketCatalog.EMPTY));
    Map<String, Object> expected = new HashMap<>();
    for (int time = 1; time <= 20; time++) {
      int at = random.nextInt(NODES);
      BucketCatalog node = nodes.get(at);
      if (random.nextInt(10) == 0) {
        expected.clear();
        node = node.with(SCOPE, node.reset(SCOPE, HybridTime.ofMillis(time), "ann"));
      } else {
        Map<String, Object> change = Map.of("p" + random.nextInt(5), random.nextInt(2));
        expected.putAll(change);
        node = set(node, SCOPE, change, time);
      }
      nodes.set(at, hasEarlierVersion && at == 0 ? withoutTimes(node) : node);
      gossip(nodes, random.nextInt(NODES), random.nextInt(NODES), hasEarlierVersion);
    }
    for (int i = 0; i < 3 * NODES; i++)
      gossip(nodes, i % NODES, (i + 1) % NODES, hasEarlierVersion);
    assertThat(nodes).extracting(BucketCatalog::digest).containsOnly(nodes.get(0).digest());
    for (BucketCatalog node : nodes)
      assertThat(valuesOf(node)).isEqualTo(hasEarlierVersion ? valuesOf(nodes.get(0)) : expected);
  }

  private static void gossip(
      List<BucketCatalog> nodes, int from, int to, boolean hasEarlierVersion) {
    BucketCatalog sent = nodes.get(from);
    if (sent.digest() != nodes.get(to).digest())
      nodes.set(
          to, receive(nodes.get(to), hasEarlierVersion && to == 0 ? withoutTimes(sent) : sent));
  }

  private static Map<String, Object> valuesOf(BucketCatalog catalog) {
    return catalog.entries().get(SCOPE).values();
  }

  private static BucketCatalog set(
      BucketCatalog catalog, Scope scope, Map<String, Object> change, long millis) {
    return catalog.with(scope, catalog.changed(scope, change, HybridTime.ofMillis(millis), "ann"));
  }

  private static BucketCatalog receive(BucketCatalog own, BucketCatalog other) {
    return own.with(own.wanted(other.encoded()));
  }

  private static BucketCatalog withoutTimes(BucketCatalog catalog) {
    Map<Scope, Entry> entries = new HashMap<>(catalog.entries());
    entries.replaceAll((scope, it) -> new Entry(it.time(), it.author(), it.values()));
    return BucketCatalog.EMPTY.with(entries);
  }
}
