package io.gramme.simulation;

/** The last times at which something became worse or better. Promises of availability need them. */
public final class Disturbances {

  /** The time in which a node asks all its seeds for members that have moved. */
  private static final long SEARCH_MILLIS = 15_000;

  private final World world;
  private long harmMillis;
  private long suspicionMillis;
  private long disputeMillis;
  private long ringMillis = -1;
  private long latestClockMillis;

  Disturbances(World world) {
    this.world = world;
  }

  /** A fault begins or ends now. */
  void add() {
    addFor(0);
  }

  /** A fault begins, and ends after a time. */
  void addFor(long millis) {
    long search = world.hasHappened(Event.MOVED_NODES) ? SEARCH_MILLIS : 0;
    harmMillis = Math.max(harmMillis, world.now() + millis + search);
  }

  void addSuspicion() {
    suspicionMillis = world.now();
  }

  /** The time of a node is disputed now. */
  void addDispute() {
    disputeMillis = world.now();
  }

  void addRingChange() {
    ringMillis = world.now();
  }

  /** When a fault last began or ended, apart from wrong suspicions. It can be in the future. */
  public long lastHarmMillis() {
    return Math.max(disputeMillis, lastFaultMillis());
  }

  /** The last change for a request that needs no clock, to which a disputed time is no fault. */
  public long lastChangeApartFromDisputesMillis() {
    return Math.max(lastFaultMillis(), suspicionMillis);
  }

  private long lastFaultMillis() {
    return Math.max(harmMillis, world.network.lastChangeMillis());
  }

  public long lastChangeMillis() {
    return Math.max(lastHarmMillis(), suspicionMillis);
  }

  /** When a node last received a ring version or transfer progress; -1 if none has. */
  public long lastRingChangeMillis() {
    return ringMillis;
  }

  public void onClockRead(long millis) {
    latestClockMillis = Math.max(latestClockMillis, millis);
  }

  /** The latest time that any node or client has read from its clock. */
  public long latestClockMillis() {
    return latestClockMillis;
  }
}
