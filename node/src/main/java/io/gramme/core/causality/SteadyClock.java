package io.gramme.core.causality;

import io.gramme.core.causality.ClockState.Support;
import io.gramme.core.causality.ClockState.Verdict;
import io.gramme.core.model.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The time of a node. It determines when values expire, the order of writes, and deadlines. It
 * follows the machine's clock unless that clock jumps. After a jump it continues as before, until
 * the other members confirm the jump: at once if most of them use the new time, and after the
 * timeout if only their machines show it. A node whose clock is wrong uses the time of a majority
 * of the members. After the start of a machine, its time is disputed until such a majority confirms
 * it. No timeout confirms the clocks of a minority.
 *
 * <p>Thread-safe.
 */
public final class SteadyClock implements NodeTime {

  /** The clocks are read again if the thread was interrupted for longer between the two reads. */
  private static final long MAX_READ_MILLIS = 50;

  private static final int MAX_READS = 5;

  /** The interval at which the memory receives an undisputed time. */
  private static final long REMEMBER_EVERY_MILLIS = 10_000;

  /**
   * The clocks that this clock reads, all in milliseconds.
   *
   * @param wall time of the machine, since 1970
   * @param up clock that never jumps; it may stop while the machine sleeps
   * @param awake time since the start of the machine, including its sleep; empty if unknown
   * @param peers clocks that other nodes reported recently
   */
  public record Sources(
      LongSupplier wall,
      LongSupplier up,
      Supplier<OptionalLong> awake,
      Supplier<List<PeerClock>> peers) {}

  /** Stores the time minus {@link Sources#awake} across restarts of the process. */
  public interface Memory {

    /** The stored difference; empty after the machine has restarted. */
    OptionalLong offsetMillis();

    /** Whether the node stores no data yet that a wrong clock could delete. */
    boolean isNew();

    void store(long offsetMillis);

    /**
     * The last time that was {@linkplain #remember remembered}, also before a restart of the
     * machine.
     */
    OptionalLong passedMillis();

    /** Stores a time that has passed. It may be lost. */
    void remember(long millis);
  }

  /** When a replica may replace the values that have expired. */
  public enum Removal {
    /** Not now, because the time may be wrong. */
    PAUSED,
    USUAL,
    /** At once, because the time is about to step back, and they would return. */
    URGENT
  }

  /** The clocks of the machine at one moment. */
  private record Reading(long wall, long up) {

    long offset() {
      return wall - up;
    }
  }

  private final Sources sources;
  private final Memory memory;
  private final long maxDriftMillis;
  private final long jumpTimeoutMillis;
  private final AtomicReference<ClockState> state;

  /** Empty until the node knows its ring. */
  private volatile Optional<Set<NodeId>> otherMembers = Optional.empty();

  private OptionalLong sleep;
  private long reportedJump;
  private long rememberAt;

  /**
   * @param maxDriftMillis largest difference between the clocks of two nodes
   * @param jumpTimeoutMillis time after which a jump is accepted if most members have it
   */
  public SteadyClock(Sources sources, Memory memory, long maxDriftMillis, long jumpTimeoutMillis) {
    this.sources = sources;
    this.memory = memory;
    this.maxDriftMillis = maxDriftMillis;
    this.jumpTimeoutMillis = jumpTimeoutMillis;
    Reading now = read();
    this.sleep = sleep(now);
    this.rememberAt = now.up();
    long passed = memory.passedMillis().orElse(now.wall());
    this.state = new AtomicReference<>(start(now).notBefore(passed - now.up()));
  }

  /** Continues the time of the previous process. */
  private ClockState start(Reading now) {
    OptionalLong stored = memory.offsetMillis();
    if (stored.isPresent() && sleep.isPresent())
      return ClockState.start(
          stored.getAsLong() + sleep.getAsLong(), now.offset(), now.up(), true, Support.OWN);
    boolean isOld = sleep.isPresent() && sleep.getAsLong() + now.up() >= jumpTimeoutMillis;
    Support support = memory.isNew() ? Support.NEW : Support.NONE;
    return ClockState.start(now.offset(), now.offset(), now.up(), isOld || memory.isNew(), support);
  }

  /** The time in milliseconds since 1970. */
  @Override
  public long getAsLong() {
    Reading now = read();
    ClockState known = state.get();
    return known.jump(now.offset()) == 0 ? now.wall() : now.up() + known.offset();
  }

  /**
   * The time from which the lifetime of a new value counts. While a jump is unconfirmed, a value
   * that lives longer than the jump timeout gets the later of both times: it may expire too late,
   * but never too early.
   */
  @Override
  public long expiryStart(long lifetimeMillis) {
    Reading now = read();
    ClockState known = state.get();
    if (known.jump(now.offset()) == 0) return now.wall();
    long steady = now.up() + known.offset();
    boolean isNew = !known.isUnchanged(now.offset());
    long unconfirmedMillis = isNew ? 0 : now.up() - known.since();
    boolean isSettled = !isNew && known.isContradicted();
    return isSettled || lifetimeMillis < jumpTimeoutMillis - unconfirmedMillis
        ? steady
        : Math.max(steady, now.wall());
  }

  /**
   * After the machine's clock has jumped back, the client may have either time. An end before the
   * jump timeout then counts by the machine's clock: it may come too late, but never too early.
   */
  @Override
  public long expiryAt(long clientMillis) {
    long jump = jumpMillis();
    boolean isAtRisk =
        jump < 0 && !state.get().isContradicted() && clientMillis < getAsLong() + jumpTimeoutMillis;
    return isAtRisk ? clientMillis - jump : clientMillis;
  }

