package io.gramme.service.query;

import io.gramme.core.codec.PercentCode;
import io.gramme.core.index.IndexScan;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.QueryProtocol.LimitExceeded;
import io.gramme.replica.vnode.protocol.QueryProtocol.Target;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermSearch;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsOfNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.query.PartitionMerge.Candidate;
import io.gramme.service.query.Queries.Insufficient;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.Queries.Page;
import io.gramme.service.query.Queries.PageRequest;
import io.gramme.service.query.Queries.Refused;
import io.gramme.service.query.Queries.Unanswerable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Creates one page of a query from R primaries of each partition. An entry that all of them have is
 * a result. If they differ or have siblings, a read of the key decides, and repairs them.
 *
 * <pre>
 *   merging ── page is full, range has ended, too few replicas, deadline ──► finished
 *     │  ▲
 *     ▼  │ tick: a new plan, from the last decided entry
 *   paused: the ring has changed, or a read has failed ── deadline ──► finished
 * </pre>
 *
 * <p>Unlike other rounds it changes in place, because a page has thousands of inputs and entries.
 * Each input returns its effects; after the end there are none. Times are milliseconds since 1970.
 * Not thread-safe.
 */
public final class IndexRound {

  /** The size of the responses that a page holds, except for the last entry of each: 4 MiB. */
  static final long MAX_BUFFERED_BYTES = 4 << 20;

  private static final int MIN_ENTRIES_PER_REPLY = 8;

  /** As for reads, the replica timeout is at most this fraction of the request's timeout. */
  private static final int TIMEOUT_DIVISOR = 4;

  private static final int TICKS_PER_REPLICA_TIMEOUT = 3;

  /** A read has no other replica to ask. After this many replica timeouts, a new plan finds one. */
  private static final int REPLICA_TIMEOUTS_PER_READ = 4;

  /** The read of a key from the replicas whose entries differ. */
  private record KeyRead(Blob key, List<NodeId> replicas, long askedMillis) {}

  private final PageRequest request;
  private final long replicaTimeoutMillis;
  private final boolean canDetectSilence;
  private final LongSupplier requestNumbers;
  private final NodeStandings nodes;
  private final PageEntries entries;
  private final Map<Long, KeyRead> reads = new HashMap<>();
  private QueryPlan plan;
  private RingMerge merge;
  private long deadlineMillis;

  /** The failure because of which the round has paused. */
  private Optional<Outcome> pausedBy = Optional.empty();

  /** A key that exceeds the limits of the index at some replica. */
  private Blob exceeding = Blob.EMPTY;

  private boolean isFinished;

  /**
   * @param replicaTimeout time after which the next primary is asked in place of a silent one
   * @param requestNumbers returns a new number for each request
   */
  public IndexRound(
      PageRequest request, QueryPlan plan, Duration replicaTimeout, LongSupplier requestNumbers) {
    this.request = request;
    this.plan = plan;
    this.requestNumbers = requestNumbers;
    long timeoutMillis = request.timeout().toMillis();
    replicaTimeoutMillis =
        Math.max(1, Math.min(replicaTimeout.toMillis(), timeoutMillis / TIMEOUT_DIVISOR));
    canDetectSilence = timeoutMillis >= 2 * replicaTimeout.toMillis();
    nodes = new NodeStandings(plan);
    entries = new PageEntries(request.after(), request.max());
    merge = new RingMerge(request, plan, nodes, request.after());
  }

  /** The first input. */
  public List<QueryEffect> begin(long nowMillis) {
    deadlineMillis = nowMillis + request.timeout().toMillis();
    int replicas = plan.bucket().replicas();
    if (plan.required(request.r()) > replicas)
      return finish(new Refused(new Refusal.QuorumExceedsReplicas(replicas)));
    return withTick(advance(nowMillis), nowMillis);
  }

