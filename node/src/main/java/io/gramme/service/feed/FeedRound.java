package io.gramme.service.feed;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.replica.changes.ChangeProtocol.ChangesRead;
import io.gramme.replica.changes.ChangeProtocol.ChangesRefused;
import io.gramme.replica.changes.ChangeProtocol.Reason;
import io.gramme.replica.changes.ChangeProtocol.Reply;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOptions.Flag;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.feed.Cursor.Place;
import io.gramme.service.feed.FeedEffect.Finish;
import io.gramme.service.feed.FeedEffect.Read;
import io.gramme.service.feed.FeedEffect.ReadLog;
import io.gramme.service.feed.FeedEffect.TickAfter;
import io.gramme.service.feed.Feeds.Change;
import io.gramme.service.feed.Feeds.Gone;
import io.gramme.service.feed.Feeds.InvalidCursor;
import io.gramme.service.feed.Feeds.Outcome;
import io.gramme.service.feed.Feeds.Page;
import io.gramme.service.feed.Feeds.PageRequest;
import io.gramme.service.feed.Feeds.Refused;
import io.gramme.service.feed.Feeds.Unreadable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Creates one page of a change feed. Not thread-safe.
 *
 * <pre>
 * begin ─► ASKING ── the logs respond, or the replica timeout passes ─► READING ─► FINISHED
 *            └─ a cursor for "now", changes may be missing, no entries ──────────────┘
 * </pre>
 *
 * <p>Every key is read after the responses of all logs, so its state is at least as recent as each
 * entry that the cursor passes. Inputs that come twice or late have no effect.
 */
public final class FeedRound {

  /** The most nodes in a cursor, which then has 18 KiB: 256 members, and as many that leave. */
  static final int MAX_LOGS = 512;

  /** The entries that a log returns beyond its share, because the order of logs differs. */
  private static final int SPARE_ENTRIES = 32;

  /** A member that is silent for so long counts as down, whatever the request's timeout is. */
  static final Duration LONGEST_ASKING = Duration.ofSeconds(10);

  private enum Stage {
    ASKING,
    READING,
    FINISHED
  }

  private final PageRequest request;
  private final FeedPlan plan;
  private final SeenLogs seen;
  private final Map<NodeId, Digest> asked = new HashMap<>();
  private final SortedMap<Digest, LogPage> logs = new TreeMap<>();
  private Stage stage = Stage.ASKING;
  private long deadlineMillis;
  private long askingEndMillis;
  private boolean isPastReplicaTimeout;
  private FeedProgress progress;
  private PageKeys keys = new PageKeys(List.of(), 0);

  /**
   * @param seen shared by all pages of the node
   */
  public FeedRound(PageRequest request, FeedPlan plan, SeenLogs seen) {
    this.seen = seen;
    this.request = request;
    this.plan = plan;
  }

  public List<FeedEffect> begin(long nowMillis) {
    deadlineMillis = nowMillis + request.timeout().toMillis();
    askingEndMillis = Math.min(deadlineMillis, nowMillis + LONGEST_ASKING.toMillis());
    Optional<Cursor> cursor = isFirst() ? blank(nowMillis) : Cursor.parse(request.cursor().get());
    if (cursor.isEmpty()) return finish(new InvalidCursor("the cursor is damaged or incomplete"));
    Optional<Outcome> mismatch = mismatch(cursor.get());
    if (mismatch.isPresent()) return finish(mismatch.get());
    if (plan.ring().participants().size() > MAX_LOGS)
      return notReady("a change feed needs a ring of at most " + MAX_LOGS + " nodes");
    progress = new FeedProgress(cursor.get(), plan, nowMillis);
    List<FeedEffect> effects = new ArrayList<>();
    for (Map.Entry<Digest, Place> log : progress.places().entrySet()) {
      NodeId member = plan.ring().participants().get(log.getKey());
      if (!plan.reachable().contains(member)) continue;
      asked.put(member, log.getKey());
      effects.add(
          isFirst()
              ? new ReadLog(member, log.getValue(), 0)
              : new ReadLog(member, progress.requestedPlace(log.getKey()), entriesPerLog()));
    }
    if (asked.isEmpty()) return notReady("no member is reachable");
    long waitMillis = Math.min(plan.replicaTimeout().toMillis(), request.timeout().toMillis() / 2);
    effects.add(new TickAfter(Duration.ofMillis(waitMillis)));
    return effects;
  }

