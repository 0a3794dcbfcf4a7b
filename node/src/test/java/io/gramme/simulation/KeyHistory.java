package io.gramme.simulation;

import io.gramme.causality.Context;
import io.gramme.causality.Dot;
import io.gramme.causality.Events;
import io.gramme.causality.Siblings;
import io.gramme.causality.TrueHistory;
import io.gramme.causality.Version;
import io.gramme.causality.VersionVector;
import io.gramme.datatypes.RandomUpdate;
import io.gramme.model.Durability;
import io.gramme.model.NodeId;
import io.gramme.model.Payload;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** The exact history of one key, and the checks of its invariants. */
final class KeyHistory {

  private static final Comparator<Version> BY_AGE =
      Comparator.comparing(Version::time).thenComparing(Version::dot);

  private final Item item;
  private final boolean vectorsNameEverything;
  private final TrueHistory history = new TrueHistory();
  private final MapHistory updates = new MapHistory();
  private final Map<Durability, TreeMap<NodeId, Events>> everStored =
      new EnumMap<>(Durability.class);
  private final Map<Payload, PendingWrite> sent = new IdentityHashMap<>();
  private final Map<Siblings, Integer> createdWith = new IdentityHashMap<>();
  private Events acknowledged = Events.NONE;
  private final TreeMap<NodeId, Events> synced = new TreeMap<>();
  private Events reaped = Events.NONE;

  KeyHistory(Item item, boolean vectorsNameEverything) {
    this.item = item;
    // The past of a map is never pruned.
    this.vectorsNameEverything = vectorsNameEverything || item.isMap();
    for (Durability durability : Durability.values()) everStored.put(durability, new TreeMap<>());
  }

  Item item() {
    return item;
  }

  Events acknowledged() {
    return acknowledged;
  }

  /** The numbers of these versions, for the trace. */
  Events numbersOf(Siblings siblings) {
    return history.numbersOf(siblings);
  }

  /** Records that a client sends a write. Each request has a payload object of its own. */
  void sent(Payload payload, PendingWrite write) {
    sent.put(payload, write);
  }

  /**
   * Records the version that a node creates for a request.
   *
   * @param before versions that the node stored before
   * @param after versions that the node stores now, and returns to its coordinator
   * @return the number of the version
   */
  int created(Payload request, Version version, Siblings before, Siblings after) {
    PendingWrite write = sent.get(request);
    Events seen = write.hasContext() ? write.seen() : seenWithoutContext(before);
    int number =
        write
            .update()
            .map(update -> updated(version, update, before, write.seen()))
            .orElseGet(() -> created(version, seen));
    createdWith.put(after, number);
    return number;
  }

  /** The number of the version whose creation returned this object. */
  int createdWith(Siblings siblings) {
    return createdWith.get(siblings);
  }

  /** Records a new version. It fails if the dot was used before. */
  private int created(Version version, Events seen) {
    try {
      return history.add(version, seen);
    } catch (AssertionError e) {
      throw broken("I2: the dot " + version.dot() + " is used twice");
    }
  }

  /**
   * Records an update of a map. It fails if the dot was used before, or if an increment counts
   * twice.
   *
   * @param before versions that the coordinator stored before; the new version supersedes them
   * @param read writes that the client had read
   */
  private int updated(Version version, RandomUpdate update, Siblings before, Events read) {
    Events past = coveredBy(before);
    int number = created(version, past);
    if (!updates.add(version, update, dotsOf(past), dotsOf(read)))
      throw broken("update " + number + " has an increment that was applied before");
    return number;
  }

