package io.gramme.simulation.latency;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.patch.Patch;
import io.gramme.core.patch.PatchKind;
import io.gramme.core.patch.PatchResult;
import io.gramme.core.quorum.Quorum;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.service.query.Queries;
import io.gramme.simulation.Clients;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.PagedQuery;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Sends all kinds of requests to the healthy members on a fixed schedule, and times them. */
final class TimedClients implements Clients {
  private enum Kind {
    PUT,
    GET,
    BATCH,
    QUERY,
    INCREMENT,
    CONSISTENT_PUT,
    CONSISTENT_GET,
    CONTENDED
  }

  private static final Bucket CARTS = new Bucket("carts", Blob.utf8("b"));
  private static final Bucket COUNTERS = new Bucket("counters", Blob.utf8("b"));
  private static final Bucket SESSIONS = new Bucket("sessions", Blob.utf8("b"));
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final ReadOptions READING = ReadOptions.defaults(TIMEOUT);
  private static final WriteOptions WRITING = WriteOptions.defaults(TIMEOUT);

  private static final int ROUNDS = 400;
  private static final int ROUND_MILLIS = 30;
  private static final int WRITES = 2 * ROUNDS;

  private static final int HEALTHY_MILLIS = 3_000;

  /** The time until each member has sent a write to a slow disk, and has found it overdue. */
  private static final int UNNOTICED_DISK_MILLIS = 500;

  private final World world;
  private final Illness illness;
  private final Set<String> counts = new HashSet<>();
  private long onsetMillis;
  private int open = ROUNDS * Kind.values().length;
  private int versions;
  private int hints;

  TimedClients(World world, Illness illness) {
    this.world = world;
    this.illness = illness;
  }

  @Override
  public Map<Scope, Map<String, Object>> buckets() {
    return Map.of(
        Scope.ofType(CARTS.type()),
        Map.of("allow_mult", true),
        Scope.ofType(COUNTERS.type()),
        BucketProperties.ownOf(DataType.COUNTER),
        Scope.ofType(SESSIONS.type()),
        BucketProperties.ownOfConsistent(3));
  }

  @Override
  public void prepare() {
    world.await(
        60_000,
        "the replicas do not vote",
        () -> world.members.all().stream().allMatch(Machine::votes));
    illness.prepare(world);
  }

  @Override
  public void begin() {
    onsetMillis = world.now() + HEALTHY_MILLIS;
    world.timeline.after(HEALTHY_MILLIS, () -> illness.begin(world));
    List<Machine> all = world.members.all();
    List<Machine> origins = all.subList(illness.members % all.size(), all.size());
    for (int round = 0; round < ROUNDS; round++)
      for (Kind kind : Kind.values()) schedule(kind, round, world.random.any(origins));
  }

  private void schedule(Kind kind, int round, Machine origin) {
    long delay = round * ROUND_MILLIS + world.random.below(ROUND_MILLIS);
    long begin = world.now() + delay;
    world.timeline.after(
        delay, () -> origin.deliver(at -> send(kind, round, at, it -> onEnd(kind, begin, it))));
  }

  private void send(Kind kind, int round, NodeProcess at, Consumer<Object> end) {
    KeyValue store = new KeyValue(at);
    int earlier = world.random.below(round + 1);
    switch (kind) {
      case PUT ->
          store.put(key(CARTS, round), Context.NONE, Value.text("milk"), WRITING, end::accept);
      case GET -> store.get(key(CARTS, earlier), READING, end::accept);
      case BATCH -> store.get(key(CARTS, earlier), READING.ofBatch(), end::accept);
      case QUERY -> query(at, end);
      case INCREMENT ->
          store.put(
              key(COUNTERS, round % 16),
              Context.NONE,
              OperationFormat.encode(DataType.COUNTER, new Operation.Increment(1)),
              WRITING,
              end::accept);
      case CONSISTENT_PUT ->
          store.put(key(SESSIONS, round), Context.NONE, Value.text("ann"), WRITING, end::accept);
      case CONSISTENT_GET -> store.get(key(SESSIONS, earlier), READING, end::accept);
      case CONTENDED ->
          store.decide(
              key(SESSIONS, -1 - world.scenario.seed),
              KeyOperation.Change.shared(
                  PatchKind.NAME, PatchKind.encode(new Patch.Increment(1, Lifetime.ENDLESS), true)),
              TIMEOUT,
              end::accept);
    }
  }

