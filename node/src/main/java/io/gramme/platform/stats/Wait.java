package io.gramme.platform.stats;

/** What a request waits for. The names are public. */
public enum Wait {
  /** The client sends or receives slowly, or the network between them is slow. */
  SOCKET,
  /** The request is in the queue of an actor. */
  MAILBOX,
  /** A store reads, writes or syncs. */
  DISK,
  /** Another node has not responded. */
  PEER,
  /** The garbage collector stops all threads. */
  COLLECTOR,
  /** The machine runs other threads or programs. */
  SCHEDULER
}
