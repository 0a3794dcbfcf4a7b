package io.gramme.replica.vnode;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.platform.stats.Metric;
import io.gramme.reactor.VnodeExecutor;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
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
import io.gramme.replica.vnode.protocol.TransferProtocol.CleanUpRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fence;
import io.gramme.replica.vnode.protocol.TransferProtocol.FetchRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.FindMatching;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetBranches;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetLeaves;
import io.gramme.replica.vnode.protocol.TreeProtocol.GetRoots;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.DigestRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.LaterVersionFound;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.VoteCommand;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.records.DeclaredIndexes;
import io.gramme.storage.records.Store;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The actor for the replica of one partition. It reads its store directly and therefore runs on a
 * dispatcher that permits blocking calls. Writes go to the store's group commit, which responds to
 * the sender. {@link Removals} and {@link PartitionScans} handle the commands for many keys.
 */
public final class Vnode extends AbstractBehavior<Command> {

  /**
   * The parts of the node that every vnode uses.
   *
   * @param rules decides about records
   * @param incarnation current incarnation of the store; read for each write
   * @param verified replicas whose "not found" is reliable
   * @param fences lowest ring stamps that the replicas accept
   * @param voters decide about the keys of consistent types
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
    this.responder = new Responder(node, guard, dependencies.verified());
    this.removals = new Removals(store, dependencies, guard, responder);
    this.scans = new PartitionScans(store, scans, dependencies, guard, responder);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Get.class, this::onGet)
        .onMessage(CreateVersion.class, this::onCreateVersion)
        .onMessage(Merge.class, this::onMerge)
        .onMessage(VoteCommand.class, this::onVoteCommand)
        .onMessage(GetRoots.class, get -> reply(get, () -> reader.roots(get)))
        .onMessage(GetBranches.class, get -> reply(get, () -> reader.branches(get)))
        .onMessage(GetLeaves.class, get -> reply(get, () -> reader.leaves(get)))
        .onMessage(SyncMatching.class, by(removals::onSyncMatching))
        .onMessage(ReapTombstones.class, by(removals::onReapTombstones))
        .onMessage(FindTombstones.class, find -> reply(find, () -> reader.tombstones(find)))
        .onMessage(Expire.class, by(removals::onExpire))
        .onMessage(ScrubEntries.class, by(scans::onScrubEntries))
        .onMessage(BuildIndexes.class, this::onBuildIndexes)
        .onMessage(BuildFields.class, this::onBuildFields)
        .onMessage(Fence.class, this::onFence)
        .onMessage(FetchRecords.class, fetch -> reply(fetch, () -> reader.page(fetch)))
        .onMessage(FindMatching.class, by(removals::onFindMatching))
        .onMessage(CleanUpRecords.class, by(removals::onCleanUpRecords))
        .onMessage(ListNames.class, by(scans::onListNames))
        .onMessage(FindKeys.class, by(scans::onFindKeys))
        .onMessage(ReadRange.class, by(scans::onReadRange))
        .build();
  }

  private <C extends Command> org.apache.pekko.japi.function.Function<C, Behavior<Command>> by(
      Consumer<C> handler) {
    return command -> {
      handler.accept(command);
      return this;
    };
  }

  private Behavior<Command> onGet(Get get) {
    node.stats().count(Metric.VNODE_READS);
    withRecord(
        get,
        get.key(),
        record ->
            get.replyTo()
                .tell(
                    get.acceptsDigestOf(record.siblings())
                        ? digestRead(get, record)
                        : read(get, record)));
    return this;
  }

  private KeyRead read(Get get, LocalRecord record) {
    return new KeyRead(
        get.request(),
        node.id(),
        record.siblings(),
        record.policy(),
        dependencies.verified().isVerified(get.partition()));
  }

  private DigestRead digestRead(Get get, LocalRecord record) {
    return new DigestRead(
        get.request(),
        node.id(),
        DigestRead.of(get.key(), record.siblings()),
        record.siblings().memoryBytes());
  }

  private Behavior<Command> onCreateVersion(CreateVersion create) {
    node.clock().observe(create.identity().time());
    withRecord(
        create,
        create.key(),
        record -> {
          var source =
              new VersionSource(
                  create.identity(),
                  node.nowMillis(),
                  node.clock(),
                  dependencies.incarnation().getAsLong(),
                  node.randomness());
          Change change =
              dependencies
                  .rules()
                  .createVersion(record, create.seen(), create.payload(), create.policy(), source);
          if (change instanceof Change.Store stored && !stored.fits(create.room()))
            change = new Change.Refuse(Reason.OVERLOADED);
          applyChange(
              create,
              create.key(),
              record,
              change,
              create.durability(),
              stored -> new VersionCreated(create.request(), node.id(), stored.siblings()));
        });
    return this;
  }

  private Behavior<Command> onMerge(Merge merge) {
    node.clock().observe(merge.siblings().latestTime());
    withRecord(
        merge,
        merge.key(),
        record ->
            applyChange(
                merge,
                merge.key(),
                record,
                dependencies.rules().merge(record, merge.siblings(), merge.policy(), merge.cause()),
                merge.durability(),
                stored -> new Stored(merge.request(), node.id())));
    return this;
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
      dependencies.records().stored(accept.partition(), accept.key(), accept.replicas());
    responder.respond(command, reply);
  }

  private Voter voter(Command command) {
    return dependencies.voters().of(command.partition(), store);
  }

  private Behavior<Command> onBuildIndexes(BuildIndexes build) {
    return reply(
        build,
        () -> new IndexesBuilt(build.request(), node.id(), store.buildIndexes(build.limit())));
  }

  private Behavior<Command> onBuildFields(BuildFields build) {
    var slice = new DeclaredIndexes.Slice(build.partition(), build.partitions(), build.limit());
    return reply(
        build,
        () -> new IndexesBuilt(build.request(), node.id(), store.terms().declared().build(slice)));
  }

  /** Earlier requests are already in the store, and later ones meet the fence. */
  private Behavior<Command> onFence(Fence fence) {
    return reply(
        fence,
        () ->
            dependencies.fences().raise(fence.partition(), fence.minStamp())
                ? voter(fence).confirm(fence)
                : new Refused(fence.request(), node.id(), Reason.RING_BEHIND));
  }

