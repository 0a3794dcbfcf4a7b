package io.gramme.simulation.vnodes;

import static io.gramme.simulation.vnodes.Scenario.PARTITION;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.LogPosition;
import io.gramme.core.ring.Ring;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.MaintenanceProtocol.Expired;
import io.gramme.replica.vnode.MaintenanceProtocol.ScrubEntries;
import io.gramme.replica.vnode.MaintenanceProtocol.SyncMatching;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.TransferProtocol.CleanUpRecords;
import io.gramme.replica.vnode.TransferProtocol.Fence;
import io.gramme.replica.vnode.TransferProtocol.Fenced;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.Vnode;
import io.gramme.replica.vnode.VnodeProtocol.Command;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.replica.vnode.VoteProtocol.Enrol;
import io.gramme.replica.vnode.VoteProtocol.Prepare;
import io.gramme.replica.vnode.VoteProtocol.Promised;
import io.gramme.replica.vnode.Voters;
import io.gramme.storage.Harmless;
import io.gramme.storage.MemoryPermit;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.SpaceGuard;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.records.ChangeLogs;
import io.gramme.storage.records.DamageReporter;
import io.gramme.storage.records.IndexSeries;
import io.gramme.storage.records.StartValidity;
import io.gramme.storage.records.Store;
import io.gramme.storage.records.VoterEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The real {@link Vnode}s of a process, each on a real {@link Store}. Each sync takes a time, and
 * the end of the process loses the writes that wait for it.
 */
final class Replica implements DamageReporter {

  static final RecordRules RULES = new RecordRules(20, 100, 1 << 20);

  static final WriteListener NO_LISTENER =
      new WriteListener() {
        @Override
        public void stored() {}

        @Override
        public void failed(WriteFailure why) {}
      };

  private static final StartValidity NO_FAILED_WRITE = withoutFailedWrite();
  private static final ActorRef<Reply> NOBODY = new ReplyTo<Reply>(reply -> {});
  private static final long NO_DEADLINE = Long.MAX_VALUE / 2;

  final Voters voters;
  final VerifiedReplicas verified;
  final Logs logs;

  private final NodeProcess process;
  private final World world;
  private final GroupCommit writer;
  private final List<Store> stores = new ArrayList<>();
  private final Fences fences = new Fences();
  private final List<Behavior<Command>> vnodes = new ArrayList<>();
  private boolean isSyncing;
  private boolean isServing;

  Replica(NodeProcess process) {
    this.process = process;
    this.world = process.world;
    Machine machine = process.machine;
    boolean isVerified = machine.repairLog().pending().get().isEmpty();
    verified = isVerified ? VerifiedReplicas.allVerified() : VerifiedReplicas.noneVerified();
    writer = writerOf(machine.disk(), this::onSubmitting);
    logs = new Logs(process, writer, this);
    for (int partition = 0; partition < world.scenario.partitions; partition++)
      stores.add(
          new Store(partition, writer, this, NO_FAILED_WRITE, IndexSeries.ofEmpty(1), logs.real));
    if (world.has(PlantedFault.PROMISES_LOST_AT_START)) forgetCeiling();
    voters = new Voters(machine.id, machine.permit(), world.scenario.voters);
    var dependencies =
        new Vnode.Dependencies(
            process.node, RULES, () -> 1, verified, fences, voters, process.lateRecords);
    for (Store store : stores)
      vnodes.add(Behavior.start(Vnode.create(store, dependencies), world.context));
  }

  /** A store for the simulation's own access to the disk of a stopped machine. */
  static Store storeWithoutProcess(Disk disk, int partition) {
    GroupCommit writer = writerOf(disk, () -> {});
    var damage = new Harmless();
    var logs =
        new ChangeLogs(
            writer, damage, MemoryPermit.create(() -> 1), 0, LogPosition.BEGINNING, () -> 1);
    return new Store(partition, writer, damage, NO_FAILED_WRITE, IndexSeries.ofEmpty(1), logs);
  }

  /** A writer reads the clock of its space guard before it queues a write. */
  private static GroupCommit writerOf(Disk disk, Runnable onSubmitting) {
    LongSupplier nanos =
        () -> {
          onSubmitting.run();
          return 0;
        };
    var space = new SpaceGuard(() -> Long.MAX_VALUE, 0, nanos);
    return GroupCommit.withoutThread(disk, StorageSettings.DEFAULTS, space, why -> {}, () -> 0);
  }

