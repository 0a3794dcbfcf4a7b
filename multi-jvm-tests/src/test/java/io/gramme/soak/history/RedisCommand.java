package io.gramme.soak.history;

/**
 * A command for a key of the Redis port, whose values are positive numbers.
 *
 * @param value the value that it writes or compares; else 0
 * @param lifetimeMillis the lifetime that it sets; else 0
 */
public record RedisCommand(Verb verb, long value, int lifetimeMillis) {

  /** The kinds of commands. Unless stated, the result is 1 if the command has changed the key. */
  public enum Verb {
    /** The result is the value, or 0. */
    GET,
    /** A write without a lifetime. */
    SET,
    /** {@code SET NX PX}. */
    LOCK,
    /** The script that deletes the key if it has the value. */
    UNLOCK,
    EXPIRE,
    DEL,
    /** The result is the new value. */
    INCR
  }

  /** A command without a value and a lifetime. */
  public static RedisCommand of(Verb verb) {
    return new RedisCommand(verb, 0, 0);
  }
}