  private Set<Dot> dotsOf(Events events) {
    Set<Dot> dots = new HashSet<>();
    for (int number : events.toArray()) dots.add(history.versions().get(number).dot());
    return dots;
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
   * Records that a client received an acknowledgement.
   *
   * @param count number of disks that must have stored the write
   */
  void acknowledge(int number, Durability durability, int count) {
    long stored =
        everStored.get(durability).values().stream().filter(all -> all.contains(number)).count();
    if (stored < count)
      throw broken(
          "I1: write "
              + number
              + " is acknowledged as on "
              + count
              + " disks, "
              + durability
              + ", and was on "
              + stored);
    acknowledged = acknowledged.and(number);
  }

  /** The writes that these siblings preserve: themselves and all that they supersede. */
  Events coveredBy(Siblings siblings) {
    Events covered = history.knownThrough(history.numbersOf(siblings));
    if (item.settings().keepsSiblings() || siblings.isEmpty()) return covered;
    Version newest = siblings.newest().versions().get(0);
    List<Version> all = history.versions();
    for (int number = 0; number < all.size(); number++) {
      if (BY_AGE.compare(all.get(number), newest) <= 0) covered = covered.and(number);
    }
    return covered;
  }

  /** The acknowledged writes that are lost if only these remain. */
  Events lostWithout(Events covered) {
    return acknowledged.without(covered).without(reaped);
  }

  /** Records that a machine has a new disk. */
  void wiped(NodeId node) {
    synced.remove(node);
  }

  /** Checks that values are deleted only after they expired. */
  void checkExpired(Siblings siblings, long trueMillis) {
    OptionalLong first = siblings.firstExpiryMillis();
    if (first.isPresent() && first.getAsLong() > trueMillis)
      throw broken(
          "I1: a value is deleted "
              + (first.getAsLong() - trueMillis) / 1_000
              + " s before it expires");
  }

  /** Whether a machine has synced these versions. */
  boolean hasSynced(NodeId node, Siblings siblings) {
    return synced.getOrDefault(node, Events.NONE).containsAll(history.numbersOf(siblings));
  }

  /** Whether a machine has synced these versions or later ones. */
  boolean hasEverSynced(NodeId node, Siblings siblings) {
    Events ever = everStored.get(Durability.SYNC).getOrDefault(node, Events.NONE);
    return ever.containsAll(history.numbersOf(siblings));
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
    if (item.isMap()) return history.numbersOf(MapHistory.visible(siblings));
    return history.numbersOf(new Siblings(siblings.values().toList()));
  }

  /**
   * The writes that a write without a context supersedes: the tombstones of the coordinator, if it
   * has no other version.
   *
   * @param held versions that the coordinator stores
   */
  private Events seenWithoutContext(Siblings held) {
    boolean areAlone = held.versions().stream().allMatch(Version::isTombstone);
    return areAlone ? knownThrough(held, held.seen()) : Events.NONE;
  }

  /**
   * Records the versions that a client received, and checks them.
   *
   * @return all writes that the client now knows
   */
  Events returned(Siblings siblings, Context context) {
    checkSiblings("a reader", siblings);
    checkClaims(siblings, context.seen());
    return knownThrough(siblings, context.seen());
  }

  /** Checks that a context covers only writes that a reader of these siblings knows. */
  void checkClaims(Siblings siblings, VersionVector context) {
    if (!item.settings().keepsSiblings()) return;
    Events known = history.knownThrough(history.numbersOf(siblings));
    Events claimed = history.claimedBy(context);
    if (!known.containsAll(claimed))
      throw broken("I2: a context claims " + claimed + ", its reader is shown " + known);
  }

  /** With last-write-wins, a returned version also stands for all earlier ones. */
  private Events knownThrough(Siblings returned, VersionVector claimed) {
    Events known = history.knownThrough(history.numbersOf(returned));
    return item.settings().keepsSiblings() ? known : known.and(history.claimedBy(claimed));
  }

  /** Checks that the siblings are exactly the writes that do not supersede each other. */
  void checkSiblings(String holder, Siblings siblings) {
    Events held = history.numbersOf(siblings);
    Events maximal = history.maximal(held);
    if (vectorsNameEverything && !held.equals(maximal))
      throw broken(
          "I2: " + holder + " holds " + held + ", of which the true siblings are " + maximal);
    if (!item.settings().keepsSiblings() && siblings.size() > 1)
      throw broken("the last write should win, and " + holder + " holds " + held);
    if (item.isMap())
      updates
          .wrongValue(siblings, dotsOf(coveredBy(siblings)))
          .ifPresent(
              value -> {
                throw broken(holder + " shows " + value);
              });
    checkDeleted(holder, siblings);
  }

  /** Checks that a read returned all writes that were acknowledged before it began. */
  void checkFresh(Siblings siblings, Events earlier) {
    Events missing = earlier.without(coveredBy(siblings)).without(reaped);
    if (!missing.isEmpty())
      throw broken("a read with R + W > N misses " + missing + ", acknowledged before it began");
  }

  /** Checks at the end that version vectors order each pair of writes correctly. */
  void checkEveryPair() {
    try {
      history.checkEveryPair(vectorsNameEverything && item.settings().keepsSiblings(), List.of());
    } catch (AssertionError e) {
      throw broken("I2: " + e.getMessage());
    }
  }

  int writes() {
    return history.versions().size();
  }

  InvariantBrokenException broken(String what) {
    return new InvariantBrokenException(item.number(), what);
  }
}
