package io.gramme.simulation;

import io.gramme.core.causality.NodeTime;
import io.gramme.core.causality.PeerClock;
import io.gramme.core.causality.SteadyClock;
import io.gramme.core.causality.SteadyClock.Removal;
import io.gramme.core.ring.Ring;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The wrong clock of a machine, and the product's {@link SteadyClock} above it. */
final class MachineClock implements SteadyClock.Memory, NodeTime {

  static final long MAX_DRIFT_MILLIS = 10_000;
  private static final long JUMP_TIMEOUT_MILLIS = 60_000;

  private final Machine machine;
  private final World world;
  private long errorMillis;
  private long jumpMillis;
  private long bootErrorMillis;
  private boolean isNew = true;
  private OptionalLong storedOffset = OptionalLong.empty();
  private OptionalLong passedMillis = OptionalLong.empty();
  private int members;
  private SteadyClock steady;

  /**
   * Whether a process begins as if it had been alone for the jump timeout, which few histories
   * last.
   */
  private boolean startsLonely;

  private long rewoundMillis;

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
    members = ring.participants().size();
    steady.onMembers(members);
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
    world.timeline.after(forMillis, () -> bootErrorMillis = 0);
  }

  /** Whether a wrong start still has an effect. */
  boolean isBooting() {
    return bootErrorMillis != 0 || storedOffset.isEmpty();
  }

  /** Until some clock has jumped, a comparison only stores the offset and finds the peers. */
  void check() {
    if (world.has(PlantedFault.LONELY_MEMBER_TRUSTS_ITS_CLOCK))
      steady.onMembers(peers().isEmpty() ? 1 : members);
    if (world.hasHappened(Event.STARTS_WITH_WRONG_CLOCK) && isDisputed()) world.disturbances.add();
    if (storedOffset.isEmpty() || world.hasHappened(Event.CLOCK_JUMPS) || steady.isUncertain())
      steady.check().ifPresent(message -> world.note(() -> machine.id + ": " + message));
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
                peer.clock.machineMillis() - world.now(), peer.clock.steady.jumpMillis()));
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
