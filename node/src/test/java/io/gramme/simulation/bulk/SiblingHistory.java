package io.gramme.simulation.bulk;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.simulation.Machine;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The siblings of one key whose bucket turns {@code allow_mult} off and on.
 *
 * <ul>
 *   <li>A write after a read supersedes each sibling that was acknowledged before that read.
 *   <li>Under last-write-wins, a new version supersedes all that its coordinator stores.
 *   <li>A sibling reaches all replicas, unless a write with last-write-wins follows it.
 * </ul>
 */
final class SiblingHistory {

  /** The one write of the key that follows a read. */
  final class Replacement {
    private final List<Version> promised = List.copyOf(acknowledged);
    private final BulkEvent event;
    private VersionVector past = VersionVector.EMPTY;

    private Replacement(BulkEvent event) {
      this.event = event;
    }

    void onSending(VersionVector itsPast) {
      past = itsPast;
      for (Version sibling : promised)
        if (!hasLostDisk && !past.join(world.gone.of(key)).covers(sibling.dot()))
          throw broken("I7: a write has not seen the hidden sibling " + sibling.dot());
    }

    void onAcknowledged() {
      if (hasLostDisk) return;
      world.count(event, promised.size());
      replacement = Optional.of(this);
    }

    /** Row "a sibling, or its removal": a version that the read has missed can win. */
    private List<Version> ended() {
      return stored.stream().allMatch(past::covers) ? promised : List.of();
    }
  }

  final Key key;

  private final World world;

  private final Set<Blob> sent = new HashSet<>();

  /** The versions of these values that any disk has had, also without an acknowledgment. */
  private final Set<Dot> stored = new HashSet<>();

  private final List<Version> acknowledged = new ArrayList<>();
  private Optional<Replacement> replacement = Optional.empty();

  /** The values that must stay. Each write with last-write-wins begins a new list. */
  private List<Value> lasting = new ArrayList<>();

  private boolean hasDiscarded;

  /** Limit "Bulk work after a lost disk". */
  private boolean hasLostDisk;

  SiblingHistory(World world, Key key) {
    this.world = world;
    this.key = key;
  }

  /** Begins the write of a value that a later one will replace. Returns its acknowledgment. */
  Consumer<Siblings> beginSibling(Value value) {
    sent.add(value.data());
    return written ->
        written.values().filter(it -> it.payload().equals(value)).forEach(acknowledged::add);
  }

  /** Begins the write of a value that no client will read. Returns its acknowledgment. */
  Consumer<Siblings> beginLasting(Value value) {
    List<Value> sinceLastDiscarding = lasting;
    return written -> sinceLastDiscarding.add(value);
  }

  Replacement beginReplacement(BulkEvent event) {
    return new Replacement(event);
  }

  void onStored(Siblings siblings) {
    for (Version version : siblings.versions())
      if (version.payload() instanceof Value value && sent.contains(value.data()))
        stored.add(version.dot());
  }

  /** A coordinator has run a write with last-write-wins. */
  void onCreated(Siblings before, Siblings after) {
    if (before.seen().covers(after.seen())) return;
    if (after.size() > 1
        || !after.seen().join(world.gone.of(key)).covers(before.seen().withoutRequests()))
      throw broken("I7: a write does not supersede the versions of its coordinator");
    if (sent.isEmpty() && before.size() > 1)
      world.count(BulkEvent.SIBLINGS_REPLACED_BY_BLIND_WRITES, before.size());
  }

  /** Row "one of two concurrent writes". */
  void onDiscardingWrite() {
    lasting = new ArrayList<>();
    hasDiscarded = true;
  }

  void onLostDisk() {
    hasLostDisk = true;
  }

  /** What the healed ring must not show. */
  Optional<String> difference() {
    if (hasLostDisk) return Optional.empty();
    for (Version ended : replacement.map(Replacement::ended).orElse(List.of()))
      for (Machine machine : world.members.participants())
        if (versionsAt(machine).anyMatch(ended::equals))
          return Optional.of("I7: the replaced sibling " + ended.dot() + " stays at " + machine.id);
    Ring ring = world.members.latestRing();
    for (Value value : lasting)
      for (NodeId replica : ring.replicaNodes(ring.partitionOf(key), ring.version().replicas()))
        if (versionsAt(world.members.get(replica)).map(Version::payload).noneMatch(value::equals))
          return Optional.of("I1: " + replica + " lacks the sibling " + value.data().text());
    return Optional.empty();
  }

  void checkEnd() {
    Optional<String> difference = difference();
    if (difference.isPresent()) throw broken(difference.get());
    if (hasDiscarded && !hasLostDisk)
      world.count(BulkEvent.SIBLINGS_KEPT_AFTER_LAST_WRITE_WINS, lasting.size());
  }

  private Stream<Version> versionsAt(Machine machine) {
    return machine.record(key).siblings().values();
  }

  private ViolationException broken(String what) {
    return new ViolationException(key, what);
  }
}
