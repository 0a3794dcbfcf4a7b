package io.gramme.replica.vnode;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fence;
import io.gramme.replica.vnode.protocol.TransferProtocol.Fenced;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Enrol;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.replica.vnode.protocol.VoteProtocol.GetPromise;
import io.gramme.replica.vnode.protocol.VoteProtocol.HighestPromise;
import io.gramme.replica.vnode.protocol.VoteProtocol.Outbid;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import io.gramme.replica.vnode.protocol.VoteProtocol.VoteCommand;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.Store;
import io.gramme.storage.records.VoterEntry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The votes of one replica of a partition, without an actor or a clock.
 *
 * <p>A promise or a vote takes effect at once for later commands, but its response waits for the
 * sync. It becomes a refusal if the replica has stopped voting meanwhile.
 *
 * <p>Only the caller that writes the store calls the public methods. They throw like {@link
 * Store#get}. Responses may come from the store's thread.
 */
public final class Voter {

  /** The standing of the replica before it read a record. The losses are read first. */
  private record Tenure(long losses, long permit) {}

  private final NodeId self;
  private final Store store;
  private final ContinuityPermit permit;
  private final BooleanSupplier mayVote;
  private final FirstHorizon firstHorizon;
  private final Promises promises;
  private final Registration registration;

  /** The number of votes of each key that wait in the store's queue, which bounds them. */
  private final Map<Key, Integer> unsynced = new ConcurrentHashMap<>();

  private volatile boolean hasReadEntry;

  Voter(
      NodeId self,
      Store store,
      ContinuityPermit permit,
      Voters.Limits limits,
      BooleanSupplier mayVote,
      FirstHorizon firstHorizon) {
    this.mayVote = mayVote;
    this.firstHorizon = firstHorizon;
    this.self = self;
    this.store = store;
    this.permit = permit;
    this.promises = new Promises(limits.promises());
    this.registration = new Registration(store, permit, limits.ceilingStep());
  }

  /** Performs a command that has passed the {@link CommandGuard}, and responds once. */
  public void serve(VoteCommand command, Consumer<Reply> respond) {
    readEntry();
    if (command instanceof GetPromise get) respond.accept(onGetPromise(get));
    else if (command instanceof Enrol enrol) onEnrol(enrol, respond);
    else if (command instanceof Prepare it && it.isOfCondition() && it.ballot() == 0)
      respond.accept(Promised.of(it, self, store.get(it.key()).siblings(), false));
    else if (mayVote.getAsBoolean() && !lacksFormat(command)) vote(command, respond);
    else respond.accept(refused(command, Reason.RING_BEHIND));
  }

  /**
   * Promises the ballot of a tombstone that is about to be reaped, also in a replica that does not
   * vote, so that later revisions of the key are higher.
   */
  public void promiseTombstone(Key key, LocalRecord record, WriteListener listener) {
    readEntry();
    long ballot = VoteRules.ballotOf(record);
    if (ballot == 0) listener.stored();
    else promise(key, Floor.of(ballot), listener);
  }

  /**
   * Raises the horizon to the rank of tombstones that are about to be reaped. Before format 6, the
   * first horizon covers them. Any thread can call it after {@link #promiseTombstone}.
   */
  void raiseHorizon(HybridTime time, WriteListener listener) {
    if (firstHorizon.coverConfirmation()) listener.stored();
    else registration.cover(new Floor(0, time), listener);
  }

  /**
   * Deletes a record that this node no longer replicates. If it is a proposal, the replica resigns
   * first: it would report the missing record as a vote.
   */
  public void cleanUp(Key key, LocalRecord record, WriteListener listener) {
    if (VoteRules.ballotOf(record) == 0) {
      store.delete(key, record, Durability.OS, listener);
      return;
    }
    readEntry();
    WriteListener both = WriteResult.ofBoth(listener);
    if (registration.resign(both)) store.delete(key, record, Durability.OS, both);
    else both.failed(WriteFailure.FAILED);
  }

  /** The response to a fence that is set. It tells the new replica if there are promises. */
  Reply confirm(Fence fence) {
    readEntry();
    Floor highest = highestPromise();
    return highest.equals(Floor.NONE)
        ? new Fenced(fence.request(), self)
        : new HighestPromise(fence.request(), self, highest);
  }

  Voters.Standing standing() {
    if (!hasReadEntry) return Voters.Standing.UNKNOWN;
    return isVoting() ? Voters.Standing.VOTING : Voters.Standing.NOT_VOTING;
  }

  Floor highestPromise() {
    return new Floor(promises.highest(), horizon());
  }

  long losses() {
    return registration.losses();
  }

  private void vote(VoteCommand command, Consumer<Reply> respond) {
    var tenure = new Tenure(losses(), registration.votingPermit());
    if (tenure.permit() == ContinuityPermit.NONE)
      respond.accept(refused(command, Reason.NOT_ENROLLED));
    else if (command instanceof Prepare prepare) onPrepare(prepare, tenure, respond);
    else onAccept((Accept) command, tenure, respond);
  }

  private void onPrepare(Prepare prepare, Tenure tenure, Consumer<Reply> respond) {
    VoteRules rules = rulesOf(prepare.key());
    HybridTime horizon = prepare.isOfCondition() ? horizon() : HybridTime.ZERO;
    if (prepare.ballot() > 0 && !rules.canPromise(prepare.ballot())
        || prepare.floor().horizon().compareTo(horizon) < 0) {
      respond.accept(new Outbid(prepare.request(), self, new Floor(rules.highest(), horizon)));
      return;
    }
    boolean isVoted = rules.isVoted(tenure.permit()) && !unsynced.containsKey(prepare.key());
    var promised = Promised.of(prepare, self, rules.record().siblings(), isVoted);
    promise(
        prepare.key(), prepare.floor(), responding(prepare, tenure.losses(), promised, respond));
  }

  private void onAccept(Accept accept, Tenure tenure, Consumer<Reply> respond) {
    Key key = accept.key();
    VoteRules rules = rulesOf(key);
    if (!rules.canAccept(accept.ballot())) {
      respond.accept(new Outbid(accept.request(), self, Floor.of(rules.highest())));
      return;
    }
    LocalRecord vote = rules.accepted(accept.proposal(), accept.policy(), tenure.permit());
    WriteListener done =
        responding(accept, tenure.losses(), new Stored(accept.request(), self), respond);
    WriteListener written = untilSynced(key, both(key, accept.ballot(), done));
    store.put(key, rules.record(), vote, Durability.SYNC, written);
  }

  private Reply onGetPromise(GetPromise get) {
    return new HighestPromise(get.request(), self, highestPromise());
  }

  /** The records that the enrolment has fetched must be on disk before the entry is. */
  private void onEnrol(Enrol enrol, Consumer<Reply> respond) {
    promises.raiseFloor(enrol.floor().ballot());
    var stored = new Stored(enrol.request(), self);
    WriteListener done = responding(enrol, enrol.losses(), stored, respond);
    Runnable writeEntry =
        () -> {
          try {
            Floor floor = enrol.floor().and(Floor.of(promises.highest()));
            registration.enrol(permit.grant(), floor, enrol.losses(), done);
          } catch (StorageFailedException e) {
            done.failed(WriteFailure.FAILED);
          }
        };
    store.sync(new WriteResult(writeEntry, done::failed));
  }

  /** The promises of the previous start are lost, and none was above the ceiling. */
  private void readEntry() {
    if (hasReadEntry) return;
    VoterEntry entry = store.voterEntry();
    promises.raiseFloor(entry.ceiling());
    registration.begin(entry);
    hasReadEntry = true;
  }

  private HybridTime horizon() {
    return HybridTime.latest(registration.horizon(), firstHorizon.get().orElse(HybridTime.ZERO));
  }

  /** The coordinator can have learned first that all members read format 6. */
  private boolean lacksFormat(VoteCommand command) {
    boolean isOfCondition =
        command instanceof Prepare it
            ? it.isOfCondition()
            : !((Accept) command).policy().isConsistent();
    return isOfCondition && !firstHorizon.follow();
  }

  private boolean isVoting() {
    return registration.votingPermit() != ContinuityPermit.NONE;
  }

  private VoteRules rulesOf(Key key) {
    return new VoteRules(store.get(key), promises.of(key));
  }

  /** Promises a ballot, and reports to the listener when no restart can undo that. */
  private void promise(Key key, Floor promise, WriteListener listener) {
    readEntry();
    promises.raise(key, promise.ballot());
    registration.cover(promise, listener);
  }

  /** Promises a ballot, and returns the listener for a write that {@code done} awaits too. */
  private WriteListener both(Key key, long ballot, WriteListener done) {
    WriteListener both = WriteResult.ofBoth(done);
    promise(key, Floor.of(ballot), both);
    return both;
  }

  private WriteListener untilSynced(Key key, WriteListener listener) {
    unsynced.merge(key, 1, Integer::sum);
    Runnable end = () -> unsynced.compute(key, (same, count) -> count == 1 ? null : count - 1);
    return new WriteResult(
        () -> {
          end.run();
          listener.stored();
        },
        why -> {
          end.run();
          listener.failed(why);
        });
  }

  /**
   * A failed batch revokes the permit before any caller learns of it, so the count of losses also
   * shows a failed vote that this response has read.
   */
  private WriteListener responding(
      VoteCommand command, long losses, Reply granted, Consumer<Reply> respond) {
    return new WriteResult(
        () -> respond.accept(losses == losses() ? granted : refused(command, Reason.NOT_ENROLLED)),
        why -> respond.accept(refused(command, Reason.of(why))));
  }

  private Refused refused(VoteCommand command, Reason why) {
    return new Refused(command.request(), self, why);
  }
}
