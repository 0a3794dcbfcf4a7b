package io.gramme.simulation.values;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Events;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.TrueHistory;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.WriteOutcome.Written;
import io.gramme.simulation.ViolationException;
import io.gramme.storage.Loss;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The exact history of one key, and the checks of its invariants. */
final class KeyHistory {

  private static final Comparator<Version> BY_AGE =
      Comparator.comparing(Version::time).thenComparing(Version::dot);

  private final Item item;

  private final TrueHistory history = new TrueHistory();
  private final RequestHistory requests;
  private final Optional<UpdateHistory> updates;
  private final Map<Durability, TreeMap<NodeId, Events>> everStored =
      new EnumMap<>(Durability.class);
  private Events acknowledged = Events.NONE;
  private final TreeMap<NodeId, Events> synced = new TreeMap<>();
  private Events reaped = Events.NONE;
  private Events syncedByReplica = Events.NONE;
  private Events onLostDisks = Events.NONE;

  /** The writes that were acknowledged with a sync, and whose disks all survive. */
  private Events durable = Events.NONE;

  /** The writes whose last safe copy a fault has taken: row "any write". */
  private Events endangered = Events.NONE;

  /**
   * The writes that no replica had after the loss of a disk, so that a quorum may lack them: limit
   * "Reads after a lost disk".
   */
  private Events withoutQuorum = Events.NONE;

  private final Map<NodeId, Long> lastLossMillis = new HashMap<>();

  KeyHistory(Item item) {
    this.item = item;
    this.requests = new RequestHistory(item);
    this.updates = item.type().map(UpdateHistory::new);
    for (Durability durability : Durability.values()) everStored.put(durability, new TreeMap<>());
  }

  Item item() {
    return item;
  }

  Events acknowledged() {
    return acknowledged;
  }

  /** The acknowledged writes that a read with R + W &gt; N must return. */
  Events inQuorum() {
    return acknowledged.without(withoutQuorum);
  }

  Events endangered() {
    return endangered;
  }

  Events syncedByReplica() {
    return syncedByReplica;
  }

  /** Records that a replica has synced these siblings in a record. */
  void syncedByReplica(Siblings siblings) {
    syncedByReplica = syncedByReplica.and(coveredBy(siblings));
  }

  /** Checks that some replica has synced all versions of a removed hint, or later ones. */
  void checkDelivered(Siblings hinted) {
    if (!syncedByReplica.containsAll(numbersOf(hinted)))
      throw broken("I1: a removed hint is on no replica");
  }

  /** All writes, by their numbers. */
  List<Version> versions() {
    return history.versions();
  }

  /** The writes that a reaped tombstone had superseded, and those tombstones. */
  Events reaped() {
    return reaped;
  }

  /** The writes that a vector covers. */
  Events claimedBy(VersionVector vector) {
    return history.claimedBy(vector);
  }

  /** The numbers of these versions, for the trace. */
  Events numbersOf(Siblings siblings) {
    return history.numbersOf(siblings);
  }

  RequestHistory requests() {
    return requests;
  }

  /**
   * Records the version that a node creates for a request.
   *
   * @param before versions that the node stored before
   * @param readByNode versions that the origin had read before it sent a reset
   */
  void created(ClientRequest request, Version version, Siblings before) {
    Events seen =
        request.hasContext() ? request.seenVersions() : seenWithoutContext(before, version);
    Events past = updates.isPresent() ? coveredBy(before) : seen.and(losersOf(before, version));
    add(version, past, updates.isPresent() ? past : seen);
    requests.created(request, version);
    updates.ifPresent(it ->
        it.add(
            version,
            request,
            Set.copyOf(dotsOf(past)),
            Set.copyOf(dotsOf(request.seenVersions()))));
  }

  /** Records the version of a copy whose time an origin has raised. */
  void raised(ClientRequest request, Version version, Siblings before) {
    requests.onRaise(request, version);
    if (updates.isEmpty()) {
      created(request, version, before);
      return;
    }
    Events past = coveredBy(before);
    add(version, past, past);
    requests.createdAgain(request, version);
    updates.get().addRaise(version, request, Set.copyOf(dotsOf(past)));
  }

