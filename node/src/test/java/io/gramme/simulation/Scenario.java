package io.gramme.simulation;

import io.gramme.config.NodeSettings.HintSettings;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.Voters;
import io.gramme.request.consensus.ConsensusLimits;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * What a seed fixes about the ring, its settings and its faults. Each history has a random subset
 * of them, because one mixture of all would hide many cases (swarm testing, Groce et al. 2012).
 *
 * <p>A caller can replace any value, until it creates the {@link World}.
 */
public final class Scenario {

  /** The default of {@code gramme.requests.clock-tolerance}. */
  public static final long CLOCK_TOLERANCE_MILLIS = 2_000;

  public static final int MIN_NODES = 3;
  public static final int MAX_NODES = 9;

  /** No vector of a history has this many entries. */
  private static final int ENOUGH_ENTRIES = 1_000;

  private static final long AMPLE_BYTES = 1 << 20;

  public final long seed;

  /** All random numbers of the history. */
  public final RandomSource random;

  public PlantedFault planted = PlantedFault.NONE;

  /** The N of the ring. */
  public int replicas = 3;

  public int members;
  public int partitions;
  public boolean hasZones;

  public final Set<Fault> faults = EnumSet.noneOf(Fault.class);

  /** The average time between two faults. */
  public int faultEveryMillis = 2_500;

  /** Each fault lasts for up to one of these times. */
  public List<Integer> faultMillis = List.of(1_000, 12_000, 12_000);

  /** The share of the faults that strike several machines at once, see {@link Coincidence}. */
  public int coincidencesPerMille;

  /** The share of the splits that outlast the grace period of tombstones. */
  public int longSplitsPerMille;

  /** Whether a further disk may be lost before the votes of the last one are replaced. */
  public boolean losesMajorities;

  /** Whether a node keeps running after its removal by force. */
  public boolean keepsRemovedNodes;

  /** Whether the ring may have one member fewer than N. */
  public boolean shrinksBelowN;

  /** Whether most buckets have strict quorums, and an {@code n_val} above the N of the ring. */
  public boolean hasFurtherReplicas;

  /** The network while faults happen, and during a {@link Fault#STORM}. */
  public Network.Conditions network = Network.Conditions.GOOD;

  public Network.Conditions storm;

  /** The time without a response after which a peer is unreachable. */
  public int detectionMillis = 2_000;

  /** The time for which an unreachable peer is suspected, before it counts as down. */
  public long suspicionMillis = 3_000;

  /** The largest difference between a wall clock and the true time, without a jump. */
  public int maxClockErrorMillis;

  public int maxSyncMillis;

  /** The longest time for which background work waits for a slice. */
  public int maxSliceMillis = 50;

  /** Whether the delivery of hints seldom gets a slice while faults happen. */
  public boolean isBusy;

  /** Whether transfers fetch. A fetch may miss any record, and would hide a faulty comparison. */
  public boolean fetchesRecords;

  /** The limit of a page of a transfer or a cleanup. */
  public int pageBytes;

  public int repairEveryMillis = 15_000;

  /** It must be longer than any request with a token, and its hints, are valid. */
  public Duration tombstoneGrace = Duration.ofSeconds(12);

  /** The time for which an expired value stays, beyond the difference of the clocks. */
  public int expiryMarginMillis;

  public Duration logRetention = Duration.ofDays(1);
  public RecordRules rules;
  public HintSettings hints;

  /** The attempts of a request for a consistent key. Few of them end many rounds early. */
  public int attempts;

  /** The requests that may wait for a consistent key. A short queue overflows. */
  public int waitingPerKey = 2;

  public Voters.Limits voters;