  private Behavior<Command> reply(Command command, Supplier<Reply> reading) {
    responder.reply(command, reading);
    return this;
  }

  private void withRecord(Command command, Key key, Consumer<LocalRecord> use) {
    responder.ifCurrent(command, () -> use.accept(store.get(key)));
  }

  private void applyChange(
      Command command,
      Key key,
      LocalRecord before,
      Change change,
      Durability durability,
      Function<LocalRecord, Reply> done) {
    if (change instanceof Change.Refuse refused) {
      responder.refuse(command, refused.why());
      return;
    }
    if (change instanceof Change.AskForLaterTime later) {
      command.replyTo().tell(new LaterVersionFound(command.request(), node.id(), later.stored()));
      return;
    }
    var stored = (Change.Store) change;
    node.stats().count(Metric.VNODE_WRITES);
    stored.count(node.stats());
    var acknowledgement = new Acknowledgement(command, key, stored, done);
    store.put(key, before, stored.record(), durability, acknowledgement);
  }

  /** Responds from the thread that writes, after the result of the write is known. */
  private final class Acknowledgement implements WriteListener {

    private final Command command;
    private final Key key;
    private final Change.Store change;
    private final Function<LocalRecord, Reply> done;
    private final long startNanos = System.nanoTime();

    Acknowledgement(
        Command command, Key key, Change.Store change, Function<LocalRecord, Reply> done) {
      this.command = command;
      this.key = key;
      this.change = change;
      this.done = done;
    }

    @Override
    public void stored() {
      responder.delayedSince(startNanos);
      int replicas = change.record().policy().replicas();
      dependencies.records().stored(command.partition(), key, replicas);
      command.replyTo().tell(done.apply(change.record()));
    }

    @Override
    public void failed(WriteFailure why) {
      responder.refuse(command, Reason.of(why));
    }

    @Override
    public Optional<Executor> afterQueuedWork() {
      return VnodeExecutor.afterQueuedTasks();
    }
  }
}
