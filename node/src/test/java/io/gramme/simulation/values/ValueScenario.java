package io.gramme.simulation.values;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Partitions;
import io.gramme.simulation.Fault;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.Scenario;
import io.gramme.simulation.values.Item.BucketSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a seed fixes about the keys with values and data types, and about their clients.
 *
 * @param operations number of reads, queries and writes of all clients
 * @param maxReplicas highest {@code n_val} of any bucket at any time
 * @param changesReplicas whether an operator changes the buckets' {@code n_val}
 * @param queryPercent share of the queries; 0 if {@code n_val} changes. Values then have no entries
 * @param deletePercent share of the deletes among the writes
 * @param hasTokens whether clients keep tokens, and read with them
 * @param hasRecords whether clients send batches, and declare indexes on the fields of values
 */
public record ValueScenario(
    List<Item> items,
    int operations,
    int clients,
    Pause pause,
    int maxReplicas,
    boolean changesReplicas,
    int queryPercent,
    int deletePercent,
    boolean hasTokens,
    boolean hasRecords) {

  /**
   * The pauses of the clients, which are long enough for tombstones to be reaped.
   *
   * @param every number of operations between two pauses
   */
  record Pause(int every, int millis) {}

  /** Longer than any history, so that no value may expire. */
  private static final int LONG_LIFETIME_SECONDS = 3_600;

  /** Selects the keys, and adapts the scenario to them and to its planted fault. */
  public static ValueScenario of(Scenario scenario, int operations) {
    RandomSource random = scenario.random;
    PlantedFault fault = scenario.planted;
    String promise = ValueFault.of(fault).pattern();
    boolean isOpen = fault == PlantedFault.NONE;
    adapt(scenario);
    boolean changesReplicas =
        scenario.faults.contains(Fault.CHANGE_N_VAL)
            && (isOpen ? random.chance(700) : fault == PlantedFault.IGNORE_FORMER_REPLICAS);
    boolean hasQueries =
        !changesReplicas && (isOpen ? random.chance(700) : promise.startsWith("I9"));
    boolean hasTokens = isOpen ? random.chance(500) : promise.startsWith("I10");
    if (hasTokens) scenario.longSplitsPerMille = 150;
    boolean needsReaping =
        promise.startsWith("I7")
            || fault == PlantedFault.TOKEN_NEVER_AGES
            || fault == PlantedFault.TOKEN_NAMES_NO_FALLBACK;
    Pause pause =
        needsReaping || random.chance(350)
            ? new Pause(random.between(50, 150), random.between(15_000, 45_000))
            : new Pause(Integer.MAX_VALUE, 0);
    int maxReplicas =
        random.chance(700) ? 3 : random.between(3, Math.max(3, Math.min(5, scenario.members)));
    if (scenario.hasFurtherReplicas) maxReplicas = Math.max(3, Math.min(5, scenario.members));
    // A new disk lacks only the keys that stay unchanged.
    int queryPercent = fault == PlantedFault.UNVERIFIED_REPLICA_ANSWERS_QUERIES ? 70 : 12;
    return new ValueScenario(
        items(scenario, maxReplicas),
        operations,
        random.between(2, 6),
        pause,
        maxReplicas,
        changesReplicas,
        hasQueries ? queryPercent : 0,
        fault == PlantedFault.CHECK_DELETED_SIBLINGS_SEPARATELY ? 70 : 25,
        hasTokens,
        fault == PlantedFault.BATCH_COUNTS_UNASKED_REPLICA
            || hasQueries && (isOpen ? scenario.seed % 3 > 0 : isOfDeclarations(fault)));
  }

  private static boolean isOfDeclarations(PlantedFault fault) {
    return fault == PlantedFault.UNBUILT_INDEX_ANSWERS
        || fault == PlantedFault.WRITE_MISSES_DECLARATION;
  }

  private static void adapt(Scenario scenario) {
    PlantedFault fault = scenario.planted;
    List<Fault> revealing = ValueFault.of(fault).faults();
    if (!revealing.isEmpty()) scenario.faults(revealing);
    if (fault == PlantedFault.NO_FENCE_OF_FURTHER_REPLICAS)
      scenario.nodes(6).hasFurtherReplicas = true;
    if (fault == PlantedFault.MINORITY_CONFIRMS_ITS_CLOCKS) scenario.nodes(5);
    if (isOfDeclarations(fault)) scenario.maxSliceMillis = 1_000;
    if (fault == PlantedFault.REAP_WITH_HINTS_OUTSTANDING) scenario.isBusy = true;
    // A leaving node that still takes part would send the missed writes in its cleanup.
    if (fault == PlantedFault.NO_COMPARISON) scenario.partitions = 1;
    // Frequent comparisons would hide it.
    if (fault == PlantedFault.IGNORE_FORMER_REPLICAS || fault == PlantedFault.NO_COMPARISON)
      scenario.repairEveryMillis = 120_000;
  }

  boolean hasQueries() {
    return queryPercent > 0;
  }

  private static List<Item> items(Scenario scenario, int maxReplicas) {
    RandomSource random = scenario.random;
    List<BucketSettings> buckets = new ArrayList<>();
    for (int i = 0; i < 3; i++)
      buckets.add(
          scenario.hasFurtherReplicas
              ? strict("bucket" + i, maxReplicas - i % 2, random)
              : settings("bucket" + i, maxReplicas, random));
    buckets.add(strict("strict", scenario.planted == PlantedFault.NO_COMPARISON ? 1 : 3, random));
    buckets.add(
        new BucketSettings(
            "carts", 3, 2, 2, Reconciliation.KEEP_SIBLINGS, Durability.OS, random.below(2), false));
    if (ValueFault.of(scenario.planted).pattern().startsWith("a read with R")
        && !scenario.hasFurtherReplicas) buckets.subList(0, 3).replaceAll(any -> buckets.get(3));
    if (scenario.planted == PlantedFault.REPLICAS_HIDE_LATER_TIMES)
      buckets.replaceAll(it ->
          new BucketSettings(
              it.bucket(),
              3,
              2,
              2,
              Reconciliation.LAST_WRITE_WINS,
              Durability.OS,
              0,
              it.isStrict()));
    if (scenario.shrinksBelowN) buckets.replaceAll(ValueScenario::withMajorities);
    boolean hasDataTypes =
        random.chance(500)
            || scenario.planted == PlantedFault.REPEAT_INCREMENTS
            || scenario.planted == PlantedFault.CHECK_DELETED_SIBLINGS_SEPARATELY;
    Partitions partitions = new Partitions(scenario.partitions);
    List<Item> items = new ArrayList<>();
    int count = random.between(4, 8);
    for (int number = 0; number < count; number++) {
      Optional<DataType> type =
          hasDataTypes && random.chance(500)
              ? Optional.of(random.any(List.of(DataType.MAP, DataType.MAP, DataType.SET)))
              : Optional.empty();
      BucketSettings any = random.any(buckets);
      BucketSettings settings = type.isPresent() ? any.forDataTypes() : any;
      Key key = Key.of(settings.bucket(), "key" + number);
      items.add(
          new Item(
              number,
              key,
              partitions.of(key),
              settings,
              type,
              type.isPresent() ? Lifetime.ENDLESS : lifetime(random)));
    }
    return List.copyOf(items);
  }

  /** Quorums that two of three replicas reach. */
  private static BucketSettings withMajorities(BucketSettings it) {
    return it.replicas() != 3
        ? it
        : new BucketSettings(
            it.bucket(),
            3,
            2,
            2,
            it.reconciliation(),
            it.durability(),
            Math.min(2, it.synced()),
            it.isStrict());
  }

  private static Lifetime lifetime(RandomSource random) {
    if (random.chance(500)) return Lifetime.ENDLESS;
    return new Lifetime(random.chance(700) ? LONG_LIFETIME_SECONDS : random.between(1, 5));
  }

  private static BucketSettings settings(String bucket, int maxReplicas, RandomSource random) {
    int replicas = random.chance(600) ? 3 : random.between(1, maxReplicas);
    int write = random.between(1, replicas);
    return new BucketSettings(
        bucket,
        replicas,
        random.between(1, replicas),
        write,
        reconciliation(random),
        random.chance(400) ? Durability.SYNC : random.any(List.of(Durability.values())),
        random.below(write + 1),
        random.chance(200));
  }

  private static BucketSettings strict(String bucket, int replicas, RandomSource random) {
    int write = random.between(1, replicas);
    int least = replicas + 1 - write;
    return new BucketSettings(
        bucket,
        replicas,
        random.chance(600) ? least : random.between(least, replicas),
        write,
        reconciliation(random),
        Durability.SYNC,
        0,
        true);
  }

  private static Reconciliation reconciliation(RandomSource random) {
    return random.chance(300) ? Reconciliation.LAST_WRITE_WINS : Reconciliation.KEEP_SIBLINGS;
  }

  @Override
  public String toString() {
    return operations
        + " operations by "
        + clients
        + " clients"
        + (changesReplicas ? ", n_val changes" : "")
        + (hasQueries() ? ", queries" : "")
        + (hasRecords ? ", batches, declared indexes" : "")
        + (hasTokens ? ", tokens" : "");
  }
}
