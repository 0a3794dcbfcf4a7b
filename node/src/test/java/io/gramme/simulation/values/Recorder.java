package io.gramme.simulation.values;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.datatypes.Reset;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.HintProtocol.CreateHintedVersion;
import io.gramme.replica.hints.HintProtocol.StoreHint;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.simulation.Machine;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.World;
import io.gramme.storage.Loss;
import io.gramme.storage.records.StoredCopy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reports to the {@link Oracle} what the real replicas create, store, delete and lose. */
final class Recorder implements Observer {

  /** The parts of a request to create a version, as a record or as a hint. */
  private record Creation(Item item, Payload payload, VersionVector seen, WriteIdentity identity) {}

  private final Cluster cluster;
  private final Oracle oracle;
  private final World world;

  /** The tombstones that a reaper has found, and when it has last asked for their confirmation. */
  private final Map<LeafEntry, LocalRecord> found = new HashMap<>();

  private final Map<LeafEntry, Long> confirmingSince = new HashMap<>();

  /** A disk can write a version before the oracle has it. Those reports wait here. */
  private final List<Runnable> deferred = new ArrayList<>();

  private boolean isCreating;

  Recorder(Cluster cluster) {
    this.cluster = cluster;
    this.oracle = cluster.oracle;
    this.world = cluster.world;
  }

  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    Machine machine = at.machine;
    if (command instanceof CreateVersion it && cluster.itemOf(it.key()).isPresent()) {
      var creation =
          new Creation(cluster.itemOf(it.key()).get(), it.payload(), it.seen(), it.identity());
      create(machine, creation, () -> machine.record(it.key()), () -> vnode.accept(command));
      return;
    }
    vnode.accept(command);
    if (command instanceof Merge it)
      cluster
          .itemOf(it.key())
          .ifPresent(item -> onMerged(machine, item, "holds", machine.record(it.key())));
  }

  @Override
  public void serveHints(
      NodeProcess at, HintProtocol.Command command, Consumer<HintProtocol.Command> hints) {
    Machine machine = at.machine;
    if (command instanceof CreateHintedVersion it && cluster.itemOf(it.key()).isPresent()) {
      var creation =
          new Creation(cluster.itemOf(it.key()).get(), it.payload(), it.seen(), it.identity());
      create(
          machine,
          creation,
          () -> machine.hint(it.target(), it.key()),
          () -> hints.accept(command));
      return;
    }
    hints.accept(command);
    if (command instanceof StoreHint it)
      cluster
          .itemOf(it.key())
          .ifPresent(item ->
              onMerged(
                  machine,
                  item,
                  "has for " + it.target() + " the hint",
                  machine.hint(it.target(), it.key())));
  }

  private void create(
      Machine at, Creation creation, Supplier<LocalRecord> stored, Runnable serving) {
    LocalRecord before = stored.get();
    RequestHistory requests = oracle.of(creation.item()).requests();
    if (creation.identity().attempt() == WriteIdentity.Attempt.REPEAT)
      requests.onRepeat(requests.of(creation.payload()));
    isCreating = true;
    serving.run();
    isCreating = false;
    LocalRecord after = stored.get();
    if (!after.siblings().isEmpty() && !after.dots().equals(before.dots()))
      onCreated(at, creation, before, after);
    oracle.of(creation.item()).stored(at.id, after.siblings(), Durability.BUFFERED);
    deferred.forEach(Runnable::run);
    deferred.clear();
  }

  private void onCreated(Machine at, Creation creation, LocalRecord before, LocalRecord after) {
    Item item = creation.item();
    KeyHistory history = oracle.of(item);
    ClientRequest request = history.requests().of(creation.payload());
    Dot dot = new Dot(after.dots().writerId(), after.dots().counter());
    // Last-write-wins discards a late copy at once.
    HybridTime time = creation.identity().time().atLeastAfter(creation.seen().latestTime());
    Version version =
        after.siblings().versions().stream()
            .filter(it -> it.dot().equals(dot))
            .findFirst()
            .orElseGet(() -> new Version(dot, time, creation.seen(), creation.payload()));
    cluster.note(
        item,
        at.id,
        "makes version",
        history.writes(),
        "for",
        request,
        "at",
        version.time().millis());
    long leadMillis = version.time().millis() - world.trueMillis();
    if (leadMillis > Oracle.MAX_WRONG_MILLIS)
      throw history.broken("a version is " + leadMillis / 1_000 + " s in the future");
    world.count(ValueEvent.VERSIONS, 1);
    if (history.requests().isApplied(request)) world.count(ValueEvent.REPEATED_VERSIONS, 1);
    if (item.type().isPresent())
      cluster.count(item, 1, ValueEvent.DATA_TYPE_UPDATES, ValueEvent.UPDATES_DURING_MOVES);
    boolean isDisputed = at.process().orElseThrow().node.clock().time().isDisputed();
    Siblings all = before.siblings();
    if (creation.payload() instanceof DataTypeUpdate update)
      all = all.merge(Reset.of(OperationFormat.decode(update)).read());
    Siblings held = isDisputed ? all : all.asOf(at.wallMillis());
    if (creation.identity().isRaised()) {
      world.count(ValueEvent.RAISED_WRITES, 1);
      history.raised(request, version, held);
    } else {
      history.created(request, version, held);
    }
  }

  private void onMerged(Machine at, Item item, String what, LocalRecord after) {
    KeyHistory history = oracle.of(item);
    cluster.note(item, at.id, what, history.numbersOf(after.siblings()));
    history.checkClaims(after.siblings(), after.siblings().seen());
    history.stored(at.id, after.siblings(), Durability.BUFFERED);
  }

  @Override
  public void onStored(Machine at, StoredCopy copy, Durability durability) {
    if (isCreating) deferred.add(() -> onStored(at, copy, durability));
    else cluster.itemOf(copy.key()).ifPresent(item -> oracle.stored(item, at, copy, durability));
  }

  @Override
  public void onHintRemoved(Machine at, StoredCopy hint) {
    cluster
        .itemOf(hint.key())
        .ifPresent(item -> {
          cluster.note(item, at.id, "deletes the hint for", hint.target().orElseThrow());
          oracle.of(item).checkDelivered(hint.record().siblings());
        });
  }

  @Override
  public void onAnswered(NodeProcess at, WritePlan plan, WriteOutcome outcome) {
    if (outcome instanceof WriteOutcome.Written written)
      cluster
          .itemOf(plan.key())
          .ifPresent(item -> oracle.acknowledge(item, at.id(), plan, written));
  }

  @Override
  public Reply onResponse(NodeProcess asker, Reply reply) {
    if (reply instanceof TombstonesFound it) {
      for (DeletedKey each : it.tombstones())
        found.put(each.entry(), asker.machine.record(each.entry().key()));
    }
    return reply;
  }

  @Override
  public void onSent(NodeProcess from, NodeId to, Command command) {
    if (command instanceof SyncMatching it) {
      for (LeafEntry entry : it.entries()) confirmingSince.put(entry, world.now());
    } else if (command instanceof ReapTombstones it) {
      for (LeafEntry entry : it.entries())
        cluster
            .itemOf(entry.key())
            .filter(item -> !world.gone.isSurplus(entry))
            .ifPresent(item ->
                oracle.reap(
                    item, from.machine.ring(), found.get(entry), confirmingSince.get(entry)));
    }
  }

  @Override
  public void beforeLoss(Machine machine, Loss loss) {
    oracle.beforeLoss(machine, loss);
  }

  @Override
  public void afterLoss(Machine machine, Loss loss) {
    oracle.afterLoss(machine, loss);
  }
}
