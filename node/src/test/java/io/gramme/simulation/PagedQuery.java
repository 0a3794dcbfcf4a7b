package io.gramme.simulation;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.liveness.Lateness;
import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.service.query.IndexRound;
import io.gramme.service.query.Queries;
import io.gramme.service.query.QueryEffect;
import io.gramme.service.query.QueryPlan;
import io.gramme.service.query.QueryPlan.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** A query on a simulated node: one real {@link IndexRound} per page, until the range ends. */
public final class PagedQuery {

  /** Receives the result. */
  public interface Listener {

    /** Receives the entries of all pages. */
    void onComplete(List<TermEntry> results);

    void onFailure(Queries.Outcome outcome);

    /** The replicas differ in the entries of a key, so the query reads it. */
    default void onDisputedEntry() {}

    /** A replica has rejected the ring of the query. */
    default void onFenced() {}
  }

  /**
   * What a client asks.
   *
   * @param pageEntries maximum number of entries in a page
   * @param timeout time for each page
   */
  public record Request(Query query, int pageEntries, Quorum r, Duration timeout) {}

  private final NodeProcess process;
  private final Machine machine;
  private final World world;
  private final Request request;
  private final Listener listener;
  private final List<TermEntry> results = new ArrayList<>();

  private boolean isHeld;
  private long lastNumber;

  public PagedQuery(NodeProcess process, Request request, Listener listener) {
    this.process = process;
    this.machine = process.machine;
    this.world = process.world;
    this.request = request;
    this.listener = listener;
  }

  /** Begins a query whose scans last until a cleanup while members change. It waits for them. */
  public void beginWithSlowScans() {
    isHeld = true;
    begin();
  }

  public void begin() {
    new Page(TermEntry.START).begin();
  }

  private QueryPlan plan() {
    Bucket bucket = request.query().bucket();
    BucketCatalog catalog = machine.catalog();
    Reach reach = process.peers.reach();
    Set<NodeId> late = process.requests.lateness().late(Lateness.Work.SCAN);
    return new QueryPlan(
        world.has(PlantedFault.QUERY_PASSES_FENCE)
            ? Ring.of(
                machine.ringHistory().stream()
                    .min(Comparator.comparing(RingVersion::epoch))
                    .orElseThrow())
            : machine.ring(),
        catalog.of(bucket).orElseThrow(),
        machine.id,
        node -> {
          if (reach.reachable().contains(node))
            return Standing.REACHABLE.orLate(late.contains(node));
          return reach.suspected().contains(node) ? Standing.SUSPECTED : Standing.UNREACHABLE;
        },
        catalog.mayHaveNewReplicas(bucket, machine.wallMillis()),
        FilledReplicas.count(Scope.of(bucket), catalog, process.repair.sessions.raised()));
  }

  private final class Page implements QueryEffect.Shell {

    private final IndexRound round;
    private final ActorRef<Reply> replies =
        process.replyTo(reply -> process.step(() -> onReply(reply)));
    private final long timedNumber = Long.MIN_VALUE + world.timeline.events();
    private boolean isFinished;

    Page(TermEntry after) {
      var page =
          new Queries.PageRequest(
              request.query(),
              after,
              request.pageEntries(),
              request.r(),
              isHeld ? request.timeout().plus(Searches.SLOW_SCAN) : request.timeout(),
              Queries.Turn.FIRST);
      round = new IndexRound(page, plan(), Requests.REPLICA_TIMEOUT, () -> ++lastNumber);
    }

    void begin() {
      apply(round.begin(machine.wallMillis()));
    }

    private void onReply(Reply reply) {
      if (isFinished || round.isLastOfSender(List.of(reply)))
        process.requests.lateness().onResponse(reply.from(), timedNumber);
      if (reply instanceof VnodeProtocol.Refused it && it.why() == Reason.RING_CHANGED)
        listener.onFenced();
      apply(round.onReplies(List.of(reply), machine.wallMillis()));
    }

    private void apply(List<QueryEffect> effects) {
      for (QueryEffect effect : effects) {
        if (isFinished)
          throw new ViolationException("a page has an effect after its end: " + effect);
        effect.perform(this);
      }
    }

    @Override
    public void search(QueryEffect.Search search) {
      process.requests.lateness().onSent(search.node(), Lateness.Work.SCAN, timedNumber);
      SearchPartitions message = search.message(replies);
      boolean isSlow = isHeld && !machine.ring().isSettled();
      process.send(
          search.node(),
          there ->
              world.stalls.stepOfVnode(
                  there, () -> there.replica.searches.receive(message, isSlow)));
    }

    @Override
    public void read(long number, ReadPlan plan, Duration timeout) {
      listener.onDisputedEntry();
      Consumer<ReadOutcome> then =
          outcome ->
              process.enqueue(() -> apply(round.onRead(number, outcome, machine.wallMillis())));
      if (world.has(PlantedFault.QUERY_DROPS_DISPUTED_ENTRIES))
        then.accept(new ReadOutcome.NotFound());
      else new KeyValue(process).read(plan, timeout, then);
    }

    @Override
    public void tickAfter(Duration delay) {
      process.after(delay, () -> apply(round.onTick(plan(), machine.wallMillis())));
    }

    @Override
    public void finish(Queries.Outcome outcome) {
      isFinished = true;
      if (!(outcome instanceof Queries.Page page)) {
        listener.onFailure(outcome);
        return;
      }
      results.addAll(page.entries());
      if (page.isEnd()) listener.onComplete(results);
      else new Page(page.entries().get(page.entries().size() - 1)).begin();
    }
  }
}
