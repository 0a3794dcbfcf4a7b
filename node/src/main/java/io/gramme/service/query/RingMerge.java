package io.gramme.service.query;

import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermOrder;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.QueryProtocol.LimitExceeded;
import io.gramme.replica.vnode.protocol.QueryProtocol.Target;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsFound;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsOfNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.service.query.PartitionMerge.Candidate;
import io.gramme.service.query.Queries.PageRequest;
import io.gramme.service.query.QueryPlan.Replicas;
import io.gramme.service.query.Source.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Merges the candidates of all partitions of one ring in order, and decides which replicas are
 * asked for more. A partition is <i>ready</i> while it has candidates. Without any it is
 * <i>empty</i> until its end, and no entry beyond its position can be taken.
 *
 * <p>A shared scan ends at one position for all its partitions. Further entries are requested only
 * when the merge has reached that position, so that these partitions share the next scan too.
 * Partitions with the same replicas then form a group, which this class treats as one partition.
 */
final class RingMerge {

  /**
   * The maximum number of requests in flight, unless they share scans. An overdue request does not
   * count.
   */
  static final int MAX_REQUESTS = 128;

  /**
   * Further entries of a partition are requested only below this number. The scans of an expression
   * that matches nothing therefore leave threads for other requests.
   */
  static final int MAX_FURTHER_REQUESTS = 8;

  /** A shared response has 128 KiB, one more entry and its position: at most four long terms. */
  private static final int LONG_TERMS_PER_SHARED_SCAN = 4;

  private static final Comparator<PartitionMerge> BY_POSITION =
      Comparator.comparing(PartitionMerge::merged).thenComparingInt(PartitionMerge::firstPartition);

  /** The requests that share a frame have the same node and position. */
  record Frame(NodeId node, TermEntry after) {

    /** A term can have 64 KiB, and each partition computes this hash. */
    @Override
    public int hashCode() {
      return 31 * node.hashCode() + after.key().hashCode();
    }
  }

  private record Selected(PartitionMerge partition, Source source) {}

  /**
   * @param longTerms the memory to reserve for the response, as in {@link #awaitedTerms}
   */
  private record Asked(PartitionMerge partition, Source source, long atMillis, int longTerms) {}

  private final TermEntry start;
  private final NodeStandings nodes;
  private final boolean sharesScans;
  private final Queue<PartitionMerge> ready;
  private final NavigableSet<PartitionMerge> empty = new TreeSet<>(BY_POSITION);

  /** The empty partitions that may need a request. */
  private final NavigableSet<PartitionMerge> changed = new TreeSet<>(BY_POSITION);

  private final Map<Long, Asked> asked = new HashMap<>();
  private final Shortage shortage = new Shortage();
  private TermEntry taken;
  private boolean hasDividedGroup;
  private int awaited;
  private int awaitedTerms;
  private int sources;
  private long heldBytes;

  RingMerge(PageRequest request, QueryPlan plan, NodeStandings nodes, TermEntry start) {
    this(request, plan, nodes, start, request.query().sharesScans());
  }

  private RingMerge(
      PageRequest request,
      QueryPlan plan,
      NodeStandings nodes,
      TermEntry start,
      boolean hasGroups) {
    this.start = start;
    this.nodes = nodes;
    sharesScans = request.query().sharesScans();
    taken = start;
    TermOrder order = request.query().range().order();
    ready = new PriorityQueue<>(Comparator.comparing(PartitionMerge::firstEntry, order));
    Source.Reach after = Source.Reach.start(order).at(start);
    Map<Replicas, List<Integer>> groups = new LinkedHashMap<>();
    for (int partition = 0; partition < plan.ring().partitions(); partition++) {
      Replicas replicas = plan.replicas(partition, request.r());
      sources += replicas.primaries().size();
      if (hasGroups) groups.computeIfAbsent(replicas, first -> new ArrayList<>()).add(partition);
      else
        empty.add(new PartitionMerge(List.of(partition), replicas, plan.asksAll(), nodes, after));
    }
    groups.forEach((replicas, group) ->
        empty.add(new PartitionMerge(group, replicas, plan.asksAll(), nodes, after)));
    changed.addAll(empty);
  }

  /**
   * Whether a response applies only to some partitions of a group, so that each needs its own
   * quorum. That is a refusal, or the response of a node that has just gone back to version 0.2.
   */
  boolean hasDividedGroup() {
    return hasDividedGroup;
  }

  /** A new merge of single partitions, which continues after the last candidate of this one. */
  RingMerge withoutGroups(PageRequest request, QueryPlan plan) {
    return new RingMerge(request, plan, nodes, taken, false);
  }

  /** The number of replicas that may each have a response in memory. */
  int sources() {
    return sources;
  }

  /** The memory of the last responses of all replicas. */
  long heldBytes() {
    return heldBytes;
  }

  /** The memory to reserve for the responses that are not overdue, as a number of long terms. */
  int awaitedTerms() {
    return awaitedTerms;
  }

  boolean isEnd() {
    return ready.isEmpty() && empty.isEmpty();
  }

  boolean awaitsResponse() {
    return awaited > 0;
  }

  /** The partitions whose quorum is out of reach. */
  Shortage shortage() {
    return shortage;
  }

  /** The partitions whose quorum is out of reach, or needs an overdue response. */
  Shortage shortageAtDeadline() {
    Shortage all = new Shortage();
    for (PartitionMerge partition : empty)
      if (partition.waitsForOverdue()) all.add(partition.partitions(), partition.obstacles());
    return all;
  }

