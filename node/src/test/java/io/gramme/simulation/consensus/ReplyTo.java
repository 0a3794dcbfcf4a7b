package io.gramme.simulation.consensus;

import io.gramme.vnode.VnodeProtocol.Reply;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.typed.ActorRef;

/** A ref that passes responses to a function, in the thread of the vnode. */
record ReplyTo(Consumer<Reply> receiver) implements ActorRef<Reply> {

  @Override
  public void tell(Reply reply) {
    receiver.accept(reply);
  }

  @Override
  public <U extends Reply> ActorRef<U> narrow() {
    throw new UnsupportedOperationException();
  }

  @Override
  public <U> ActorRef<U> unsafeUpcast() {
    throw new UnsupportedOperationException();
  }

  @Override
  public ActorPath path() {
    throw new UnsupportedOperationException();
  }

  @Override
  public int compareTo(ActorRef<?> other) {
    throw new UnsupportedOperationException();
  }
}