  /** A log has responded. */
  public List<FeedEffect> onLog(Reply reply, long nowMillis) {
    if (stage != Stage.ASKING || !asked.containsKey(reply.from())) return List.of();
    Digest member = asked.remove(reply.from());
    if (reply instanceof ChangesRead read)
      seen.add(request.bucket(), plan.feed(), reply.from(), read.page());
    // While n_val differs, this node may read a key from nodes that never receive it.
    if (reply instanceof ChangesRead read && (isFirst() || read.replicas() == plan.nVal()))
      logs.put(member, read.page());
    if (isFirst() && reply instanceof ChangesRefused refused && refused.why() == Reason.NOT_LOGGED)
      return notReady(reply.from() + " does not log the changes of this bucket yet");
    return continueWithLogs(nowMillis);
  }

  /** The read of a key has ended. */
  public List<FeedEffect> onRead(Blob key, ReadOutcome outcome, long nowMillis) {
    if (stage != Stage.READING) return List.of();
    keys.onRead(key, outcome);
    return continueWithReads(nowMillis);
  }

  /** The timer has expired. */
  public List<FeedEffect> onTick(long nowMillis) {
    if (stage == Stage.FINISHED) return List.of();
    isPastReplicaTimeout = true;
    if (stage == Stage.READING)
      return nowMillis < deadlineMillis ? List.of(tickAtDeadline(nowMillis)) : finishPage();
    List<FeedEffect> effects = continueWithLogs(nowMillis);
    return effects.isEmpty() ? List.of(tickAtDeadline(nowMillis)) : effects;
  }

  /** The pages of the node hold too many values. A page that has a change ends. */
  public List<FeedEffect> onMemoryShortage() {
    return stage == Stage.READING && !keys.changes().isEmpty() ? finishPage() : List.of();
  }

  /** The size of the values that the round holds. */
  public long heldBytes() {
    return keys.heldBytes();
  }

  private boolean isFirst() {
    return request.cursor().isEmpty();
  }

  /** A cursor that knows no log. */
  private Optional<Cursor> blank(long nowMillis) {
    FeedRing ring = plan.ring();
    SortedMap<Digest, Place> places = new TreeMap<>();
    for (Digest node : ring.participants().keySet()) places.put(node, Place.UNKNOWN);
    return Optional.of(
        new Cursor(
            ring.id(),
            Digest.of(request.bucket()),
            plan.feed(),
            ring.epoch(),
            nowMillis,
            plan.nVal(),
            places,
            new TreeSet<>()));
  }

  private Optional<Outcome> mismatch(Cursor cursor) {
    if (!cursor.ring().equals(plan.ring().id()))
      return Optional.of(
          plan.ring().isRestored()
              ? new Gone(
                  Gone.Cause.LOST_LOGS,
                  "changes may be missing: the cursor is older than the restore of this ring, or belongs to another ring")
              : new InvalidCursor("the cursor belongs to another ring"));
    if (!cursor.bucket().equals(Digest.of(request.bucket())))
      return Optional.of(new InvalidCursor("the cursor belongs to another bucket"));
    if (cursor.feed() != plan.feed())
      return Optional.of(
          new Gone(
              Gone.Cause.TURNED_OFF,
              "changes may be missing: the feed was turned off since this cursor"));
    return Optional.empty();
  }

  /** A quarter more than the share of a member in the entries of a full page. */
  private int entriesPerLog() {
    int members = progress.places().size();
    int share = request.max() * Math.min(plan.nVal(), members) / members;
    return Math.min(LogPage.MAX_ENTRIES, share + share / 4 + SPARE_ENTRIES);
  }

