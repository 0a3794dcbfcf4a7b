package io.gramme.redis.change;

import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeTime;
import io.gramme.redis.command.Draft;
import io.gramme.redis.command.KeyCommand;
import io.gramme.redis.command.ValueTag;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the writes of all nodes to a key wait for a moment, so that a {@code RENAME} can finish. No
 * guarantee depends on it: the delete of the source still names its revision.
 */
public final class Hold {
  /** No table has this command, so no client or script can send it. */
  static final Command COMMAND = Command.of("gramme.hold");

  /** Begins a hold. */
  public static final Task TASK = new Task(List.of(COMMAND), Set.of());

  private static final long MILLIS = 1_000;

  private Hold() {}

  static KeyCommand.Step begin(Optional<Draft> value, ChangeTime time) {
    long endMillis = time.nowMillis() + MILLIS;
    return new KeyCommand.Step(
        value.map(it -> it.withHead(head -> ValueTag.HELD_UNTIL.set(head, endMillis))),
        Reply.Status.OK);
  }

  /** The value without a hold that has ended, or that a wrong clock has set. */
  static Value at(Value value, ChangeTime time) {
    long leftMillis = ValueTag.HELD_UNTIL.in(value) - time.nowMillis();
    return leftMillis > 0 && leftMillis <= 2 * MILLIS ? value : ValueTag.HELD_UNTIL.set(value, 0);
  }

  static boolean delays(Task task, Optional<Draft> value) {
    return value.isPresent() && ValueTag.HELD_UNTIL.in(value.get().head()) > 0 && task.canWrite();
  }
}
