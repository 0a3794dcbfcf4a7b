package io.gramme.simulation;

import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.replica.vnode.QueryProtocol.FindTerms;
import io.gramme.replica.vnode.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.QueryProtocol.Target;
import io.gramme.replica.vnode.QueryProtocol.TermSearch;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.service.query.IndexRound;
import io.gramme.service.query.Queries;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.Queries.PageRequest;
import io.gramme.service.query.QueryEffect;
import io.gramme.service.query.QueryPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A query on a simulated node: one real {@link IndexRound} per page, until the range ends. */
public final class PagedQuery {

  /** The node of a query. No callback runs before its method has returned. */
  public interface Host {

    QueryPlan plan();

    long nowMillis();

    /** Sends the commands of one frame to the replicas of a node. */
    void search(NodeId node, List<FindTerms> commands, Consumer<List<Reply>> replies);

    void read(ReadPlan plan, Duration timeout, Consumer<ReadOutcome> outcome);

    void after(Duration delay, Runnable event);

    /** Receives the entries of all pages. */
    void onComplete(List<TermEntry> results);

    void onFailure(Outcome outcome);
  }

  /**
   * What a client asks.
   *
   * @param pageEntries maximum number of entries in a page
   * @param timeout time for each page
   */
  public record Request(Query query, int pageEntries, Quorum r, Duration timeout) {}

  private static final Duration REPLICA_TIMEOUT =
      Duration.ofMillis(Requests.REPLICA_TIMEOUT_MILLIS);

  private final Host host;
  private final Request request;
  private final List<TermEntry> results = new ArrayList<>();
  private long lastNumber;

  public PagedQuery(Host host, Request request) {
    this.host = host;
    this.request = request;
  }

  public void begin() {
    new Page(TermEntry.START).begin();
  }

  private final class Page implements QueryEffect.Shell {
    private final IndexRound round;
    private boolean isFinished;

    Page(TermEntry after) {
      var page =
          new PageRequest(
              request.query(),
              after,
              request.pageEntries(),
              request.r(),
              request.timeout(),
              Queries.Turn.FIRST);
      round = new IndexRound(page, host.plan(), REPLICA_TIMEOUT, () -> ++lastNumber);
    }

    void begin() {
      apply(round.begin(host.nowMillis()));
    }

    private void apply(List<QueryEffect> effects) {
      for (QueryEffect effect : effects) {
        if (isFinished) throw new AssertionError("a page has an effect after its end: " + effect);
        effect.perform(this);
      }
    }

    @Override
    public void search(NodeId node, TermSearch search, List<Target> targets, long deadlineMillis) {
      var frame = new SearchPartitions(search, targets, deadlineMillis, Messages.REPLIES);
      host.search(
          node,
          frame.commands(Messages.REPLIES),
          replies -> apply(round.onReplies(replies, host.nowMillis())));
    }

    @Override
    public void read(long number, ReadPlan plan, Duration timeout) {
      host.read(plan, timeout, outcome -> apply(round.onRead(number, outcome, host.nowMillis())));
    }

    @Override
    public void tickAfter(Duration delay) {
      host.after(delay, () -> apply(round.onTick(host.plan(), host.nowMillis())));
    }

    @Override
    public void finish(Outcome outcome) {
      isFinished = true;
      if (!(outcome instanceof Queries.Page page)) {
        host.onFailure(outcome);
        return;
      }
      results.addAll(page.entries());
      if (page.isEnd()) host.onComplete(results);
      else new Page(page.entries().get(page.entries().size() - 1)).begin();
    }
  }
}
