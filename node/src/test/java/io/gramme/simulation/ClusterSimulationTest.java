package io.gramme.simulation;

import static io.gramme.simulation.FaultSearch.assertDetected;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.simulation.bulk.BulkFaults;
import io.gramme.simulation.consensus.ConsensusEvent;
import io.gramme.simulation.consensus.ConsistentClients;
import io.gramme.simulation.feed.FeedClients;
import io.gramme.simulation.feed.FeedEvent;
import io.gramme.simulation.repeats.RepeatingClients;
import io.gramme.simulation.values.ValueClients;
import io.gramme.simulation.values.ValueEvent;
import io.gramme.simulation.values.ValueFault;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs histories with all kinds of keys; {@code -Dgramme.simulation.seeds=N} sets their number. The
 * multi-JVM tests run the next ones.
 */
class ClusterSimulationTest {

  private static final MixedHistories HISTORIES = MixedHistories.DEFAULT;
  private static final int SEEDS = Integer.getInteger("gramme.simulation.seeds", 70);
  private static final int MAX_SEARCH = 1_000;

  /** Where the search for a fault begins. It only saves time. */
  private static final Map<PlantedFault, Integer> SEARCH_FROM =
      Map.ofEntries(
          Map.entry(PlantedFault.REUSE_DOT_AFTER_LOST_TAIL, 84),
          Map.entry(PlantedFault.REMOVE_HINT_ON_SENDING, 7),
          Map.entry(PlantedFault.REMOVE_CHANGED_HINT, 209),
          Map.entry(PlantedFault.REAP_WITH_HINTS_OUTSTANDING, 6),
          Map.entry(PlantedFault.SHARED_SYNC_SKIPS_EARLIER_WRITES, 3),
          Map.entry(PlantedFault.NO_FALLBACKS, 29),
          Map.entry(PlantedFault.READ_DROPS_A_SIBLING, 63),
          Map.entry(PlantedFault.WIPED_REPLICA_IS_VERIFIED, 20),
          Map.entry(PlantedFault.FOLLOW_MACHINE_CLOCK, 2),
          Map.entry(PlantedFault.LONELY_MEMBER_TRUSTS_ITS_CLOCK, 11),
          Map.entry(PlantedFault.MINORITY_CONFIRMS_ITS_CLOCKS, 5),
          Map.entry(PlantedFault.NO_FENCE_OF_FURTHER_REPLICAS, 9),
          Map.entry(PlantedFault.OUTDATED_DISK_COUNTS, 99),
          Map.entry(PlantedFault.REPEAT_INCREMENTS, 17),
          Map.entry(PlantedFault.CHECK_DELETED_SIBLINGS_SEPARATELY, 112),
          Map.entry(PlantedFault.QUERY_ASKS_ONE_REPLICA, 22),
          Map.entry(PlantedFault.QUERY_DROPS_DISPUTED_ENTRIES, 16),
          Map.entry(PlantedFault.UNVERIFIED_REPLICA_ANSWERS_QUERIES, 88),
          Map.entry(PlantedFault.TRUST_ENTRIES_AFTER_EARLIER_VERSION, 92),
          Map.entry(PlantedFault.BATCH_COUNTS_UNASKED_REPLICA, 16),
          Map.entry(PlantedFault.TOKEN_NAMES_NO_FALLBACK, 94),
          Map.entry(PlantedFault.TOKEN_NEVER_AGES, 3),
          Map.entry(PlantedFault.NO_COMPARISON, 109),
          Map.entry(PlantedFault.QUERY_PASSES_FENCE, 3),
          Map.entry(PlantedFault.CLEANUP_DURING_SCAN_COUNTS, 801),
          Map.entry(PlantedFault.FORMER_MEMBER_PASSES_FENCE, 34),
          Map.entry(PlantedFault.IGNORE_SUSPECTED_NODES, 16),
          Map.entry(PlantedFault.READ_SHOWS_UNSYNCED_WRITE, 13),
          Map.entry(PlantedFault.WRITE_MISSES_DECLARATION, 12),
          Map.entry(PlantedFault.RENEWAL_TAKES_NEW_TIME, 58),
          Map.entry(PlantedFault.CONFIRMATION_WRITES_NOTHING, 241),
          Map.entry(PlantedFault.NO_FENCE, 2));

