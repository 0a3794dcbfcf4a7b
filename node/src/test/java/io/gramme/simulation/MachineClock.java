package io.gramme.simulation;

import io.gramme.core.causality.NodeTime;
import io.gramme.core.causality.PeerClock;
import io.gramme.core.causality.SteadyClock;
import io.gramme.core.causality.SteadyClock.Removal;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The wrong clock of a machine, and the product's {@link SteadyClock} above it. */
final class MachineClock implements SteadyClock.Memory, NodeTime {

  static final long MAX_DRIFT_MILLIS = 10_000;
  static final long JUMP_TIMEOUT_MILLIS = 60_000;
  private static final int MAX_DISPUTED_CHECKS = 3;

  private final Machine machine;
  private final World world;
  private long errorMillis;
  private long jumpMillis;
  private long bootErrorMillis;
  private boolean isNew = true;
  private OptionalLong storedOffset = OptionalLong.empty();
  private OptionalLong passedMillis = OptionalLong.empty();
  private Set<NodeId> otherMembers = Set.of();
  private SteadyClock steady;

  /**
   * Whether a process begins as if it had been alone for the jump timeout, which few histories
   * last.
   */
  private boolean startsLonely;

  private long rewoundMillis;

  /** Whether the time of the node may still be that of a wrong start. */
  private boolean hasWrongStart;

  private int disputedBesideMajority;

  MachineClock(Machine machine) {
    this.machine = machine;
    this.world = machine.world;
    skew();
    onStart();
  }

  void onStart() {
    var sources =
        new SteadyClock.Sources(
            () -> machineMillis() - rewoundMillis,
            this::up,
            () -> OptionalLong.of(up()),
            this::peers);
    rewoundMillis = startsLonely && storedOffset.isEmpty() ? JUMP_TIMEOUT_MILLIS : 0;
    steady = new SteadyClock(sources, this, MAX_DRIFT_MILLIS, JUMP_TIMEOUT_MILLIS);
    rewoundMillis = 0;
  }

  private long up() {
    return world.now() - rewoundMillis;
  }

  /** The time that the process uses. */
  long wallMillis() {
    long millis =
        world.has(PlantedFault.FOLLOW_MACHINE_CLOCK) ? machineMillis() : steady.getAsLong();
    world.disturbances.onClockRead(millis);
    return millis;
  }

  @Override
  public long getAsLong() {
    return wallMillis();
  }

  @Override
  public long earliestMillis() {
    long own = wallMillis();
    return world.has(PlantedFault.SERVE_WITH_DISPUTED_TIME) ? own : steady.earliestMillis();
  }

  @Override
  public boolean isDisputed() {
    return steady.isDisputed() && !world.has(PlantedFault.SERVE_WITH_DISPUTED_TIME);
  }

  Removal removal() {
    return world.has(PlantedFault.FOLLOW_MACHINE_CLOCK) ? Removal.USUAL : steady.removal();
  }

  void onRing(Ring ring) {
    otherMembers = new TreeSet<>(ring.participants());
    otherMembers.remove(machine.id);
    steady.onOtherMembers(otherMembers);
  }

  void onPeers() {
    steady.onPeersChanged();
  }

  /** The machine starts again, so the stored time is void. Its clock is corrected after a while. */
  void boot(long wrongMillis, long forMillis, boolean isLonely) {
    startsLonely = isLonely;
    isNew = false;
    storedOffset = OptionalLong.empty();
    bootErrorMillis = wrongMillis;
    hasWrongStart = wrongMillis != 0;
    world.timeline.after(forMillis, () -> bootErrorMillis = 0);
  }

  /** Whether a wrong start still has an effect. */
  boolean isBooting() {
    return bootErrorMillis != 0 || storedOffset.isEmpty();
  }

  /** Until some clock has jumped, a comparison only stores the offset and finds the peers. */
  void check() {
    if (world.has(PlantedFault.LONELY_MEMBER_TRUSTS_ITS_CLOCK))
      steady.onOtherMembers(peers().isEmpty() ? Set.of() : otherMembers);
    if (world.has(PlantedFault.MINORITY_CONFIRMS_ITS_CLOCKS) && !peers().isEmpty())
      steady.onOtherMembers(peers().stream().map(PeerClock::node).collect(Collectors.toSet()));
    if (world.hasHappened(Event.STARTS_WITH_WRONG_CLOCK) && isDisputed()) {
      world.disturbances.addDispute();
      // Limit "Different times".
      if (joined().anyMatch(it -> !isNear(it.clock.steady.getAsLong(), steady.getAsLong())))
        world.disturbances.add();
    }
    if (storedOffset.isEmpty() || world.hasHappened(Event.CLOCK_JUMPS) || steady.isUncertain())
      steady.check().ifPresent(message -> world.note(() -> machine.id + ": " + message));
    if (world.hasHappened(Event.CLOCK_JUMPS)) checkPromises();
  }

  private void checkPromises() {
    if (bootErrorMillis == 0 && hasRightTime()) hasWrongStart = false;
    if (!hasWrongStart && !hasRightTime())
      throw new ViolationException(machine.id + " takes the time of a wrong minority");
    disputedBesideMajority =
        isDisputed() && reachesRightMajority() ? disputedBesideMajority + 1 : 0;
    if (disputedBesideMajority > MAX_DISPUTED_CHECKS)
      throw new ViolationException(
          "the time of " + machine.id + " stays disputed although most members have the right one");
  }

  private boolean reachesRightMajority() {
    Set<NodeId> all = machine.ring().participants();
    long right = joined().filter(it -> all.contains(it.id) && it.clock.hasRightTime()).count();
    return all.contains(machine.id) && 2 * right > all.size();
  }

  private boolean hasRightTime() {
    return isNear(steady.getAsLong(), world.trueMillis());
  }

  private static boolean isNear(long oneMillis, long otherMillis) {
    return Math.abs(oneMillis - otherMillis) <= MAX_DRIFT_MILLIS;
  }

  /** This machine, and those that it reaches. */
  private Stream<Machine> joined() {
    return world.members.all().stream().filter(machine::isJoinedTo);
  }

  void skew() {
    int max = world.scenario.maxClockErrorMillis;
    errorMillis = world.random.between(-max, max);
  }

  boolean hasJumped() {
    return jumpMillis != 0;
  }

  void jump(long millis) {
    jumpMillis = millis;
  }

  void correct() {
    errorMillis = 0;
    bootErrorMillis = 0;
    jumpMillis = 0;
  }

  private long machineMillis() {
    return world.trueMillis() + errorMillis + jumpMillis + bootErrorMillis;
  }

  private List<PeerClock> peers() {
    List<PeerClock> clocks = new ArrayList<>();
    for (Machine peer : world.members.all()) {
      if (peer != machine && machine.isJoinedTo(peer))
        clocks.add(
            new PeerClock(
                peer.id,
                peer.clock.machineMillis() - world.now(),
                peer.clock.steady.jumpMillis(),
                peer.clock.steady.isConfirmed()));
    }
    return clocks;
  }

  @Override
  public OptionalLong offsetMillis() {
    return storedOffset;
  }

  @Override
  public boolean isNew() {
    return isNew;
  }

  @Override
  public void store(long offsetMillis) {
    storedOffset = OptionalLong.of(offsetMillis);
  }

  @Override
  public OptionalLong passedMillis() {
    return passedMillis.isEmpty()
        ? passedMillis
        : OptionalLong.of(passedMillis.getAsLong() - rewoundMillis);
  }

  @Override
  public void remember(long millis) {
    passedMillis = OptionalLong.of(millis);
  }
}
