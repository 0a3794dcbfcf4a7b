package io.gramme.core.model;

/** The point at which a replica acknowledges a write, from the weakest to the strongest. */
public enum Durability {
  /**
   * The write is in memory and is flushed within milliseconds. It is lost if the process dies
   * earlier.
   */
  BUFFERED,
  /**
   * The operating system has the write. It survives a crash of the process, but not of the machine.
   */
  OS,
  /** The write is synced to disk. */
  SYNC
}
