package io.gramme.service.query;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.replica.hints.DeliveryWindow.Progress;
import io.gramme.replica.vnode.protocol.BatchProtocol.ReplyBatch;
import io.gramme.replica.vnode.protocol.QueryProtocol;
import io.gramme.replica.vnode.protocol.QueryProtocol.Target;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermSearch;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.service.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * Sends each member a search of an empty range. A member checks the declaration of a search before
 * its partitions, so any other response than that refusal shows a built index.
 */
public record SearchedBuilds(
    NodeId self, NodeView view, NodeRefs<VnodeProtocol.Command> vnodes, Scheduler scheduler)
    implements IndexBuilds {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** After the last two, the next search decides. */
  private static final Set<Reason> NOT_BUILT =
      Set.of(Reason.INDEXES_INCOMPLETE, Reason.OVERLOADED, Reason.DEADLINE_PASSED);

  private enum State {
    BUILT,
    BUILDING,
    UNREACHABLE
  }

  @Override
  public CompletionStage<Progress> of(Bucket bucket, IndexName index, BucketProperties properties) {
    TermRange empty = new TermRange(index, new Term(Blob.utf8("z")), Term.EMPTY);
    var search =
        new TermSearch(
            new Query(bucket, empty).declaring(properties.indexes()), TermEntry.START, 1, 1);
    Map<NodeId, CompletableFuture<State>> states = new TreeMap<>();
    view.ring()
        .ifPresent(ring -> ring.participants().forEach(it -> states.put(it, ask(it, search))));
    return CompletableFuture.allOf(states.values().toArray(CompletableFuture[]::new))
        .thenApply(all -> progress(states, properties));
  }

  private Progress progress(
      Map<NodeId, CompletableFuture<State>> states, BucketProperties properties) {
    List<NodeId> building = with(State.BUILDING, states);
    List<NodeId> built = with(State.BUILT, states);
    boolean isCertain =
        view.ring().filter(ring -> QueryPlan.needsOneOf(built, ring, properties)).isPresent();
    return new Progress(building, with(State.UNREACHABLE, states), building.isEmpty() && isCertain);
  }

  private CompletableFuture<State> ask(NodeId member, TermSearch search) {
    Peers peers = view.peers();
    if (!member.equals(self) && !peers.isReachable(member))
      return CompletableFuture.completedFuture(State.UNREACHABLE);
    List<Target> any = List.of(new Target(0, 0, VnodeProtocol.UNFENCED));
    long deadlineMillis = view.nowMillis() + TIMEOUT.toMillis();
    return AskPattern.<VnodeProtocol.Input, Object>ask(
            vnodes.on(member, peers).unsafeUpcast(),
            replyTo ->
                new QueryProtocol.SearchPartitions(
                    search, any, true, deadlineMillis, replyTo.narrow()),
            TIMEOUT,
            scheduler)
        .handle((reply, failure) ->
            reply instanceof ReplyBatch batch ? stateOf(batch) : State.UNREACHABLE)
        .toCompletableFuture();
  }

  private static State stateOf(ReplyBatch batch) {
    return batch.replies().get(0) instanceof Refused refused && NOT_BUILT.contains(refused.why())
        ? State.BUILDING
        : State.BUILT;
  }

  private static List<NodeId> with(State state, Map<NodeId, CompletableFuture<State>> states) {
    return states.keySet().stream().filter(it -> states.get(it).join() == state).toList();
  }
}