  /** {@code FeedSimulationTest} has the histories that are made for these. */
  private static final Set<Enum<?>> RARE =
      Set.of(FeedEvent.READS_DURING_WRITES, FeedEvent.REAPED_CHANGES, FeedEvent.GONE_FOR_TRIMMING);

  @Test
  void keepsInvariantsInFourHistories() {
    runHistories(4);
  }

  /** The counts show that the histories test something, also while members change. */
  @Test
  @Tag("cluster")
  void keepsInvariantsUnderAllFaults() {
    Totals totals = runHistories(SEEDS);
    assertThat(totals.missing(HISTORIES.events()))
        .as("events that no history contains")
        .isSubsetOf(RARE);
    Map<Enum<?>, Double> leastPerHistory =
        Map.ofEntries(
            Map.entry(ValueEvent.VERSIONS, 40.0),
            Map.entry(ValueEvent.ACKNOWLEDGED_WRITES, 30.0),
            Map.entry(ValueEvent.REQUIRED_WRITES, 1.0),
            Map.entry(ValueEvent.REPEATED_VERSIONS, 1.0),
            Map.entry(ValueEvent.ORDERED_WRITES, 1.0),
            Map.entry(ValueEvent.CHECKED_REAPS, 0.5),
            Map.entry(ValueEvent.PROMISED_RESULTS, 20.0),
            Map.entry(ValueEvent.DISPUTED_ENTRIES, 0.2),
            Map.entry(ValueEvent.SATISFIED_TOKENS, 10.0),
            Map.entry(ValueEvent.REFUSED_TOKENS, 0.1),
            Map.entry(ValueEvent.TOKENS_AFTER_REAPING, 0.2),
            Map.entry(ValueEvent.WRITES_DURING_MOVES, 10.0),
            Map.entry(ValueEvent.FRESH_READS_DURING_MOVES, 0.5),
            Map.entry(ValueEvent.RESULTS_DURING_MOVES, 1.0),
            Map.entry(ValueEvent.TOKENS_DURING_MOVES, 1.0),
            Map.entry(ConsensusEvent.JOINT_PROPOSALS, 1.0),
            Map.entry(FeedEvent.PAGES_DURING_MOVES, 1.0));
    leastPerHistory.forEach((event, least) ->
        assertThat(totals.of(event)).as(event.name()).isGreaterThan((long) (least * SEEDS)));
    assertThat(totals.of(ValueEvent.EXCUSED_WRITES))
        .isLessThan(totals.of(ValueEvent.ACKNOWLEDGED_WRITES) / 20);
  }

  @Test
  void runsSelectedFaultsOnSelectedKindsOfKeys() {
    World world =
        World.of(Scenario.of(4).nodes(5).faults(Fault.KILL, Fault.SPLIT, Fault.CHANGE_MEMBERS));
    world.add(new ValueClients(world), new ConsistentClients(world), new FeedClients(world));
    Verdict verdict = world.runUntilHealed();
    assertThat(verdict.violation()).isEmpty();
    assertThat(verdict.counts())
        .containsKeys(Event.KILLS, Event.SPLITS, ValueEvent.WRITES_DURING_MOVES)
        .doesNotContainKey(Event.POWER_LOSSES);
  }

  /** In these histories, a full disk meets a write with dw=2 that has no fallback. That is rare. */
  @ParameterizedTest
  @ValueSource(longs = {68, 119})
  void acceptsSyncedWritesBesideFullDiskInRingOfThree(long seed) {
    World world = World.of(Scenario.of(seed).nodes(3).faults(Fault.FULL_DISK));
    world.add(new ValueClients(world));
    assertThat(world.runUntilHealed().violation()).isEmpty();
  }

