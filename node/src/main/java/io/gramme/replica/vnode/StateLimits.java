package io.gramme.replica.vnode;

/**
 * The limits of a key with a convergent data type.
 *
 * @param bytes maximum size of the state after an update that adds; twice as much after any other
 *     update that makes it larger
 * @param pendingRemoves maximum number of removes that wait for writes which the replica has not
 *     seen
 */
public record StateLimits(long bytes, int pendingRemoves) {

  /** The limits without a setting. */
  public static final StateLimits DEFAULT = new StateLimits(1 << 20, 100);
}
