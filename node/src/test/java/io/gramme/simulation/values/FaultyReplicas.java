package io.gramme.simulation.values;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.IndexPageReader;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.protocol.QueryProtocol.FindKeys;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.simulation.NodeProcess;
import io.gramme.simulation.Observer;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.Replica;
import io.gramme.simulation.World;
import io.gramme.storage.records.FieldEntries;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;

/** Plants the faults of a replica of values around the real vnode and the real hints. */
final class FaultyReplicas implements Observer {

  private static final int LATE_MILLIS = 30;
  private static final int SLOW_MILLIS = 1_000;

  private final World world;

  /** The node that has sent each hint. */
  private final Map<Merge, NodeProcess> senders = new IdentityHashMap<>();

  FaultyReplicas(Cluster cluster) {
    this.world = cluster.world;
  }

  @Override
  public void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    if (world.has(PlantedFault.WRITE_MISSES_DECLARATION)) missDeclaration(at, command, vnode);
    else if (command instanceof Merge it) merge(at, it, vnode);
    else if (command instanceof CreateVersion it) create(at, it, vnode);
    else if (command instanceof VnodeProtocol.Get it
        && world.has(PlantedFault.READ_SHOWS_UNSYNCED_WRITE)) readAtOnce(at, it);
    else if (command instanceof FindKeys it) search(at, it, vnode);
    else if (command instanceof SyncMatching it && world.has(PlantedFault.REAP_UNCONFIRMED))
      it.replyTo().tell(new MatchingSynced(it.request(), at.id(), it.entries()));
    else vnode.accept(command);
  }

  private static void readAtOnce(NodeProcess at, VnodeProtocol.Get get) {
    LocalRecord record = at.machine.record(get.key());
    get.replyTo()
        .tell(
            new VnodeProtocol.KeyRead(
                get.request(), at.id(), record.siblings(), record.policy(), true));
  }

  /** Deletes the entries of fields after a write, while the node builds an index. */
  private static void missDeclaration(NodeProcess at, Command command, Consumer<Command> vnode) {
    vnode.accept(command);
    if (at.replica.declared.nextPartition().isEmpty()) return;
    if (command instanceof Merge it)
      FieldEntries.delete(at.replica.store(it.partition()), it.partition(), it.key());
    if (command instanceof CreateVersion it)
      FieldEntries.delete(at.replica.store(it.partition()), it.partition(), it.key());
  }

  private void merge(NodeProcess at, Merge merge, Consumer<Command> vnode) {
    Siblings all = merge.siblings();
    if (world.has(PlantedFault.ACKNOWLEDGE_BEFORE_STORING)) {
      merge.replyTo().tell(new VnodeProtocol.Stored(merge.request(), at.id()));
      at.after(LATE_MILLIS, () -> vnode.accept(merge));
    } else if (world.has(PlantedFault.FORMER_MEMBER_PASSES_FENCE)
        && merge.stamp() >= Ring.OUTSIDE) {
      vnode.accept(
          new Merge(
              merge.request(),
              merge.partition(),
              merge.key(),
              all,
              merge.policy(),
              merge.cause(),
              merge.durability(),
              merge.deadlineMillis(),
              merge.replyTo()));
    } else if (senders.containsKey(merge)) {
      at.after(
          SLOW_MILLIS,
          () ->
              vnode.accept(
                  with(merge, all, new ReplyTo<>(reply -> removeIfChanged(merge, reply)))));
    } else if (world.has(PlantedFault.READ_DROPS_A_SIBLING)
        && merge.cause() == MergeCause.READ_REPAIR
        && all.size() > 1) {
      vnode.accept(with(merge, Siblings.of(all.versions().get(all.size() - 1)), merge.replyTo()));
    } else if (world.has(PlantedFault.MERGE_DROPS_A_TOMBSTONE)
        && at.machine.record(merge.key()).siblings().merge(all).values().findAny().isPresent()) {
      change(at, merge, merge.key(), it -> it.withSiblings(withoutTombstones(it.siblings())));
      vnode.accept(with(merge, withoutTombstones(all), merge.replyTo()));
    } else {
      vnode.accept(merge);
    }
  }

  private static Siblings withoutTombstones(Siblings siblings) {
    return new Siblings(siblings.versions().stream().filter(it -> !it.isTombstone()).toList());
  }

  private static Merge with(Merge it, Siblings siblings, ActorRef<Reply> replyTo) {
    return new Merge(
        it.request(),
        it.partition(),
        it.stamp(),
        it.key(),
        siblings,
        it.policy(),
        it.cause(),
        it.durability(),
        it.deadlineMillis(),
        replyTo);
  }

  private void create(NodeProcess at, CreateVersion it, Consumer<Command> vnode) {
    if (world.has(PlantedFault.IGNORE_FORMER_REPLICAS))
      change(at, it, it.key(), record -> record.withPolicy(it.policy()));
    Siblings stored = at.machine.record(it.key()).siblings();
    boolean coversTooMuch =
        world.has(PlantedFault.BLIND_WRITE_COVERS_A_TOMBSTONE_BESIDE_A_VALUE)
            && it.seen().isEmpty();
    VersionVector seen =
        coversTooMuch
            ? new Siblings(stored.versions().stream().filter(Version::isTombstone).toList()).seen()
            : it.seen();
    vnode.accept(
        new CreateVersion(
            it.request(),
            it.partition(),
            it.stamp(),
            it.key(),
            seen,
            it.payload(),
            identity(at, it.identity(), stored),
            it.policy(),
            it.durability(),
            it.deadlineMillis(),
            it.room(),
            it.replyTo()));
  }

  private WriteIdentity identity(NodeProcess at, WriteIdentity given, Siblings stored) {
    if (!world.has(PlantedFault.EACH_COPY_HAS_ITS_OWN_IDENTITY)) return given;
    return WriteIdentity.first(
        at.node.clock().now().atLeastAfter(stored.latestTime()), world.random.bits());
  }

  private static void change(
      NodeProcess at, Command command, Key key, UnaryOperator<LocalRecord> change) {
    LocalRecord before = at.machine.record(key);
    if (before.siblings().isEmpty() || at.machine.isDamaged()) return;
    at.replica
        .store(command.partition())
        .put(key, before, change.apply(before), Durability.OS, Replica.NO_LISTENER);
  }

  private void search(NodeProcess at, FindKeys it, Consumer<Command> vnode) {
    if (world.has(PlantedFault.UNVERIFIED_REPLICA_ANSWERS_QUERIES))
      it.replyTo()
          .tell(
              IndexPageReader.answer(
                  it, at.replica.store(it.partition()), at.id(), true, at.machine.wallMillis()));
    else if (world.has(PlantedFault.QUERY_PASSES_FENCE))
      vnode.accept(
          new FindKeys(
              it.request(),
              it.partition(),
              VnodeProtocol.UNFENCED,
              it.search(),
              it.deadlineMillis(),
              it.replyTo()));
    else vnode.accept(it);
  }

  @Override
  public void serveHints(
      NodeProcess at, HintProtocol.Command command, Consumer<HintProtocol.Command> hints) {
    if (command instanceof HintProtocol.CountHints it
        && world.has(PlantedFault.REAP_WITH_HINTS_OUTSTANDING))
      it.replyTo().tell(new HintProtocol.HintsCounted(it.request(), at.id(), 0));
    else hints.accept(command);
  }

  @Override
  public void onSent(NodeProcess from, NodeId to, Command command) {
    if (!(command instanceof Merge merge) || merge.cause() != MergeCause.HANDOFF) return;
    if (world.has(PlantedFault.REMOVE_HINT_ON_SENDING)) removeHint(from, to, merge);
    if (world.has(PlantedFault.REMOVE_CHANGED_HINT)) senders.put(merge, from);
  }

  @Override
  public Reply onResponse(NodeProcess asker, Reply reply) {
    if (reply instanceof VnodeProtocol.Stored && world.has(PlantedFault.REPLICAS_HIDE_LATER_TIMES))
      return new VnodeProtocol.Stored(reply.request(), reply.from());
    if (reply instanceof VnodeProtocol.VersionQueued queued
        && world.has(PlantedFault.QUEUED_VERSION_COUNTS))
      return new VnodeProtocol.VersionCreated(queued.request(), queued.from(), queued.siblings());
    if (!(reply instanceof TombstonesFound it)
        || !world.has(PlantedFault.CHECK_DELETED_SIBLINGS_SEPARATELY)) return reply;
    List<DeletedKey> each =
        it.tombstones().stream()
            .filter(key -> isEachDeleted(asker.machine.record(key.entry().key()).siblings()))
            .toList();
    return new TombstonesFound(
        it.request(), it.from(), each, it.next(), it.total(), it.oldestMillis());
  }

  private static boolean isEachDeleted(Siblings siblings) {
    return siblings.versions().stream().allMatch(version -> Siblings.of(version).isDeleted());
  }

  private void removeIfChanged(Merge sent, Reply reply) {
    NodeProcess sender = senders.get(sent);
    sender.enqueue(() -> {
      Siblings now = sender.machine.hint(reply.from(), sent.key()).siblings();
      if (reply instanceof VnodeProtocol.Stored
          && !now.isEmpty()
          && !now.hasSameVersionsAs(sent.siblings())) removeHint(sender, reply.from(), sent);
    });
    sent.replyTo().tell(reply);
  }

  private static void removeHint(NodeProcess at, NodeId target, Merge merge) {
    at.hints
        .store()
        .delete(target, merge.partition(), merge.key(), Durability.OS, Replica.NO_LISTENER);
  }
}
