package io.gramme.simulation.vnodes;

import io.gramme.simulation.RandomSource;
import io.gramme.simulation.vnodes.Nemesis.Fault;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What a seed fixes about a bucket with a feed, its consumer and their faults. */
final class FeedScenario {

  /** The situation that a history makes likely. The seeds take the themes in turn. */
  enum Theme {
    ANYTHING,
    /** No fault happens, so no page may return 410. */
    HEALTHY,
    CRASHES(Fault.KILL, Fault.LOSE_POWER),
    SPLITS(Fault.SPLIT, Fault.SUSPECT),
    LOST_DISKS(Fault.WIPE, Fault.DAMAGE, Fault.RESTORE, Fault.SPLIT),
    MOVES(Fault.CHANGE_MEMBERS, Fault.SPLIT),
    /** A key has one replica, so each lost log matters, also that of a new node. */
    SINGLE_REPLICAS(Fault.CHANGE_MEMBERS, Fault.DAMAGE),
    PROPERTIES(Fault.CHANGE_N_VAL, Fault.RESTART_FEED, Fault.DELAY_GOSSIP),
    EXPIRY(Fault.JUMP_CLOCK),
    /** The consumer is absent for longer than the retention. */
    SLOW_CONSUMER,
    /** Logs are read between the numbering of an entry and its submission. */
    CONCURRENT_VNODES,
    CONSISTENT_KEYS(Fault.SUSPECT),
    /** This and the following themes are the scripts of {@link ScriptedAbsence}. */
    MEMBERS_LOSE_DISKS,
    JOINED_NODES_LOSE_DISKS,
    STALE_NODE_LOSES_DISK,
    JOINED_NODES_ARE_DAMAGED;

    private final List<Fault> faults;

    Theme(Fault... faults) {
      this.faults = List.of(faults);
    }

    boolean hasScript() {
      return compareTo(MEMBERS_LOSE_DISKS) >= 0;
    }

    /** The n-th seed with this theme, from 0. */
    long seed(int n) {
      return (long) n * values().length + ordinal();
    }
  }

  final Theme theme;

  /** It changes nothing else here. */
  final FeedFault fault;

  final boolean isConsistent;
  final int nVal;
  final int partitions;
  final int members;
  final int keys;
  final Set<Fault> faults = EnumSet.noneOf(Fault.class);

  /** The time during which faults happen. */
  final int durationMillis;

  /** The part of that time during which clients write. Later writes would hide a missed one. */
  final int writingMillis;

  final int expiriesPerMille;

  /** Lost copies of writes and lost reads let events come from stale replicas. */
  final int lostCommandsPerMille;

  /** How often a fault strikes a node just after it has added an entry to its log. */
  final int ambushesPerMille;

  final Duration retention;

  /** How often the consumer is absent after a page, and for how long at most. */
  final int absencesPerMille;

  final int maxAbsenceMillis;

  private final Map<String, Object> properties;

  FeedScenario(long seed, FeedFault fault, RandomSource random) {
    this.fault = fault;
    theme = Theme.values()[Math.floorMod(seed, Theme.values().length)];
    boolean joins =
        theme == Theme.JOINED_NODES_LOSE_DISKS || theme == Theme.JOINED_NODES_ARE_DAMAGED;
    isConsistent = theme == Theme.CONSISTENT_KEYS;
    boolean hasThreeReplicas =
        isConsistent
            || theme == Theme.JOINED_NODES_LOSE_DISKS
            || theme == Theme.STALE_NODE_LOSES_DISK;
    boolean isSingle = theme == Theme.SINGLE_REPLICAS || theme == Theme.JOINED_NODES_ARE_DAMAGED;
    int anyNVal = random.any(List.of(1, 2, 3, 3, 3, 3, 4, 5));
    nVal = isSingle ? 1 : hasThreeReplicas ? 3 : anyNVal;
    partitions = joins ? 8 : random.any(List.of(1, 2, 4));
    members =
        joins ? 3 : random.any(hasThreeReplicas ? List.of(3, 4) : List.of(1, 2, 3, 3, 4, 4, 5));
    keys = joins ? 16 : random.any(List.of(3, 10));
    int others =
        random.any(
            theme == Theme.ANYTHING || isConsistent ? List.of(2, 4, 14) : List.of(0, 0, 1, 2));
    if (!isScripted()) faults.addAll(random.shuffled(List.of(Fault.values())).subList(0, others));
    faults.addAll(theme.faults);
    durationMillis = random.any(isScripted() ? List.of(2_000) : List.of(8_000, 20_000, 40_000));
    writingMillis =
        isScripted() ? durationMillis : random.between(durationMillis / 4, durationMillis);
    expiriesPerMille =
        theme == Theme.EXPIRY ? 700 : theme.hasScript() ? 0 : random.any(List.of(0, 200));
    lostCommandsPerMille = isScripted() ? 0 : random.any(List.of(0, 0, 300, 600));
    ambushesPerMille = isScripted() ? 0 : random.any(List.of(0, 30, 150));
    boolean isSlow = theme == Theme.SLOW_CONSUMER;
    retention =
        isSlow || !isScripted() && random.chance(200) ? Duration.ofSeconds(6) : Duration.ofDays(1);
    absencesPerMille = isScripted() ? 0 : isSlow ? 200 : random.any(List.of(0, 50, 200));
    maxAbsenceMillis = isSlow ? 30_000 : random.any(List.of(3_000, 30_000));
    properties =
        Map.of(
            "n_val", nVal,
            "allow_mult", random.chance(500),
            "notfound_ok", random.chance(800),
            "w", random.any(List.<Object>of(1, "quorum")),
            "gramme_durability", random.any(List.of("os", "os", "sync", "buffered")),
            "gramme_strict_quorum", random.chance(200));
  }

  /** Whether the history has no random faults. */
  boolean isScripted() {
    return theme == Theme.HEALTHY || theme.hasScript();
  }

  /** The properties of the type of an ordinary bucket. */
  Map<String, Object> properties() {
    return properties;
  }

  @Override
  public String toString() {
    return "%s, %d partitions, retention %s, %s"
        .formatted(theme, partitions, retention, new TreeMap<>(properties));
  }
}
