package io.gramme.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.documents.overview.ClusterOverview;
import io.gramme.documents.overview.Problem;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.request.coordination.RequestPlanner.Plan;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.service.listing.Coverage;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.ListingRound;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** For random rings, faults and properties, the sentences state what the rounds of requests do. */
@Tag("cluster")
class BucketSentencesProperties {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final Pattern SENTENCE =
      Pattern.compile("((?:Reads|Writes|Listings)[a-z ]*?) in ([^.]*)\\.");
  private static final Map<String, Object> COUNTERS = BucketProperties.ownOf(DataType.COUNTER);
  private static final Bucket PLAIN = Bucket.of("plain");
  private static final Bucket OWN = Bucket.of("own");
  private static final Bucket INHERITING = new Bucket("typed", Blob.utf8("inheriting"));
  private static final Bucket OVERRIDING = new Bucket("typed", Blob.utf8("overriding"));
  private static final Bucket CONSISTENT = new Bucket("names", Blob.utf8("users"));

  /** Some requests fail only in a few orders of the responses. The sentences name these too. */
  private static final int MANY_ORDERS = 1_000;

  private final List<NodeId> running = new ArrayList<>();
  private final Set<NodeId> full = new HashSet<>();
  private final Set<NodeId> failing = new HashSet<>();
  private final Map<NodeId, List<Integer>> unverified = new HashMap<>();
  private final Map<NodeId, List<Integer>> withoutVote = new HashMap<>();
  private Overviews overviews;
  private RoundsInRandomOrder rounds;

  /** Found by the property: the outcome of a request depends on the order of its responses. */
  @Example
  void sentencesNameRequestsThatFailOnlyInSomeOrders() {
    for (long seed : List.of(261_327L, 12_512_020L))
      sentencesNameExactlyTheRequestsThatFail(new Random(seed));
  }

  @Property(tries = 300)
  void sentencesNameExactlyTheRequestsThatFail(@ForAll Random random) {
    overviews = new Overviews(ring(random));
    overviews.with(Scope.of(OWN), properties(random));
    Map<String, Object> typed = properties(random);
    if (random.nextBoolean()) typed.putAll(COUNTERS);
    overviews.with(Scope.ofType("typed"), typed);
    overviews.with(Scope.of(OVERRIDING), properties(random));
    addFaults(random);
    List<Bucket> buckets = new ArrayList<>(List.of(PLAIN, OWN, INHERITING, OVERRIDING));
    if (random.nextBoolean()) buckets.add(addConsistentType(random));
    rounds = new RoundsInRandomOrder(running, full, failing, random);
    ClusterOverview document = overviews.document();
    boolean isAnyFailing = false;
    for (Bucket bucket : buckets) {
      Set<String> failures = failures(bucket, 1);
      if (!failures.equals(stated(document, bucket))) failures = failures(bucket, MANY_ORDERS);
      isAnyFailing |= !failures.isEmpty();
      assertThat(stated(document, bucket))
          .as(
              "%s in %s: %s",
              overviews.catalog.of(bucket).map(BucketProperties::asMap),
              overviews.ring,
              document.problems())
          .isEqualTo(failures);
    }
    assertThat(document.headline().matches(".*(Requests for some keys|All \\w+ fail).*"))
        .isEqualTo(isAnyFailing);
    if (isAnyFailing) assertThat(document.toString()).doesNotContain("not affected");
  }

  /** One to seven members. In some rings, partitions move to a new member. */
  private static Ring ring(Random random) {
    List<Member> members = new ArrayList<>();
    int zones = 1 + random.nextInt(3);
    for (int i = 1 + random.nextInt(7); i > 0; i--)
      members.add(new Member(new NodeId("n" + i), 100, "z" + i % zones));
    RingVersion first = RingVersion.first(members, Overviews.PARTITIONS, 3);
    if (random.nextInt(3) > 0) return Ring.of(first);
    if (members.size() > 1 && random.nextBoolean()) members.remove(0);
    members.add(new Member(new NodeId("new"), 100, "z0"));
    Ring ring = Ring.of(first.next(new NodeId("new"), 1, members, RingProgress.none(first.id())));
    RingProgress progress = ring.progress();
    for (int partition = 0; partition < ring.partitions(); partition += 2)
      for (NodeId node : ring.receivers(partition))
        progress = progress.with(partition, node, TransferProgress.READY);
    return ring.with(progress);
  }