  /**
   * Whether the sender of a frame owes no other response, so that its time counts for its lateness.
   * A node with a slow disk responds at once for the partitions in which no write waits.
   */
  public boolean isLastOfSender(List<Reply> frame) {
    Reply first = frame.get(0);
    return first instanceof TermsOfNode || !merge.awaitsMoreOf(first.from(), frame.size());
  }

  /** The responses of one frame. The requests that they permit share frames too. */
  public List<QueryEffect> onReplies(List<Reply> replies, long nowMillis) {
    if (isFinished) return List.of();
    for (Reply reply : replies) {
      if (reply instanceof LimitExceeded it && it.key().size() > 0) exceeding = it.key();
      merge.onReply(reply, nowMillis);
    }
    if (merge.hasDividedGroup()) merge = merge.withoutGroups(request, plan);
    return advance(nowMillis);
  }

  /** The outcome of a {@link QueryEffect.Read}. */
  public List<QueryEffect> onRead(long number, ReadOutcome outcome, long nowMillis) {
    KeyRead read = reads.remove(number);
    if (isFinished || read == null) return List.of();
    Blob key = read.key();
    if (outcome instanceof ReadOutcome.Found found)
      entries.onRead(key, Set.copyOf(request.query().entriesOf(key, found.siblings(), nowMillis)));
    else if (outcome instanceof ReadOutcome.NotFound) entries.onRead(key, Set.of());
    else pausedBy = Optional.of(new Refused(((ReadOutcome.Refused) outcome).why()));
    return advance(nowMillis);
  }

  /**
   * The delay of a {@link QueryEffect.TickAfter} has passed.
   *
   * @param current what the node knows now. Its ring applies only after a pause
   */
  public List<QueryEffect> onTick(QueryPlan current, long nowMillis) {
    if (isFinished) return List.of();
    nodes.onPlan(current);
    merge.onTick(nowMillis, replicaTimeoutMillis);
    boolean isQuiet = reads.isEmpty() && !merge.awaitsResponse();
    boolean needsPlan = (pausedBy.isPresent() && isQuiet) || givesUpReadAtLateNode(nowMillis);
    if (needsPlan && nowMillis < deadlineMillis) planAgain(current);
    return withTick(advance(nowMillis), nowMillis);
  }

  /**
   * A node with a slow disk can respond to a scan at once, and then hold a read back for a sync. A
   * new plan asks other replicas, if there are enough.
   */
  private boolean givesUpReadAtLateNode(long nowMillis) {
    for (KeyRead read : reads.values())
      for (NodeId node : read.replicas())
        if (nodes.givesUpRead(node, nowMillis - read.askedMillis(), replicaTimeoutMillis))
          return true;
    return false;
  }

  PageMemory.Use memory() {
    return new PageMemory.Use(merge.heldBytes() + entries.heldBytes(), merge.awaitedTerms());
  }

  private void planAgain(QueryPlan current) {
    plan = current;
    pausedBy = Optional.empty();
    reads.clear();
    entries.removeWaiting();
    merge = new RingMerge(request, plan, nodes, entries.position());
  }

  private List<QueryEffect> advance(long nowMillis) {
    if (nowMillis >= deadlineMillis) return finish(outcomeAtDeadline());
    if (pausedBy.isPresent()) return List.of();
    List<QueryEffect> effects = new ArrayList<>();
    while (entries.acceptsEntry() && merge.hasCandidate())
      add(merge.takeCandidate(), effects, nowMillis);
    if (entries.isDecided() && (entries.isFull() || merge.isEnd()))
      return finish(new Page(entries.results(), merge.isEnd()));
    if (entries.isFull()) return effects;
    search(effects, nowMillis);
    if (merge.shortage().isEmpty() || merge.awaitsResponse()) return effects;
    Insufficient shortage = insufficient(merge.shortage());
    if (!shortage.obstacles().containsKey(Obstacle.RING_CHANGED)) return finish(failure(shortage));
    pausedBy = Optional.of(shortage);
    return effects;
  }

