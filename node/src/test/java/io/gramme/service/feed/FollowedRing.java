package io.gramme.service.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.replica.changes.ChangeProtocol.ChangesRead;
import io.gramme.replica.changes.ChangeProtocol.ChangesRefused;
import io.gramme.replica.changes.ChangeProtocol.Reason;
import io.gramme.replica.changes.ChangeProtocol.Reply;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.feed.Cursor.Place;
import io.gramme.service.feed.Feeds.Outcome;
import io.gramme.service.feed.Feeds.Page;
import io.gramme.service.feed.Feeds.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs pages on one thread against logs in memory. Responses arrive in random order, and some
 * twice. Time passes only when no message is in flight.
 */
final class FollowedRing implements FeedEffect.Shell {

  static final NodeId ANN = new NodeId("ann");
  static final NodeId BOB = new NodeId("bob");
  static final NodeId CAT = new NodeId("cat");
  static final NodeId DAN = new NodeId("dan");
  static final NodeId EVE = new NodeId("eve");
  static final Duration TIMEOUT = Duration.ofSeconds(8);
  static final Duration REPLICA_TIMEOUT = Duration.ofMillis(300);
  static final Duration REAP_DELAY = Duration.ofSeconds(130);
  static final Refusal NO_QUORUM = new Refusal.Unsatisfied(Requirement.PR, 1, 2);

  /** The log of one node. */
  final class Log {
    final long id = ++logIds;
    final List<LogPage.Entry> entries = new ArrayList<>();
    LogPosition trimmed = LogPosition.BEGINNING;
    boolean isRefillRequested;
    boolean isRefilling;
    private LogPosition end = new LogPosition(1, 0);

    void add(String key, long millis) {
      end = new LogPosition(1, end.counter() + 1);
      entries.add(new LogPage.Entry(end, millis, Blob.utf8(key)));
    }

    void trimAll() {
      trimmed = end;
      entries.clear();
    }

    private LogPage read(Place after, int max) {
      boolean isContinued = after.log() == id;
      isRefillRequested |= !isContinued && after.isKnown();
      List<LogPage.Entry> later =
          entries.stream()
              .filter(entry -> !isContinued || after.position().isBefore(entry.position()))
              .toList();
      List<LogPage.Entry> page = later.stream().limit(Math.min(max, entriesLimit)).toList();
      boolean isCut = max > 0 && page.size() < later.size();
      LogPosition last = isCut ? page.get(page.size() - 1).position() : end;
      return new LogPage(id, isContinued, trimmed, page, last, isCut, isRefilling);
    }
  }

  final List<RingVersion> history = new ArrayList<>();
  final Set<NodeId> down = new HashSet<>();
  final Set<NodeId> paused = new HashSet<>();
  final Set<NodeId> silent = new HashSet<>();
  final Map<NodeId, Reason> refusals = new HashMap<>();
  final Map<NodeId, Integer> otherNVal = new HashMap<>();
  final Map<String, Integer> sizes = new HashMap<>();
  final Set<String> unreadable = new HashSet<>();
  final Set<String> hanging = new HashSet<>();
  final List<FeedEffect.Read> reads = new ArrayList<>();
  Bucket bucket = Bucket.of("orders");
  RingId root;
  SeenLogs seen = new SeenLogs();
  Duration timeout = TIMEOUT;
  long feed = 7;
  int nVal = 3;
  int entriesLimit = LogPage.MAX_ENTRIES;
  boolean isMemoryShort;
  long nowMillis = 1_000_000;
  int maxReadsInFlight;

  private final Random random;
  private final Map<NodeId, Log> logs = new HashMap<>();
  private final List<Supplier<List<FeedEffect>>> inFlight = new ArrayList<>();
  private final Set<Blob> readsInFlight = new HashSet<>();
  private long logIds;
  private long tickMillis;
  private FeedRound round;
  private Optional<Outcome> outcome;

  FollowedRing(long seed, NodeId... members) {
    random = new Random(seed);
    history.add(RingVersion.first(Stream.of(members).map(Member::of).toList(), 256, 3));
    root = current().id();
  }

  RingVersion current() {
    return history.get(history.size() - 1);
  }

  /** Commits a version whose partitions settle at once. */
  void change(NodeId... nodes) {
    List<Member> members = Stream.of(nodes).map(Member::of).toList();
    history.add(current().next(ANN, 1, members, RingProgress.none(current().id())).withoutMoves());
  }

