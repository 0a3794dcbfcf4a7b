package io.gramme.redis.command;

import io.gramme.platform.stats.RefusedCommands.Reason;
import io.gramme.redis.resp.Command;
import io.gramme.redis.resp.Reply;

/** Ends a command with an error for its client. Such a command has changed nothing. */
public final class CommandException extends Exception {

  private static final long serialVersionUID = 1;

  private final transient Reply.Failure reply;

  /**
   * @param text the error, with its code
   */
  public CommandException(String text) {
    this(new Reply.Failure(text));
  }

  public CommandException(Reply.Failure reply) {
    super(reply.text(), null, false, false);
    this.reply = reply;
  }

  /** The error for a command that Redis would run. */
  public static CommandException refused(Reason reason, String sentence) {
    return new CommandException(Reply.refused(reason, sentence));
  }

  /** An error with the code {@code ERR}. */
  public static CommandException of(String sentence) {
    return new CommandException("ERR " + sentence);
  }

  public static CommandException syntax() {
    return of("syntax error");
  }

  /** The error for too few or too many words. */
  public static CommandException arity(String name) {
    return of("wrong number of arguments for '" + name + "' command");
  }

  /**
   * Checks the number of words of a command.
   *
   * @param arity that number with the name; if negative, the least number
   */
  public static void requireArity(Command command, int arity) throws CommandException {
    if (arity > 0 ? command.size() != arity : command.size() < -arity) throw arity(command.name());
  }

  public Reply.Failure reply() {
    return reply;
  }
}
