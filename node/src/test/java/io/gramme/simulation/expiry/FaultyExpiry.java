package io.gramme.simulation.expiry;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.Replica;
import io.gramme.simulation.World;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Plants the faults of expiring maps: it changes the stored versions around the real vnode. */
record FaultyExpiry(World world, Set<Key> keys) implements Observer {

  private static final long HOUR_MILLIS = 3_600_000;

  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    if (command instanceof CreateVersion && world.has(PlantedFault.UPDATE_REVIVES_EXPIRED_STATE))
      change(at, command, state -> revived(state, at.machine.wallMillis()));
    vnode.accept(command);
    if (command instanceof Expire && world.has(PlantedFault.EXPIRED_STATE_BECOMES_TOMBSTONE))
      change(at, command, state -> state.isEmptied() ? new Tombstone() : state);
    if (command instanceof CreateVersion && world.has(PlantedFault.EXPIRY_DROPS_A_DELETE))
      replace(at, command, FaultyExpiry::withoutDeletes);
  }

  private static Payload revived(DataTypeState state, long nowMillis) {
    if (!state.exists() || !state.expiry().hasPassed(nowMillis)) return state;
    Expiry later = new Expiry.At(nowMillis + HOUR_MILLIS);
    return new DataTypeState(state.type(), true, state.state(), later, state.followsDelete());
  }

  private static List<Version> withoutDeletes(Siblings stored) {
    return stored.hasExpiringState()
        ? stored.versions().stream().filter(it -> !it.isDelete()).toList()
        : stored.versions();
  }

  private void change(NodeProcess at, Command command, Function<DataTypeState, Payload> fault) {
    UnaryOperator<Version> changed =
        it -> it.payload() instanceof DataTypeState state ? it.with(fault.apply(state)) : it;
    replace(at, command, stored -> stored.versions().stream().map(changed).toList());
  }

  private void replace(NodeProcess at, Command command, Function<Siblings, List<Version>> fault) {
    for (Key key : keys) {
      if (at.machine.ring().partitionOf(key) != command.partition()) continue;
      LocalRecord before = at.machine.record(key);

      LocalRecord after = before.withSiblings(new Siblings(fault.apply(before.siblings())));
      if (!after.equals(before) && !at.machine.isDamaged())
        at.replica
            .store(command.partition())
            .put(key, before, after, Durability.OS, Replica.NO_LISTENER);
    }
  }
}