  /**
   * Checks that a request wins over earlier writes.
   *
   * @param stored the merged versions of all replicas
   */
  void checkWins(ClientRequest request, Events earlier, Siblings stored) {
    Optional<ClientRequest> winner = Optional.empty();
    if (updates.isPresent())
      winner = updates.get().winningOver(request, stored, dotsOf(coveredBy(stored)));
    else if (!item.settings().keepsSiblings() && !stored.isEmpty() && requests.isApplied(request))
      winner = Optional.of(requests.ofVersion(numbersOf(stored.newest()).toArray()[0]));
    if (winner
        .filter(it -> it != request && requests.requestsOf(earlier).contains(it.number()))
        .isPresent())
      throw broken(
          "I8: "
              + winner.get()
              + " wins over "
              + request
              + ", although majorities acknowledged them in this order");
  }

  /** With last-write-wins, a version supersedes those of its coordinator if it wins over them. */
  private Events losersOf(Siblings held, Version version) {
    boolean wins = held.versions().stream().allMatch(it -> BY_AGE.compare(it, version) < 0);
    return !item.settings().keepsSiblings() && wins ? known(held, held.seen()) : Events.NONE;
  }

  /** Records a new version. It fails if the dot was used before. */
  private void add(Version version, Events past, Events read) {
    try {
      history.add(version, past, read);
    } catch (AssertionError e) {
      throw broken("I2: the dot " + version.dot() + " is used twice");
    }
  }

  private List<Dot> dotsOf(Events events) {
    return Arrays.stream(events.toArray())
        .mapToObj(it -> history.versions().get(it).dot())
        .toList();
  }

  /** Records that a disk stores siblings with at least this durability. */
  void stored(NodeId node, Siblings siblings, Durability durability) {
    Events covered = coveredBy(siblings);
    if (durability == Durability.SYNC) synced.merge(node, history.numbersOf(siblings), Events::and);
    for (Durability least : Durability.values()) {
      if (least.compareTo(durability) <= 0) everStored.get(least).merge(node, covered, Events::and);
    }
  }

  /**
   * Records that a node acknowledges a request. One of its copies must be on enough disks.
   *
   * @param held versions that are safe on some disk now. A fault may have destroyed a copy since
   *     its replicas responded, because the oracle protects only acknowledged ones
   * @param count number of disks that must have stored it with the durability
   * @param syncedCount number of disks that must have synced it
   */
  void acknowledge(
      ClientRequest request,
      Written written,
      Events held,
      Durability durability,
      int count,
      int syncedCount) {
    Events returned =
        coveredBy(written.siblings()).and(known(written.siblings(), written.context().seen()));
    for (int copy : requests.copiesOf(Events.NONE.and(request.number()), returned).toArray()) {
      if (!isStored(copy, durability, count, syncedCount)) continue;
      // Row "any write".
      if (!held.contains(copy)) return;
      acknowledged = acknowledged.and(copy);
      if ((durability == Durability.SYNC || syncedCount > 0) && !onLostDisks.contains(copy))
        durable = durable.and(copy);
      return;
    }
    // With last-write-wins, two deletes with the same time are one version.
    boolean isSameDelete =
        !item.settings().keepsSiblings() && request.isDelete() && written.siblings().isDeleted();

    // A late copy can create a tombstone of its own after another copy has found an equal one.
    if (isSameDelete
        && (!requests.isApplied(request)
            || requests.hasCopyAt(request, written.siblings().latestTime()))) {
      for (int equal : numbersOf(written.siblings()).toArray())
        if (isStored(equal, durability, count, syncedCount)) return;
    }
    throw broken(
        "I1: " + request + " is acknowledged before " + count + " disks have it, " + durability);
  }

  private boolean isStored(int number, Durability durability, int count, int syncedCount) {
    return disksWith(number, durability) >= count
        && disksWith(number, Durability.SYNC) >= syncedCount;
  }

  private long disksWith(int number, Durability durability) {
    return everStored.get(durability).values().stream().filter(all -> all.contains(number)).count();
  }

