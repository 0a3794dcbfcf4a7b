package io.gramme.repair.antientropy;

/** Lets a simulation in another package do what a tick of {@link AntiEntropy} does first. */
public final class LateRecordsTick {

  private LateRecordsTick() {}

  public static void pass(LateRecords records, RunningSessions<?> sessions) {
    sessions.onLateRecords(records.take());
  }
}
