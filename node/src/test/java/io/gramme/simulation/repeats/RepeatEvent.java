package io.gramme.simulation.repeats;

/** What the repeating clients count, to show that their histories contain it. */
public enum RepeatEvent {
  CHECKED_OPERATIONS,
  /** The read of the last attempt has shown the effect of an earlier one. */
  EFFECTS_FOUND_BY_READS
}