  private Scenario(long seed) {
    this.seed = seed;
    random = new RandomSource(seed);
    members = random.between(MIN_NODES, random.chance(850) ? 5 : MAX_NODES);
    partitions = random.any(List.of(1, 2, 2, 4, 4, 8));
    hasZones = random.chance(300);
    for (Fault fault : Fault.values()) {
      if (fault == Fault.BOOT_WITH_WRONG_CLOCK) continue;
      boolean isCommon = fault == Fault.STALL || fault == Fault.CHANGE_MEMBERS;
      if (random.chance(isCommon ? 750 : 400)) faults.add(fault);
    }
    losesMajorities = random.chance(300);
    coincidencesPerMille = random.any(List.of(0, 150, 500));
    storm =
        new Network.Conditions(
            random.any(List.of(0, 10, 50, 200)),
            random.any(List.of(0, 10, 100)),
            random.any(List.of(0, 50, 300)),
            random.any(List.of(50, 400, 4_000)));
    maxClockErrorMillis = random.any(List.of(0, 1_500));
    maxSyncMillis = random.any(List.of(2, 4, 40));
    isBusy = random.chance(150);
    expiryMarginMillis = random.any(List.of(0, 15_000));
    int vectorLimit = random.chance(850) ? ENOUGH_ENTRIES : random.between(2, 6);
    rules = new RecordRules(vectorLimit, random.chance(800) ? 50 : 4, AMPLE_BYTES);
    hints = anyHints();
    attempts = random.any(List.of(2, 4, 12));
    voters = new Voters.Limits(random.between(1, 2), random.any(List.of(1L, 5L, 1L << 20)));
    if (seed % 4 == 1) faults.add(Fault.BOOT_WITH_WRONG_CLOCK);
    fetchesRecords = seed % 2 == 0;
    keepsRemovedNodes = seed % 7 < 4;
    shrinksBelowN = seed % 5 == 0;
    hasFurtherReplicas = seed % 13 < 2;
    pageBytes = seed % 4 == 0 ? 300 : 1 << 18;
  }

  public static Scenario of(long seed) {
    return new Scenario(seed);
  }

  private HintSettings anyHints() {
    Duration timeout = Duration.ofSeconds(2);
    return new HintSettings(
        random.chance(700) ? AMPLE_BYTES : random.between(300, 2_000),
        Duration.ofMillis(random.chance(700) ? 3_600_000 : random.between(3_000, 10_000)),
        timeout,
        random.between(1, 4),
        4_096,
        timeout);
  }

  public Scenario nodes(int count) {
    members = count;
    return this;
  }

  /** Replaces the faults. */
  public Scenario faults(Collection<Fault> only) {
    faults.clear();
    faults.addAll(only);
    return this;
  }

  public Scenario faults(Fault... only) {
    return faults(List.of(only));
  }

  public Scenario planting(PlantedFault fault) {
    planted = fault;
    shrinksBelowN &= fault == PlantedFault.NONE;
    hasFurtherReplicas &= fault == PlantedFault.NONE;
    if (fault != PlantedFault.NONE)
      keepsRemovedNodes = fault == PlantedFault.FORMER_MEMBER_PASSES_FENCE;
    return this;
  }

  /** Short faults that nodes notice at once, and early reaping, for histories of a few seconds. */
  public Scenario brief() {
    faultMillis = List.of(50, 1_000, 7_000);
    detectionMillis = 0;
    maxSliceMillis = 0;
    isBusy = false;
    hasZones = false;
    losesMajorities = false;
    tombstoneGrace = Duration.ofSeconds(1);
    expiryMarginMillis = 0;
    return this;
  }

  /** The largest difference between two wall clocks, without a jump. */
  public long clockDifferenceMillis() {
    return 2L * maxClockErrorMillis;
  }

  /** Just longer than a request and its messages are valid. */
  public long reapDelayMillis() {
    return ConsensusLimits.DEFAULT.request().toMillis()
        + CLOCK_TOLERANCE_MILLIS
        + clockDifferenceMillis()
        + 100;
  }

  /** Whether no hint is rejected for lack of space. */
  public boolean hasRoomForHints() {
    return hints.bytesLimit() == AMPLE_BYTES;
  }

  @Override
  public String toString() {
    return "seed %d, %d members, %d partitions, N=%d, faults %s, network %s, storm %s"
        .formatted(seed, members, partitions, replicas, faults, network, storm);
  }
}
