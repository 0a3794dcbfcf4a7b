package io.gramme.replica.vnode;

import io.gramme.core.model.Blob;
import io.gramme.platform.stats.Metric;
import io.gramme.reactor.VnodeExecutor;
import io.gramme.replica.vnode.protocol.BundleProtocol.PerformPart;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.BuildFields;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.BuildIndexes;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.FindTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.IndexesBuilt;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ScrubEntries;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.QueryProtocol.FindKeys;
import io.gramme.replica.vnode.protocol.RangeProtocol.ReadRange;
import io.gramme.replica.vnode.protocol.SliceProtocol.ReadSlice;
import io.gramme.replica.vnode.protocol.TransferProtocol.CleanUpRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fence;
import io.gramme.replica.vnode.protocol.TransferProtocol.FetchRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.FindMatching;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetBranches;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetLeaves;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetRoots;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListSmallBuckets;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.VoteCommand;
import io.gramme.storage.records.DeclaredIndexes;
import io.gramme.storage.records.Store;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The actor for the replica of one partition. It reads its store directly and therefore runs on a
 * dispatcher that permits blocking calls. {@link RecordCommands} handles plain reads and writes, a
 * {@link Voter} the consensus rounds, and {@link Removals} and {@link PartitionScans} the commands
 * for many keys.
 */
public final class Vnode extends AbstractBehavior<Command> {

  /**
   * The parts of the node that every vnode uses.
   *
   * @param rules decides about records
   * @param incarnation current incarnation of the store; read for each write
   * @param verified replicas whose "not found" is reliable
   * @param fences lowest ring stamps that the replicas accept
   * @param voters decide about consistent keys and conditional writes
   * @param records receives each record that a write, a merge or a vote has stored
   */
  public record Dependencies(
      ThisNode node,
      RecordRules rules,
      LongSupplier incarnation,
      VerifiedReplicas verified,
      Fences fences,
      Voters voters,
      RecordListener records) {}

  /** Runs the scans of queries and lists, on any thread. */
  @FunctionalInterface
  interface Scans {

    /**
     * Runs a scan now or later, and returns true; or returns false if too many wait.
     *
     * @param bucket {@link Blob#EMPTY} for a list of buckets
     */
    boolean offer(String type, Blob bucket, Runnable scan);
  }

  private final Store store;
  private final Dependencies dependencies;
  private final ThisNode node;
  private final PartitionReader reader;
  private final Responder responder;
  private final LongPasts pasts;
  private final RecordCommands records;
  private final Removals removals;
  private final PartitionScans scans;

  /** A vnode that runs each scan in its own turn, as a simulation needs it. */
  public static Behavior<Command> create(Store store, Dependencies dependencies) {
    return create(
        store,
        dependencies,
        (type, bucket, scan) -> {
          scan.run();
          return true;
        });
  }

  static Behavior<Command> create(Store store, Dependencies dependencies, Scans scans) {
    return Behaviors.setup(context -> new Vnode(context, store, dependencies, scans));
  }

