package io.gramme.replica.vnode;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.Wait;
import io.gramme.reactor.VnodeExecutor;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.BuildFields;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.BuildIndexes;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.EntriesScrubbed;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expired;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.FindTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.IndexesBuilt;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ReapTombstones;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.ScrubEntries;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.protocol.QueryProtocol.FindKeys;
import io.gramme.replica.vnode.protocol.RangeProtocol.ReadRange;
import io.gramme.replica.vnode.protocol.TransferProtocol.CleanUpRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fence;
import io.gramme.replica.vnode.protocol.TransferProtocol.FetchRecords;
import io.gramme.replica.vnode.protocol.TransferProtocol.FindMatching;
import io.gramme.replica.vnode.protocol.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.protocol.TransferProtocol.RecordsCleanedUp;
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
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.DeclaredIndexes;
import io.gramme.storage.records.ScrubResult;
import io.gramme.storage.records.Store;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor for the replica of one partition. It reads its store directly and therefore runs on a
 * dispatcher that permits blocking calls. Writes go to the store's group commit, which responds to
 * the sender. The scans of queries and lists go to {@link Scans}.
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

  /** The log of the actor's context is not for the threads of scans. */
  private static final Logger LOG = LoggerFactory.getLogger(Vnode.class);

  private final Store store;
  private final Scans scans;
  private final Dependencies dependencies;
  private final ThisNode node;
  private final PartitionReader reader;
  private final CommandGuard guard;

  /** Held from the removal of damaged records until the replica is marked as unverified. */
  private final Object scrubbing = new Object();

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
    this.scans = scans;
    this.dependencies = dependencies;
    this.node = dependencies.node();
    this.reader = new PartitionReader(store, node.id());
    this.guard = new CommandGuard(node, dependencies.fences());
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
        .onMessage(SyncMatching.class, this::onSyncMatching)
        .onMessage(ReapTombstones.class, this::onReapTombstones)
        .onMessage(FindTombstones.class, find -> reply(find, () -> reader.tombstones(find)))
        .onMessage(Expire.class, this::onExpire)
        .onMessage(ScrubEntries.class, this::onScrubEntries)
        .onMessage(BuildIndexes.class, this::onBuildIndexes)
        .onMessage(BuildFields.class, this::onBuildFields)
        .onMessage(Fence.class, this::onFence)
        .onMessage(FetchRecords.class, fetch -> reply(fetch, () -> reader.page(fetch)))
        .onMessage(FindMatching.class, this::onFindMatching)
        .onMessage(CleanUpRecords.class, this::onCleanUpRecords)
        .onMessage(ListNames.class, this::onListNames)
        .onMessage(FindKeys.class, this::onFindKeys)
        .onMessage(ReadRange.class, this::onReadRange)
        .build();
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
    ifCurrent(command, () -> voter(command).serve(command, reply -> onVoted(command, reply)));
    return this;
  }

  private void onVoted(VoteCommand command, Reply reply) {
    if (command instanceof Accept accept && reply instanceof Stored)
      dependencies.records().stored(accept.partition(), accept.key(), accept.replicas());
    respond(command, reply);
  }

  private Voter voter(Command command) {
    return dependencies.voters().of(command.partition(), store);
  }

  /**
   * Stores matching tombstones again with a sync, so that they survive any crash. A value does not
   * match, although it has the digest of the tombstone that replaces it after its expiry.
   */
  private Behavior<Command> onSyncMatching(SyncMatching confirm) {
    guard.beforeConfirmation(confirm);
    var group =
        new WriteGroup(
            synced ->
                confirm.replyTo().tell(new MatchingSynced(confirm.request(), node.id(), synced)));
    return forEachMatching(
        confirm,
        confirm.entries(),
        (entry, record) -> {
          if (record.siblings().isDeleted())
            voter(confirm).syncTombstone(entry.key(), record, group.addWrite(entry));
        },
        group);
  }

  private Behavior<Command> onReapTombstones(ReapTombstones reap) {
    var group =
        new WriteGroup(
            deleted -> {
              node.stats().count(Metric.TOMBSTONES_REAPED, deleted.size());
              reap.replyTo().tell(new TombstonesReaped(reap.request(), node.id(), deleted.size()));
            });
    return forEachMatching(
        reap,
        reap.entries(),
        (entry, record) -> {
          if (record.siblings().isDeleted())
            store.delete(entry.key(), record, Durability.OS, group.addWrite(entry));
        },
        group);
  }

  /** Applies an action to each record that matches its entry exactly, then closes the group. */
  private Behavior<Command> forEachMatching(
      Command command,
      List<LeafEntry> entries,
      BiConsumer<LeafEntry, LocalRecord> use,
      WriteGroup group) {
    ifCurrent(
        command,
        () -> {
          for (LeafEntry entry : entries) {
            LocalRecord record = store.get(entry.key());
            if (PartitionReader.matches(entry, record)) use.accept(entry, record);
          }
          group.close();
        });
    return this;
  }

  private Behavior<Command> onExpire(Expire expire) {
    ifCurrent(
        expire,
        () -> {
          PartitionReader.Due due = reader.expired(expire);
          boolean hasMore = due.hasMore();
          var group =
              new WriteGroup(
                  expired ->
                      expire
                          .replyTo()
                          .tell(new Expired(expire.request(), node.id(), expired.size(), hasMore)));
          due.records().forEach((key, record) -> expire(key, record, expire.beforeMillis(), group));
          group.close();
        });
    return this;
  }

  private void expire(Key key, LocalRecord record, long beforeMillis, WriteGroup group) {
    LocalRecord after = dependencies.rules().expire(record, beforeMillis).record();
    if (after == record) return;
    long expired = record.siblings().values().count() - after.siblings().values().count();
    node.stats().count(Metric.VERSIONS_EXPIRED, expired);
    store.put(key, record, after, Durability.OS, group.addWrite(PartitionReader.entry(key, after)));
  }

  private Behavior<Command> onScrubEntries(ScrubEntries scrub) {
    return reply(
        scrub,
        () -> {
          Optional<Blob> after = Optional.of(scrub.after()).filter(place -> place.size() > 0);
          ScrubResult slice;
          synchronized (scrubbing) {
            slice = store.scrub(after, scrub.limit());
            if (!slice.removed().isEmpty())
              dependencies.verified().markUnverified(scrub.partition());
          }
          node.stats().count(Metric.SCRUB_RECORDS, slice.entries());
          node.stats().count(Metric.SCRUB_TREES_REPAIRED, slice.repaired());
          node.stats().count(Metric.SCRUB_DAMAGED, slice.removed().size());
          return new EntriesScrubbed(
              scrub.request(), node.id(), slice.last().orElse(Blob.EMPTY), slice.removed().size());
        });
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

  /**
   * The former replica deletes the matching records. A comparison has stored them without a sync.
   * They may still wait for their batch, and a later sync can succeed although that batch fails.
   */
  private Behavior<Command> onFindMatching(FindMatching ask) {
    ifCurrent(
        ask,
        () -> {
          long failures = store.failures();
          MatchingFound found = reader.matching(ask);
          afterSync(
              ask,
              found.entries().size(),
              () -> {
                if (store.failures() == failures) respond(ask, found);
                else refuse(ask, Reason.STORE_FAILED);
              });
        });
    return this;
  }

  /**
   * Tombstones of these keys can be reaped afterwards, so a loss of power must not restore the
   * records. The next cleanup would send them to the replicas.
   */
  private Behavior<Command> onCleanUpRecords(CleanUpRecords cleanUp) {
    var group =
        new WriteGroup(
            deleted ->
                afterSync(
                    cleanUp,
                    deleted.size(),
                    () ->
                        respond(
                            cleanUp,
                            new RecordsCleanedUp(cleanUp.request(), node.id(), deleted.size()))));
    return forEachMatching(
        cleanUp,
        cleanUp.entries(),
        (entry, record) -> voter(cleanUp).cleanUp(entry.key(), record, group.addWrite(entry)),
        group);
  }

  /** Responds about some records when the disk has synced them. */
  private void afterSync(Command command, int records, Runnable responding) {
    if (records == 0) responding.run();
    else store.sync(new WriteResult(responding, why -> refuse(command, Reason.of(why))));
  }

  private Behavior<Command> onListNames(ListNames list) {
    return scan(
        list,
        list.type(),
        list.bucket(),
        isVerified ->
            new NamePageReader(list, node.nowMillis()).read(store, node.id(), isVerified));
  }

  private Behavior<Command> onFindKeys(FindKeys find) {
    Bucket bucket = find.search().query().bucket();
    return scan(
        find,
        bucket.type(),
        bucket.name(),
        isVerified -> IndexPageReader.answer(find, store, node.id(), isVerified, node.nowMillis()));
  }

  private Behavior<Command> onReadRange(ReadRange range) {
    return scan(
        range,
        range.bucket().type(),
        range.bucket().name(),
        isVerified -> new RangeReader(range).read(store, node.id(), isVerified));
  }

  private Behavior<Command> scan(
      Command command, String type, Blob bucket, Function<Boolean, Reply> reading) {
    if (!scans.offer(type, bucket, () -> reply(command, () -> scanned(command, reading))))
      refuse(command, Reason.OVERLOADED);
    return this;
  }

  /**
   * The vnode continues during a scan, and can delete records: in a cleanup behind a new fence, or
   * because they are damaged. The scan may then have missed them.
   */
  private Reply scanned(Command command, Function<Boolean, Reply> reading) {
    VerifiedReplicas verified = dependencies.verified();
    int losses = verified.lossCount(command.partition());
    Reply reply = reading.apply(verified.isVerified(command.partition()));
    boolean hasLostData;
    synchronized (scrubbing) {
      hasLostData = verified.lossCount(command.partition()) != losses;
    }
    Reply result = hasLostData ? reading.apply(false) : reply;
    return guard
        .refusal(command)
        .<Reply>map(why -> new Refused(command.request(), node.id(), why))
        .orElse(result);
  }

  /** Responds with the result of a read, or with the reason why it failed. */
  private Behavior<Command> reply(Command command, Supplier<Reply> reading) {
    ifCurrent(command, () -> respond(command, reading.get()));
    return this;
  }

  private void respond(Command command, Reply reply) {
    if (reply instanceof Refused refused) refuse(command, refused.why());
    else command.replyTo().tell(reply);
  }

  private void withRecord(Command command, Key key, Consumer<LocalRecord> use) {
    ifCurrent(command, () -> use.accept(store.get(key)));
  }

  /**
   * Runs an action that reads the store. Rejects the command if its deadline has passed, its stamp
   * is below the fence, or the read fails.
   */
  private void ifCurrent(Command command, Runnable work) {
    Optional<Reason> refusal = guard.refusal(command);
    if (refusal.isPresent()) {
      refuse(command, refusal.get());
      return;
    }
    long startNanos = System.nanoTime();
    try {
      work.run();
      delayedSince(startNanos);
    } catch (StoreDamagedException e) {
      LOG.error(
          "Partition {} has a damaged record: {}. The replica is unverified until anti-entropy"
              + " repairs it",
          command.partition(),
          e.getMessage());
      dependencies.verified().reportDamage(command.partition());
      refuse(command, Reason.RECORD_DAMAGED);
    } catch (StorageFailedException | StorageClosedException e) {
      LOG.warn("Read of partition {} failed: {}", command.partition(), e.getMessage());
      refuse(command, Reason.STORE_FAILED);
    }
  }

  private void delayedSince(long startNanos) {
    node.stats().slow().delays().record(Wait.DISK, startNanos, System.nanoTime());
  }

  private void applyChange(
      Command command,
      Key key,
      LocalRecord before,
      Change change,
      Durability durability,
      Function<LocalRecord, Reply> done) {
    if (change instanceof Change.Refuse refused) {
      refuse(command, refused.why());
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
      delayedSince(startNanos);
      int replicas = change.record().policy().replicas();
      dependencies.records().stored(command.partition(), key, replicas);
      command.replyTo().tell(done.apply(change.record()));
    }

    @Override
    public void failed(WriteFailure why) {
      refuse(command, Reason.of(why));
    }

    @Override
    public Optional<Executor> afterQueuedWork() {
      return VnodeExecutor.afterQueuedTasks();
    }
  }

  private void refuse(Command command, Reason why) {
    node.stats().count(Metric.VNODE_REFUSALS);
    if (why == Reason.DEADLINE_PASSED) node.stats().count(Metric.EXPIRED_REQUESTS_DROPPED);
    if (why == Reason.TOO_MANY_SIBLINGS) node.stats().count(Metric.SIBLING_CAP_REFUSALS);
    command.replyTo().tell(new Refused(command.request(), node.id(), why));
  }
}
