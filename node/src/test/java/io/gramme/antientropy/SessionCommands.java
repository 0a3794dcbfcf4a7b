package io.gramme.antientropy;

import io.gramme.vnode.VnodeProtocol.Command;
import io.gramme.vnode.VnodeProtocol.Reply;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages of a real {@link Session}, for simulations in other packages. */
public final class SessionCommands {

  private SessionCommands() {}

  public static Command of(
      Question question,
      long request,
      int partition,
      long deadlineMillis,
      ActorRef<Reply> replyTo) {
    return Session.command(question, request, partition, deadlineMillis, replyTo);
  }
}
