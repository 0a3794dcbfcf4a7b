package io.gramme.simulation;

/** The faults of a machine's disks that end by themselves. */
public final class Hardware {

  boolean isFull;
  int failuresPerMille;
  boolean failsNextSync;

  /** The longest time of a batch; 0 for the time of the scenario. */
  int slowMillis;

  public void slowDown(int maxMillis) {
    slowMillis = maxMillis;
  }

  public boolean isFull() {
    return isFull;
  }

  /** Whether writes are fast and never fail. */
  public boolean isGood() {
    return failuresPerMille == 0 && !failsNextSync && slowMillis == 0;
  }

  void repair() {
    isFull = false;
    failuresPerMille = 0;
    failsNextSync = false;
    slowMillis = 0;
  }
}
