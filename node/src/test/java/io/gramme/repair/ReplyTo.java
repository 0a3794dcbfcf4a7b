package io.gramme.repair;

import java.util.function.Consumer;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.typed.ActorRef;

/** A ref that passes responses to a function, in the thread of their sender. */
public record ReplyTo<T>(Consumer<T> receiver) implements ActorRef<T> {

  @Override
  public void tell(T reply) {
    receiver.accept(reply);
  }

  @Override
  public <U extends T> ActorRef<U> narrow() {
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
