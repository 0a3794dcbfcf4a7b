package io.gramme.simulation;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingHistory;
import io.gramme.core.ring.RingVersion;
import java.util.List;

/** The ring and the bucket properties that one machine stores, with a model of their gossip. */
final class Journal {

  private final Machine machine;
  private final World world;
  private Ring ring;
  private RingHistory history;
  private BucketCatalog catalog;
  private long deafUntilMillis;

  Journal(Machine machine, Ring ring, BucketCatalog catalog) {
    this.machine = machine;
    this.world = machine.world;
    this.ring = ring;
    this.history = RingHistory.of(ring.version());
    this.catalog = catalog;
  }

  /** The higher version, with the marks of both. */
  static Ring merged(Ring one, Ring other) {
    if (one == other) return one;
    if (!one.id().equals(other.id()))
      return other.version().epoch() > one.version().epoch() ? other : one;
    Ring both = one.with(one.marks().merge(other.marks()));
    return both != one && both.equals(other) ? other : both;
  }

  static BucketCatalog merged(BucketCatalog one, BucketCatalog other) {
    if (one == other) return one;
    BucketCatalog both = one.with(other.entries());
    if (both.equals(one)) return one;
    return both.equals(other) ? other : both;
  }

  Ring ring() {
    return ring;
  }

  List<RingVersion> ringHistory() {
    return history.versions();
  }

  BucketCatalog catalog() {
    return catalog;
  }

  /** Another directory has another ring. A member confirms its properties before it stores data. */
  void replace(Ring other) {
    if (other != ring) world.members.onRingChanged();
    ring = other;
    history = RingHistory.of(other.version());
  }

  void ignoreGossip(long millis) {
    deafUntilMillis = world.now() + millis;
  }

  /** Stores what is new in a ring, and passes it on. */
  void learn(Ring other) {
    Ring before = ring;
    ring = merged(ring, other);
    if (ring == before) return;
    history = history.adopt(ring.version());
    world.members.onRingChanged();
    world.note(() -> machine.id + " has " + Messages.text(ring));
    machine.process().ifPresent(NodeProcess::onRing);
    gossip();
  }

  /** Stores what is new in bucket properties, and passes it on. */
  void learn(BucketCatalog other) {
    BucketCatalog before = catalog;
    catalog = merged(catalog, other);
    if (catalog == before) return;
    world.note(() -> machine.id + " has new bucket properties");
    machine.process().ifPresent(NodeProcess::onCatalog);
    gossip();
  }

  /** Sends the ring and the bucket properties to the machines that lack a part of them. */
  void gossip() {
    Ring sent = ring;
    BucketCatalog properties = catalog;
    for (Machine peer : world.members.all()) {
      if (peer.process().isEmpty()) continue;
      Journal theirs = peer.journal;
      // Equal values become one object, which makes the next comparison cheap.
      if (theirs.ring != sent && theirs.ring.equals(sent)) theirs.ring = sent;
      if (theirs.catalog != properties && theirs.catalog.equals(properties))
        theirs.catalog = properties;
      if (merged(theirs.ring, sent) != theirs.ring) send(peer, () -> theirs.learn(sent));
      if (theirs.catalog != properties) send(peer, () -> theirs.learn(properties));
    }
  }

  private void send(Machine peer, Runnable learning) {
    world.network.send(
        machine.id, peer.id, () -> peer.deliver(there -> peer.journal.onGossip(learning)));
  }

  private void onGossip(Runnable learning) {
    if (world.now() >= deafUntilMillis || !world.hasFaults()) learning.run();
    else world.count(Event.LATE_GOSSIP, 1);
  }
}
