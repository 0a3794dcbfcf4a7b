package io.gramme.request.coordination.running;

import java.time.Duration;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor of one request after the other: it gives a {@link RequestRunner} mailbox and timers.
 */
final class RequestActor extends AbstractBehavior<RequestEvent> implements RequestHost {

  private final TimerScheduler<RequestEvent> timers;
  private final LongConsumer ended;
  private final RequestRunner runner = new RequestRunner(this);

  /**
   * An actor that waits for its first request.
   *
   * @param ended receives the number of each request that has ended
   */
  static Behavior<RequestEvent> create(LongConsumer ended) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new RequestActor(context, timers, ended)));
  }

  private RequestActor(
      ActorContext<RequestEvent> context, TimerScheduler<RequestEvent> timers, LongConsumer ended) {
    super(context);
    this.timers = timers;
    this.ended = ended;
  }

  @Override
  public Receive<RequestEvent> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onEvent).build();
  }

  private Behavior<RequestEvent> onEvent(RequestEvent event) {
    runner.on(event);
    return this;
  }

  @Override
  public void enqueue(RequestEvent.Input event) {
    getContext().getSelf().tell(event);
  }

  @Override
  public void startTimer(Object key, RequestEvent.Input event, Duration delay) {
    timers.startSingleTimer(key, event, delay);
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public void end(long request) {
    timers.cancelAll();
    ended.accept(request);
  }
}
