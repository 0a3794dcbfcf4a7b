package io.gramme.simulation;

import io.gramme.request.coordination.Refusal;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Determines which writes must succeed (I3): those with a sloppy quorum while any W nodes are
 * reachable from the coordinator, including itself, and while all nodes have had time to detect
 * earlier faults.
 *
 * <p>If some replicas must sync, no disk may be full: the first replicas sync, and without a
 * fallback no other node replaces one that rejects the write.
 */
final class Availability {

  /** The time of failure detection, with a margin. */
  private static final long NOTICED_MILLIS = 3_000;

  private final Cluster cluster;
  private final Nemesis nemesis;

  /** The number of writes that had to succeed. */
  private int required;

  Availability(Cluster cluster, Nemesis nemesis) {
    this.cluster = cluster;
    this.nemesis = nemesis;
  }

  /** The number of writes that had to succeed. */
  int required() {
    return required;
  }

  /** Whether a write that arrives now must succeed if no fault follows. */
  boolean mustAccept(Item item, Machine asked) {
    boolean isQuiet = cluster.timeline().nowMillis() >= nemesis.lastChangeMillis() + NOTICED_MILLIS;
    boolean isPromised = !item.settings().isStrict() && cluster.scenario().hasRoomForHints();
    boolean mustAccept = isQuiet && isPromised && asked.isAwake() && canReach(item, asked);
    if (mustAccept) required++;
    return mustAccept;
  }

  /**
   * Whether a read that arrives now must succeed if no fault follows: every node responds, even if
   * others wrongly suspect it to be down.
   */
  boolean mustRead() {
    return cluster.timeline().nowMillis() >= nemesis.lastHarmMillis() + 2 * NOTICED_MILLIS
        && cluster.network().conditions().losesNothing()
        && cluster.machines().stream().allMatch(Machine::hasGoodDisk)
        && cluster.machines().stream()
            .allMatch(one -> cluster.machines().stream().allMatch(other -> isJoined(one, other)));
  }

  /**
   * A read was rejected.
   *
   * @param wasRequired whether it had to succeed when it arrived
   * @param sinceMillis time of its arrival
   */
  void onReadRefused(Item item, boolean wasRequired, long sinceMillis, Refusal why) {
    boolean isShort =
        why instanceof Refusal.Unsatisfied unsatisfied && unsatisfied.unverified().isEmpty();
    if (wasRequired && isShort && nemesis.lastHarmMillis() <= sinceMillis)
      throw new InvariantBrokenException(
          item.number(), "a read fails although all nodes respond: " + why);
  }

  /** Whether no fault but a wrong suspicion has begun or ended since a time. */
  boolean isUnharmedSince(long millis) {
    return nemesis.lastHarmMillis() <= millis;
  }

  /** Whether a query that arrives now must succeed if no fault follows: every replica counts. */
  boolean mustQuery() {
    return mustRead()
        && cluster.network().conditions().equals(Network.Conditions.GOOD)
        && cluster.machines().stream().allMatch(this::answersQueries);
  }

  private boolean answersQueries(Machine machine) {
    return machine.indexes().areComplete()
        && IntStream.range(0, cluster.scenario().ring().partitions())
            .allMatch(machine.verified()::isVerified);
  }

  /** A query has failed. The parameters are those of {@link #onRefused}. */
  void onQueryRefused(Item item, boolean wasRequired, long sinceMillis, String why) {
    if (wasRequired && nemesis.lastHarmMillis() <= sinceMillis)
      throw new InvariantBrokenException(
          item.number(), "I9: a query fails although all replicas respond: " + why);
  }

  private boolean canReach(Item item, Machine asked) {
    List<Machine> island =
        cluster.machines().stream().filter(other -> isJoined(asked, other)).toList();
    boolean isClosed = island.stream().allMatch(one -> reachesOnly(one, island));
    boolean hasGoodDisks = island.stream().allMatch(Machine::hasGoodDisk);
    long accepting = island.stream().filter(machine -> !machine.isFull()).count();
    return cluster.network().conditions().losesNothing()
        && isClosed
        && hasGoodDisks
        && accepting >= item.settings().write()
        && (item.settings().synced() == 0 || accepting == island.size());
  }

  private boolean reachesOnly(Machine one, List<Machine> island) {
    return cluster.machines().stream()
        .allMatch(other -> isJoined(one, other) == island.contains(other));
  }

  private boolean isJoined(Machine one, Machine other) {
    return one.isAwake() && other.isAwake() && cluster.network().joins(one.id(), other.id());
  }

  /**
   * A write was rejected or not answered.
   *
   * @param wasRequired whether it had to succeed when it arrived
   * @param sinceMillis time of its arrival
   */
  void onRefused(Item item, boolean wasRequired, long sinceMillis, String what) {
    if (wasRequired && nemesis.lastChangeMillis() <= sinceMillis)
      throw new InvariantBrokenException(
          item.number(), "I3: a write fails although W nodes are reachable: " + what);
  }

  /** Whether the client exceeded a limit, or must read the key again. */
  static boolean isOfTheClient(Refusal why) {
    return why instanceof Refusal.TooManySiblings
        || why instanceof Refusal.ObjectTooLarge
        || why instanceof Refusal.ContextOutdated;
  }
}
