package io.gramme.simulation.vnodes;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.replica.vnode.QueryProtocol.FindTerms;
import io.gramme.replica.vnode.VnodeProtocol.Reason;
import io.gramme.replica.vnode.VnodeProtocol.Refused;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.request.coordination.Coordinators;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOptions.Flag;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.service.query.IndexRound;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.QueryPlan;
import io.gramme.service.query.QueryPlan.Standing;
import io.gramme.simulation.PagedQuery;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * The beginning of a consumer: the real {@link IndexRound} queries {@code $bucket} with {@code
 * r=quorum}, and each key is read into the mirror with {@code pr=quorum}. It repeats what fails.
 */
final class KeyListing {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final ReadOptions READING =
      new ReadOptions(
          Quorum.DEFAULT, Quorum.QUORUM, Quorum.DEFAULT, Flag.DEFAULT, Flag.DEFAULT, TIMEOUT);

  private final World world;
  private final Bucket bucket;
  private final Mirror mirror;
  private final Runnable onEnd;

  /** Each attempt has a number, so that late and repeated responses have no effect. */
  private long attempt;

  KeyListing(World world, Mirror mirror, Runnable onEnd) {
    this.world = world;
    this.bucket = world.scenario.bucket();
    this.mirror = mirror;
    this.onEnd = onEnd;
  }

  void begin() {
    long current = attempt(this::begin);
    int pageEntries = world.random.any(List.of(5, 100));
    var request =
        new PagedQuery.Request(
            new Query(bucket, TermRange.ALL_KEYS), pageEntries, Quorum.QUORUM, TIMEOUT);
    world
        .random
        .any(world.participants())
        .deliver(
            process -> {
              if (process.machine.isParticipant())
                new PagedQuery(new QueryHost(process, current), request).begin();
            });
  }

  private void read(List<Blob> names) {
    if (names.isEmpty()) {
      attempt++;
      world.count(Event.LISTINGS, 1);
      onEnd.run();
      return;
    }
    long current = attempt(() -> read(names));
    Key key = new Key(bucket, names.get(0));
    world
        .random
        .any(world.participants())
        .deliver(it -> new KeyValue(it).get(key, READING, read -> onRead(current, names, read)));
  }

  private void onRead(long number, List<Blob> names, ReadOutcome outcome) {
    if (number != attempt || outcome instanceof ReadOutcome.Refused) return;
    if (outcome instanceof ReadOutcome.Found found) mirror.apply(names.get(0), found.siblings());
    read(names.subList(1, names.size()));
  }

  private long attempt(Runnable again) {
    long current = ++attempt;
    world.timeline.after(
        TIMEOUT.toMillis(),
        () -> {
          if (current == attempt) again.run();
        });
    return current;
  }

  private final class QueryHost implements PagedQuery.Host {

    private final NodeProcess process;
    private final long number;

    QueryHost(NodeProcess process, long number) {
      this.process = process;
      this.number = number;
    }

    @Override
    public QueryPlan plan() {
      BucketCatalog catalog = process.machine.catalog();
      Reach reach = process.peers.reach();
      return new QueryPlan(
          process.machine.ring(),
          catalog.of(bucket).orElseThrow(),
          process.id(),
          node -> {
            if (reach.reachable().contains(node)) return Standing.REACHABLE;
            return reach.suspected().contains(node) ? Standing.SUSPECTED : Standing.UNREACHABLE;
          },
          catalog.mayHaveNewReplicas(bucket, nowMillis() - RaisedReplicas.FILL_MILLIS),
          FilledReplicas.count(
              BucketCatalog.Scope.of(bucket), catalog, process.comparisons.sessions.raised()));
    }

    @Override
    public long nowMillis() {
      return process.machine.wallMillis();
    }

    @Override
    public void search(NodeId node, List<FindTerms> commands, Consumer<List<Reply>> replies) {
      var replyTo =
          process.replyTo(
              reply -> {
                if (reply instanceof Refused it && it.why() == Reason.RING_CHANGED)
                  world.count(Event.FENCED_QUERIES, process.id());
                replies.accept(List.of(reply));
              });
      process.send(
          node,
          there -> {
            for (FindTerms it : commands)
              there.replica.receive(
                  new FindTerms(
                      it.request(),
                      it.partition(),
                      it.stamp(),
                      it.search(),
                      it.deadlineMillis(),
                      replyTo));
          });
    }

    @Override
    public void read(ReadPlan plan, Duration timeout, Consumer<ReadOutcome> outcome) {
      process.requests.running.onRead(
          new Coordinators.Read(plan, timeout, it -> process.enqueue(() -> outcome.accept(it))));
    }

    @Override
    public void after(Duration delay, Runnable event) {
      process.startTimer(delay, event);
    }

    @Override
    public void onComplete(List<TermEntry> results) {
      if (number != attempt) return;
      List<Blob> names = results.stream().map(TermEntry::key).toList();
      world.note(() -> process.id() + " lists " + names.stream().map(Blob::text).toList());
      KeyListing.this.read(names);
    }

    @Override
    public void onFailure(Outcome outcome) {
      world.note(() -> process.id() + " cannot list: " + outcome);
    }
  }
}