  /** Ignores a repeated response, and one to an earlier merge. */
  void onReply(Reply reply, long nowMillis) {
    if (reply instanceof TermsOfNode shared)
      for (TermsFound part : shared.split()) onReply(part, shared.parts().size(), nowMillis);
    else if (isForGroup(reply)) hasDividedGroup = true;
    else onReply(reply, 1, nowMillis);
  }

  /** Whether a node owes more than this number of responses. */
  boolean awaitsMoreOf(NodeId node, int responses) {
    return asked.values().stream().filter(it -> it.source().node().equals(node)).count()
        > responses;
  }

  private boolean isForGroup(Reply reply) {
    Asked it = asked.get(reply.request());
    return it != null && it.partition().partitions().size() > 1;
  }

  private void onReply(Reply reply, int sharers, long nowMillis) {
    Asked it = asked.remove(reply.request());
    if (it == null) return;
    if (it.source().request() == Request.AWAITED) endWait(it);
    nodes.onResponse(it.source().node(), nowMillis);
    heldBytes -= it.source().heldBytes();
    if (reply instanceof TermsFound found) it.source().onPage(found.page(), sharers);
    else if (reply instanceof LimitExceeded) it.source().onRefusal(Obstacle.LIMIT_EXCEEDED);
    else it.source().onRefusal(Obstacle.of(((Refused) reply).why()));
    heldBytes += it.source().heldBytes();
    update(it.partition());
  }

  /** Marks the requests to silent nodes as overdue, and selects the replicas again. */
  void onTick(long nowMillis, long replicaTimeoutMillis) {
    for (Asked it : asked.values()) {
      NodeId node = it.source().node();
      boolean isOverdue = nodes.isOverdue(node, it.atMillis(), nowMillis, replicaTimeoutMillis);
      if (!isOverdue || it.source().request() != Request.AWAITED) continue;
      it.source().onOverdue();
      nodes.onOverdue(node);
      endWait(it);
    }
    for (PartitionMerge partition : List.copyOf(empty)) update(partition);
  }

  private void endWait(Asked it) {
    awaited--;
    awaitedTerms -= it.longTerms();
  }

  /** A ready partition merges later, so that it holds one response of each replica at most. */
  private void update(PartitionMerge partition) {
    if (!empty.remove(partition)) return;
    changed.remove(partition);
    shortage.remove(partition.partitions());
    place(partition);
  }

  private void place(PartitionMerge partition) {
    if (!partition.hasCandidate() && !partition.merged().isEnd()) partition.merge();
    if (partition.hasCandidate()) {
      ready.add(partition);
    } else if (!partition.merged().isEnd()) {
      empty.add(partition);
      changed.add(partition);
    }
  }

  /** Whether the next candidate of the ring is known. */
  boolean hasCandidate() {
    return !ready.isEmpty()
        && (empty.isEmpty() || empty.first().merged().includes(ready.element().firstEntry()));
  }

  Candidate takeCandidate() {
    PartitionMerge partition = ready.remove();
    Candidate first = partition.takeCandidate();
    taken = first.entry();
    place(partition);
    return first;
  }

  /**
   * The requests to send now, for the lowest positions first. During a shortage there are none, but
   * all partitions are examined, so that the error names them.
   */
  Map<Frame, List<Target>> nextRequests(LongSupplier numbers, long nowMillis) {
    List<Selected> next = new ArrayList<>();
    while (!changed.isEmpty()) {
      PartitionMerge partition = changed.first();
      int room = maxRequests(partition) - awaited - next.size();
      if (room <= 0 && shortage.isEmpty()) break;
      Optional<List<Source>> selected = partition.select();
      if (selected.isEmpty()) shortage.add(partition.partitions(), partition.obstacles());
      else if (shortage.isEmpty()) {
        for (Source source : selected.get().subList(0, Math.min(room, selected.get().size())))
          next.add(new Selected(partition, source));
        if (selected.get().size() > room) break;
      }
      changed.pollFirst();
    }
    return shortage.isEmpty() ? send(next, numbers, nowMillis) : Map.of();
  }

  /** The number of requests in flight below which an empty partition is asked. */
  private int maxRequests(PartitionMerge partition) {
    if (!sharesScans)
      return partition.merged().position().equals(start) ? MAX_REQUESTS : MAX_FURTHER_REQUESTS;
    boolean isReached = !hasCandidate() && !partition.merged().isBeyond(empty.first().merged());
    return isReached ? Integer.MAX_VALUE : 0;
  }

  private Map<Frame, List<Target>> send(List<Selected> next, LongSupplier numbers, long nowMillis) {
    Map<Frame, List<Target>> frames = new LinkedHashMap<>();
    for (Selected it : next) {
      long request = numbers.getAsLong();
      PartitionMerge partition = it.partition();
      Frame frame = new Frame(it.source().node(), partition.merged().position());
      List<Target> targets = frames.computeIfAbsent(frame, first -> new ArrayList<>());
      int ofSharedScan = targets.isEmpty() ? LONG_TERMS_PER_SHARED_SCAN : 0;
      int longTerms = sharesScans ? ofSharedScan : 1;
      for (int each : partition.partitions())
        targets.add(new Target(request, each, partition.stamp()));
      asked.put(request, new Asked(partition, it.source(), nowMillis, longTerms));
      it.source().onAsked();
      awaited++;
      awaitedTerms += longTerms;
    }
    return frames;
  }
}