  private void onSubmitting() {
    if (isServing) logs.onSubmitting();
  }

  Store store(int partition) {
    return stores.get(partition);
  }

  boolean votes() {
    List<Integer> partitions = process.machine.ring().votingPartitionsOf(process.id());
    return (partitions.isEmpty() ? List.of(PARTITION) : partitions)
        .stream().allMatch(it -> voters.standing(it) == Voters.Standing.VOTING);
  }

  /** Whether writes wait for the disk. */
  boolean isSyncing() {
    return isSyncing;
  }

  void onRing(Ring ring) {
    fences.adopt(ring);
  }

  void receive(Command command) {
    if (command instanceof Fence fence && world.has(PlantedFault.NO_FENCE)) {
      fence.replyTo().tell(new Fenced(fence.request(), process.id()));
      return;
    }
    if (command instanceof SyncMatching) world.lastConfirmationMillis = world.now();
    if (command instanceof CleanUpRecords it)
      world.count(Event.CLEANED_UP_RECORDS, it.entries().size());
    if (!Messages.isFrequent(command))
      world.note(() -> process.id() + " receives " + Messages.text(command));
    isServing = true;
    logs.during(
        command,
        () -> Behavior.interpretMessage(vnodes.get(command.partition()), world.context, command));
    isServing = false;
    syncLater();
  }

  /** The steps of the scans for expired values and for damage. */
  void scan() {
    if (world.scenario.feed.isEmpty()
        && process.machine.disk().isDamaged()
        && world.random.chance(500))
      receive(new ScrubEntries(0, PARTITION, Blob.EMPTY, 100, NO_DEADLINE, NOBODY));
    if (world.scenario.leasesPerMille == 0) return;
    long before = process.machine.wallMillis() - world.scenario.clockDifferenceMillis();
    for (int partition = 0; partition < stores.size(); partition++)
      receive(
          new Expire(0, partition, before, 10, NO_DEADLINE, new ReplyTo<Reply>(this::onExpired)));
  }

  private void onExpired(Reply reply) {
    if (reply instanceof Expired expired && expired.keys() > 0)
      world.count(Event.LEASES_EXPIRED_BY_SCAN, process.id());
  }

  /** Schedules the batch of the writes that wait. */
  void syncLater() {
    if (isSyncing || writer.stats().queuedObjects() == 0) return;
    isSyncing = true;
    process.startTimer(
        Duration.ofMillis(world.random.between(1, world.scenario.maxSyncMillis)),
        () -> {
          isSyncing = false;
          writer.commitNext();
          syncLater();
        });
  }

  @Override
  public void reportDamage(StoreDamagedException damage) {
    process.machine.reportDamage();
  }

  @Override
  public void reportRemoval(StoreDamagedException damage) {
    process.machine.reportDamage();
  }

  /** The response to a {@code Prepare}, as a planted fault changes it. */
  Reply falsified(Prepare prepare, Promised promised, long coordinatorMillis) {
    Siblings siblings = promised.siblings();
    boolean isVoted = promised.isVoted() || world.has(PlantedFault.COPY_COUNTS_AS_VOTE);
    if (world.has(PlantedFault.VOTE_REPORTED_BEFORE_SYNC) && !process.machine.disk().isDamaged()) {
      var record = store(PARTITION).get(prepare.key());
      isVoted |=
          record.isVote(process.machine.permit().id())
              && Ballots.ballotOf(record.siblings()) == Ballots.ballotOf(siblings);
    }
    if (world.has(PlantedFault.EXPIRY_WITHOUT_VOTE)) siblings = siblings.asOf(coordinatorMillis);
    return new Promised(
        promised.request(), promised.from(), siblings, isVoted, promised.omittedBytes());
  }

  void voteAtOnce() {
    long losses = voters.losses(PARTITION);
    receive(new Enrol(0, PARTITION, fences.adopted(PARTITION), 0, losses, NO_DEADLINE, NOBODY));
  }

  private void forgetCeiling() {
    Store store = store(PARTITION);
    store.putVoterEntry(new VoterEntry(0, store.voterEntry().permit()), NO_LISTENER);
    writer.commitNext();
  }

  private static StartValidity withoutFailedWrite() {
    try {
      return StartValidity.read(new DurableFile(Path.of("there-is-no-such-file")), 1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
