package io.gramme.repair.antientropy;

import io.gramme.replica.vnode.VnodeProtocol.Command;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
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
