package io.gramme.repair;

/** The background work of a node, in the order in which it receives each ring. */
public enum RingRecipient {
  HINTS,
  /** Precedes anti-entropy, whose comparisons cover other replicas in the new ring. */
  ENROLMENTS,
  /** Precedes reaping and transfers: it ignores comparisons that they request for a newer ring. */
  ANTI_ENTROPY,
  REAPING,
  TRANSFERS,
  SCANS
}