  Log log(NodeId node) {
    return logs.computeIfAbsent(node, absent -> new Log());
  }

  void wipe(NodeId... nodes) {
    logs.keySet().removeAll(Set.of(nodes));
  }

  /** Writes keys to all members. */
  void write(String... keys) {
    for (String key : keys) {
      nowMillis++;
      sizes.putIfAbsent(key, 10);
      for (Member member : current().members()) log(member.id()).add(key, nowMillis);
    }
  }

  Cursor begin() {
    return pageOf(run(Optional.empty(), 100)).cursor();
  }

  Page page(Cursor cursor) {
    return page(cursor, 100);
  }

  Page page(Cursor cursor, int max) {
    return pageOf(run(Optional.of(cursor.text()), max));
  }

  Outcome outcome(Cursor cursor) {
    return run(Optional.of(cursor.text()), 100);
  }

  private static Page pageOf(Outcome outcome) {
    assertThat(outcome).isInstanceOf(Page.class);
    return (Page) outcome;
  }

  static List<String> keysOf(Page page) {
    return page.changes().stream().map(change -> change.key().text()).toList();
  }

  static ReadOutcome.Found found(int bytes) {
    Value value = new Value("text/plain", List.of(), Blob.wrap(new byte[bytes]));
    Version version = new Version(new Dot(1, 1), HybridTime.ZERO, VersionVector.EMPTY, value);
    return new ReadOutcome.Found(Siblings.of(version), Context.NONE);
  }

  Outcome run(Optional<String> cursor, int max) {
    Ring ring = Ring.of(current());
    Set<NodeId> reachable = new HashSet<>(ring.participants());
    reachable.removeAll(down);
    FeedRing nodes = new FeedRing(root, ring, history);
    var plan = new FeedPlan(nodes, feed, nVal, reachable, silent, REPLICA_TIMEOUT, REAP_DELAY);
    round = new FeedRound(new PageRequest(bucket, cursor, max, timeout), plan, seen);
    outcome = Optional.empty();
    readsInFlight.clear();
    perform(round.begin(nowMillis));
    while (outcome.isEmpty() || !inFlight.isEmpty()) {
      if (inFlight.isEmpty()) {
        assertThat(tickMillis).as("a timer runs").isGreaterThan(nowMillis);
        nowMillis = tickMillis;
        perform(round.onTick(nowMillis));
      } else {
        int next = random.nextInt(inFlight.size());
        perform((random.nextInt(5) == 0 ? inFlight.get(next) : inFlight.remove(next)).get());
        if (isMemoryShort) perform(round.onMemoryShortage());
      }
    }
    return outcome.get();
  }

  private void perform(List<FeedEffect> effects) {
    for (FeedEffect effect : effects) {
      assertThat(outcome).as("no effect follows the outcome").isEmpty();
      effect.perform(this);
    }
  }

  @Override
  public void readLog(FeedEffect.ReadLog read) {
    NodeId member = read.member();
    if (paused.contains(member)) return;
    Reply reply =
        refusals.containsKey(member)
            ? new ChangesRefused(0, member, refusals.get(member))
            : new ChangesRead(
                0,
                member,
                otherNVal.getOrDefault(member, nVal),
                log(member).read(read.after(), read.max()));
    inFlight.add(() -> round.onLog(reply, nowMillis));
  }

  @Override
  public void read(Key key, ReadOptions options) {
    reads.add(new FeedEffect.Read(key, options));
    readsInFlight.add(key.name());
    maxReadsInFlight = Math.max(maxReadsInFlight, readsInFlight.size());
    String name = key.name().text();
    if (hanging.contains(name)) return;
    ReadOutcome read =
        unreadable.contains(name)
            ? new ReadOutcome.Refused(NO_QUORUM)
            : sizes.containsKey(name) ? found(sizes.get(name)) : new ReadOutcome.NotFound();
    inFlight.add(() -> {
      readsInFlight.remove(key.name());
      return round.onRead(key.name(), read, nowMillis);
    });
  }

  @Override
  public void tickAfter(Duration delay) {
    tickMillis = nowMillis + delay.toMillis();
  }

  @Override
  public void finish(Outcome ended) {
    outcome = Optional.of(ended);
  }
}
