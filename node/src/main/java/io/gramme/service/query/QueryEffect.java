package io.gramme.service.query;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.QueryProtocol.Target;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermSearch;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.service.query.Queries.Outcome;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** What an {@link IndexRound} asks its shell to do. */
public sealed interface QueryEffect {

  void perform(Shell shell);

  /** Performs the effects. */
  interface Shell {

    /** Sends a search for some partitions to a node, in one frame. */
    void search(Search search);

    /** Starts a read, and passes its outcome to {@link IndexRound#onRead}. */
    void read(long request, ReadPlan plan, Duration timeout);

    /** Calls {@link IndexRound#onTick} once, after a delay. */
    void tickAfter(Duration delay);

    /** Returns the outcome. No effect follows. */
    void finish(Outcome outcome);
  }

  record Search(
      NodeId node, TermSearch search, List<Target> targets, boolean isShared, long deadlineMillis)
      implements QueryEffect {

    public SearchPartitions message(ActorRef<Reply> replyTo) {
      return new SearchPartitions(search, targets, isShared, deadlineMillis, replyTo);
    }

    @Override
    public void perform(Shell shell) {
      shell.search(this);
    }
  }

  record Read(long request, ReadPlan plan, Duration timeout) implements QueryEffect {
    @Override
    public void perform(Shell shell) {
      shell.read(request, plan, timeout);
    }
  }

  record TickAfter(Duration delay) implements QueryEffect {
    @Override
    public void perform(Shell shell) {
      shell.tickAfter(delay);
    }
  }

  record Finish(Outcome outcome) implements QueryEffect {
    @Override
    public void perform(Shell shell) {
      shell.finish(outcome);
    }
  }
}