  private void add(Candidate candidate, List<QueryEffect> effects, long nowMillis) {
    TermEntry entry = candidate.entry();
    if (candidate.toRead().isEmpty()) {
      entries.add(entry);
    } else if (entries.addUndecided(entry)) {
      long number = requestNumbers.getAsLong();
      reads.put(number, new KeyRead(entry.key(), candidate.toRead(), nowMillis));
      Key key = new Key(request.query().bucket(), entry.key());
      long timeoutMillis =
          Math.min(REPLICA_TIMEOUTS_PER_READ * replicaTimeoutMillis, deadlineMillis - nowMillis);
      effects.add(
          new QueryEffect.Read(
              number, plan.read(key, candidate.toRead()), Duration.ofMillis(timeoutMillis)));
    }
  }

  private void search(List<QueryEffect> effects, long nowMillis) {
    merge
        .nextRequests(requestNumbers, nowMillis)
        .forEach((frame, targets) -> effects.add(search(frame, targets)));
  }

  /**
   * A hash spreads the keys, so a node rarely has four standard deviations more than its share of
   * the page. The next page scans each surplus entry again.
   */
  private QueryEffect search(RingMerge.Frame frame, List<Target> targets) {
    boolean isShared = request.query().sharesScans();
    long partitions = isShared ? targets.size() : 1;
    double share = (double) partitions * request.max() / plan.ring().partitions();
    long enough = (long) (share + Math.min(share, 4 * Math.sqrt(share)));
    long wanted = Math.min(enough, Math.min(request.max(), IndexScan.MAX_ENTRIES));
    int limit = (int) Math.max(MIN_ENTRIES_PER_REPLY, wanted);
    long maxBytes = Math.max(1, partitions * MAX_BUFFERED_BYTES / merge.sources());
    TermSearch search =
        new TermSearch(
            request.query().resolving(plan.reconciliation()), frame.after(), limit, maxBytes);
    return new QueryEffect.Search(frame.node(), search, targets, isShared, deadlineMillis);
  }

  /** A page that has results ends early, so that a slow stream continues. */
  private Outcome outcomeAtDeadline() {
    Shortage shortage = canDetectSilence ? merge.shortageAtDeadline() : merge.shortage();
    if (!shortage.isEmpty()) return failure(insufficient(shortage));
    if (!entries.results().isEmpty()) return new Page(entries.results(), false);
    return pausedBy.orElseGet(() -> new Refused(new Refusal.TimedOut()));
  }

  /** A value fails the page only with the quorum, because a stale replica may have it alone. */
  private Outcome failure(Insufficient shortage) {
    if (shortage.obstacles().containsKey(Obstacle.LIMIT_EXCEEDED))
      return new Unanswerable(
          ("the index %s is incomplete, because the key %s exceeds its limits; change or delete"
                  + " that key, or remove the index")
              .formatted(
                  new Excerpt(request.query().range().index().bytes().text()),
                  PercentCode.encode(exceeding)));
    return shortage.obstacles().containsKey(Obstacle.TERM_TOO_LONG)
        ? new Unanswerable("Invalid query: " + request.query().expression().tooCostly())
        : shortage;
  }

  private Insufficient insufficient(Shortage shortage) {
    return shortage.outcome(plan.required(request.r()));
  }

  private List<QueryEffect> withTick(List<QueryEffect> effects, long nowMillis) {
    if (isFinished) return effects;
    long intervalMillis = Math.max(1, replicaTimeoutMillis / TICKS_PER_REPLICA_TIMEOUT);
    List<QueryEffect> all = new ArrayList<>(effects);
    all.add(
        new QueryEffect.TickAfter(
            Duration.ofMillis(Math.min(intervalMillis, deadlineMillis - nowMillis))));
    return all;
  }

  private List<QueryEffect> finish(Outcome outcome) {
    isFinished = true;
    return List.of(new QueryEffect.Finish(outcome));
  }
}
