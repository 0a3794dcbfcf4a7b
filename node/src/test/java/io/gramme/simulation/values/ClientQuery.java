package io.gramme.simulation.values;

import com.google.common.collect.Lists;
import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermOrder;
import io.gramme.core.quorum.Quorum;
import io.gramme.service.query.Queries;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.PagedQuery;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One query of a client for the bucket of a key, at one process, and the check of its results. */
final class ClientQuery implements PagedQuery.Listener {

  private static final List<Integer> PAGE_ENTRIES = List.of(5, 12, 100, 100);

  private final Client client;
  private final Cluster cluster;
  private final World world;
  private final Item item;
  private final Runnable onEnd;
  private final Question question;
  private final Map<Item, QueryPromise.Before> keys = new LinkedHashMap<>();
  private final long beginMillis;
  private final boolean hasSlowScans;
  private final boolean isRequired;
  private final boolean isDescending;

  ClientQuery(Client client, Item item, Machine at, Runnable onEnd) {
    this.client = client;
    this.cluster = client.cluster();
    this.world = cluster.world;
    this.item = item;
    this.onEnd = onEnd;
    for (Item each : cluster.scenario.items())
      if (each.key().bucket().equals(item.key().bucket()))
        keys.put(each, cluster.oracle.promise(each).now());
    question =
        world.random.chance(200)
            ? Question.ALL_KEYS
            : Question.anyRange(
                world.random, Tags.declaredIn(at.catalog().of(item.key().bucket()).orElseThrow()));
    beginMillis = world.now();
    isDescending = beginMillis % 3 == 0;
    hasSlowScans = !world.members.latestRing().isSettled() && world.random.chance(150);
    isRequired = !hasSlowScans && cluster.availability.mustQuery(item);
  }

  void begin(NodeProcess process) {
    for (Item each : keys.keySet()) client.note(each, "queries at", process.id(), question);
    int replicas = world.has(PlantedFault.QUERY_ASKS_ONE_REPLICA) ? 1 : item.settings().read();
    var request =
        new PagedQuery.Request(
            new Query(item.key().bucket(), question.range())
                .declaring(question.declared())
                .in(isDescending ? TermOrder.DESCENDING : TermOrder.ASCENDING),
            world.random.any(PAGE_ENTRIES),
            Quorum.of(replicas),
            Client.TIMEOUT);
    PagedQuery query = new PagedQuery(process, request, this);
    if (hasSlowScans) query.beginWithSlowScans();
    else query.begin();
  }

  @Override
  public void onDisputedEntry() {
    world.count(ValueEvent.DISPUTED_ENTRIES, 1);
  }

  @Override
  public void onFenced() {
    world.count(ValueEvent.FENCED_SEARCHES, 1);
  }

  @Override
  public void onComplete(List<TermEntry> received) {
    List<TermEntry> results = isDescending ? Lists.reverse(received) : received;
    checkOrder(results);
    int explained = 0;
    for (Map.Entry<Item, QueryPromise.Before> key : keys.entrySet()) {
      Item each = key.getKey();
      List<Integer> terms =
          results.stream()
              .filter(result -> result.key().equals(each.key().name()))
              .map(question::termOf)
              .toList();
      client.note(each, "finds the terms", terms);
      int promised = cluster.oracle.promise(each).check(key.getValue(), question, terms);
      cluster.count(each, promised, ValueEvent.PROMISED_RESULTS, ValueEvent.RESULTS_DURING_MOVES);
      if (!question.declared().isEmpty()) world.count(ValueEvent.RESULTS_OF_FIELDS, promised);
      if (isDescending) world.count(ValueEvent.DESCENDING_RESULTS, promised);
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
  public void onFailure(Queries.Outcome outcome) {
    client.note(item, "is refused the query:", outcome);
    cluster.availability.onQueryRefused(item, isRequired, beginMillis, outcome.toString());
    onEnd.run();
  }

  private ViolationException broken(String what) {
    return new ViolationException(item.key(), "I9: a query " + what);
  }
}
