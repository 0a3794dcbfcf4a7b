package io.gramme.core.model;

/** The reason why a node's journal did not store an event. */
public enum JournalError {
  /** The event cannot be serialized. */
  NOT_ENCODABLE,
  /** The write failed or timed out. The journal may still contain the event. */
  WRITE_FAILED,
  /** The disk has too little free space for a safe write. */
  DISK_FULL
}