  /** The writes that these siblings preserve: themselves and all that they supersede. */
  Events coveredBy(Siblings siblings) {
    Events covered = history.knownThrough(history.numbersOf(siblings));
    if (item.settings().keepsSiblings() || siblings.isEmpty()) return covered;
    // Row "one of two concurrent writes".
    Version newest = siblings.newest().versions().get(0);
    List<Version> all = history.versions();
    BitSet discarded = new BitSet();
    for (int number = 0; number < all.size(); number++) {
      if (BY_AGE.compare(all.get(number), newest) <= 0) discarded.set(number);
    }
    return covered.and(new Events(discarded));
  }

  /** The acknowledged writes that are lost if only these remain. */
  Events lostWithout(Events covered) {
    return acknowledged.without(covered).without(reaped);
  }

  /**
   * Records that a machine has lost its disk.
   *
   * @param kept the synced versions that the loss has left
   * @param onReplicas the writes that the replicas still have
   */
  void onDiskLoss(NodeId node, Siblings kept, Events onReplicas) {
    Events stored = everStored.get(Durability.BUFFERED).getOrDefault(node, Events.NONE);
    synced.put(node, history.numbersOf(kept));
    onLostDisks = onLostDisks.and(stored);
    durable = durable.without(stored);
    withoutQuorum = withoutQuorum.and(stored.without(onReplicas));
  }

  /** Checks that a fault has taken no write that was acknowledged with a sync. */
  void checkSynced(Events held, Loss loss) {
    Events lost = durable.without(held).without(reaped);
    if (!lost.isEmpty()) throw broken("I1: synced, but on no disk after " + loss + ": " + lost);
  }

  /**
   * Records that a machine has lost writes.
   *
   * @param unsafe those that have no safe copy elsewhere
   * @return the acknowledged ones, which are no longer promised
   */
  Events onLoss(NodeId node, long nowMillis, Events unsafe) {
    lastLossMillis.put(node, nowMillis);
    Events before = acknowledged;
    endangered = endangered.and(unsafe.without(reaped));
    acknowledged = acknowledged.without(unsafe.without(reaped));
    durable = durable.without(unsafe);
    return before.without(acknowledged);
  }

  /** Whether a machine may have lost writes since a time of the timeline. */
  boolean hasLostSince(NodeId node, long millis) {
    return lastLossMillis.getOrDefault(node, Long.MIN_VALUE) >= millis;
  }

  /** Checks that these siblings have no tombstone for a value that expires after a time. */
  void checkNotExpiredEarly(Siblings siblings, long trueMillis) {
    for (Version stored : siblings.versions()) {
      if (!stored.isTombstone()) continue;
      Version written = history.versions().get(numbersOf(Siblings.of(stored)).toArray()[0]);
      long earlyMillis =
          written.isTombstone() ? 0 : written.expiresMillis().orElse(Long.MAX_VALUE) - trueMillis;
      if (earlyMillis > 0)
        throw broken("I1: a value is deleted " + earlyMillis / 1_000 + " s before it expires");
    }
  }

  /** Whether a machine has synced these versions. */
  boolean hasSynced(NodeId node, Siblings siblings) {
    return synced.getOrDefault(node, Events.NONE).containsAll(history.numbersOf(siblings));
  }

  /**
   * Records that a tombstone is reaped.
   *
   * @return whether it is the first time
   */
  boolean reap(Siblings siblings) {
    Events before = reaped;
    reaped = reaped.and(coveredBy(siblings));
    return !before.containsAll(reaped);
  }

  /** Checks that no value exists whose tombstone was reaped. */
  void checkDeleted(String holder, Siblings siblings) {
    Events held = visible(siblings);
    Events back = held.without(held.without(reaped));
    if (!back.isEmpty())
      throw broken("I7: " + holder + " holds " + back + ", whose tombstone was reaped");
  }

  /** The writes whose values a client can read. */
  private Events visible(Siblings siblings) {
    if (updates.isPresent()) return history.numbersOf(UpdateHistory.visible(siblings));
    return history.numbersOf(new Siblings(siblings.distinct().values().toList()));
  }

  /**
   * The writes that a write without a context supersedes: the tombstones of the coordinator, if it
   * has no other version and they are earlier.
   *
   * @param held versions that the coordinator stores
   */
  private Events seenWithoutContext(Siblings held, Version version) {
    boolean areAlone = held.distinct().versions().stream().allMatch(Version::isTombstone);
    boolean areEarlier = held.latestTime().compareTo(version.time()) < 0;
    return areAlone && areEarlier ? known(held, held.seen()) : Events.NONE;
  }