  private static void query(NodeProcess at, Consumer<Object> end) {
    var listener =
        new PagedQuery.Listener() {
          @Override
          public void onComplete(List<TermEntry> results) {
            end.accept(results);
          }

          @Override
          public void onFailure(Queries.Outcome outcome) {
            throw new ViolationException("a query fails: " + outcome);
          }
        };
    new PagedQuery(
            at,
            new PagedQuery.Request(
                new Query(COUNTERS, TermRange.ALL_KEYS), 100, Quorum.QUORUM, TIMEOUT),
            listener)
        .begin();
  }

  private void onEnd(Kind kind, long begin, Object outcome) {
    open--;
    world.count(LatencyEvent.TIMED_REQUESTS, 1);
    checkResult(outcome);
    boolean hasFailed =
        outcome instanceof WriteOutcome.Refused
            || outcome instanceof ReadOutcome.Refused
            || outcome instanceof Decision.Refused;
    if (hasFailed || world.now() - begin > illness.limitMillis && !mayBeSlow(kind, begin))
      throw new ViolationException(
          "%s misses the SLA with %s, %d ms after the onset: it takes %d ms for %s"
              .formatted(kind, illness, begin - onsetMillis, world.now() - begin, outcome));
    if (illness.members == 1 && world.now() - begin > illness.limitMillis)
      world.count(LatencyEvent.SLOW_AT_ONSET, 1);
  }

  private boolean mayBeSlow(Kind kind, long begin) {
    // Limit "Contended keys".
    if (illness.members > 1 || illness == Illness.DISTANT_ZONE) return kind == Kind.CONTENDED;
    if (illness == Illness.NONE || world.now() <= onsetMillis) return false;
    // Limit "The onset of an illness": no other coordinator may repeat these two kinds.
    if (kind == Kind.CONTENDED) return begin <= onsetMillis;
    return kind == Kind.INCREMENT
        && begin <= onsetMillis + (illness == Illness.SLOW_DISK ? UNNOTICED_DISK_MILLIS : 0);
  }

  private void checkResult(Object outcome) {
    if (outcome instanceof ReadOutcome.Found found && found.siblings().size() > 1)
      throw new ViolationException("a false sibling: " + found);
    if (outcome instanceof Decision.Changed it
        && !counts.add(PatchResult.decode(it.reply()).value().orElseThrow().data().text()))
      throw new ViolationException("two increments return one number");
  }

  @Override
  public void onSent(NodeProcess from, NodeId to, VnodeProtocol.Command command) {
    if (command instanceof VnodeProtocol.CreateVersion it && it.key().bucket().equals(CARTS))
      versions++;
  }

  @Override
  public void serveHints(
      NodeProcess at, HintProtocol.Command command, Consumer<HintProtocol.Command> buffers) {
    if (command instanceof HintProtocol.StoreHint) hints++;
    buffers.accept(command);
  }

  @Override
  public boolean isDone() {
    return open == 0;
  }

  @Override
  public void check() {
    int copies = versions - ROUNDS;
    world.count(LatencyEvent.SECOND_COPIES, copies);
    world.count(LatencyEvent.HINTS_FOR_SLOW_MEMBERS, hints);
    if (copies > ROUNDS / 10)
      throw new ViolationException(illness + " causes " + copies + " second copies");
    // Limit "Extra work". A write needs a hint for a member that is unreachable, or without which
    // it has no quorum.
    boolean needsHints = illness == Illness.PAUSE || illness == Illness.TWO_SLOW_DISKS;
    if (hints > (needsHints ? WRITES : WRITES / 10))
      throw new ViolationException(illness + " causes " + hints + " hints");
  }

  private static Key key(Bucket bucket, long number) {
    return new Key(bucket, Blob.utf8("k" + number));
  }

  @Override
  public String toString() {
    return "timed requests with the illness " + illness;
  }
}
