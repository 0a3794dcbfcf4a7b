package io.gramme.simulation;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.replica.vnode.QueryProtocol.FindTerms;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.QueryPlan;
import io.gramme.service.query.QueryPlan.Standing;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One query of a client for the bucket of a key, at one process, and the check of its results. */
final class ClientQuery implements PagedQuery.Host {

  private static final List<Integer> PAGE_ENTRIES = List.of(5, 12, 100, 100);

  private final Client client;
  private final Cluster cluster;
  private final NodeProcess process;
  private final Item item;
  private final Runnable onEnd;
  private final Question question;
  private final BucketProperties properties;
  private final Map<Item, QueryPromise.Before> keys = new LinkedHashMap<>();
  private final long beginMillis;
  private final boolean isRequired;

  ClientQuery(Client client, NodeProcess process, Item item, Runnable onEnd) {
    this.client = client;
    this.cluster = client.cluster();
    this.process = process;
    this.item = item;
    this.onEnd = onEnd;
    List<Item> all =
        cluster.scenario().items().stream()
            .filter(each -> each.key().bucket().equals(item.key().bucket()))
            .toList();
    for (Item each : all) keys.put(each, cluster.oracle().promise(each).now());
    // The checks do not know whether a set or a map exists.
    boolean hasOnlyValues = all.stream().allMatch(each -> each.type().isEmpty());
    question =
        hasOnlyValues && client.random().chance(200)
            ? Question.ALL_KEYS
            : Question.anyRange(client.random());
    properties =
        BucketProperties.DEFAULT_TYPE.with(
            Map.of(
                "n_val", item.settings().replicas(),
                "allow_mult", item.settings().keepsSiblings()));
    beginMillis = cluster.timeline().nowMillis();
    isRequired = client.availability().mustQuery();
  }

  void begin() {
    for (Item each : keys.keySet()) client.note(each, "queries at", process.id(), question);
    int replicas = cluster.has(PlantedFault.QUERY_ASKS_ONE_REPLICA) ? 1 : item.settings().read();
    var request =
        new PagedQuery.Request(
            new Query(item.key().bucket(), question.range()),
            client.random().any(PAGE_ENTRIES),
            Quorum.of(replicas),
            Duration.ofMillis(Client.TIMEOUT_MILLIS));
    new PagedQuery(this, request).begin();
  }

  @Override
  public QueryPlan plan() {
    Reach reach = process.peerView().reach();
    return new QueryPlan(
        cluster.scenario().ring(),
        properties,
        process.id(),
        node -> {
          if (reach.reachable().contains(node)) return Standing.REACHABLE;
          return reach.suspected().contains(node) ? Standing.SUSPECTED : Standing.UNREACHABLE;
        },
        false,
        properties.replicas());
  }

  @Override
  public long nowMillis() {
    return process.machine().wallMillis();
  }

  @Override
  public void search(NodeId node, List<FindTerms> commands, Consumer<List<Reply>> replies) {
    process.send(
        node,
        there ->
            cluster
                .stalls()
                .stepOfVnode(
                    there,
                    () -> {
                      Indexes indexes = there.machine().indexes();
                      var all = commands.stream().map(it -> indexes.answer(there, it)).toList();
                      there.answer(process, () -> process.step(() -> replies.accept(all)));
                    }));
  }

  @Override
  public void read(ReadPlan plan, Duration timeout, Consumer<ReadOutcome> outcome) {
    cluster.oracle().onDisputedEntry();
    if (cluster.has(PlantedFault.QUERY_DROPS_DISPUTED_ENTRIES))
      process.after(0, () -> outcome.accept(new ReadOutcome.NotFound()));
    else process.read(plan, timeout, result -> process.after(0, () -> outcome.accept(result)));
  }

  @Override
  public void after(Duration delay, Runnable event) {
    process.after(delay.toMillis(), event);
  }

  @Override
  public void onComplete(List<TermEntry> results) {
    checkOrder(results);
    int explained = 0;
    for (Map.Entry<Item, QueryPromise.Before> key : keys.entrySet()) {
      List<Integer> terms =
          results.stream()
              .filter(result -> result.key().equals(key.getKey().key().name()))
              .map(question::termOf)
              .toList();
      client.note(key.getKey(), "finds the terms", terms);
      cluster.oracle().checkQuery(key.getKey(), key.getValue(), question, terms);
      explained += terms.size();
    }
    if (explained < results.size()) throw broken("returns a key of another bucket");
    onEnd.run();
  }

  private void checkOrder(List<TermEntry> results) {
    Comparator<TermEntry> order =
        Comparator.comparingInt(question::termOf).thenComparing(it -> it.key().text());
    for (int i = 1; i < results.size(); i++)
      if (order.compare(results.get(i - 1), results.get(i)) >= 0)
        throw broken("returns " + results.get(i) + " after " + results.get(i - 1));
  }

  @Override
  public void onFailure(Outcome outcome) {
    client.note(item, "is refused the query:", outcome);
    client.availability().onQueryRefused(item, isRequired, beginMillis, outcome.toString());
    onEnd.run();
  }

  private InvariantBrokenException broken(String what) {
    return new InvariantBrokenException(item.number(), "I9: a query " + what);
  }
}
