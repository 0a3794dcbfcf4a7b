package io.gramme.simulation;

import io.gramme.simulation.Nemesis.Kind;
import java.util.List;

/** Faults in the product's behavior that the simulation must detect. */
enum PlantedFault {
  NONE("", 1),

  /** A replica acknowledges a write before it is stored. */
  ACKNOWLEDGE_BEFORE_STORING("I1: .*", 1),

  /** A node uses its old counter although its disk has lost writes. */
  REUSE_DOT_AFTER_LOST_TAIL("I2: the dot .* is used twice", 60, Kind.KILL, Kind.POWER),

  /** A hint is deleted when it is sent, before its target stores it. */
  REMOVE_HINT_ON_SENDING("I1: .*", 1),

  /** A hint is deleted although it has changed since it was sent. */
  REMOVE_CHANGED_HINT("I1: .*", 28, Kind.BLINK, Kind.SLOW, Kind.PAUSE),

  /** A node reports that it has no hints although it has some. */
  REAP_WITH_HINTS_OUTSTANDING("I7: .*", 1, Kind.BLINK, Kind.SLOW, Kind.PAUSE),

  /** A tombstone is reaped without confirmation from the replicas. */
  REAP_UNCONFIRMED("I7: .*", 2),

  /** No node stores hints. */
  NO_FALLBACKS("I3: .*", 20),

  /** A merge of a value and a concurrent delete keeps only the value. */
  MERGE_DROPS_A_TOMBSTONE("I[12]: .*", 1),

  /** A write without a context supersedes a tombstone that has a value as sibling. */
  BLIND_WRITE_COVERS_A_TOMBSTONE_BESIDE_A_VALUE("I2: .*", 2),

  /** A read repair omits a sibling. */
  READ_DROPS_A_SIBLING("I[12]: .*", 20, Kind.STORM, Kind.BLINK, Kind.ALONE),

  /** The "not found" of a node with a new disk counts before it is repaired. */
  WIPED_REPLICA_IS_VERIFIED("a read with R \\+ W > N misses .*", 33, Kind.WIPE),

  /** A node follows every jump of the machine's clock. */
  FOLLOW_MACHINE_CLOCK("I1: a value is deleted .* before it expires", 2, Kind.JUMP),

  /** A node does not look for missing members at its seeds. */
  ASK_NO_SEEDS("I4: .*", 1, Kind.MOVE),

  /** A node continues with a disk from before a tombstone was reaped. */
  OUTDATED_DISK_COUNTS("I7: .*", 11, Kind.OLD_DISK),

  /** A request fails instead of asking nodes that seem to be down. */
  IGNORE_SUSPECTED_NODES("a read fails although .*", 1, Kind.BLINK),

  /** After a lower {@code n_val}, deletes and reaping ignore the former replicas of a key. */
  IGNORE_FORMER_REPLICAS("I7: .*", 10, Kind.BLINK),

  /** An increment is sent to the next coordinator after a timeout. */
  REPEAT_INCREMENTS("I8: .* has an increment that was applied before", 5),

  /** The replica that runs a copy of a request gives it a time and a name of its own. */
  EACH_COPY_HAS_ITS_OWN_IDENTITY("I8: .*", 1),

  /** A key counts as deleted only if each of its siblings is. */
  CHECK_DELETED_SIBLINGS_SEPARATELY("I7: a tombstone is never reaped", 64),
  /** A query reads one replica of each partition, as in Riak. */
  QUERY_ASKS_ONE_REPLICA("I9: a query misses .*", 2, Kind.ALONE, Kind.STOP),
  /** A query omits an entry that only some replicas have, and does not read its key. */
  QUERY_DROPS_DISPUTED_ENTRIES("I9: a query misses .*", 4, Kind.ALONE, Kind.KILL),
  /** The entries of a node with a new disk count before it is repaired. */
  UNVERIFIED_REPLICA_ANSWERS_QUERIES("I9: a query misses .*", 3, Kind.WIPE, Kind.SKEW, Kind.BLINK),
  /** A node builds no indexes after a version without them has written. */
  TRUST_ENTRIES_AFTER_EARLIER_VERSION("I9: a query misses .*", 1, Kind.STOP, Kind.KILL),
  /** A write adds its entries, and deletes none. */
  WRITE_KEEPS_FORMER_ENTRIES("I9: a query returns .* has removed", 1),
  /** A read responds after R answers, whatever its token. */
  READ_IGNORES_TOKEN("I10: a read misses .*", 1),
  /** The token of a write omits the client's earlier writes. */
  TOKEN_OMITS_EARLIER_WRITES("I10: a read misses .*", 3, Kind.HALVES, Kind.ALONE),
  /** An old token passes when all primaries have answered, although its write is still a hint. */
  TOKEN_NAMES_NO_FALLBACK("I10: a read misses .*", 9, Kind.ALONE),
  /** No missing version counts as reaped. */
  TOKEN_NEVER_AGES("I10: a read fails .*", 1);

  private static final int MAX_SEEDS = 1_000;

  /** A regular expression for the reported violation. */
  private final String pattern;

  /** The first seed to try. Some faults need a rare history: they have the seed of one. */
  private final long firstSeed;

  /** The fault kinds that reveal it fastest; empty if any do. */
  private final List<Kind> kinds;

  PlantedFault(String pattern, long firstSeed, Kind... kinds) {
    this.pattern = pattern;
    this.firstSeed = firstSeed;
    this.kinds = List.of(kinds);
  }

  String pattern() {
    return pattern;
  }

  long firstSeed() {
    return firstSeed;
  }

  List<Kind> kinds() {
    return kinds;
  }

  /** The number of seeds among which at least one reveals it. */
  int seeds() {
    return MAX_SEEDS;
  }

  /** Whether some keys must be sets or maps to reveal it. */
  boolean needsDataTypes() {
    return this == REPEAT_INCREMENTS || this == CHECK_DELETED_SIBLINGS_SEPARATELY;
  }

  /** Whether tombstones must be reaped to reveal it. */
  boolean needsReaping() {
    return pattern.startsWith("I7") || this == TOKEN_NEVER_AGES || this == TOKEN_NAMES_NO_FALLBACK;
  }

  /** Whether clients must query to reveal it. */
  boolean needsQueries() {
    return pattern.startsWith("I9");
  }

  /** Whether clients must keep tokens to reveal it. */
  boolean needsTokens() {
    return pattern.startsWith("I10");
  }

  /** Whether an operator must change {@code n_val} to reveal it. */
  boolean needsChangedReplicas() {
    return this == IGNORE_FORMER_REPLICAS;
  }
}
