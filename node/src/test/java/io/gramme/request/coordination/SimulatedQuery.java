package io.gramme.request.coordination;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Version;
import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Quorum;
import io.gramme.replica.vnode.QueryProtocol.FindTerms;
import io.gramme.replica.vnode.VnodeProtocol.Reason;
import io.gramme.replica.vnode.VnodeProtocol.Refused;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.request.coordination.TransferSimulation.Fault;
import io.gramme.request.coordination.TransferSimulation.Node;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.QueryPlan;
import io.gramme.simulation.PagedQuery;
import io.gramme.simulation.Tags;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A query for all entries on a node of a {@link TransferSimulation}, where each write has a term of
 * its own. Its clock advances only with its timer.
 */
final class SimulatedQuery implements PagedQuery.Host {

  private static final Query ALL =
      new Query(TransferSimulation.CART.bucket(), Tags.between(0, Integer.MAX_VALUE));

  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  private final TransferSimulation simulation;
  private final Node node;
  private final List<Version> earlier;
  private long nowMillis;
  private Optional<List<Integer>> results = Optional.empty();
  private boolean hasMetFence;

  SimulatedQuery(TransferSimulation simulation, Node node) {
    this.simulation = simulation;
    this.node = node;
    this.earlier = List.copyOf(simulation.acknowledged);
  }

  void begin(int readQuorum) {
    int pageEntries = simulation.random.nextBoolean() ? 6 : 100;
    var request = new PagedQuery.Request(ALL, pageEntries, Quorum.of(readQuorum), TIMEOUT);
    new PagedQuery(this, request).begin();
  }

  /** The terms of all pages; empty unless the query has succeeded. */
  Optional<List<Integer>> results() {
    return results;
  }

  /** Whether a replica has rejected its ring. */
  boolean hasMetFence() {
    return hasMetFence;
  }

  @Override
  public QueryPlan plan() {
    return new QueryPlan(
        simulation.ringForQueries(node),
        BucketProperties.NEW_TYPE,
        node.id,
        any -> QueryPlan.Standing.REACHABLE,
        false,
        3);
  }

  @Override
  public long nowMillis() {
    return nowMillis;
  }

  @Override
  public void search(NodeId to, List<FindTerms> commands, Consumer<List<Reply>> replies) {
    int life = node.life;
    simulation.network.send(
        node.id,
        to,
        () -> {
          List<Reply> all = commands.stream().map(it -> answer(simulation.node(to), it)).toList();
          simulation.network.send(
              to,
              node.id,
              () -> {
                if (life == node.life) replies.accept(all);
              });
        });
  }

  private Reply answer(Node replica, FindTerms find) {
    if (find.partition() != simulation.partition)
      return find.answer(simulation.emptyStore(), replica.id, true, nowMillis);
    if (simulation.isFenced(replica.id, find.stamp())
        && simulation.fault != Fault.QUERY_PASSES_FENCE) {
      hasMetFence = true;
      return new Refused(find.request(), replica.id, Reason.RING_CHANGED);
    }
    return find.answer(simulation.storeOf(replica), replica.id, replica.isVerified, nowMillis);
  }

  @Override
  public void read(ReadPlan plan, Duration timeout, Consumer<ReadOutcome> outcome) {
    Consumer<ReadOutcome> later =
        result -> simulation.network.send(node.id, node.id, false, () -> outcome.accept(result));
    new SimulatedRead(simulation, node.id, plan, later).begin();
  }

  @Override
  public void after(Duration delay, Runnable event) {
    simulation.network.send(
        node.id,
        node.id,
        false,
        () -> {
          nowMillis += delay.toMillis();
          event.run();
        });
  }

  @Override
  public void onComplete(List<TermEntry> entries) {
    List<Integer> terms = entries.stream().map(Tags::of).toList();
    results = Optional.of(terms);
    if (!terms.equals(terms.stream().sorted().distinct().toList()))
      simulation.stale.add("a query returns " + terms);
    for (Version version : earlier)
      if (!terms.contains(termOf(version)) && !isReplaced(version, simulation.created))
        simulation.stale.add("a query misses " + termOf(version));
    for (int term : terms)
      if (simulation.created.stream()
          .noneMatch(it -> termOf(it) == term && !isReplaced(it, earlier)))
        simulation.stale.add("a query returns the removed " + term);
  }

  /** A query may fail while messages are lost or its node has an old ring. */
  @Override
  public void onFailure(Outcome outcome) {
    simulation.log.add("a query fails: " + outcome);
  }

  private static boolean isReplaced(Version version, List<Version> by) {
    return by.stream().anyMatch(other -> other.supersedes(version));
  }

  private static int termOf(Version version) {
    return Tags.of((Value) version.payload()).get(0);
  }
}