  /**
   * Records the versions that a client received, and checks them.
   *
   * @return all writes that the client now knows
   */
  Events returned(Siblings siblings, Context context) {
    checkReader("a reader", siblings, context.seen());
    if (item.settings().durability() == Durability.SYNC) checkEverSynced(siblings);
    return known(siblings, context.seen());
  }

  /** Checks that a client receives no version that a loss of power could take from the ring. */
  private void checkEverSynced(Siblings siblings) {
    Events unsynced = numbersOf(siblings);
    for (Events ofNode : everStored.get(Durability.SYNC).values())
      unsynced = unsynced.without(ofNode);
    if (!unsynced.isEmpty())
      throw broken("I1: a client receives " + unsynced + ", which no disk has synced");
  }

  /** Checks the siblings of a replica, and what a reader of them would receive. */
  void checkStored(String holder, Siblings siblings) {
    checkMaximal(holder, siblings);
    checkReader(holder, siblings.distinct(), siblings.context());
  }

  private void checkReader(String holder, Siblings shown, VersionVector context) {
    checkMaximal(holder, shown);
    checkClaims(shown, context);
    checkDeleted(holder, shown);
    Events known = known(shown, context);
    if (updates.isPresent()) {
      Optional<String> wrong = updates.get().wrongValue(shown, dotsOf(known));
      if (wrong.isPresent()) throw broken("I8: " + holder + " shows " + wrong.get());
    } else if (item.settings().keepsSiblings()) {
      requests.checkShown(
          holder, visible(shown), known.without(history.maximal(known)).and(reaped));
    } else {
      requests.checkShown(holder, visible(shown), reaped);
    }
  }

  /** Checks that a context covers only writes that a reader of these siblings knows. */
  void checkClaims(Siblings siblings, VersionVector context) {
    Events known = known(siblings, context);
    Events claimed = history.claimedBy(context);
    if (!known.containsAll(claimed))
      throw broken("I2: a context claims " + claimed + ", its reader is shown " + known);
  }

  /**
   * The versions that a reader knows: those that it receives, those that they supersede, and other
   * copies of their requests in its context. With last-write-wins, a version also stands for all
   * that it has discarded.
   */
  private Events known(Siblings shown, VersionVector context) {
    Events known = history.knownThrough(history.numbersOf(shown));
    Events claimed = history.claimedBy(context);
    if (!item.settings().keepsSiblings()) return known.and(claimed);
    while (true) {
      Events copies = requests.copiesOf(requests.requestsOf(known), claimed.without(known));
      if (copies.isEmpty()) return known;
      known = known.and(history.knownThrough(copies));
    }
  }

  /** Checks that the siblings are exactly the writes that do not supersede each other. */
  private void checkMaximal(String holder, Siblings siblings) {
    Events held = history.numbersOf(siblings);
    Events maximal = history.maximal(held);
    if (!held.equals(maximal))
      throw broken(
          "I2: " + holder + " holds " + held + ", of which the true siblings are " + maximal);
    if (!item.settings().keepsSiblings() && siblings.size() > 1)
      throw broken("the last write should win, and " + holder + " holds " + held);
  }

  /** Checks that a read returned all requests that were acknowledged before it began. */
  void checkFresh(Siblings siblings, Events known, Events earlier) {
    Events returned = requests.requestsOf(coveredBy(siblings).and(known).and(reaped));
    Events missing =
        requests.requestsOf(earlier.without(withoutQuorum).without(endangered)).without(returned);
    if (!missing.isEmpty())
      throw broken(
          "a read with R + W > N misses the requests " + missing + ", acknowledged before");
  }

  /** Checks at the end that version vectors order each pair of writes correctly. */
  void checkEveryPair(VersionVector gone) {
    try {
      history.checkEveryPair(item.settings().keepsSiblings(), gone, List.of());
    } catch (AssertionError e) {
      throw broken("I2: " + e.getMessage());
    }
  }

  int writes() {
    return history.versions().size();
  }

  ViolationException broken(String what) {
    return new ViolationException(item.key(), what);
  }
}