  /**
   * A quorum above {@code n_val}, a reaped delete, a text that only a hint has kept, and a remove
   * whose first attempt has missed the add.
   */
  @ParameterizedTest
  @Tag("cluster")
  @ValueSource(longs = {70187, 70781, 72764, 81599})
  void acceptsRareHistories(long seed) {
    assertThat(HISTORIES.run(seed, PlantedFault.NONE).violation()).isEmpty();
  }

  /** The history has no fault of a disk, so only a former member can be outdated. */
  @Test
  @Tag("cluster")
  void setsDataAsideWhenFormerMemberJoinsAfterReaping() {
    Verdict verdict =
        LongStream.rangeClosed(1, MAX_SEARCH)
            .mapToObj(seed ->
                World.of(Scenario.of(seed).faults(Fault.CHANGE_MEMBERS, Fault.DELAY_GOSSIP)))
            .map(world -> world.add(new ValueClients(world)).runUntilHealed())
            .filter(it -> it.violation().isPresent() || it.count(Event.OUTDATED_DISKS) > 0)
            .findFirst()
            .orElseThrow();
    assertThat(verdict.violation()).isEmpty();
    assertThat(verdict.counts()).containsKey(Event.OUTDATED_DISKS);
  }

  @Test
  @Tag("cluster")
  void repeatsHistoryOfSeed() {
    for (long seed = 1; seed <= 2; seed++) {
      Verdict traced = HISTORIES.runTraced(seed, PlantedFault.NONE);
      assertThat(HISTORIES.runTraced(seed, PlantedFault.NONE).trace()).isEqualTo(traced.trace());
      assertThat(HISTORIES.run(seed, PlantedFault.NONE).traceHash()).isEqualTo(traced.traceHash());
    }
  }

  /** Shows that the oracle detects faults. */
  @ParameterizedTest
  @MethodSource("io.gramme.simulation.values.ValueFault#all")
  @Tag("cluster")
  void detectsPlantedFault(PlantedFault fault) {
    assertFound(fault, ValueFault.of(fault).pattern());
  }

  @Test
  @Tag("cluster")
  void detectsPlantedFaultsOfBulkWork() {
    BulkFaults.ALL.forEach(ClusterSimulationTest::assertFound);
  }

  @Test
  @Tag("cluster")
  void detectsWritesThatTrustTheirRead() {
    RepeatingClients.FAULTS.forEach(ClusterSimulationTest::assertFound);
  }

  /** Shows that each check of I8 detects copies that do not know each other. */
  @ParameterizedTest
  @Tag("cluster")
  @CsvSource(
      delimiter = '|',
      value = {
        "1 | shows request .* twice",
        "22 | shows request .*, which a later one has seen and replaced",
        "128 | wins over request .*, which has seen it",
        "636 | shows .[xyz]. .*, which a later request removed or replaced"
      })
  void detectsEachEffectOfUnrelatedCopies(long firstSeed, String violation) {
    assertDetected(
        HISTORIES, PlantedFault.EACH_COPY_HAS_ITS_OWN_IDENTITY, firstSeed, "I8: .*" + violation);
  }

  private static void assertFound(PlantedFault fault, String violation) {
    assertDetected(HISTORIES, fault, SEARCH_FROM.getOrDefault(fault, 1), violation);
  }

  private static Totals runHistories(int seeds) {
    Totals totals = new Totals();
    for (long seed = 1; seed <= seeds; seed++) {
      Verdict verdict = HISTORIES.run(seed, PlantedFault.NONE);
      assertThat(verdict.violation()).as("scripts/simulate --seed " + seed).isEmpty();
      totals.add(verdict);
    }
    return totals;
  }
}
