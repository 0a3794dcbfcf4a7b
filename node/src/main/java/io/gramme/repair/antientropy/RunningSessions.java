package io.gramme.repair.antientropy;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.config.NodeSettings.AntiEntropySettings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.documents.AntiEntropyStatus;
import io.gramme.repair.antientropy.AntiEntropyView.PairView;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.HintsView;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

/**
 * The anti-entropy sessions of one node. It begins those that the {@link SessionScheduler} selects,
 * and passes their outcomes on to the verification of replicas and to requested comparisons. Not
 * thread-safe.
 *
 * @param <S> the handle of a session
 */
public final class RunningSessions<S> {

  /** The interval of {@link #onTick}. */
  public static final Duration TICK = Duration.ofSeconds(1);

  private static final Duration FIRST_BACKOFF = Duration.ofSeconds(1);

  /**
   * Writes with the former {@code n_val} are common for a moment after it has risen, so every
   * member repeats the sessions of these first ticks. Only their own nodes find {@link
   * LateRecords}.
   */
  static final int TICKS_OF_LATE_WRITES = 3;

  /** Runs each session with a {@link SessionRunner}: in an actor, or in a simulation. */
  public interface Ports<S> {

    /** {@link RunningSessions#onEnded} follows with this number, after the call has returned. */
    S start(long number, ReplicaPair pair, SessionRound.Bounds bounds);

    void tellPeerLost(S session);

    /** The replica count of each bucket, as it is now. */
    ToIntFunction<Bucket> bucketReplicas();
  }

  /**
   * The collaborators of the sessions.
   *
   * @param verified the verified partitions, which the vnodes read
   * @param wallMillis the wall clock
   */
  public record Dependencies(
      NodeId self,
      AntiEntropySettings settings,
      VerifiedReplicas verified,
      AntiEntropy.RepairLog repairLog,
      LongSupplier wallMillis,
      RandomGenerator random) {}

  private record Running<S>(ReplicaPair pair, S session) {}

  private final Dependencies dependencies;
  private final Ports<S> ports;
  private final SessionScheduler scheduler;
  private final RequestedComparisons comparisons;
  private final ReplicaVerification verification;
  private final Map<Long, Running<S>> sessions = new LinkedHashMap<>();
  private Optional<BucketCatalog> catalog = Optional.empty();
  private Optional<RingId> ringId = Optional.empty();
  private boolean isInRing;
  private volatile long senderStamp = Ring.OUTSIDE;
  private RaisedReplicas raised = RaisedReplicas.NONE;
  private int ticksUntilRepeat;
  private long lastSession;
  private long hintsReceived;
  private boolean hasChanged = true;

  public RunningSessions(Dependencies dependencies, Ports<S> ports) {
    this.dependencies = dependencies;
    this.ports = ports;
    AntiEntropySettings settings = dependencies.settings();
    this.scheduler =
        new SessionScheduler(
            dependencies.self(),
            new SessionScheduler.Settings(
                settings.every(), settings.sessionsLimit(), FIRST_BACKOFF));
    this.comparisons = new RequestedComparisons(scheduler);
    this.verification =
        new ReplicaVerification(scheduler, dependencies.verified(), dependencies.repairLog());
  }

  /** The ring was read from disk, or has changed. */
  public void onRing(Ring ring) {
    ringId = Optional.of(ring.id());
    senderStamp = ring.senderStamp(dependencies.self());
    isInRing = ring.participants().contains(dependencies.self());
    scheduler
        .onRing(ring, now(), dependencies.random())
        .forEach(dependencies.verified()::markUnverified);
    verification.checkAll();
    hasChanged = true;
    comparisons.replyToEnded();
    beginDue();
  }

  /** The stamp with which the sessions send records now. Any thread may call it. */
  public long senderStamp() {
    return senderStamp;
  }

  /** The reachable peers have changed. */
  public void onPeers(Set<NodeId> reachable) {
    scheduler.onPeers(reachable, now(), dependencies.random());
    hasChanged = true;
    for (Running<S> running : sessions.values())
      if (!reachable.contains(running.pair().peer())) ports.tellPeerLost(running.session());
    beginDue();
  }

  /**
   * The bucket properties were read from disk, or have changed.
   *
   * @param stored returns the last {@link #filled} before this start
   */
  public void onCatalog(BucketCatalog now, Supplier<FilledReplicas> stored) {
    boolean isFirst = catalog.isEmpty();
    boolean isRaised = catalog.filter(now::asksForMoreReplicasThan).isPresent();
    // A node outside the ring receives the catalog, but sees no change of it.
    if (isFirst && isInRing) onRaised(raisedBeforeStart(stored.get(), now));
    if (isRaised && isInRing) onRaised(RaisedReplicas.between(catalog.get(), now));
    catalog = Optional.of(now);
    if (isFirst || isRaised) onReplicas(now.maxReplicas(), isRaised);
  }

  /** A new or restored directory has no file, and its replicas count only after the full repair. */
  private RaisedReplicas raisedBeforeStart(FilledReplicas stored, BucketCatalog first) {
    return !stored.isKnown() && isRepairing()
        ? RaisedReplicas.NONE
        : RaisedReplicas.since(stored, first);
  }

