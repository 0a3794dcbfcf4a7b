package io.gramme.replica.vnode;

import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Collects the responses of the vnodes to one {@link SearchPartitions} for keys, so that they share
 * a frame. Unlike {@link ReplyBatches} it waits for the last response, because a query needs all of
 * them. A slow vnode delays the others only for a moment.
 */
final class SearchReplies extends AbstractBehavior<Object> {

  /** Far less than the replica timeout, after which the query asks other nodes. */
  private static final Duration MAX_WAIT = Duration.ofMillis(50);

  private record WaitEnded() {}

  private record DeadlinePassed() {}

  private final TimerScheduler<Object> timers;
  private final SearchFrames frames;
  private final Duration timeout;
  private int missing;
  private boolean isWaiting = true;

  /**
   * @param timeout time after which the sender of the search needs no response
   */
  static Behavior<Reply> create(SearchPartitions search, Duration timeout) {
    return Behaviors.<Object>setup(context ->
            Behaviors.withTimers(timers -> new SearchReplies(context, timers, search, timeout)))
        .narrow();
  }

  private SearchReplies(
      ActorContext<Object> context,
      TimerScheduler<Object> timers,
      SearchPartitions search,
      Duration timeout) {
    super(context);
    this.timers = timers;
    this.timeout = timeout;
    frames = new SearchFrames(search);
    missing = search.targets().size();
    timers.startSingleTimer(new WaitEnded(), MAX_WAIT);
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(Reply.class, this::onReply)
        .onMessage(WaitEnded.class, ended -> onWaitEnded())
        .onMessage(DeadlinePassed.class, passed -> Behaviors.stopped())
        .build();
  }

  private Behavior<Object> onReply(Reply reply) {
    frames.add(reply);
    missing--;
    if (missing == 0 || !isWaiting) frames.flush();
    return missing == 0 ? Behaviors.stopped() : this;
  }

  private Behavior<Object> onWaitEnded() {
    isWaiting = false;
    frames.flush();
    timers.startSingleTimer(new DeadlinePassed(), timeout);
    return this;
  }
}
