package io.gramme.redis.command;

import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.Optional;

/**
 * A command or a call of a script that Redis would have run.
 *
 * @param name never bytes of a client
 */
public record RefusedCommand(Reason reason, String name) {
  /** Empty for any other reply. */
  public static Optional<RefusedCommand> of(Command command, Reply reply) {
    return reply
        .refusal()
        .map(reason -> new RefusedCommand(reason, Refusals.knownName(command).orElse("eval")));
  }
}
