package io.gramme.service.feed;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import io.gramme.replica.changes.ChangeProtocol.Reply;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.service.feed.Cursor.Place;
import io.gramme.service.feed.Feeds.Outcome;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;

/** What a {@link FeedRound} asks its shell to do. */
public sealed interface FeedEffect {

  void perform(Shell shell);

  /** Performs the effects. */
  interface Shell {

    void readLog(ReadLog read);

    /** Starts a read, and passes its outcome to {@link FeedRound#onRead}. */
    void read(Key key, ReadOptions options);

    /** Calls {@link FeedRound#onTick} once, after a delay. It replaces the previous timer. */
    void tickAfter(Duration delay);

    /** Returns the outcome. No effect follows. */
    void finish(Outcome outcome);
  }

  /**
   * Requests the entries after a place from the log of a member.
   *
   * @param max maximum number of entries; 0 requests only the end of the log
   */
  record ReadLog(NodeId member, Place after, int max) implements FeedEffect {

    public ReadChanges message(
        long number, Feeds.PageRequest page, long nowMillis, ActorRef<Reply> replyTo) {
      long deadlineMillis = nowMillis + page.timeout().toMillis();
      return new ReadChanges(
          number, page.bucket(), after.log(), after.position(), max, deadlineMillis, replyTo);
    }

    @Override
    public void perform(Shell shell) {
      shell.readLog(this);
    }
  }

  record Read(Key key, ReadOptions options) implements FeedEffect {
    @Override
    public void perform(Shell shell) {
      shell.read(key, options);
    }
  }

  record TickAfter(Duration delay) implements FeedEffect {
    @Override
    public void perform(Shell shell) {
      shell.tickAfter(delay);
    }
  }

  record Finish(Outcome outcome) implements FeedEffect {
    @Override
    public void perform(Shell shell) {
      shell.finish(outcome);
    }
  }
}
