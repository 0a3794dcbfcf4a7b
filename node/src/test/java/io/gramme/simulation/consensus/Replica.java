package io.gramme.simulation.consensus;

import static io.gramme.transfer.SimulatedHost.PARTITION;

import io.gramme.causality.Ballots;
import io.gramme.causality.Siblings;
import io.gramme.model.Blob;
import io.gramme.ring.Ring;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.SpaceGuard;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.records.DamageReporter;
import io.gramme.storage.records.IndexSeries;
import io.gramme.storage.records.Store;
import io.gramme.storage.records.TreeValidity;
import io.gramme.storage.records.VoterEntry;
import io.gramme.vnode.Fences;
import io.gramme.vnode.MaintenanceProtocol.Expire;
import io.gramme.vnode.MaintenanceProtocol.Expired;
import io.gramme.vnode.MaintenanceProtocol.ScrubEntries;
import io.gramme.vnode.MaintenanceProtocol.SyncMatching;
import io.gramme.vnode.RecordRules;
import io.gramme.vnode.TransferProtocol.CleanUpRecords;
import io.gramme.vnode.TransferProtocol.Fence;
import io.gramme.vnode.TransferProtocol.Fenced;
import io.gramme.vnode.VerifiedReplicas;
import io.gramme.vnode.Vnode;
import io.gramme.vnode.VnodeProtocol.Command;
import io.gramme.vnode.VnodeProtocol.Reply;
import io.gramme.vnode.VoteProtocol.Enrol;
import io.gramme.vnode.VoteProtocol.Prepare;
import io.gramme.vnode.VoteProtocol.Promised;
import io.gramme.vnode.Voters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The real {@link Vnode} of a process, on a real {@link Store}. Each sync takes a time, and the end
 * of the process loses the writes that wait for it.
 */
final class Replica implements DamageReporter {

  static final RecordRules RULES = new RecordRules(20, 100, 1 << 20);

  private static final TreeValidity NO_FAILED_WRITE = withoutFailedWrite();
  private static final ActorRef<Reply> NOBODY = new ReplyTo(reply -> {});
  private static final long NO_DEADLINE = Long.MAX_VALUE / 2;

  final Voters voters;
  final VerifiedReplicas verified = VerifiedReplicas.allVerified();

  private final NodeProcess process;
  private final World world;
  private final GroupCommit writer;
  private final Store store;
  private final Fences fences = new Fences();
  private final Behavior<Command> vnode;
  private boolean isSyncing;

  Replica(NodeProcess process) {
    this.process = process;
    this.world = process.world;
    Machine machine = process.machine;
    var space = new SpaceGuard(() -> Long.MAX_VALUE, 0, () -> 0);
    writer = GroupCommit.withoutThread(machine.disk(), StorageSettings.DEFAULTS, space, why -> {});
    store = new Store(PARTITION, writer, this, NO_FAILED_WRITE, IndexSeries.ofEmpty(1));
    if (world.has(PlantedFault.PROMISES_LOST_AT_START)) forgetCeiling();
    voters = new Voters(machine.id, machine.permit(), world.scenario.voters);
    var dependencies =
        new Vnode.Dependencies(
            process.node, RULES, () -> 1, verified, fences, voters, (partition, bucket, n) -> {});
    vnode = Behavior.start(Vnode.create(store, dependencies), world.context);
  }

  boolean votes() {
    return voters.standing(PARTITION) == Voters.Standing.VOTING;
  }

  /** Whether writes wait for the disk. */
  boolean isSyncing() {
    return isSyncing;
  }

  void onRing(Ring ring) {
    fences.adopt(PARTITION, ring.stamp(PARTITION));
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
    Behavior.interpretMessage(vnode, world.context, command);
    syncLater();
  }

  /** The steps of the scans for expired values and for damage. */
  void scan() {
    if (process.machine.disk().isDamaged() && world.random.chance(500))
      receive(new ScrubEntries(0, PARTITION, Blob.EMPTY, 100, NO_DEADLINE, NOBODY));
    if (world.scenario.leasesPerMille == 0) return;
    long before = process.machine.wallMillis() - world.scenario.clockDifferenceMillis();
    receive(new Expire(0, PARTITION, before, 10, NO_DEADLINE, new ReplyTo(this::onExpired)));
  }

  private void onExpired(Reply reply) {
    if (reply instanceof Expired expired && expired.keys() > 0)
      world.count(Event.LEASES_EXPIRED_BY_SCAN, process.id());
  }

  private void syncLater() {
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
      var record = store.get(prepare.key());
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
    store.putVoterEntry(
        new VoterEntry(0, store.voterEntry().permit()),
        new WriteListener() {
          @Override
          public void stored() {}

          @Override
          public void failed(WriteFailure why) {}
        });
    writer.commitNext();
  }

  private static TreeValidity withoutFailedWrite() {
    try {
      return TreeValidity.read(new DurableFile(Path.of("there-is-no-such-file")), 1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