  private static Map<String, Object> properties(Random random) {
    int replicas = 1 + random.nextInt(5);
    Map<String, Object> all = new TreeMap<>(Map.of("n_val", replicas));
    List<Object> quorums = List.of("one", "quorum", "all", replicas, 1 + random.nextInt(replicas));
    for (String name : List.of("r", "w", "dw", "pr", "pw", "node_confirms"))
      if (random.nextInt(4) == 0) all.put(name, quorums.get(random.nextInt(quorums.size())));
    for (String name : List.of("notfound_ok", "basic_quorum", BucketProperties.STRICT_QUORUM))
      if (random.nextBoolean()) all.put(name, random.nextBoolean());
    if (random.nextInt(4) == 0) all.put(BucketProperties.DURABILITY, "buffered");
    if (random.nextInt(4) == 0) all.put("sync_on_write", random.nextBoolean() ? "one" : "all");
    return all;
  }

  private void addFaults(Random random) {
    running.clear();
    full.clear();
    failing.clear();
    unverified.clear();
    for (NodeId node : new TreeSet<>(overviews.ring.participants())) {
      if (!running.isEmpty() && random.nextInt(4) == 0) {
        overviews.down(node.value());
        continue;
      }
      running.add(node);
      if (random.nextInt(8) == 0) {
        full.add(node);
        overviews.withFullDisk(node.value());
      } else if (random.nextInt(8) == 0) {
        failing.add(node);
        overviews.withFailingDisk(node.value());
      }
      boolean isNewDisk = random.nextInt(8) == 0;
      unverified.put(
          node,
          IntStream.range(0, Overviews.PARTITIONS)
              .filter(p -> isNewDisk && random.nextBoolean())
              .boxed()
              .toList());
      overviews.withUnverified(node.value(), unverified.get(node));
    }
  }

  /** The type and the bucket have quorums, which must have no effect. */
  private Bucket addConsistentType(Random random) {
    Map<String, Object> own = properties(random);
    own.putAll(BucketProperties.ownOfConsistent(3));
    overviews.with(Scope.ofType(CONSISTENT.type()), own);
    overviews.with(Scope.of(CONSISTENT), Map.of("w", "all", "r", "one"));
    for (NodeId node : running) {
      int percent = List.of(0, 0, 30, 100).get(random.nextInt(4));
      IntStream all = IntStream.range(0, Overviews.PARTITIONS);
      withoutVote.put(node, all.filter(p -> random.nextInt(100) < percent).boxed().toList());
      overviews.withoutVote(node.value(), withoutVote.get(node));
    }
    return CONSISTENT;
  }

  /** The status runs the round, so this counts the majorities by their definition. */
  private Set<String> failuresOfConsistentKeys() {
    Sample keys = new Sample(keys(CONSISTENT), 1);
    Predicate<Key> cannotWrite =
        key -> lacksMajority(key, node -> !full.contains(node) && !failing.contains(node));
    Set<String> failures = new TreeSet<>();
    if (!add(failures, "Reads fail", keys, key -> lacksMajority(key, node -> true)))
      add(failures, "Reads can fail", keys, cannotWrite);
    add(failures, "Writes fail", keys, cannotWrite);
    if (!isListingComplete(CONSISTENT)) failures.add("Listings are incomplete");
    return failures;
  }

  private boolean lacksMajority(Key key, Predicate<NodeId> counts) {
    int partition = overviews.ring.partitionOf(key);
    Predicate<NodeId> votes =
        node -> running.contains(node) && !withoutVote.get(node).contains(partition);
    return overviews.ring.groups(partition, 3).stream()
        .anyMatch(group -> 2 * group.stream().filter(votes.and(counts)).count() <= group.size());
  }

  /** The failures that the problems state for a bucket, under the name that applies to it. */
  private Set<String> stated(ClusterOverview document, Bucket bucket) {
    Set<String> stated = new TreeSet<>();
    for (Problem problem : document.problems()) {
      if (problem.kind().equals("quorum_too_high") && !isHealthy()) continue;
      Matcher sentence = SENTENCE.matcher(problem.effect());
      while (sentence.find())
        if (sentence.group(2).equals("all buckets") || sentence.group(2).contains(name(bucket)))
          stated.add(sentence.group(1));
    }
    return stated;
  }

  /** Otherwise the problem of a member states all failures. */
  private boolean isHealthy() {
    return overviews.document().problems().stream()
        .noneMatch(each -> !each.members().isEmpty() && SENTENCE.matcher(each.effect()).find());
  }

