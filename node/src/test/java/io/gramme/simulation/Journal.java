package io.gramme.simulation;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import java.util.List;

/** The ring and the bucket properties that one machine stores, with a model of their gossip. */
final class Journal {

  private final Machine machine;
  private final World world;
  private RingState state;
  private BucketCatalog catalog;
  private long deafUntilMillis;

  Journal(Machine machine, Ring ring, BucketCatalog catalog) {
    this.machine = machine;
    this.world = machine.world;
    this.state = RingState.BLANK.merge(deltaOf(ring));
    this.catalog = catalog;
  }

  private RingDelta deltaOf(Ring ring) {
    return RingDelta.about(world.members.firstRing()).with(ring.version()).with(ring.progress());
  }

  /** Returns one of the two if it equals the result. */
  static BucketCatalog merged(BucketCatalog one, BucketCatalog other) {
    if (one == other) return one;
    BucketCatalog both = one.with(other.entries());
    if (both.equals(one)) return one;
    return both.equals(other) ? other : both;
  }

  RingState state() {
    return state;
  }

  Ring ring() {
    return state.ring().orElseThrow();
  }

  List<RingVersion> ringHistory() {
    return state.versions();
  }

  BucketCatalog catalog() {
    return catalog;
  }

  /** Another directory has another ring. A member confirms its properties before it stores data. */
  void replace(Ring other) {
    if (!other.equals(ring())) world.members.onRingChanged();
    state = RingState.BLANK.merge(deltaOf(other));
  }

  void ignoreGossip(long millis) {
    deafUntilMillis = world.now() + millis;
  }

  void learn(Ring other) {
    learn(deltaOf(other));
  }

  void learn(RingProgress progress) {
    learn(RingDelta.about(state.root()).with(progress));
  }

  /** Stores what is new in a delta, and passes it on. */
  private void learn(RingDelta delta) {
    RingState before = state;
    state = state.merge(delta);
    if (state == before) return;
    world.members.onRingChanged();
    world.note(() -> machine.id + " has " + Messages.text(ring()));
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
    RingDelta sent = state.everything();
    BucketCatalog properties = catalog;
    for (Machine peer : world.members.all()) {
      if (peer.process().isEmpty()) continue;
      Journal theirs = peer.journal;
      // Equal values become one object, which makes the next comparison cheap.
      if (theirs.catalog != properties && theirs.catalog.equals(properties))
        theirs.catalog = properties;
      if (!theirs.state.digest().equals(state.digest()) && theirs.state.merge(sent) != theirs.state)
        send(peer, () -> theirs.learn(sent));
      if (theirs.catalog != properties) send(peer, () -> theirs.learn(properties));
    }
  }

  private void send(Machine peer, Runnable learning) {
    world.network.send(
        machine.id, peer.id, () -> peer.deliver(there -> peer.journal.onGossip(learning)));
  }

  private void onGossip(Runnable learning) {
    if (world.now() >= deafUntilMillis || !world.hasFaults() && !machine.isRemoved())
      learning.run();
    else world.count(Event.LATE_GOSSIP, 1);
  }
}
