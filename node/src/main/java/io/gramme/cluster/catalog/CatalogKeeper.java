package io.gramme.cluster.catalog;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.RunningClock;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.model.JournalError;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.ControlMessage;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.EventRejectedException;
import org.apache.pekko.persistence.typed.JournalPersistFailed;
import org.apache.pekko.persistence.typed.JournalPersistRejected;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Stores a catalog on this node and synchronizes it with all other nodes. It sends each change to
 * all reachable peers at once. Every second it compares catalogs with one peer, in turn.
 *
 * <p>It also compares with each peer that becomes reachable. A node that joins or returns therefore
 * does not use outdated entries for long.
 *
 * @param <C> the changes
 * @param <S> the catalog
 * @param <E> an entry in the format of journals and messages
 */
public final class CatalogKeeper<C extends CatalogKeeper.Change, S extends Catalog<S, E>, E>
    extends EventSourcedBehavior<CatalogKeeper.Command, CatalogKeeper.Adopted<E>, S> {

  public sealed interface Command {}

  /** A client or an operator changes an entry. */
  public non-sealed interface Change extends Command {
    ActorRef<Outcome> replyTo();
  }

  /** The reachable peers or their addresses have changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /**
   * This node has a ring, or its ring has changed.
   *
   * @param others the other members
   */
  public record RingKnown(Set<NodeId> others) implements Command {}

  /** The journal of this node has no ring. */
  public record RingMissing() implements Command {}

  /** The ring of this node was created a moment ago, so it has no entries. */
  public record RingCreated() implements Command {}

  /** A peer asks for the entries that it lacks, if the catalogs differ. */
  public non-sealed interface Compare extends Command, ControlMessage {
    long digest();

    ActorRef<? extends Entries<?>> replyTo();

    /** Whether the catalog of the peer may lack any entry. */
    boolean partial();

    /** Whether the peer waits for the digest of this node. */
    boolean waiting();
  }

  /** Entries from a peer: a change, or a page of its catalog. It expects {@link EntriesStored}. */
  public non-sealed interface Entries<E> extends Command, ControlMessage {
    List<E> entries();

    NodeId from();

    long round();
  }

  /** A peer has stored the entries of a round. */
  public non-sealed interface EntriesStored extends Command, ControlMessage {
    NodeId from();

    long round();
  }

  /** It is time to look for old removals. */
  public record HorizonDue() implements Command {}

  private record GossipDue() implements Command {}

  private record TimeoutPassed(long round) implements Command {}

  /** No peer has confirmed the catalog within the timeout. */
  private record PeersMissing() implements Command {}

  /** The result of a change. Catalogs add their reasons to reject one. */
  public interface Outcome {}

  /** This node and every reachable peer have stored the change. */
  public record Done() implements Outcome {}

  /** This node has stored the change. These reachable peers have not confirmed it. */
  public record Unconfirmed(Set<NodeId> peers) implements Outcome {}

  /** This node did not store the change and sent it to no peer. */
  public record NotStored(JournalError reason) implements Outcome {}

  /** The journalled event: the catalog has accepted these entries. */
  public interface Adopted<E> extends ControlMessage {
    List<E> entries();
  }

  /**
   * The warning for a change at a node that may have missed others, and whose change most members
   * lack.
   */
  public static final String CUT_OFF =
      "this node is cut off from most members, or was a moment ago; it may lack their changes, and they may lack its own until both merge";

  private static final Duration GOSSIP_EVERY = Duration.ofSeconds(1);
  private static final Duration HORIZON_EVERY = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The time for a peer to store a page. */
  private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(10);

  /** The time that a node with a whole journal waits for a member to become reachable. */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(5);

  /** After a shorter stall, the peers still reach this node, and have sent it their changes. */
  private static final Duration LONG_STALL = Duration.ofMillis(1_500);

  private static final int SNAPSHOT_EVERY = 200;

  /** The number of new peers to compare with at once. Each may send its whole catalog. */
  private static final int MAX_CONCURRENT_REQUESTS = 3;

  /**
   * The dependencies of the actor.
   *
   * @param isDiskFull whether too little space is left for the journal
   * @param isJournalWhole whether the journal holds all changes up to the last stop. A new, damaged
   *     or restored journal does not
   * @param behind receives whether the node is behind; see {@link CatchUp}
   * @param published receives the catalog when it is complete, and after each change
   */
  public record Dependencies<S>(
      NodeId self,
      HybridClock clock,
      BooleanSupplier isDiskFull,
      boolean isJournalWhole,
      Consumer<Boolean> behind,
      Consumer<S> published) {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final CatalogRules<C, S, E> rules;
  private final Dependencies<S> dependencies;
  private final PendingChanges<ActorRef<Outcome>> pending = new PendingChanges<>();
  private final CatalogTransfers<ActorRef<Entries<E>>, E> transfers;

  /** The client whose change is being written; the journal writes one event at a time. */
  private Optional<ActorRef<Outcome>> writing = Optional.empty();

  private final NodeRefs<Command> refsOfPeers;
  private Peers peers = Peers.NONE;
  private final PeerTurn turn;

  /** The peers with which this node has compared since they became reachable. */
  private final Set<NodeId> compared = new HashSet<>();

  private Completeness completeness;
  private final CatchUp catchUp = new CatchUp();
  private final Agreements agreements = new Agreements();
  private long seenStalledNanos = RunningClock.OF_PROCESS.stalledNanos();

  public static <C extends Change, S extends Catalog<S, E>, E> Behavior<Command> create(
      CatalogRules<C, S, E> rules, Dependencies<S> dependencies) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers ->
            Behaviors.supervise(new CatalogKeeper<>(context, timers, rules, dependencies))
                .onFailure(EventRejectedException.class, SupervisorStrategy.restart())));
  }

  private CatalogKeeper(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      CatalogRules<C, S, E> rules,
      Dependencies<S> dependencies) {
    super(
        PersistenceId.ofUniqueId(rules.path()),
        SupervisorStrategy.restartWithBackoff(Duration.ofMillis(500), Duration.ofSeconds(30), 0.2));
    this.context = context;
    this.timers = timers;
    this.rules = rules;
    this.dependencies = dependencies;
    this.refsOfPeers = NodeRefs.ofPeers(rules.path(), context.getSystem());
    this.turn = new PeerTurn(dependencies.self());
    this.transfers = new CatalogTransfers<>(rules::bytesOf);
    this.completeness = Completeness.atStart(dependencies.isJournalWhole());
  }

  @Override
  public S emptyState() {
    return rules.empty();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, 2).withDeleteEventsOnSnapshot();
  }

  /** A snapshot has the format of an event that adds all entries. */
  @Override
  public SnapshotAdapter<S> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(S catalog) {
        return rules.adopted(List.copyOf(catalog.encoded()));
      }

      @Override
      @SuppressWarnings("unchecked") // the journal of a catalog holds only its events
      public S fromJournal(Object snapshot) {
        return rules.empty().with(((Adopted<E>) snapshot).entries());
      }
    };
  }

  @Override
  public CommandHandler<Command, Adopted<E>, S> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(rules.changes(), this::onChange)
        .onCommand(PeersChanged.class, this::onPeersChanged)
        .onCommand(RingKnown.class, this::onRingKnown)
        .onCommand(RingMissing.class, this::onRingMissing)
        .onCommand(RingCreated.class, this::onRingCreated)
        .onCommand(Compare.class, this::onCompare)
        .onCommand(Entries.class, this::onEntries)
        .onCommand(EntriesStored.class, this::onEntriesStored)
        .onCommand(HorizonDue.class, this::onHorizonDue)
        .onCommand(GossipDue.class, this::onGossipDue)
        .onCommand(TimeoutPassed.class, this::onTimeoutPassed)
        .onCommand(PeersMissing.class, this::onPeersMissing)
        .build();
  }

  @Override
  public EventHandler<S, Adopted<E>> eventHandler() {
    return (catalog, adopted) -> catalog.with(adopted.entries());
  }

  @Override
  public SignalHandler<S> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.class, (catalog, signal) -> onRecovered(catalog))
        .onSignal(
            JournalPersistRejected.class,
            (catalog, signal) -> onNotStored(JournalError.NOT_ENCODABLE))
        .onSignal(
            JournalPersistFailed.class, (catalog, signal) -> onNotStored(JournalError.WRITE_FAILED))
        .build();
  }

  /** Also runs after a failed write, which has cancelled all timers. */
  private void onRecovered(S catalog) {
    rules.onRecovered();
    timers.startTimerWithFixedDelay(new GossipDue(), GOSSIP_EVERY);
    timers.startTimerWithFixedDelay(new HorizonDue(), HORIZON_EVERY);
    pending.rounds().forEach(round -> await(round, TIMEOUT));
    transfers.rounds().forEach(round -> await(round, PAGE_TIMEOUT));
    awaitConfirmation();
    publish(catalog);
  }

  private void awaitConfirmation() {
    if (isWaiting()) timers.startSingleTimer(new PeersMissing(), CONFIRMATION_TIMEOUT);
  }

  private void publish(S catalog) {
    if (completeness.hasRing() && !completeness.isPartial()) rules.onStored(catalog);
    if (completeness.isComplete()) dependencies.published().accept(catalog);
  }

  private Effect<Adopted<E>, S> apply(S catalog, Completeness next) {
    boolean wasComplete = completeness.isComplete();
    completeness = next;
    if (!wasComplete) publish(catalog);
    return Effect().none();
  }

  private void onNotStored(JournalError reason) {
    writing.ifPresent(client -> client.tell(new NotStored(reason)));
    writing = Optional.empty();
  }

  private Effect<Adopted<E>, S> onChange(S catalog, C change) {
    ActorRef<Outcome> client = change.replyTo();
    CatalogRules.Decision<E> decision =
        rules.decide(
            catalog,
            change,
            new CatalogRules.Status(
                completeness.hasRing(), completeness.isComplete(), peers, catchUp.reachesAll()));
    if (decision instanceof CatalogRules.Write<E> write) return write(write.entry(), client);
    if (decision instanceof CatalogRules.Resend<E> resend)
      sendToPeers(List.of(resend.entry()), client);
    if (decision instanceof CatalogRules.Reject<E> reject) client.tell(reject.reason());
    return Effect().none();
  }

  private Effect<Adopted<E>, S> write(E entry, ActorRef<Outcome> client) {
    if (dependencies.isDiskFull().getAsBoolean()) {
      client.tell(new NotStored(JournalError.DISK_FULL));
      return Effect().none();
    }
    writing = Optional.of(client);
    return Effect()
        .persist(rules.adopted(List.of(entry)))
        .thenRun(now -> {
          writing = Optional.empty();
          publish(now);
          sendToPeers(List.of(entry), client);
        });
  }

  private void sendToPeers(List<E> entries, ActorRef<Outcome> client) {
    Set<NodeId> readers = peers.reachable();
    if (readers.isEmpty()) {
      client.tell(new Done());
      return;
    }
    long round = pending.add(readers, client);
    for (NodeId peer : readers) ref(peer).tell(rules.entries(entries, dependencies.self(), round));
    await(round, TIMEOUT);
  }

  private void await(long round, Duration timeout) {
    timers.startSingleTimer(round, new TimeoutPassed(round), timeout);
  }

  @SuppressWarnings("unchecked") // peers send entries of this catalog
  private Effect<Adopted<E>, S> onEntries(S catalog, Entries<?> received) {
    List<E> wanted = catalog.wanted(((Entries<E>) received).entries());
    if (wanted.isEmpty()) {
      confirm(received);
      return Effect().none();
    }
    // Without a confirmation, the peer sends the entries again.
    if (dependencies.isDiskFull().getAsBoolean()) return Effect().none();
    return Effect()
        .persist(rules.adopted(wanted))
        .thenRun(now -> {
          publish(now);
          confirm(received);
          if (needsDigest()) compare(now, received.from());
        });
  }

  private void confirm(Entries<?> received) {
    ref(received.from()).tell(rules.entriesStored(dependencies.self(), received.round()));
  }

  private Effect<Adopted<E>, S> onEntriesStored(S catalog, EntriesStored stored) {
    pending
        .confirm(stored.round(), stored.from())
        .ifPresent(client -> {
          timers.cancel(stored.round());
          client.tell(new Done());
        });
    transfers.confirm(stored.round()).ifPresent(this::send);
    return Effect().none();
  }

  /** A peer that has become unreachable meanwhile does not make the change fail. */
  private Effect<Adopted<E>, S> onTimeoutPassed(S catalog, TimeoutPassed timeout) {
    pending
        .remove(timeout.round())
        .ifPresent(change -> {
          Set<NodeId> missing = new TreeSet<>(change.awaited());
          missing.retainAll(peers.reachable());
          change.client().tell(missing.isEmpty() ? new Done() : new Unconfirmed(missing));
        });
    transfers.abandon(timeout.round());
    return Effect().none();
  }

  private Effect<Adopted<E>, S> onCompare(S catalog, Compare compare) {
    if (compare.digest() != catalog.digest())
      transfers
          .begin(compare.replyTo().<Entries<E>>unsafeUpcast(), catalog::encoded)
          .ifPresent(this::send);
    else if (!compare.partial()) sender(compare).ifPresent(this::onEqualCatalog);
    if (compare.waiting()) compare.replyTo().unsafeUpcast().tell(digest(catalog, false));
    if (completeness.isComplete()) return Effect().none();
    return apply(
        catalog,
        sender(compare)
            .map(peer ->
                completeness.onDigest(peer, compare.digest(), compare.partial(), catalog.digest()))
            .orElse(completeness));
  }

  private void onEqualCatalog(NodeId peer) {
    agreements.onEqualCatalog(peer, dependencies.clock().now().millis());
    if (catchUp.isBehind()) follow(it -> it.onEqualCatalog(peer));
  }

  /** The message has no id, in any version. */
  private Optional<NodeId> sender(Compare compare) {
    String address = compare.replyTo().path().address().toString();
    return peers.byId().values().stream()
        .filter(peer -> peer.address().equals(address))
        .map(Peers.Peer::id)
        .findAny();
  }

  private void send(CatalogTransfers.Page<ActorRef<Entries<E>>, E> page) {
    page.to().tell(rules.entries(page.entries(), dependencies.self(), page.round()));
    await(page.round(), PAGE_TIMEOUT);
  }

  /** The peers receive the horizon when they compare. */
  private Effect<Adopted<E>, S> onHorizonDue(S catalog, HorizonDue due) {
    if (!completeness.isComplete() || dependencies.isDiskFull().getAsBoolean())
      return Effect().none();
    Optional<E> horizon =
        rules.horizon(catalog, agreements.settledTime(dependencies.clock().now().millis()));
    if (horizon.isEmpty()) return Effect().none();
    return Effect().persist(rules.adopted(List.of(horizon.get()))).thenRun(this::publish);
  }

  private Effect<Adopted<E>, S> onGossipDue(S catalog, GossipDue due) {
    long stalled = RunningClock.OF_PROCESS.stalledNanos();
    if (stalled - seenStalledNanos > LONG_STALL.toNanos()) follow(CatchUp::onOwnStall);
    seenStalledNanos = stalled;
    compareWithNewPeers(catalog);
    turn.next(peers.reachable()).ifPresent(peer -> compare(catalog, peer));
    return Effect().none();
  }

  private Effect<Adopted<E>, S> onPeersChanged(S catalog, PeersChanged changed) {
    peers = changed.peers();
    follow(it -> it.onPeers(peers.reachable()));
    compareWithNewPeers(catalog);
    return Effect().none();
  }

  private void compareWithNewPeers(S catalog) {

    Set<NodeId> readers = new TreeSet<>(peers.reachable());
    compared.retainAll(readers);
    readers.removeAll(compared);
    readers.stream()
        .limit(MAX_CONCURRENT_REQUESTS)
        .forEach(peer -> {
          compared.add(peer);
          compare(catalog, peer);
        });
  }

  private void compare(S catalog, NodeId peer) {
    ref(peer).tell(digest(catalog, needsDigest()));
  }

  private boolean needsDigest() {
    return isWaiting() || catchUp.isBehind();
  }

  private void follow(Consumer<CatchUp> event) {
    event.accept(catchUp);
    dependencies.behind().accept(catchUp.isBehind());
  }

  private Compare digest(S catalog, boolean isWaiting) {
    return rules.compare(catalog.digest(), context.getSelf(), completeness.isPartial(), isWaiting);
  }

  private boolean isWaiting() {
    return completeness.hasRing() && !completeness.isComplete();
  }

  private Effect<Adopted<E>, S> onRingKnown(S catalog, RingKnown ring) {
    follow(it -> it.onRing(ring.others()));
    agreements.onRing(ring.others());
    boolean isFirst = !completeness.hasRing();
    apply(catalog, completeness.onRing(ring.others(), catalog.digest()));
    if (isFirst && isWaiting()) {
      awaitConfirmation();
      // Digests from before the ring have not counted.
      compared.clear();
      compareWithNewPeers(catalog);
    }
    return Effect().none();
  }

  private Effect<Adopted<E>, S> onRingMissing(S catalog, RingMissing missing) {
    return apply(catalog, completeness.onNoRing());
  }

  private Effect<Adopted<E>, S> onRingCreated(S catalog, RingCreated created) {
    return apply(catalog, completeness.onNothingToReceive());
  }

  private Effect<Adopted<E>, S> onPeersMissing(S catalog, PeersMissing missing) {
    if (completeness.isPartial())
      context
          .getLog()
          .warn(
              "{} may be incomplete: the journal is new, damaged or restored, and no member has"
                  + " confirmed them within {} s. The node rejects clients until one does",
              rules.subject(),
              CONFIRMATION_TIMEOUT.toSeconds());
    follow(CatchUp::onAlone);
    apply(catalog, completeness.onTimeout(peers.reachable()));
    if (!completeness.isPartial()) awaitConfirmation();
    return Effect().none();
  }

  private ActorRef<Command> ref(NodeId peer) {
    return refsOfPeers.on(peer, peers);
  }
}