  @Override
  public boolean isDisputed() {
    return state.get().isDisputed() && !isOnlyMember();
  }

  /** Whether a majority of the members has confirmed the time, so that it can confirm a peer's. */
  public boolean isConfirmed() {
    ClockState known = state.get();
    return known.support() == Support.PEERS && !known.isDisputed();
  }

  /**
   * While the time is disputed, this is the earliest time of this node and its peers. Until a
   * majority responds, it continues from the last undisputed time, also from before a start.
   */
  @Override
  public long earliestMillis() {
    long own = getAsLong();
    return isDisputed()
        ? Math.min(own, sources.up().getAsLong() + state.get().earliestOffset())
        : own;
  }

  /** Sets the members of the ring apart from this node. Only their clocks count. */
  public void onOtherMembers(Set<NodeId> others) {
    otherMembers = Optional.of(Set.copyOf(others));
    onPeersChanged();
  }

  /** Judges the time before requests use a new peer. Unlike {@link #check}, it never blocks. */
  public void onPeersChanged() {
    state.updateAndGet(known -> known.judged(votes()));
  }

  /** The only member of a ring has no better time than its own. */
  private boolean isOnlyMember() {
    return otherMembers.filter(Set::isEmpty).isPresent();
  }

  /** Without a ring, no clocks are a majority. */
  private ClockVotes votes() {
    Optional<Set<NodeId>> others = otherMembers;
    if (others.isEmpty()) return new ClockVotes(List.of(), Integer.MAX_VALUE, maxDriftMillis);
    List<PeerClock> peers =
        sources.peers().get().stream().filter(it -> others.get().contains(it.node())).toList();
    return new ClockVotes(peers, others.get().size() + 1, maxDriftMillis);
  }

  /** The difference between the machine's clock and this one; 0 without a jump. */
  public long jumpMillis() {
    return state.get().jump(read().offset());
  }

  /**
   * The difference between the machine's clock and those of most other nodes: the lower median by
   * absolute value. With the largest difference, one wrong clock would blame all nodes.
   */
  public long skewMillis() {
    long own = read().offset();
    List<Long> skews =
        sources.peers().get().stream()
            .map(peer -> own - peer.wallOffsetMillis())
            .sorted(Comparator.comparingLong(Math::abs))
            .toList();
    return skews.isEmpty() ? 0 : skews.get((skews.size() - 1) / 2);
  }

  /** Whether the time or the machine's clock may be wrong. */
  public boolean isUncertain() {
    return removal() != Removal.USUAL;
  }

  /**
   * An expired value wins each merge, so a minority of the members leaves the removal for later.
   */
  public Removal removal() {
    ClockState known = state.get();
    if (!isOnlyMember() && known.verdict() != Verdict.CONFIRMED) return Removal.PAUSED;
    long jump = jumpMillis();
    if (jump > 0 || !known.isProven() || known.isContradicted()) return Removal.PAUSED;
    return jump == 0 ? Removal.USUAL : Removal.URGENT;
  }

  /**
   * Compares all clocks. Call it about once a second.
   *
   * @return a message for the operator if the state has changed
   */
  public synchronized Optional<String> check() {
    Reading now = read();
    OptionalLong all = sleep(now);
    long slept = all.isPresent() && sleep.isPresent() ? all.getAsLong() - sleep.getAsLong() : 0;
    sleep = all;
    ClockState after =
        state.updateAndGet(known ->
            (slept > ClockState.MAX_STEP ? known.slept(slept) : known)
                .check(now.offset(), now.up(), votes(), jumpTimeoutMillis));
    // The next process trusts the stored time.
    if (!isDisputed() && (otherMembers.isPresent() || after.support() != Support.NEW)) {
      all.ifPresent(asleep -> store(after.offset() - asleep));
      remember(now.up(), after.offset());
    }
    return jumpReport(after.jump(now.offset()));
  }

  private void store(long offset) {
    OptionalLong before = memory.offsetMillis();
    if (before.isEmpty() || Math.abs(before.getAsLong() - offset) > ClockState.MAX_STEP)
      memory.store(offset);
  }

  private void remember(long up, long offset) {
    if (up < rememberAt) return;
    rememberAt = up + REMEMBER_EVERY_MILLIS;
    memory.remember(up + offset);
  }

  private Optional<String> jumpReport(long jump) {
    if (Math.abs(jump - reportedJump) <= ClockState.MAX_STEP) return Optional.empty();
    reportedJump = jump;
    return Optional.of(
        jump == 0
            ? "The clock of this machine is followed again"
            : "The clock of this machine is "
                + Math.abs(jump) / 1_000
                + " s "
                + (jump > 0 ? "ahead of" : "behind")
                + " the time that has passed, or that most nodes have. This node keeps its own time."
                + " Correct the clock");
  }

  /** The time that the machine has slept since its start. */
  private OptionalLong sleep(Reading now) {
    OptionalLong awake = sources.awake().get();
    return awake.isPresent() ? OptionalLong.of(awake.getAsLong() - now.up()) : awake;
  }

  private Reading read() {
    long before = sources.up().getAsLong();
    for (int i = 0; ; i++) {
      long wall = sources.wall().getAsLong();
      long after = sources.up().getAsLong();
      if (after - before <= MAX_READ_MILLIS || i == MAX_READS) return new Reading(wall, after);
      before = after;
    }
  }
}
