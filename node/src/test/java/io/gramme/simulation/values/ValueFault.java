package io.gramme.simulation.values;

import io.gramme.simulation.Fault;
import io.gramme.simulation.PlantedFault;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A planted fault that the checks of values must find.
 *
 * @param pattern a regular expression for the violation
 * @param faults the kinds of faults that reveal it fastest; empty if any do
 */
public record ValueFault(String pattern, List<Fault> faults) {

  private static final Map<PlantedFault, ValueFault> ALL = new EnumMap<>(PlantedFault.class);

  static {
    add(PlantedFault.ACKNOWLEDGE_BEFORE_STORING, "I1: .*");
    add(PlantedFault.READ_SHOWS_UNSYNCED_WRITE, "I1: .* which no disk has synced", Fault.SLOW_DISK);
    add(
        PlantedFault.REUSE_DOT_AFTER_LOST_TAIL,
        "I2: the dot .* is used twice",
        Fault.KILL,
        Fault.LOSE_POWER);
    add(PlantedFault.QUEUED_VERSION_COUNTS, "I1: .*", Fault.SLOW_DISK);
    add(PlantedFault.REMOVE_HINT_ON_SENDING, "I1: .*");
    add(PlantedFault.REMOVE_CHANGED_HINT, "I1: .*", Fault.DISTRUST);
    add(
        PlantedFault.REAP_WITH_HINTS_OUTSTANDING,
        "I7: .*",
        Fault.SUSPECT,
        Fault.SLOW_DISK,
        Fault.PAUSE);
    add(PlantedFault.REAP_UNCONFIRMED, "I7: .*");
    add(PlantedFault.SHARED_SYNC_SKIPS_EARLIER_WRITES, "I7: .*");
    add(PlantedFault.FORMER_MEMBER_PASSES_FENCE, "I7: .*", Fault.CHANGE_MEMBERS);
    add(PlantedFault.RENEWAL_TAKES_NEW_TIME, "a renewal undoes a logout.*", Fault.STORM);
    add(PlantedFault.NO_FALLBACKS, "I3: .*", Fault.ISOLATE, Fault.SPLIT);
    add(PlantedFault.MERGE_DROPS_A_TOMBSTONE, "I[12]: .*");
    add(PlantedFault.BLIND_WRITE_COVERS_A_TOMBSTONE_BESIDE_A_VALUE, "I2: .*");
    add(PlantedFault.READ_DROPS_A_SIBLING, "I[12]: .*", Fault.STORM, Fault.SUSPECT, Fault.ISOLATE);
    add(PlantedFault.WIPED_REPLICA_IS_VERIFIED, "a read with R \\+ W > N misses .*", Fault.WIPE);
    add(
        PlantedFault.FOLLOW_MACHINE_CLOCK,
        "I1: a value is deleted .* before it expires",
        Fault.JUMP_CLOCK);
    add(
        PlantedFault.LONELY_MEMBER_TRUSTS_ITS_CLOCK,
        "a version is .* in the future",
        Fault.BOOT_WITH_WRONG_CLOCK);
    add(
        PlantedFault.MINORITY_CONFIRMS_ITS_CLOCKS,
        "a version is .* in the future",
        Fault.BOOT_WITH_WRONG_CLOCK);
    add(PlantedFault.ASK_NO_SEEDS, "I4: .*", Fault.MOVE);
    add(PlantedFault.OUTDATED_DISK_COUNTS, "I7: .*", Fault.OLD_DISK);
    add(PlantedFault.IGNORE_SUSPECTED_NODES, "a read fails although .*", Fault.SUSPECT);
    add(PlantedFault.IGNORE_FORMER_REPLICAS, "I7: .*", Fault.SUSPECT, Fault.CHANGE_N_VAL);
    add(PlantedFault.REPEAT_INCREMENTS, "I8: .* has an increment that was applied before");
    add(
        PlantedFault.REPLICAS_HIDE_LATER_TIMES,
        "I8: .* although majorities .*",
        Fault.SKEW_CLOCK,
        Fault.DISTRUST);
    add(PlantedFault.EACH_COPY_HAS_ITS_OWN_IDENTITY, "I8: .*");
    add(
        PlantedFault.CHECK_DELETED_SIBLINGS_SEPARATELY,
        "I7: a tombstone is never reaped",
        Fault.ISOLATE);
    add(PlantedFault.QUERY_ASKS_ONE_REPLICA, "I9: a query misses .*", Fault.ISOLATE, Fault.STOP);
    add(
        PlantedFault.QUERY_DROPS_DISPUTED_ENTRIES,
        "I9: a query misses .*",
        Fault.ISOLATE,
        Fault.KILL);
    add(
        PlantedFault.UNVERIFIED_REPLICA_ANSWERS_QUERIES,
        "I9: a query misses .*",
        Fault.WIPE,
        Fault.SKEW_CLOCK,
        Fault.SUSPECT);
    add(
        PlantedFault.TRUST_ENTRIES_AFTER_EARLIER_VERSION,
        "I9: a query misses .*",
        Fault.STOP,
        Fault.KILL);
    add(PlantedFault.WRITE_KEEPS_FORMER_ENTRIES, "I9: a query returns .* has removed");
    add(PlantedFault.UNBUILT_INDEX_ANSWERS, "I9: a query misses .*", Fault.DELAY_GOSSIP);
    add(PlantedFault.WRITE_MISSES_DECLARATION, "I9: a query misses .*", Fault.STALL);
    add(
        PlantedFault.BATCH_COUNTS_UNASKED_REPLICA,
        "a read with R \\+ W > N misses .*",
        Fault.ISOLATE,
        Fault.STOP);
    add(PlantedFault.READ_IGNORES_TOKEN, "I10: a read misses .*");
    add(
        PlantedFault.TOKEN_OMITS_EARLIER_WRITES,
        "I10: a read misses .*",
        Fault.SPLIT,
        Fault.ISOLATE);
    add(PlantedFault.TOKEN_NAMES_NO_FALLBACK, "I10: a read misses .*", Fault.ISOLATE);
    add(PlantedFault.TOKEN_NEVER_AGES, "I10: a read fails .*");
    add(
        PlantedFault.NO_FENCE,
        "a read with R \\+ W > N misses .*|I1: .*",
        Fault.CHANGE_MEMBERS,
        Fault.DELAY_GOSSIP);
    add(
        PlantedFault.NO_FENCE_OF_FURTHER_REPLICAS,
        "a read with R \\+ W > N misses .*",
        Fault.CHANGE_MEMBERS,
        Fault.DELAY_GOSSIP,
        Fault.SPLIT);
    add(
        PlantedFault.NO_COMPARISON,
        "a read with R \\+ W > N misses .*|I1: .*",
        Fault.CHANGE_MEMBERS,
        Fault.DELAY_GOSSIP);
    add(PlantedFault.CLEANUP_DURING_SCAN_COUNTS, "I9: a query misses .*", Fault.CHANGE_MEMBERS);
    add(PlantedFault.QUERY_PASSES_FENCE, "I9: a query misses .*", Fault.CHANGE_MEMBERS);
  }

  private static void add(PlantedFault fault, String pattern, Fault... faults) {
    ALL.put(fault, new ValueFault(pattern, List.of(faults)));
  }

  public static Set<PlantedFault> all() {
    return ALL.keySet();
  }

  public static ValueFault of(PlantedFault fault) {
    return ALL.getOrDefault(fault, new ValueFault("", List.of()));
  }
}
