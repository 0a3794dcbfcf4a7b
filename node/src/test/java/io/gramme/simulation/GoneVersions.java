package io.gramme.simulation;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.Pasts;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.storage.records.StoredCopy;
import java.util.HashMap;
import java.util.Map;

/**
 * The versions that a past need not name any more. When a round ends with that result, no node may
 * store one of them.
 */
public final class GoneVersions implements Observer {

  /** What the histories must contain. */
  public enum Event {
    PROVEN_PASTS
  }

  private final World world;
  private final Map<LeafEntry, VersionVector> found = new HashMap<>();
  private final Map<Key, VersionVector> gone = new HashMap<>();

  GoneVersions(World world) {
    this.world = world;
  }

  public VersionVector of(Key key) {
    return gone.getOrDefault(key, VersionVector.EMPTY);
  }

  /** Whether an entry stands for a long past, and not for a tombstone. */
  public boolean isSurplus(LeafEntry entry) {
    return found.containsKey(entry);
  }

  @Override
  public Reply onResponse(NodeProcess asker, Reply reply) {
    if (reply instanceof TombstonesFound it) {
      for (DeletedKey each : it.tombstones()) {
        Key key = each.entry().key();
        Siblings stored = asker.machine.record(key).siblings();
        VersionVector surplus = Pasts.surplusOf(stored, world.scenario.rules.vectorLimit());
        if (LeafEntry.ofSurplus(key, surplus).equals(each.entry()))
          found.put(each.entry(), surplus);
      }
    }
    return reply;
  }

  @Override
  public void onSent(NodeProcess from, NodeId to, Command command) {
    if (!(command instanceof ReapTombstones reap)) return;
    for (LeafEntry entry : reap.entries()) {
      if (!isSurplus(entry)) continue;
      Key key = entry.key();
      if (!of(key).covers(found.get(entry))) world.count(Event.PROVEN_PASTS, 1);
      gone.merge(key, found.get(entry), VersionVector::join);
      for (Machine machine : world.members.participants()) {
        if (!world.members.latestRing().participants().contains(machine.id)
            || machine.disks.isOutdatedOutsideRing()) continue;
        check(machine, key, machine.record(key).siblings());
        check(machine, key, machine.hinted(key));
        for (StoredCopy copy : machine.replacedCopies())
          if (copy.key().equals(key)) check(machine, key, copy.record().siblings());
      }
    }
  }

  private void check(Machine machine, Key key, Siblings stored) {
    for (Version version : stored.versions()) {
      Dot dot = version.dot();
      if (of(key).covers(dot))
        throw new ViolationException(
            "I7: the pasts of " + key + " may lose " + dot + ", which " + machine.id + " stores");
    }
  }
}