  /**
   * The bucket properties were read from disk, or a bucket has more replicas.
   *
   * @param most highest replica count of all buckets
   */
  public void onReplicas(int most, boolean isRaised) {
    scheduler.onReplicas(most, isRaised, now(), dependencies.random());
    if (isRaised) ticksUntilRepeat = TICKS_OF_LATE_WRITES;
    beginDue();
  }

  /** These buckets stay in {@link #raised} until their new replicas have the keys. */
  void onRaised(RaisedReplicas more) {
    raised = raised.with(more);
    hasChanged = true;
  }

  /** Their buckets are {@link #raised} again, until their partitions are compared. */
  void onLateRecords(LateRecords.Found late) {
    if (late.partitions().isEmpty()) return;
    late.partitions().forEach(scheduler::onLateRecord);
    onRaised(late.raised());
  }

  /** Whether a full repair of this node is pending. */
  private boolean isRepairing() {
    return !verification.pendingRepairs().isEmpty();
  }

  /** The buckets whose new replicas may lack keys. */
  public RaisedReplicas raised() {
    return raised;
  }

  /** The number of replicas that have all keys of each bucket. */
  public FilledReplicas filled() {
    return catalog.map(known -> FilledReplicas.of(known, raised)).orElse(FilledReplicas.UNKNOWN);
  }

  /** Compares a partition with all its other replicas. Each request begins anew. */
  public void onRepairRange(HintProtocol.RepairRange request) {
    var requester = request.replyTo();
    var reply = new HintProtocol.RangeRepaired(dependencies.self(), request.partition());
    comparisons.add(request.partition(), requester, 0, () -> requester.tell(reply));
    beginDue();
  }

  /** A repeated request has no effect while the first one waits. */
  public void onCompare(AntiEntropy.Compare request) {
    int partition = request.partition();
    long number = request.number();
    var requester = request.replyTo();
    if (ringId.filter(request.of()::equals).isEmpty()) return;
    if (comparisons.contains(partition, requester, number)) return;
    comparisons.add(
        partition,
        requester,
        number,
        () -> requester.tell(new AntiEntropy.Compared(partition, number)));
    beginDue();
  }

  /** A session has ended. A second report has no effect. */
  public void onEnded(long number, SessionOutcome outcome) {
    Running<S> ended = sessions.remove(number);
    if (ended == null) return;
    hasChanged = true;
    scheduler.onEnded(ended.pair(), outcome, now(), dependencies.random());
    verification.check(ended.pair().partition());
    comparisons.replyToEnded();
    beginDue();
  }

  /** Lets the comparisons with returned peers wait while hints remain. */
  private void waitForHints(HintsView stored, long received) {
    boolean isReceiving = received != hintsReceived;
    hintsReceived = received;
    scheduler.onHints(
        peer -> isReceiving || stored.mayHaveHintsFor(peer),
        now() + 2 * TICK.toMillis(),
        dependencies.random());
  }

  /**
   * Returns whether the {@link #view} has changed since the last tick.
   *
   * @param stored the hints and range repairs that this node stores for others; their keys may be
   *     missing in the new replicas of a raised bucket
   * @param received the number of hints that its replicas have received since its start
   */
  public boolean onTick(HintsView stored, long received) {
    waitForHints(stored, received);
    if (ticksUntilRepeat > 0 && --ticksUntilRepeat == 0)
      scheduler.onReplicas(0, true, now(), dependencies.random());
    hasChanged |= verification.checkAll();
    if (!raised.isEmpty() && ticksUntilRepeat == 0 && scheduler.onUnfilled() && stored.isEmpty()) {
      raised = RaisedReplicas.NONE;
      hasChanged = true;
    }
    beginDue();
    boolean wasChanged = hasChanged;
    hasChanged = false;
    return wasChanged;
  }

  /** The session whose request a reply answers; empty after its end. */
  public Optional<S> sessionOf(Reply reply) {
    return session(reply.request() / SessionRunner.QUESTIONS_PER_SESSION);
  }

  /** The session with this number; empty after its end. */
  Optional<S> session(long number) {
    return Optional.ofNullable(sessions.get(number)).map(Running::session);
  }

  AntiEntropyView view(AntiEntropyStatus.Totals totals, FilledReplicas filled) {
    List<PairView> pairs = new ArrayList<>();
    for (PairState each : scheduler.states()) {
      pairs.add(
          new PairView(
              each.pair().partition(),
              each.pair().peer(),
              each.isRunning(),
              each.isUrgent() || each.hasPeerReturned(),
              each.lastEqualMillis(),
              each.last()));
    }
    return new AntiEntropyView(
        pairs,
        scheduler.running(),
        verification.pendingRepairs(),
        verification.unverified(),
        raised,
        filled,
        totals);
  }

  private void beginDue() {
    for (SessionScheduler.Begin begin : scheduler.begin(now())) {
      long number = ++lastSession;
      S session = ports.start(number, begin.pair(), bounds(begin));
      sessions.put(number, new Running<>(begin.pair(), session));
      hasChanged = true;
    }
  }

  private SessionRound.Bounds bounds(SessionScheduler.Begin begin) {
    AntiEntropySettings settings = dependencies.settings();
    SessionRound.Bounds bounds =
        SessionRound.Bounds.of(begin.minReplicas(), settings.windowKeys(), settings.windowBytes());
    return begin.isThorough() ? bounds.thorough(ports.bucketReplicas()) : bounds;
  }

  private long now() {
    return dependencies.wallMillis().getAsLong();
  }
}
