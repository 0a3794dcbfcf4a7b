package io.gramme.simulation.expiry;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.World;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Compares what a replica or a hint stores of an expiring map before and after each command. */
record ReplicaChecks(World world, Map<Key, MapHistory> maps) implements Observer {

  /** The most expired states that an update leaves in a record. */
  private static final int MAX_EXPIRED_STATES = 8;

  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    Machine machine = at.machine;
    Runnable serving = () -> vnode.accept(command);
    if (command instanceof CreateVersion it && maps.containsKey(it.key()))
      create(machine, it.key(), it.payload(), it.seen(), () -> machine.record(it.key()), serving);
    else if (command instanceof Merge it && maps.containsKey(it.key()))
      merge(machine, it.key(), it.siblings(), () -> machine.record(it.key()), serving);
    else if (command instanceof Expire || command instanceof ReapTombstones)
      maintain(machine, command.partition(), serving);
    else serving.run();
  }

  @Override
  public void serveHints(
      NodeProcess at, HintProtocol.Command command, Consumer<HintProtocol.Command> hints) {
    Machine machine = at.machine;
    Runnable serving = () -> hints.accept(command);
    if (command instanceof HintProtocol.CreateHintedVersion it && maps.containsKey(it.key()))
      create(
          machine,
          it.key(),
          it.payload(),
          it.seen(),
          () -> machine.hint(it.target(), it.key()),
          serving);
    else if (command instanceof HintProtocol.StoreHint it && maps.containsKey(it.key()))
      mergeHint(machine, it, serving);
    else serving.run();
  }

  private void create(
      Machine at,
      Key key,
      Payload payload,
      VersionVector seen,
      Supplier<LocalRecord> stored,
      Runnable serving) {
    LocalRecord before = stored.get();
    serving.run();
    LocalRecord after = stored.get();
    // The same turn can remove a delivered hint, and refuse the update.
    if (after.siblings().isEmpty() || after.dots().equals(before.dots())) return;
    Dot dot = new Dot(after.dots().writerId(), after.dots().counter());
    for (Version version : after.siblings().versions()) {
      if (!version.dot().equals(dot)) continue;
      if (before.siblings().values().count() > MAX_EXPIRED_STATES)
        maps.get(key).emptied(before.siblings(), version.time().millis());
      maps.get(key).created(version, (DataTypeUpdate) payload, seen, after.siblings());
      if (!version
          .past()
          .join(after.siblings().deletes().seen())
          .covers(before.siblings().seen().withoutRequests()))
        world.count(ExpiryEvent.UPDATES_AFTER_EXPIRY, 1);
    }
    check(at, key, after.siblings(), before.siblings().seen());
  }

  /** A replica that rejects a merge keeps its record. */
  private void merge(
      Machine at, Key key, Siblings others, Supplier<LocalRecord> stored, Runnable serving) {
    Siblings before = stored.get().siblings();
    serving.run();
    Siblings after = stored.get().siblings();
    if (!after.equals(before)) check(at, key, after, before.seen().join(others.seen()));
  }

  /** The same turn can remove a delivered hint, and then store or refuse the new one. */
  private void mergeHint(Machine at, HintProtocol.StoreHint store, Runnable serving) {
    Siblings before = at.hint(store.target(), store.key()).siblings();
    serving.run();
    Siblings after = at.hint(store.target(), store.key()).siblings();
    if (after.isEmpty() || after.equals(before)) return;
    boolean isDelivered =
        world.members.participants().stream()
            .anyMatch(it -> it.record(store.key()).siblings().seen().covers(before.seen()));
    VersionVector kept = isDelivered ? VersionVector.EMPTY : before.seen();
    check(at, store.key(), after, kept.join(store.siblings().seen()));
  }

  private void maintain(Machine at, int partition, Runnable serving) {
    Map<Key, Siblings> records = new LinkedHashMap<>();
    for (Key key : maps.keySet())
      if (at.ring().partitionOf(key) == partition) records.put(key, at.record(key).siblings());
    serving.run();
    records.forEach((key, before) -> {
      Siblings after = at.record(key).siblings();
      if (after.equals(before)) return;
      maps.get(key).judgedAt(at.wallMillis());
      if (!at.isDamaged()) checkMaintained(at, key, before, after);
      maps.get(key).emptied(emptied(before, after), at.wallMillis());
    });
  }

  private void checkMaintained(Machine at, Key key, Siblings before, Siblings after) {
    if (!after.isEmpty()) check(at, key, after, before.seen());
    else maps.get(key).checkKept(after, before.seen());
    if (after.isEmpty() && before.hasExpiringState())
      world.count(ExpiryEvent.REAPED_EXPIRED_MAPS, 1);
  }

  private static Siblings emptied(Siblings before, Siblings after) {
    return new Siblings(before.values().filter(it -> !after.versions().contains(it)).toList());
  }

  private void check(Machine at, Key key, Siblings after, VersionVector known) {
    if (at.isDamaged()) return;
    world.note(key, () -> at.id + " stores " + textOf(after));
    MapHistory history = maps.get(key);
    history.checkKept(after, known.join(after.seen()));
    history.checkDeletes(after, known);
    if (!after.isDeleted() && after.versions().stream().anyMatch(Version::isEmpty))
      world.count(ExpiryEvent.EMPTY_BESIDE_LIVE, 1);
  }

  private static String textOf(Siblings siblings) {
    return siblings.versions().stream()
            .map(it -> it.dot() + (it.isEmpty() ? " empty" : ""))
            .toList()
        + " with "
        + MapHistory.text(MapHistory.fieldsOf(siblings));
  }
}