  private String name(Bucket bucket) {
    if (bucket == CONSISTENT) return "bucket type names (consistent)";
    Map<String, Object> own = quorums(overviews.catalog.of(bucket).orElseThrow());
    if (own.equals(quorums(BucketProperties.DEFAULT_TYPE))) return "buckets with default quorums";
    boolean isInherited =
        own.equals(quorums(overviews.catalog.ofType(bucket.type()).orElseThrow()));
    return BucketQuorums.name(isInherited ? Scope.ofType(bucket.type()) : Scope.of(bucket)) + " (";
  }

  private static Map<String, Object> quorums(BucketProperties properties) {
    Map<String, Object> all = properties.asMap();
    all.keySet().removeAll(Set.of("allow_mult", "dvv_enabled"));
    all.keySet().removeAll(COUNTERS.keySet());
    return all;
  }

  /** Sends requests for one key of each partition, each in a number of random orders. */
  private Set<String> failures(Bucket bucket, int orders) {
    if (bucket == CONSISTENT) return failuresOfConsistentKeys();
    RequestPlanner planner =
        new RequestPlanner(overviews.ring, overviews.catalog.of(bucket).orElseThrow());
    Sample keys = new Sample(keys(bucket), orders);
    Set<String> failures = new TreeSet<>();
    boolean hasFailedRead =
        add(failures, "Reads fail", keys, key -> readFails(planner, key, node -> true))
            || add(
                failures,
                "Reads can fail",
                keys,
                key -> readFails(planner, key, node -> isVerified(node, key)));
    if (!hasFailedRead)
      add(
          failures,
          "Reads of missing keys fail",
          keys,
          key -> readFails(planner, key, node -> false));
    add(failures, "Writes fail", keys, key -> writeFails(planner, key));
    if (!isListingComplete(bucket)) failures.add("Listings are incomplete");
    return failures;
  }

  private record Sample(Collection<Key> keys, int orders) {

    long failing(Predicate<Key> fails) {
      return keys.stream()
          .filter(key -> IntStream.range(0, orders).anyMatch(order -> fails.test(key)))
          .count();
    }
  }

  private static boolean add(
      Set<String> failures, String words, Sample keys, Predicate<Key> fails) {
    long count = keys.failing(fails);
    return count > 0
        && failures.add(
            words + (count == Overviews.PARTITIONS ? " for all keys" : " for some keys"));
  }

  private Collection<Key> keys(Bucket bucket) {
    Map<Integer, Key> keys = new TreeMap<>();
    for (int i = 0; keys.size() < Overviews.PARTITIONS; i++) {
      Key key = new Key(bucket, Blob.utf8("k" + i));
      keys.put(overviews.ring.partitionOf(key), key);
    }
    return keys.values();
  }

  private boolean isVerified(NodeId node, Key key) {
    return !unverified.get(node).contains(overviews.ring.partitionOf(key));
  }

  private boolean readFails(RequestPlanner planner, Key key, Predicate<NodeId> storesKey) {
    return !(planner.read(key, ReadOptions.defaults(TIMEOUT)) instanceof Plan<ReadPlan> read)
        || rounds.read(read.plan(), storesKey, node -> isVerified(node, key))
            instanceof ReadOutcome.Refused;
  }

  private boolean writeFails(RequestPlanner planner, Key key) {
    Payload payload =
        planner.bucket().dataType().isPresent()
            ? OperationFormat.encode(DataType.COUNTER, new Operation.Increment(1))
            : Value.text("milk");
    return !(planner.write(key, Context.NONE, payload, WriteOptions.defaults(TIMEOUT))
            instanceof Plan<WritePlan> write)
        || running.stream()
            .anyMatch(node -> rounds.write(write.plan(), node) instanceof WriteOutcome.Refused);
  }

  private boolean isListingComplete(Bucket bucket) {
    Listing.Subject subject = new Listing.Keys(bucket);
    Coverage coverage =
        Coverage.of(overviews.ring, overviews.catalog, subject, running::contains, node -> false);
    ListingRound round =
        new ListingRound(
            subject,
            new Listing.Position(0, Blob.EMPTY, true),
            1,
            Overviews.PARTITIONS,
            coverage::sources);
    while (round.next() instanceof ListingRound.Ask ask)
      round.onListed(
          List.of(), Blob.EMPTY, true, !unverified.get(ask.node()).contains(ask.partition()));
    return ((ListingRound.Done) round.next()).page().uncovered().isEmpty();
  }
}