  private List<FeedEffect> continueWithLogs(long nowMillis) {
    boolean isLastChance = asked.isEmpty() || nowMillis >= askingEndMillis;
    // A first cursor waits for silent members too, because their logs would begin as lost.
    boolean mayContinue =
        isPastReplicaTimeout || !isFirst() && plan.silent().containsAll(asked.keySet());
    if (!isLastChance && !mayContinue) return List.of();
    if (isFirst() && progress.skipTo(logs)) return finishFirst();
    if (!isFirst() && !logs.isEmpty() && (isLastChance || !hidesChanges()))
      return beginReads(nowMillis);
    return isLastChance ? lacksLogs() : List.of();
  }

  /** Whether the page would be empty although another node may have changes. */
  private boolean hidesChanges() {
    return progress.isCutOff(logs.size())
        && logs.values().stream().allMatch(log -> log.entries().isEmpty());
  }

  private List<FeedEffect> lacksLogs() {
    return notReady("cannot read the change logs of " + missingNames());
  }

  private String missingNames() {
    return progress.places().keySet().stream()
        .filter(node -> !logs.containsKey(node))
        .map(node -> plan.ring().participants().get(node).value())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private List<FeedEffect> beginReads(long nowMillis) {
    // The logs are checked first: a ring that was restored never reaches the cursor's epoch.
    Optional<Gone> gone = progress.check(logs);
    if (gone.isPresent()) return finish(gone.get());
    if (progress.isAhead()) return notReady("the cursor has a later ring than this node");
    if (hidesChanges()) return lacksLogs();
    stage = Stage.READING;
    keys = new PageKeys(logs.values(), request.max());
    List<FeedEffect> effects = new ArrayList<>(continueWithReads(nowMillis));
    if (stage == Stage.READING) effects.add(tickAtDeadline(nowMillis));
    return effects;
  }

  private List<FeedEffect> continueWithReads(long nowMillis) {
    long leftMillis = deadlineMillis - nowMillis;
    // Further reads would fail only because their timeouts are short.
    boolean isLate = leftMillis < request.timeout().toMillis() / 8 && !keys.changes().isEmpty();
    if (keys.isDone() || isLate || leftMillis <= 0) return finishPage();
    // A read that fails reports its reason before the page ends.
    Duration timeout = Duration.ofMillis(Math.max(1, leftMillis * 3 / 4));
    // The bucket's own quorums may be weaker than the proof needs, or fail without a need.
    ReadOptions options =
        new ReadOptions(Quorum.QUORUM, Quorum.QUORUM, Quorum.of(0), Flag.FALSE, Flag.TRUE, timeout);
    List<FeedEffect> effects = new ArrayList<>();
    for (Blob key : keys.startReads())
      effects.add(new Read(new Key(request.bucket(), key), options));
    return effects;
  }

  private FeedEffect tickAtDeadline(long nowMillis) {
    long endMillis = stage == Stage.ASKING ? askingEndMillis : deadlineMillis;
    return new TickAfter(Duration.ofMillis(Math.max(1, endMillis - nowMillis)));
  }

  private List<FeedEffect> finishFirst() {
    plan.ring()
        .participants()
        .forEach((node, member) ->
            seen.placeIn(request.bucket(), plan.feed(), member)
                .ifPresent(place -> progress.beginAt(node, place)));
    return finish(new Page(List.of(), progress.cursor(), logs.size() == progress.places().size()));
  }

  private List<FeedEffect> finishPage() {
    Optional<Unreadable> obstacle = keys.obstacle();
    if (obstacle.isPresent()) return finish(obstacle.get());
    Set<Blob> names = keys.changes().stream().map(Change::key).collect(Collectors.toSet());
    boolean isComplete = progress.advance(logs, names);
    return finish(new Page(keys.changes(), progress.cursor(), isComplete));
  }

  private List<FeedEffect> notReady(String why) {
    return finish(new Refused(new Refusal.NotReady(why)));
  }

  private List<FeedEffect> finish(Outcome outcome) {
    stage = Stage.FINISHED;
    return List.of(new Finish(outcome));
  }
}
