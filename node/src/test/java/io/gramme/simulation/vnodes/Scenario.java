package io.gramme.simulation.vnodes;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.Voters;
import io.gramme.simulation.Network;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.vnodes.Nemesis.Fault;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What a seed fixes before its history begins. Each history has few kinds of faults, so that they
 * do not hide each other (swarm testing, Groce et al. 2012). A planted fault changes nothing here.
 */
final class Scenario {

  /** The situation that a history makes likely. The seeds take the themes in turn. */
  enum Theme {
    ANYTHING,
    /** Several coordinators compete, and many proposals reach only a minority. */
    DUELS,
    STRANDED_PROPOSALS,
    /** Most values are leases, and the clocks differ. */
    LEASES,
    /** The clients leave deleted keys alone until their tombstones are reaped. */
    REAPING,
    /** The members change, and the gossip is late. */
    MOVES,
    CRASH_AFTER_RESPONSE,
    CRASH_BEFORE_SYNC,
    DISK_LOST_AFTER_PROMISE,
    DISK_LOST_AFTER_VOTE;

    /** The n-th seed with this theme, from 0. */
    long seed(int n) {
      return (long) n * values().length + ordinal();
    }
  }

  /** The default of {@code gramme.requests.clock-tolerance}. */
  static final long CLOCK_TOLERANCE_MILLIS = 2_000;

  /** The only partition of a history without a feed. */
  static final int PARTITION = 0;

  /** Empty in the histories of consensus. */
  final Optional<FeedScenario> feed;

  final Theme theme;
  final int partitions;

  /** The N of the ring. */
  final int replicas;

  final int members;
  final int keys;
  final Set<Fault> faults = EnumSet.noneOf(Fault.class);

  /** The time during which faults happen and clients work. */
  final int durationMillis;

  /** The average time between two requests of a client, and between two faults. */
  final int requestEveryMillis;

  final int faultEveryMillis;
  final Network.Conditions network;

  /** Lost proposals leave many values at a minority. */
  final int lostAcceptsPerMille;

  final int leasesPerMille;

  /** The largest difference between a wall clock and the true time. */
  final int maxClockErrorMillis;

  final int maxSyncMillis;
  final int repairEveryMillis;
  final int attempts;
  final Voters.Limits voters;

  Scenario(long seed, RandomSource random) {
    feed = Optional.empty();
    partitions = 1;
    theme = Theme.values()[Math.floorMod(seed, Theme.values().length)];
    boolean isOpen = theme == Theme.ANYTHING;
    replicas = isOpen ? random.any(List.of(2, 3, 3, 4, 5)) : 3;
    members = replicas + (random.chance(250) ? 1 : 0);
    keys = random.chance(200) ? 2 : 1;
    int others = random.any(isOpen ? List.of(2, 4, 12) : List.of(0, 0, 1, 2));
    faults.addAll(random.shuffled(Fault.OF_ANY_RING).subList(0, others));
    faults.addAll(faultsOfTheme());
    durationMillis = durationOfTheme();
    requestEveryMillis = durationMillis / random.any(List.of(8, 14));
    faultEveryMillis = durationMillis / random.any(List.of(6, 20));
    network =
        new Network.Conditions(
            random.any(List.of(0, 0, 20, 100)),
            random.any(List.of(0, 50)),
            random.any(List.of(0, 20, 150)),
            random.any(List.of(200, 200, 4_000, 13_000)));
    lostAcceptsPerMille = theme == Theme.DUELS ? 500 : random.any(List.of(0, 0, 300));
    leasesPerMille = theme == Theme.LEASES ? 800 : random.any(List.of(0, 200));
    maxClockErrorMillis = theme == Theme.LEASES ? 900 : random.any(List.of(0, 0, 900, 4_000));
    maxSyncMillis = theme == Theme.CRASH_BEFORE_SYNC ? 600 : random.any(List.of(2, 2, 40));
    repairEveryMillis = theme == Theme.DUELS ? 1_000 : random.any(List.of(3_000, 60_000));
    attempts = theme == Theme.STRANDED_PROPOSALS ? 2 : random.any(List.of(2, 4, 12));
    voters = new Voters.Limits(random.between(1, 2), random.any(List.of(1L, 5L, 1L << 20)));
  }

  /** The ring and the faults around a feed. */
  Scenario(FeedScenario of, RandomSource random) {
    feed = Optional.of(of);
    theme = Theme.ANYTHING;
    partitions = of.partitions;
    replicas = 3;
    members = of.members;
    keys = of.keys;
    faults.addAll(of.faults);
    durationMillis = of.durationMillis;
    requestEveryMillis = durationMillis / random.any(List.of(15, 40));
    faultEveryMillis = durationMillis / random.any(List.of(4, 10, 25));
    network =
        of.isScripted()
            ? Network.Conditions.GOOD
            : new Network.Conditions(
                random.any(List.of(0, 20, 100, 200)),
                random.any(List.of(0, 50)),
                random.any(List.of(0, 20, 150)),
                random.any(List.of(200, 200, 4_000)));
    lostAcceptsPerMille = 0;
    leasesPerMille = of.expiriesPerMille;
    maxClockErrorMillis = random.any(List.of(0, 0, 900));
    maxSyncMillis = random.any(List.of(2, 40, 300));
    repairEveryMillis = random.any(List.of(5_000, 30_000));
    attempts = 4;
    voters = new Voters.Limits(2, 1 << 20);
  }

  boolean isConsistent() {
    return feed.map(it -> it.isConsistent).orElse(true);
  }

  /** The bucket of all keys. */
  Bucket bucket() {
    return new Bucket(isConsistent() ? "consistent" : "ordinary", Blob.utf8("b"));
  }

  Key key(int number) {
    return new Key(bucket(), Blob.utf8("k" + number));
  }

  List<Key> allKeys() {
    return IntStream.range(0, keys).mapToObj(this::key).toList();
  }

  /** The bucket properties at the start. */
  BucketCatalog catalog() {
    Map<String, Object> values =
        isConsistent()
            ? BucketProperties.ownOfConsistent(replicas)
            : feed.orElseThrow().properties();
    var entry = new BucketCatalog.Entry(HybridTime.ZERO.next(), "", values);
    return BucketCatalog.EMPTY.with(BucketCatalog.Scope.ofType(bucket().type()), entry);
  }

  /** The largest difference between two wall clocks. */
  long clockDifferenceMillis() {
    return 2L * maxClockErrorMillis;
  }

  private List<Fault> faultsOfTheme() {
    return switch (theme) {
      case DUELS, CRASH_BEFORE_SYNC -> List.of(Fault.SUSPECT);
      case LEASES -> List.of(Fault.JUMP_CLOCK, Fault.SUSPECT);
      case MOVES -> List.of(Fault.CHANGE_MEMBERS, Fault.SUSPECT);
      default -> List.of();
    };
  }

  private int durationOfTheme() {
    return switch (theme) {
      case DUELS, STRANDED_PROPOSALS, LEASES, CRASH_AFTER_RESPONSE, CRASH_BEFORE_SYNC, REAPING ->
          8_000;
      case ANYTHING, MOVES, DISK_LOST_AFTER_PROMISE, DISK_LOST_AFTER_VOTE -> 20_000;
    };
  }

  @Override
  public String toString() {
    return "%s, N=%d, %d members, %d keys, faults %s, %s"
        .formatted(
            feed.map(Object::toString).orElse(theme.name()),
            replicas,
            members,
            keys,
            faults,
            network);
  }
}
