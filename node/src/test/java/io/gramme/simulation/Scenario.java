package io.gramme.simulation;

import io.gramme.config.NodeSettings.HintSettings;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.simulation.Item.BucketSettings;
import io.gramme.simulation.Nemesis.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of a history. Each history has a random subset of the faults and settings, because
 * one mixture of all would hide many cases (swarm testing, Groce et al. 2012).
 *
 * @param operations number of reads and writes of all clients
 * @param kinds kinds of faults that occur
 * @param badConditions network conditions during a fault
 * @param hints limits of the hint storage
 * @param pause pauses of the clients
 * @param isBusy whether hint delivery rarely gets a slice
 * @param changesReplicas whether an operator changes the buckets' {@code n_val}
 * @param hasQueries whether values have entries, and clients query them; not if {@code n_val}
 *     changes
 * @param hasTokens whether clients keep tokens, and read with them
 * @param fault planted fault
 */
record Scenario(
    long seed,
    Ring ring,
    List<Item> items,
    int operations,
    int clients,
    List<Kind> kinds,
    Network.Conditions badConditions,
    RecordRules rules,
    HintSettings hints,
    Pause pause,
    boolean isBusy,
    boolean changesReplicas,
    boolean hasQueries,
    boolean hasTokens,
    PlantedFault fault) {

  /** The parameters that the caller selects. The seed determines the others. */
  record Options(long seed, int operations, int nodes, PlantedFault fault) {

    /** The seed determines the number of nodes. */
    static final int ANY = 0;

    static Options of(long seed, int operations) {
      return new Options(seed, operations, ANY, PlantedFault.NONE);
    }

    Options with(PlantedFault planted) {
      return new Options(seed, operations, nodes, planted);
    }
  }

  /**
   * The pauses of the clients, which are long enough for tombstones to be reaped.
   *
   * @param every number of operations between two pauses
   */
  record Pause(int every, int millis) {}

  static final int MIN_NODES = 3;
  static final int MAX_NODES = 9;

  private static final int ENOUGH = 1_000;
  private static final long AMPLE_BYTES = 1 << 20;

  /** Longer than any history, so that no value may expire. */
  private static final int LONG_LIFETIME_SECONDS = 3_600;

  private static final List<String> NAMES =
      List.of("ann", "bob", "cat", "dan", "eve", "fay", "gus", "hal", "ida");

  Scenario {
    hasQueries &= !changesReplicas;
  }

  static Scenario of(Options options) {
    RandomSource random = new RandomSource(options.seed());
    int chosen = random.between(MIN_NODES, random.chance(600) ? 5 : MAX_NODES);
    int nodes = options.nodes() == Options.ANY ? chosen : options.nodes();
    Ring ring = ring(nodes, random);
    int vectorLimit = random.chance(850) ? ENOUGH : random.between(2, 6);
    return new Scenario(
        options.seed(),
        ring,
        withDataTypes(items(ring, random), options, random),
        options.operations(),
        random.between(2, 6),
        kinds(options, random),
        badConditions(random),
        new RecordRules(vectorLimit, random.chance(800) ? 50 : 4, 1 << 20),
        hints(random),
        pause(options, random),
        random.chance(options.fault() == PlantedFault.REAP_WITH_HINTS_OUTSTANDING ? 900 : 150),
        options.fault() == PlantedFault.NONE
            ? random.chance(300)
            : options.fault().needsChangedReplicas(),
        options.fault() == PlantedFault.NONE ? random.chance(600) : options.fault().needsQueries(),
        options.fault() == PlantedFault.NONE ? random.chance(500) : options.fault().needsTokens(),
        options.fault());
  }

  private static Ring ring(int nodes, RandomSource random) {
    boolean hasZones = random.chance(300);
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      Member member = Member.of(new NodeId(NAMES.get(i)));
      members.add(hasZones ? member.inZone("zone" + i % 3) : member);
    }
    return Ring.of(RingVersion.first(members, 8 << random.below(2), 3));
  }

  private static HintSettings hints(RandomSource random) {
    return new HintSettings(
        random.chance(700) ? AMPLE_BYTES : random.between(300, 2_000),
        Duration.ofMillis(random.chance(700) ? 3_600_000 : random.between(3_000, 10_000)),
        Duration.ofSeconds(2),
        random.between(1, 4),
        4_096,
        Duration.ofSeconds(2));
  }

  private static Pause pause(Options options, RandomSource random) {
    return random.chance(500) || options.fault().needsReaping()
        ? new Pause(random.between(30, 100), random.between(15_000, 45_000))
        : new Pause(ENOUGH, 0);
  }

  /** The interval of comparisons that no repair requests. Frequent ones would hide some faults. */
  Duration antiEntropyEvery() {
    return Duration.ofSeconds(fault.needsChangedReplicas() ? 120 : 15);
  }

  /** The share of queries among the operations. A new disk lacks only keys that stay unchanged. */
  int queryPercent() {
    if (!hasQueries) return 0;
    return fault == PlantedFault.UNVERIFIED_REPLICA_ANSWERS_QUERIES ? 70 : 12;
  }

  /** Whether no hint is rejected for lack of space. */
  boolean hasRoomForHints() {
    return hints.bytesLimit() == AMPLE_BYTES;
  }

  private static List<Item> items(Ring ring, RandomSource random) {
    int nodes = ring.version().members().size();
    List<BucketSettings> allSettings = new ArrayList<>();
    for (int i = 0; i < 3; i++) allSettings.add(settings("bucket" + i, nodes, random));
    allSettings.add(strict(random));
    allSettings.add(
        new BucketSettings(
            "carts", 3, 2, 2, Reconciliation.KEEP_SIBLINGS, Durability.OS, random.below(2), false));
    List<Item> items = new ArrayList<>();
    int count = random.between(4, 8);
    for (int number = 0; number < count; number++) {
      BucketSettings settings = random.any(allSettings);
      Key key = Key.of(settings.bucket(), "key" + number);
      items.add(
          new Item(number, key, ring.partitionOf(key), settings, Optional.empty(), expiry(random)));
    }
    return List.copyOf(items);
  }

  private static Expiry expiry(RandomSource random) {
    if (random.chance(500)) return Expiry.NEVER;
    return new Expiry.After(random.chance(700) ? LONG_LIFETIME_SECONDS : random.between(1, 5));
  }

  /** Half of the keys in half of the histories are maps or sets. */
  private static List<Item> withDataTypes(List<Item> items, Options options, RandomSource random) {
    if (!random.chance(500) && !options.fault().needsDataTypes()) return items;
    List<DataType> types = List.of(DataType.MAP, DataType.MAP, DataType.SET);
    return items.stream()
        .map(item -> random.chance(500) ? item.as(random.any(types)) : item)
        .toList();
  }

  private static BucketSettings settings(String bucket, int nodes, RandomSource random) {
    int replicas = random.chance(700) ? 3 : random.between(1, Math.min(5, nodes));
    int write = random.between(1, replicas);
    return new BucketSettings(
        bucket,
        replicas,
        random.between(1, replicas),
        write,
        random.chance(300) ? Reconciliation.LAST_WRITE_WINS : Reconciliation.KEEP_SIBLINGS,
        random.any(List.of(Durability.values())),
        random.below(write + 1),
        random.chance(200));
  }

  private static BucketSettings strict(RandomSource random) {
    int write = random.between(1, 3);
    return new BucketSettings(
        "strict",
        3,
        random.between(4 - write, 3),
        write,
        random.chance(300) ? Reconciliation.LAST_WRITE_WINS : Reconciliation.KEEP_SIBLINGS,
        Durability.SYNC,
        0,
        true);
  }

  private static List<Kind> kinds(Options options, RandomSource random) {
    List<Kind> kinds = new ArrayList<>();
    for (Kind kind : Kind.values())
      if (random.chance(kind == Kind.STALL ? 700 : 450)) kinds.add(kind);
    return options.fault().kinds().isEmpty() ? List.copyOf(kinds) : options.fault().kinds();
  }

  private static Network.Conditions badConditions(RandomSource random) {
    return new Network.Conditions(
        random.any(List.of(0, 10, 50, 200)),
        random.any(List.of(0, 10, 100)),
        random.any(List.of(0, 50, 300)),
        random.any(List.of(50, 400, 4_000)));
  }

  List<NodeId> nodes() {
    return ring.version().members().stream().map(Member::id).toList();
  }

  /** Whether vectors are never pruned and therefore exact. */
  boolean vectorsNameEverything() {
    return rules.vectorLimit() == ENOUGH;
  }

  @Override
  public String toString() {
    return "seed "
        + seed
        + ", "
        + operations
        + " operations by "
        + clients
        + " clients on "
        + nodes().size()
        + " nodes, faults "
        + kinds
        + ", storm "
        + badConditions
        + (changesReplicas ? ", n_val changes" : "")
        + (hasQueries ? ", queries" : "")
        + (hasTokens ? ", tokens" : "");
  }
}
