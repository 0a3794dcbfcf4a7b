package io.gramme.simulation;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.LogPosition;
import io.gramme.core.ring.Ring;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import io.gramme.replica.changes.ChangeProtocol.Reply;
import io.gramme.replica.changes.LogResponder;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.Vnode;
import io.gramme.replica.vnode.Voters;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol;
import io.gramme.replica.vnode.protocol.TransferProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VoteProtocol;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.storage.Loss;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.records.ChangeLogs;
import io.gramme.storage.records.DamageReporter;
import io.gramme.storage.records.DeclaredIndexes;
import io.gramme.storage.records.LogUpkeep;
import io.gramme.storage.records.NodeTerms;
import io.gramme.storage.records.StartValidity;
import io.gramme.storage.records.Store;
import io.gramme.storage.records.VoterEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The real {@link Vnode}s of a process, each on a real {@link Store}, and its change logs. */
public final class Replica implements DamageReporter {

  public static final WriteListener NO_LISTENER =
      new WriteListener() {
        @Override
        public void stored() {}

        @Override
        public void failed(WriteFailure why) {}
      };

  public final ChangeLogs logs;

  /** The position before the first entry of this start. */
  public final LogPosition firstPosition;

  public final VerifiedReplicas verified;
  public final DeclaredIndexes declared;

  final DiskWriter disk;
  final Voters voters;
  final Searches searches;

  private final NodeProcess process;
  private final Machine machine;
  private final World world;
  private final Database database;
  private final LogResponder responder;
  private final LogUpkeep upkeep;
  final Fences fences = new Fences();
  private final List<Store> stores = new ArrayList<>();
  private final List<Consumer<Command>> vnodes = new ArrayList<>();

  /** The metric of a node, because all simulated processes share their statistics. */
  long hintsReceived;

  private boolean isServing;

  Replica(NodeProcess process) {
    this.process = process;
    this.machine = process.machine;
    this.world = process.world;
    database = machine.directory.records;
    verified =
        database.owesRepair() ? VerifiedReplicas.noneVerified() : VerifiedReplicas.allVerified();
    disk = new DiskWriter(process, database, this::onSubmitting);
    firstPosition =
        world.has(PlantedFault.POSITION_WITHOUT_START)
            ? new LogPosition(1, 0)
            : new LogPosition(machine.startCount(), world.random.bits() >>> 2);
    logs = new ChangeLogs(disk.writer, this, database.permit, 0, firstPosition, world.random::bits);
    responder = new LogResponder(process.node, logs, it -> machine.catalog().replicasOf(it));
    upkeep = new LogUpkeep(logs, world.scenario.logRetention);
    voters = new Voters(machine.id, database.permit, world.scenario.voters);
    var dependencies =
        new Vnode.Dependencies(
            process.node,
            world.scenario.rules,
            database::incarnation,
            verified,
            fences,
            voters,
            process.lateRecords);
    StartValidity validity = database.validity();
    var terms = new NodeTerms(disk.writer, this, database.indexSeries(), this::store);
    declared = terms.declared();
    searches = new Searches(process, fences);
    for (int partition = 0; partition < world.scenario.partitions; partition++) {
      Store store = new Store(partition, disk.writer, this, validity, terms, logs);
      if (world.has(PlantedFault.PROMISES_LOST_AT_START)) forgetCeiling(store);
      stores.add(store);
      vnodes.add(LentContext.start(Vnode.create(store, dependencies)));
    }
  }

  public Store store(int partition) {
    return stores.get(partition);
  }

  public HybridTime horizon(int partition) {
    return voters.highestPromise(partition).horizon();
  }

  /** Whether writes wait for the disk. */
  public boolean isSyncing() {
    return disk.isBusy();
  }

  boolean votes() {
    return !machine.ring().votingPartitionsOf(machine.id).isEmpty() && votesWhereItShould();
  }

  boolean votesWhereItShould() {
    Ring ring = machine.ring();
    for (int it = 0; it < stores.size(); it++)
      if (voters.standing(it) != Voters.Standing.VOTING
          && ring.isPrimary(machine.id, it, ring.version().replicas())
          && ring.voters(it).contains(machine.id)) return false;
    return true;
  }

  void onRing(Ring ring) {
    fences.adopt(ring);
  }

  void onCatalog(BucketCatalog catalog) {
    declared.follow(catalog.declarations());
    logs.follow(catalog::hasFeed, machine.clock);
    disk.commitLater();
  }

  void onTick() {
    long before = logs.entriesTrimmed();
    if (upkeep.isDue()) upkeep.slice();
    if (logs.entriesTrimmed() > before) world.count(Event.TRIMMED_LOGS, machine.id);
    disk.commitLater();
  }

  public void receive(Command command) {
    if (command instanceof TransferProtocol.Fence fence && world.has(PlantedFault.NO_FENCE)) {
      fence.replyTo().tell(new TransferProtocol.Fenced(fence.request(), machine.id));
      return;
    }
    if (command instanceof MaintenanceProtocol.SyncMatching) machine.disks.onConfirmation();
    if (command instanceof VnodeProtocol.Merge it && it.cause() == VnodeProtocol.MergeCause.HANDOFF)
      hintsReceived++;
    Messages.note(machine, command);
    world.observers.serve(process, command, this::serve);
    if (command instanceof TransferProtocol.CleanUpRecords) searches.onCleanup();
    disk.commitLater();
  }

  private void serve(Command command) {
    isServing = true;
    vnodes.get(command.partition()).accept(command);
    isServing = false;
    disk.commitLater();
  }

  /** Reads a change log. */
  public void respond(ReadChanges read, Consumer<Reply> response) {
    responder.respond(read, response);
    if (!isServing) disk.commitLater();
  }

  private void onSubmitting() {
    if (isServing) world.observers.onSubmitting(process);
  }

  @Override
  public void reportDamage(StoreDamagedException damage) {
    if (!database.isSuspect()) onLoss(Loss.DAMAGED_ENTRY);
  }

  @Override
  public void reportIncompleteLog() {
    database.apply(Loss.INCOMPLETE_CHANGE_LOG);
  }

  @Override
  public void reportRemoval(StoreDamagedException damage) {
    reportDamage(damage);
    onLoss(Loss.REMOVED_ENTRY);
  }

  /** The records were lost when the disk was damaged. Now the logs and the votes end. */
  private void onLoss(Loss loss) {
    world.note(() -> machine.id + " finds damage");
    world.disturbances.add();
    database.apply(loss);
    world.timeline.after(
        0,
        () -> {
          if (!machine.isRemoved()) machine.losing(Loss.REMOVED_ENTRY, () -> {});
        });
  }

  void voteAtOnce() {
    for (int partition = 0; partition < stores.size(); partition++) {
      long losses = voters.losses(partition);
      receive(
          new VoteProtocol.Enrol(
              0,
              partition,
              fences.adopted(partition),
              Floor.NONE,
              losses,
              Long.MAX_VALUE / 2,
              new ReplyTo<>(reply -> {})));
    }
  }

  private void forgetCeiling(Store store) {
    store.putVoterEntry(
        new VoterEntry(0, store.voterEntry().horizon(), store.voterEntry().permit()), NO_LISTENER);
    disk.writer.commitNext();
  }
}