  private Vnode(
      ActorContext<Command> context, Store store, Dependencies dependencies, Scans scans) {
    super(context);
    this.store = store;
    this.dependencies = dependencies;
    this.node = dependencies.node();
    this.reader = new PartitionReader(store, node.id());
    var guard = new CommandGuard(node, dependencies.fences());
    this.responder = new Responder(node, guard, dependencies.verified(), store.reads());
    this.pasts = new LongPasts(dependencies.rules().vectorLimit());
    this.records =
        new RecordCommands(store, dependencies, pasts, responder, VnodeExecutor::afterQueuedTasks);
    this.removals = new Removals(store, dependencies, reader, pasts, guard, responder);
    this.scans = new PartitionScans(store, scans, dependencies, guard, responder);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Get.class, by(records::onGet))
        .onMessage(CreateVersion.class, by(records::onCreateVersion))
        .onMessage(Merge.class, by(records::onMerge))
        .onMessage(PerformPart.class, by(records::onPerformPart))
        .onMessage(VoteCommand.class, this::onVoteCommand)
        .onMessage(GetRoots.class, withTrees(reader::roots))
        .onMessage(GetBranches.class, withTrees(reader::branches))
        .onMessage(GetLeaves.class, replying(reader::leaves))
        .onMessage(SyncMatching.class, by(removals::onSyncMatching))
        .onMessage(ReapTombstones.class, by(removals::onReapTombstones))
        .onMessage(FindTombstones.class, replying(find -> reader.tombstones(find, pasts)))
        .onMessage(Expire.class, by(removals::onExpire))
        .onMessage(ScrubEntries.class, by(scans::onScrubEntries))
        .onMessage(BuildIndexes.class, replying(this::onBuildIndexes))
        .onMessage(BuildFields.class, replying(this::onBuildFields))
        .onMessage(Fence.class, replying(this::onFence))
        .onMessage(FetchRecords.class, replying(reader::page))
        .onMessage(FindMatching.class, by(removals::onFindMatching))
        .onMessage(CleanUpRecords.class, by(removals::onCleanUpRecords))
        .onMessage(ListNames.class, by(scans::onListNames))
        .onMessage(FindKeys.class, by(scans::onFindKeys))
        .onMessage(ListSmallBuckets.class, by(scans::onListSmallBuckets))
        .onMessage(ReadRange.class, by(scans::onReadRange))
        .onMessage(ReadSlice.class, by(scans::onReadSlice))
        .build();
  }

  private <C extends Command> org.apache.pekko.japi.function.Function<C, Behavior<Command>> by(
      Consumer<C> handler) {
    return command -> {
      handler.accept(command);
      return this;
    };
  }

  private <C extends Command>
      org.apache.pekko.japi.function.Function<C, Behavior<Command>> replying(
          Function<C, Reply> handler) {
    return by(command -> responder.reply(command, () -> handler.apply(command)));
  }

  /** Until the trees are loaded, a command loads a slice, and then waits behind the others. */
  private <C extends Command>
      org.apache.pekko.japi.function.Function<C, Behavior<Command>> withTrees(
          Function<C, Reply> handler) {
    return by(command ->
        responder.ifCurrent(
            command,
            () -> {
              if (store.loadTrees()) responder.reply(command, () -> handler.apply(command));
              else getContext().getSelf().tell(command);
            }));
  }

  private Behavior<Command> onVoteCommand(VoteCommand command) {
    if (command instanceof Prepare) node.stats().count(Metric.VNODE_READS);
    if (command instanceof Accept accept) {
      node.stats().count(Metric.VNODE_WRITES);
      node.clock().observe(accept.proposal().time());
    }
    responder.ifCurrent(
        command, () -> voter(command).serve(command, reply -> onVoted(command, reply)));
    return this;
  }

  private void onVoted(VoteCommand command, Reply reply) {
    if (command instanceof Accept accept && reply instanceof Stored)
      dependencies.records().changed(accept.partition(), accept.key(), accept.policy().replicas());
    responder.respond(command, reply);
  }

  private Voter voter(Command command) {
    return dependencies.voters().of(command.partition(), store);
  }

  private Reply onBuildIndexes(BuildIndexes build) {
    return new IndexesBuilt(build.request(), node.id(), store.buildIndexes(build.limit()));
  }

  private Reply onBuildFields(BuildFields build) {
    var slice = new DeclaredIndexes.Slice(build.partition(), build.partitions(), build.limit());
    return new IndexesBuilt(build.request(), node.id(), store.terms().declared().build(slice));
  }

  /** Earlier requests are already in the store, and later ones meet the fence. */
  private Reply onFence(Fence fence) {
    return dependencies.fences().raise(fence.partition(), fence.minStamp())
        ? voter(fence).confirm(fence)
        : new Refused(fence.request(), node.id(), Reason.RING_BEHIND);
  }
}
