package io.gramme.api;

import io.gramme.api.waiting.WaitingRequests;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;

/** The timers of an actor system. Their tasks run on the threads of the actors. */
record SystemTimer(ActorSystem<?> system) implements WaitingRequests.Timer {

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public Runnable after(Duration delay, Runnable task) {
    if (!delay.isZero())
      return system.scheduler().scheduleOnce(delay, task, system.executionContext())::cancel;
    system.executionContext().execute(task);
    return () -> {};
  }
}
