package io.gramme.redis.keys;

import com.google.common.collect.Sets;
import io.gramme.config.RedisSettings.Order;
import io.gramme.core.model.Blob;
import io.gramme.redis.command.KeyCommands;
import io.gramme.redis.resp.Command;
import io.gramme.redis.script.Eval;
import java.util.Set;

/**
 * What decides whether a command or a block can run beside the earlier ones of its connection. A
 * lock protects its value only if nothing overtakes its acquisition, and its release overtakes
 * nothing.
 *
 * @param keys its first keys; two stand for any greater number
 * @param script its text if it is one script, else {@link Blob#EMPTY}
 */
public record Ordering(Set<Blob> keys, boolean canTake, boolean canRelease, Blob script) {
  /** That of a command without keys. */
  public static final Ordering NONE = new Ordering(Set.of(), false, false, Blob.EMPTY);

  /** That of a script, or of a command of {@link KeyCommands} for one key. */
  public static Ordering of(Command command) {
    if (Eval.is(command))
      return new Ordering(Set.of(new Eval(command).key()), true, true, command.word(1));
    return new Ordering(
        Set.of(command.word(1)),
        KeyCommands.canTakeLock(command),
        KeyCommands.canReleaseLock(command),
        Blob.EMPTY);
  }

  /** That of a block with both. */
  Ordering and(Ordering other) {
    if (keys.isEmpty()) return other;
    return new Ordering(
        keys.size() > 1 ? keys : Set.copyOf(Sets.union(keys, other.keys)),
        canTake || other.canTake,
        canRelease || other.canRelease,
        Blob.EMPTY);
  }

  /**
   * The queue of a key keeps its order. Runs of one script overlap, so that a rate limit stays
   * fast.
   */
  public boolean waitsFor(Ordering earlier, Order order) {
    boolean isOrdered =
        switch (order) {
          case KEY -> false;
          case FULL -> true;
          case LOCKS ->
              (earlier.canTake || canRelease)
                  && (script.size() == 0 || !script.equals(earlier.script));
        };
    return isOrdered
        && !keys.isEmpty()
        && !earlier.keys.isEmpty()
        && (keys.size() > 1 || !keys.equals(earlier.keys));
  }
}
