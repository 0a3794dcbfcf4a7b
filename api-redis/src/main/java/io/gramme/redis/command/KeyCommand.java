package io.gramme.redis.command;

import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;
import java.util.Optional;

/** A pure function that runs a command on the state of one key. */
@FunctionalInterface
public interface KeyCommand {

  /**
   * The result of a command.
   *
   * @param value the value afterwards; after a {@link Reply.Failure}, the value before
   */
  record Step(Optional<Draft> value, Reply reply) {}

  /**
   * Runs a command.
   *
   * @param value the value of the key; empty if it has none, or if that has expired
   */
  Step apply(Command command, Optional<Draft> value, KeyContext context);
}
