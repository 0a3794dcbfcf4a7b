package io.gramme.simulation.conditions;

/** What the clients of conditions count, to show that their histories contain it. */
public enum ConditionEvent {
  MET_CONDITIONS,
  FAILED_CONDITIONS,
  CONDITIONS_WITHOUT_MAJORITY,
  CONDITIONS_WITH_UNKNOWN_OUTCOME,
  CONDITIONS_MET_BY_REPEATS,
  CONDITIONS_MET_DURING_MOVES,
  CONDITIONS_MET_AFTER_REAPING,
  CONDITIONS_MET_AFTER_LOST_DISKS,
  CONDITIONS_MET_AFTER_CHANGES_OF_N_VAL,
  PLAIN_WRITES_BESIDE_CONDITIONS,
  /** Keys whose end is checked, because no majority of the disks was lost. */
  CHECKED_KEYS_OF_CONDITIONS
}
